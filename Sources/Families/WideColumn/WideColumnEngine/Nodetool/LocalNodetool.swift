import EngineAPI
import Storage

/// The commands of `nodetool` that concern one node. The cluster runs the others.
struct LocalNodetool {
  let store: CellStore
  let schema: SchemaManager
  let node: NodeContext
  let activity: RecentActivity

  func run(_ command: NodetoolCommand) throws(EngineError) -> String {
    switch command.verb {
    case .help: return try Self.help(about: command.arguments.first)
    case .flush, .compact:
      let trees = try tables(of: command).compactMap { store.trees[$0.id] }
      activity.noteChange()
      node.cluster?.noteChange()
      let report = try withStorageErrors { () throws(StorageError) in
        try command.verb == .flush ? flush(trees) : compact(trees)
      }
      return node.cluster.map { "\($0.localNode.name): \(report)" } ?? report
    case .status, .ring, .getEndpoints, .describeCluster, .repair, .cleanup:
      guard let cluster = node.cluster else {
        throw EngineError(
          "usage", .usage, "nodetool \(command.verb.rawValue) needs a token ring",
          hint: "`\\topology cql cluster` starts one.")
      }
      return try cluster.run(command, tables: try tables(of: command).map(\.id))
    }
  }

  private static func help(about name: String?) throws(EngineError) -> String {
    if let name {
      let verb = try NodetoolVerb.named(name)
      return "\(verb.usage)\n  \(verb.summary)"
    }
    let lines = NodetoolVerb.allCases.map {
      "  \($0.rawValue)\(String(repeating: " ", count: 17 - $0.rawValue.count))\($0.summary)"
    }
    let last = "`nodetool help COMMAND` shows the syntax. `cql@n2 nodetool …` runs on n2."
    return (["usage: nodetool COMMAND [ARGUMENTS]"] + lines + [last]).joined(separator: "\n")
  }

  /// The tables and materialized views that a command names: all of them if it names none.
  private func tables(of command: NodetoolCommand) throws(EngineError) -> [TableSchema] {
    guard let name = command.arguments.first else {
      return schema.catalog.sortedKeyspaces.flatMap { $0.sortedTables + $0.sortedViews }
    }
    guard !VirtualTables.isSystem(name) else {
      throw .invalidRequest(
        "Loupe computes the tables of \(name), so they have no SSTables or replicas",
        hint: "Name one of your own keyspaces.")
    }
    guard let keyspace = schema.catalog.keyspaces[name] else {
      let parts = name.split(separator: ".")
      guard parts.count != 2 else {
        throw .invalidRequest(
          "Keyspace '\(name)' does not exist",
          hint: "Separate the keyspace and the table with a space.")
      }
      let nearest = NearestName.find(name, among: schema.catalog.keyspaces.keys.sorted())
      throw .unknownKeyspace(name, at: nil, nearest: nearest)
    }
    let all = keyspace.sortedTables + keyspace.sortedViews
    let names = command.arguments.dropFirst().prefix(command.verb == .getEndpoints ? 1 : .max)
    if let unknown = names.first(where: { keyspace.tables[$0] == nil }) {
      let nearest = NearestName.find(unknown, among: all.map(\.name))
      throw .unknownTable(unknown, at: nil, nearest: nearest)
    }
    return names.isEmpty ? all : all.filter { names.contains($0.name) }
  }

  private func flush(_ trees: [TableTree]) throws(StorageError) -> String {
    let before = trees.reduce(0) { $0 + $1.tree.writeCounters.flushCount }
    try store.flush(trees)
    let count = trees.reduce(0) { $0 + $1.tree.writeCounters.flushCount } - before
    return "flushed \(counted(count, "memtable"))"
  }

  private func compact(_ trees: [TableTree]) throws(StorageError) -> String {
    var sstableCount: Int { trees.reduce(0) { $0 + $1.tree.tableNumbers.joined().count } }
    var purgedCount: Int { trees.reduce(0) { $0 + $1.tree.writeCounters.droppedTombstoneCount } }
    let before = (sstables: sstableCount, purged: purgedCount)
    // As in Cassandra, the memtables are not flushed first.
    guard before.sstables > 0 else { return "no SSTables to compact; `nodetool flush` writes them" }
    for tree in trees.map(\.tree) {
      try tree.startFullCompaction()
      while try tree.step(maxEntries: CellStore.compactionStepEntryCount) {
        if store.environment.interrupt.isSet { throw .interrupted }
      }
    }
    return "compacted \(counted(before.sstables, "SSTable")) into \(sstableCount), "
      + "purged \(counted(purgedCount - before.purged, "tombstone"))"
  }
}
