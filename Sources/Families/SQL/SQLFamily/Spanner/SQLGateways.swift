import EngineAPI
import SQLEngine
import SQLSyntax
import Simulation
import Topologies

/// The SQL layer of `\topology sql spanner`: the clients' connections, and the catalog that they
/// share.
///
/// **Differs:** a committed catalog reaches every gateway at once, without messages. The ranges
/// still refuse transactions that began with an earlier one.
final class SQLGateways: RangeDatabase {
  /// One version of the stored catalog.
  struct Schema {
    var version = -1
    var entries: [StoredEntry] = []
    /// When a gateway first saw it, in the network's time.
    var seenAt: Tick = 0
  }

  unowned let ranges: RangeCluster
  private(set) var connections: [GatewayConnection] = []
  private var nextObjectIDOfClosed: UInt32 = 0
  private var knownSchema = Schema()
  /// Has no rows, and resolves the names and keys of commands and views.
  private let catalog: GatewayEngine
  private var names: (version: Int, byKeyspace: [UInt32: String]) = (-1, [:])
  private var rowKeyCount: UInt32 = 0

  var cluster: Cluster { ranges.cluster }

  init(_ ranges: RangeCluster) throws(EngineError) {
    self.ranges = ranges
    catalog = try Self.makeEngine(on: MemoryDisk(), ranges.cluster)
  }

  private static func makeEngine(on disk: MemoryDisk, _ cluster: Cluster) throws(EngineError)
    -> GatewayEngine
  {
    try GatewayEngine(cluster.environment(of: 0, disk: disk), session: "(catalog)", number: 1)
  }

  func remove(_ connection: GatewayConnection) {
    nextObjectIDOfClosed = nextObjectID
    connections.removeAll { $0 === connection }
  }

  // MARK: - The catalog

  /// Above the IDs of every session's uncommitted and temporary objects.
  var nextObjectID: UInt32 {
    connections.reduce(nextObjectIDOfClosed) { max($0, $1.gateway.nextObjectID) }
  }

  static func version(in entries: [StoredEntry]) -> Int {
    entries.first?.value.reduce(0) { $0 << 8 | Int($1) } ?? 0
  }

  /// The newest committed catalog.
  @discardableResult
  func currentSchema() -> Schema {
    let system = RangeCluster.systemRelation
    let version = Self.version(
      in: ranges.inspect(KeySpan(key: SystemKeyspace.versionKey), of: system))
    if version > knownSchema.version,
      case let entries = ranges.inspect(KeySpan(SystemKeyspace.schema), of: system),
      !entries.isEmpty
    {
      knownSchema = Schema(version: version, entries: entries, seenAt: cluster.network.now)
    }
    return knownSchema
  }

  private func refreshNames() throws(EngineError) {
    let schema = currentSchema()
    guard names.version != schema.version else { return }
    try catalog.install(schema.entries)
    names = (schema.version, catalog.keyspaceNames)
  }

  /// As with CockroachDB's `unique_rowid()`, the keys ascend with time.
  func newRowKey(at time: Tick) -> [UInt8] {
    rowKeyCount &+= 1
    return BigEndian.bytes(Int64(time)) + BigEndian.bytes(rowKeyCount)
  }

  // MARK: - RangeDatabase

  func load(_ standalone: DiskImage) throws(EngineError) -> [(relation: Int, rows: [RangeRow])] {
    let contents = try Self.makeEngine(on: MemoryDisk(standalone), cluster).contents {
      newRowKey(at: 0)
    }
    var rows: [UInt32: [RangeRow]] = [:]
    for case (let keyspace, let key, let value?) in contents.writes {
      rows[keyspace, default: []].append((key, value))
    }
    return ([SystemKeyspace.id] + contents.affected).map { keyspace in
      (Int(keyspace), (rows[keyspace] ?? []).sorted { $0.key.lexicographicallyPrecedes($1.key) })
    }
  }

