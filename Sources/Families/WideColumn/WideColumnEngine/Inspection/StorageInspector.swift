import EngineAPI
import Storage

/// The `\view` topics of the cql engine. It resolves their arguments and builds their view models.
struct StorageInspector {
  let store: CellStore
  let schema: SchemaManager
  let activity: RecentActivity
  let explainer: TraceExplainer

  var topics: [Topic] {
    [
      Topic("cql.lsm", "SSTable levels, key ranges and amplification", syntax: "[TABLE]", pane: 3),
      Topic("cql.memtable", "how full each memtable is, and the newest writes", pane: 2),
      Topic("cql.flush", "the last flush, step by step", syntax: "[TABLE]"),
      Topic("cql.compaction", "the last compaction, step by step", syntax: "[TABLE]"),
      Topic("cql.sstable", "the blocks and bytes of an SSTable", syntax: "FILE [BLOCK]"),
      Topic("cql.bloom", "each Bloom filter's result for a partition", syntax: "KEY [TABLE]"),
      Topic("cql.bloombits", "a Bloom filter's bits and a key's probes", syntax: "KEY [TABLE]"),
      Topic("cql.wal", "the commit log: its records, and which of them are synced", pane: 1),
      Topic("cql.partition", "cells, timestamps, TTLs and tombstones", syntax: "KEY [TABLE]"),
      Topic("cql.readpath", "the memtable and SSTables that the last read searched"),
      Topic("cql.recovery", "the commit log replay at the last startup"),
    ]
  }

  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    switch topic {
    case "cql.lsm":
      if arguments.isEmpty, store.trees.isEmpty { return NoTableViewModel() }
      return inspect(try tree(arguments, at: 0)).lsmViewModel(lastRead: activity.lastRead)
    case "cql.flush", "cql.compaction":
      let tree = try tree(arguments, at: 0)
      let writer = inspect(tree).keyFormatter
      return tree.tree.mergeViewModel(
        topic == "cql.flush" ? .flush : .compaction, subject: "cql:\(tree.table.qualifiedName)",
        target: inspect(tree).viewTarget(), keyText: writer.keyText, boundText: writer.rowText,
        valueText: writer.valueText, deleteText: writer.deleteText)
    case "cql.memtable": return memtableViewModel()
    case "cql.sstable": return try tableSnapshot(arguments)
    case "cql.bloom":
      let (tree, key) = try partition(arguments, topic)
      return inspect(tree).bloomViewModel(key.prefix, target: inspect(tree).viewTarget(nil, key))
    case "cql.bloombits":
      let (tree, key) = try partition(arguments, topic)
      return tree.tree.bitsViewModel(of: inspect(tree).bloomViewModel(key.prefix))
    case "cql.wal": return try logSnapshot()
    case "cql.partition":
      let (tree, key) = try partition(arguments, topic)
      return try inspect(tree).partitionViewModel(
        key, text: arguments[0], now: store.environment.time.nowMilliseconds)
    case "cql.readpath":
      guard let trace = activity.lastRead else {
        throw EngineError("view", .reference, "nothing has been read yet")
      }
      return explainer.explain(trace)
    case "cql.recovery": return store.recovery
    default:
      throw EngineError(
        "view", .reference, "there is no view '\(topic)'",
        hint: NearestName.hint(topic, among: topics.map(\.name)))
    }
  }

  func arguments(of topic: String, after words: [String]) -> [String] {
    switch (topic, words.count) {
    case ("cql.lsm", 0), ("cql.flush", 0), ("cql.compaction", 0), ("cql.bloom", 1),
      ("cql.bloombits", 1), ("cql.partition", 1):
      store.sortedTrees.map(\.table.qualifiedName)
    case ("cql.sstable", 0):
      store.sortedTrees.flatMap { tree in
        tree.tree.tableNumbers.joined().map { "\(TableTree.name(tree.table.id))-\($0)" }
      }
    default: []
    }
  }

  func inspect(_ tree: TableTree) -> TableInspector { TableInspector(tree: tree, schema: schema) }

  /// The tree of the table that was read or written last.
  var lastUsedTree: TableTree? { store.trees[activity.lastTableID] ?? store.sortedTrees.first }

  /// The tree of the named table, or of the most recently used table if no name is given.
  func tree(_ arguments: [String], at index: Int) throws(EngineError) -> TableTree {
    guard index < arguments.count else {
      if let lastUsedTree { return lastUsedTree }
      throw EngineError("view", .reference, "there are no tables yet", hint: "CREATE TABLE …")
    }
    let name = arguments[index]
    let found = store.sortedTrees.first {
      $0.table.qualifiedName == name || $0.table.name == name
    }
    guard let found else {
      let names = store.sortedTrees.map(\.table.qualifiedName)
      throw EngineError(
        "view", .reference, "there is no table '\(name)'",
        hint: NearestName.hint(name, among: names))
    }
    return found
  }

  /// Parses `KEY [TABLE]`. Commas separate the values of a composite key.
  private func partition(
    _ arguments: [String], _ topic: String
  ) throws(EngineError) -> (TableTree, PartitionKey) {
    guard let text = arguments.first else {
      throw EngineError(
        "usage", .usage, "\(topic) needs a partition key", hint: "\\view \(topic) KEY [TABLE]")
    }
    let tree = try tree(arguments, at: 1)
    return (tree, try PartitionKey(parsing: text, of: tree.table))
  }

  /// Parses `FILE [BLOCK]`. FILE is a file name, or the number of an SSTable of the most recently
  /// used table.
  private func tableSnapshot(_ arguments: [String]) throws(EngineError) -> any ViewModel {
    guard let name = arguments.first else {
      throw EngineError(
        "usage", .usage, "cql.sstable needs a file", hint: "\\view cql.lsm shows their numbers")
    }
    let tree: TableTree
    if let id = TableTree.id(ofFile: name), let found = store.trees[id] {
      tree = found
    } else {
      tree = try self.tree([], at: 0)
    }
    let digits = name.split(separator: "-").last?.split(separator: ".").first ?? ""
    let block = arguments.count > 1 ? Int(arguments[1]) : nil
    let viewModel = try withStorageErrors { () throws(StorageError) in
      try UInt64(digits.drop { $0 == "#" }).flatMap { (number) throws(StorageError) in
        try tree.tree.tableViewModel(
          number, block: block,
          target: inspect(tree).viewTarget(["\(TableTree.name(tree.table.id))-\(number)"]),
          keyText: inspect(tree).keyFormatter.keyText)
      }
    }
    guard let viewModel else {
      let numbers = tree.tree.tableNumbers.flatMap { $0 }.map(String.init)
      throw EngineError(
        "view", .reference, "there is no SSTable or block '\(name)'",
        hint: numbers.isEmpty
          ? "\\flush writes the memtables to SSTables"
          : "\(tree.table.qualifiedName) has \(numbers.joined(separator: ", "))")
    }
    return viewModel
  }

  private func logSnapshot() throws(EngineError) -> any ViewModel {
    let tables = schema.tablesByID
    return try withStorageErrors { () throws(StorageError) in
      try store.log.log.viewModel(
        subject: "cql", policy: "sync=\(store.log.policy.rawValue)", countMax: 8,
        cut: store.log.recovery.cut
      ) { CommitLogRecord($0)?.summary(in: tables) ?? "?" }
    }
  }
}
