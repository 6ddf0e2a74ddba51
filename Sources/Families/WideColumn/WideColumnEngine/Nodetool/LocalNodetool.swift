import DataFormats
import EngineAPI
import Storage

/// Runs `nodetool` on this node. A cluster supplies its members, and runs `repair` and `cleanup`.
struct LocalNodetool {
  let store: CellStore
  let schema: SchemaManager
  let node: NodeContext
  let activity: RecentActivity
  /// Parses a partition key of a table.
  let partition: (String, TableSchema) throws(EngineError) -> PartitionKey

  func run(_ command: NodetoolCommand) throws(EngineError) -> String {
    guard command.verb != .help else { return try Self.help(about: command.arguments.first) }
    return try lines(of: command, try tables(of: command)).joined(separator: "\n")
  }

  private func lines(
    of command: NodetoolCommand, _ tables: [TableSchema]
  ) throws(EngineError) -> [String] {
    let trees = tables.compactMap { store.trees[$0.id] }
    let report = TableReport(trees: trees, now: store.environment.time.nowMilliseconds)
    switch command.verb {
    case .help: return []
    case .version: return ["ReleaseVersion: \(NodeContext.releaseVersion)"]
    case .info: return info(showsAllTokens: command.showsAllTokens)
    case .status: return ring.status(of: command.arguments.first)
    case .ring: return ring.ring(of: command.arguments.first)
    case .describeCluster:
      return ring.description(snitch: node.snitch, schemaVersion: UUIDText.text(schema.version))
    case .tableStats:
      return try report.statistics(
        tableCount: store.trees.count, isHumanReadable: command.isHumanReadable)
    case .tableHistograms: return try report.histograms()
    case .compactionStats: return report.compactions()
    case .compactionHistory: return report.history()
    case .getSSTables:
      let files = try report.files(with: try partition(command.arguments[2], tables[0]).prefix)
      return files.isEmpty ? ["No SSTable contains this key."] : files
    case .getEndpoints:
      let token = try partition(command.arguments[2], tables[0]).token
      let replicas = node.cluster?.replicas(of: token, in: tables[0].id) ?? [.standalone]
      guard !replicas.isEmpty else { return ["Keyspace '\(tables[0].keyspace)' has no replicas."] }
      return RingReport.aligned(replicas.map { [$0.address, $0.name] })
    case .flush, .compact:
      activity.noteChange()
      node.cluster?.noteChange()
      let text = try withStorageErrors { () throws(StorageError) in
        try command.verb == .flush ? flush(trees) : compact(trees)
      }
      return [node.cluster.map { "\($0.localNode.name): \(text)" } ?? text]
    case .repair:
      return try node.cluster?.repair(tables.map(\.id), isPrimaryOnly: command.isPrimaryOnly)
        ?? ["No repair is needed, because a single node has the only replica."]
    case .cleanup:
      return try node.cluster?.cleanUp(tables.map(\.id))
        ?? ["No cleanup is needed, because a single node owns every token."]
    }
  }

  private var ring: RingReport {
    let keyspaces = schema.catalog.sortedKeyspaces.map { keyspace in
      let factors = keyspace.replication.options.map { ($0.key, Int($0.value) ?? 0) }
      return StorageNode.Keyspace(
        name: keyspace.name, strategy: keyspace.replication.strategy,
        factors: Dictionary(factors) { first, _ in first })
    }
    let members =
      node.cluster?.members ?? [NodeStatus(.standalone, .normal, isUp: true, load: store.load)]
    return RingReport(members: members, keyspaces: keyspaces, cluster: node.cluster)
  }