  func start(_ node: Int) {}

  func bootstrap() throws(EngineError) { try refreshNames() }

  func stop(_ node: Int) {
    guard !cluster.isShutDown else { return }
    for connection in connections where connection.node == node { connection.loseGateway() }
  }

  func connect(_ client: ClientIdentity) throws(EngineError) -> any ClusterConnection {
    let taken = Set(connections.map(\.number))
    let number = (1...).first { !taken.contains($0) } ?? 1
    let connection = try GatewayConnection(client, number: number, to: self)
    connections.append(connection)
    return connection
  }

  func engine(of node: Int) -> (any Engine)? {
    cluster.network.state(of: node) == .stopped ? nil : catalog.engine
  }

  func catalogEngine() throws(EngineError) -> (any Engine)? {
    try refreshNames()
    return catalog.engine
  }

  func collectEvents() {}

  func code(for failure: RangeFailure) -> String {
    switch failure {
    case .wounded, .locksLost, .aborted, .schemaChanged: SQLState.serializationFailure.rawValue
    // PostgreSQL's snapshot_too_old.
    case .snapshotTooOld: "72000"
    case .unavailable: SQLState.cannotConnectNow.rawValue
    case .outcomeUnknown: SQLState.statementCompletionUnknown.rawValue
    }
  }

  func name(of relation: Int) -> String? {
    // If the catalog is damaged, every statement reports that, and views keep the earlier names.
    try? refreshNames()
    return names.byKeyspace[UInt32(relation)]
  }

  func relation(named name: String) throws(EngineError) -> Int {
    try refreshNames()
    if let keyspace = try catalog.keyspace(named: name) { return Int(keyspace) }
    throw EngineError(
      .wrongObjectType, .usage, "\"\(name)\" has no ranges",
      hint: "Name a table, a partition or a B-tree index. \\view ranges lists them.")
  }

  func key(parsing text: String, in relation: Int) throws(EngineError) -> [UInt8] {
    let (name, keyspace) = (name(of: relation) ?? "", UInt32(relation))
    let (count, values) = (catalog.keyColumnCount(of: keyspace), Self.values(in: text))
    guard count > 0 else {
      throw EngineError(
        .wrongObjectType, .usage, "the rows of \"\(name)\" have hidden keys",
        hint: "Give the table a primary key that is not deferrable.")
    }
    guard values.count <= count else {
      throw EngineError(
        .invalidParameterValue, .usage, "\(text) has more values than the key of \"\(name)\"",
        hint: "Put a value that contains a comma in single quotes.")
    }
    return try catalog.key(of: values, in: keyspace)
  }

  /// Splits a key such as `7`, `ann, 3` or `('a, b', 3)`.
  private static func values(in text: String) -> [String] {
    let list = text.first == "(" && text.last == ")" ? text.dropFirst().dropLast() : text[...]
    var isQuoted = false
    let parts = list.split(omittingEmptySubsequences: false) {
      if $0 == "'" { isQuoted.toggle() }
      return $0 == "," && !isQuoted
    }
    return parts.map { part in
      var value = part.drop(while: \.isWhitespace)
      while value.last?.isWhitespace == true { value.removeLast() }
      guard value.count > 1, value.first == "'", value.last == "'" else { return String(value) }
      return String(value.dropFirst().dropLast()).replacing("''", with: "'")
    }
  }

  func text(of key: [UInt8], in relation: Int) -> String {
    let texts = catalog.texts(of: key, in: UInt32(relation))
    guard texts.isEmpty else { return texts.joined(separator: ",") }
    return "\\x" + key.prefix(12).map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
  }
}

extension KeySpan {
  init(_ interval: KeyInterval) { self.init(start: interval.start, end: interval.end) }
}

extension RangeSupport {
  static var postgres: RangeSupport {
    RangeSupport(port: 5432, shake: .spanner) { (store) throws(EngineError) in
      try SQLGateways(store)
    }
  }
}