  /// Cassandra's chunk cache corresponds to the block caches of the tables.
  private func info(showsAllTokens: Bool) -> [String] {
    let local = node.cluster?.localNode ?? .standalone
    let states = store.sortedTrees.map { $0.tree.viewModel(subject: "") }
    func total(_ value: (LSMTreeViewModel) -> Int) -> Int { states.reduce(0) { $0 + value($1) } }
    let (hits, misses) = (total(\.reads.blocksFromCache), total(\.reads.blocksFromDisk))
    let uptime = max(0, store.environment.time.nowMilliseconds - store.openedMilliseconds) / 1000
    let tokens =
      showsAllTokens || local.tokens.count == 1
      ? local.tokens.sorted().map { "\($0)" }
      : ["(invoke with -T/--tokens to see all \(local.tokens.count) tokens)"]
    let cache =
      "entries \(total(\.cache.blockCount)), "
      + "size \(TableReport.text(ofSize: total(\.cache.sizeBytes))), \(misses) misses, "
      + "\(hits + misses) requests"
    let fields = [
      ("ID", UUIDText.text(node.cluster == nil ? NodeContext.hostID : local.hostID)),
      ("Load", store.load), ("Uptime (seconds)", "\(uptime)"), ("Data Center", local.dataCenter),
      ("Rack", local.rack), ("Chunk Cache", cache),
    ]
    return (fields + tokens.map { ("Token", $0) }).map {
      $0 + String(repeating: " ", count: 23 - $0.count) + ": \($1)"
    }
  }

  private static func help(about name: String?) throws(EngineError) -> String {
    if let name {
      let verb = try NodetoolVerb.named(name)
      return "\(verb.usage)\n  \(verb.summary)"
    }
    let lines = NodetoolVerb.allCases.map {
      "  \($0.rawValue)\(String(repeating: " ", count: 19 - $0.rawValue.count))\($0.summary)"
    }
    let last = "`nodetool help COMMAND` shows the syntax. `cql@n2 nodetool …` runs on n2."
    return (["usage: nodetool COMMAND [ARGUMENTS]"] + lines + [last]).joined(separator: "\n")
  }

  /// The tables and materialized views that a command names: all of them if it names none.
  private func tables(of command: NodetoolCommand) throws(EngineError) -> [TableSchema] {
    let arguments = command.arguments
    guard let name = arguments.first else {
      return schema.catalog.sortedKeyspaces.flatMap { $0.sortedTables + $0.sortedViews }
    }
    guard command.verb == .tableStats || command.verb == .tableHistograms && arguments.count == 1
    else {
      return try tables(arguments.dropFirst().prefix(command.verb.takesKey ? 1 : .max), in: name)
    }
    var found: [TableSchema] = []
    for argument in arguments {
      let parts = argument.split(separator: ".", maxSplits: 1).map(String.init)
      if parts.count == 1, argument != name, schema.catalog.table(name, argument) != nil,
        schema.catalog.keyspaces[argument] == nil
      {
        throw .invalidRequest(
          "Keyspace '\(argument)' does not exist", hint: "Write \(name).\(argument).")
      }
      let named = try tables(parts.dropFirst(), in: parts.first ?? argument)
      found += named.filter { table in !found.contains { $0.id == table.id } }
    }
    return found
  }

  private func tables(
    _ names: ArraySlice<String>, in name: String
  ) throws(EngineError) -> [TableSchema] {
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
    var rangeCount: Int {
      trees.flatMap(\.tree.tableSummaries).reduce(0) { $0 + $1.properties.rangeTombstoneCount }
    }
    let before = (sstables: sstableCount, purged: purgedCount, ranges: rangeCount)
    // As in Cassandra, the memtables are not flushed first.
    guard before.sstables > 0 else { return "no SSTables to compact; `nodetool flush` writes them" }
    for tree in trees.map(\.tree) {
      try tree.startFullCompaction()
      while try tree.step(maxEntries: CellStore.compactionStepEntryCount) {
        if store.environment.interrupt.isSet { throw .interrupted }
      }
    }
    let purged = purgedCount - before.purged + max(0, before.ranges - rangeCount)
    return "compacted \(counted(before.sstables, "SSTable")) into \(sstableCount), "
      + "purged \(counted(purged, "tombstone"))"
  }
}

extension CellStore {
  /// The size of the SSTables. As in Cassandra, memtables and the commit log do not count.
  var load: String { TableReport.text(ofSize: trees.values.reduce(0) { $0 + $1.sstableSizeBytes }) }
}
