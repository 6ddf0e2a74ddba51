import EngineAPI

/// A driver's query with its typed parameters: the content of Bolt's RUN message.
///
/// The stored form is three words: the query, and the parameters and options as PackStream maps.
package struct CypherRequest: Request {
  package struct Options: Sendable {
    /// Whether this is Bolt 4.4, where entities have no element IDs and date-times use local
    /// seconds.
    var isLegacy = false
    /// Whether date-times use UTC seconds even though the version is 4.4.
    var usesUTC = false
    package var isReadOnly = false
    /// Whether the request is for the `system` database.
    package var isOnSystem = false
    var timeoutMilliseconds: Int64?
    /// In a cluster, the transaction that the server must have applied before the request runs.
    package var requiredTransactionID = 0

    /// Transaction metadata, which SHOW TRANSACTIONS displays.
    var metadata = GraphMap()
    /// From Bolt 5.2 on, HELLO sets these for the connection, and BEGIN or RUN may replace them.
    var hiddenSeverities: [String] = []
    var hiddenCategories: [String] = []

    var hiddenNotifications: [String] { hiddenSeverities + hiddenCategories }

    /// Whether a BEGIN with these options does more than the statement `BEGIN`.
    package var affectsTransaction: Bool { timeoutMilliseconds != nil || !metadata.entries.isEmpty }

    package init(isLegacy: Bool = false, usesUTC: Bool = false) {
      (self.isLegacy, self.usesUTC) = (isLegacy, usesUTC)
    }

    /// Reads the `extra` map of HELLO, BEGIN or RUN. The caller handles `db` and `bookmarks`.
    package mutating func read(_ extra: Value) throws(EngineError) {
      enum Mode: String, CaseIterable { case r, w }
      enum Severity: String, CaseIterable { case information, warning, off }
      try BoltFields.read(extra, of: "a Bolt message") { (options) throws(EngineError) in
        _ = (try options.text("db"), try options.list("bookmarks"))
        isReadOnly = try options.choice("mode", of: Mode.self) == .r
        timeoutMilliseconds = try options.integer("tx_timeout").flatMap { $0 > 0 ? Int64($0) : nil }
        metadata = try options.map("tx_metadata") ?? [:]
        if try options.text("imp_user") != nil { throw .unsupported("impersonation (`imp_user`)") }
        switch try options.choice("notifications_minimum_severity", of: Severity.self) {
        case .information?: hiddenSeverities = []
        case .warning?: hiddenSeverities = ["INFORMATION"]
        case .off?: hiddenSeverities = ["INFORMATION", "WARNING"]
        case nil: break
        }
        hiddenCategories =
          try options.texts("notifications_disabled_categories") ?? hiddenCategories
      }
    }
  }

  private static let summarySizeBytesMax = 256

  /// Whether this is Bolt's BEGIN message instead of a query.
  private(set) var beginsTransaction = false
  package let query: [UInt8]
  package var options = Options()
  let parameters: GraphMap
  private let encodedParameters: [UInt8]

  /// Reads the first two fields of a RUN message.
  package init(_ reader: inout PackStreamReader) throws(EngineError) {
    try self.init(query: try reader.text(), &reader)
  }

  /// A query without parameters.
  package init(_ query: String, options: Options = Options()) {
    (self.query, self.options) = (Array(query.utf8), options)
    (parameters, encodedParameters) = (GraphMap(), [])
  }

  /// Bolt's BEGIN message, whose access mode and bookmarks matter in a cluster.
  package static func begin(_ options: Options) -> CypherRequest {
    var request = CypherRequest("BEGIN", options: options)
    request.beginsTransaction = true
    return request
  }

  package init(storedWords words: [[UInt8]]) throws(EngineError) {
    guard let query = words.first else { throw .syntax("Unexpected end of input") }
    var reader = PackStreamReader(words.count > 1 ? words[1] : [])
    try self.init(query: query, &reader)
    reader = PackStreamReader(words.count > 2 ? words[2] : [])
    let stored = try reader.map().map
    func flag(_ name: String) -> Bool { stored[name]?.isTrue ?? false }
    options = Options(isLegacy: flag("legacy"), usesUTC: flag("utc"))
    (options.isReadOnly, beginsTransaction) = (flag("read"), flag("begin"))
    options.isOnSystem = flag("system")
    if case .integer(let limit)? = stored["timeout"], limit > 0 {
      options.timeoutMilliseconds = limit
    }
    if case .integer(let id)? = stored["after"] { options.requiredTransactionID = Int(id) }
    options.metadata = GraphMap(stored["metadata"])
    options.hiddenCategories = stored["hidden"].flatMap(GraphEngine.Options.texts) ?? []
  }

  private init(query: [UInt8], _ reader: inout PackStreamReader) throws(EngineError) {
    self.query = query
    (parameters, encodedParameters) = try reader.map()
    for entry in parameters.entries where entry.value.isNested(deeperThan: Lists.depthMax) {
      throw .tooDeep()
    }
  }

  /// Cypher has no operation names, so the start of the query serves as one.
  package var summary: RequestSummary {
    RequestSummary(
      operation: String(decoding: query.prefix(Self.summarySizeBytesMax), as: UTF8.self))
  }

  package var storedWords: [[UInt8]] {
    let flags = [
      ("legacy", options.isLegacy), ("utc", options.usesUTC), ("read", options.isReadOnly),
      ("begin", beginsTransaction), ("system", options.isOnSystem),
    ]
    var fields = GraphMap(pairs: flags.filter(\.1).map { ($0.0, .boolean(true)) })
    if let limit = options.timeoutMilliseconds { fields.set("timeout", .integer(limit)) }
    if options.requiredTransactionID > 0 {
      fields.set("after", .count(options.requiredTransactionID))
    }
    if !options.metadata.entries.isEmpty { fields.set("metadata", .map(options.metadata)) }
    if !options.hiddenNotifications.isEmpty {
      fields.set("hidden", .texts(options.hiddenNotifications))
    }
    var writer = PackStreamWriter(nil, .init())
    writer.write(.map(fields))
    return [query, encodedParameters, writer.bytes]
  }
}

extension CypherRequest {
  /// How long a driver waits for another write transaction. Without a limit, a program with two
  /// open transactions would wait for itself forever.
  package static let lockTimeoutSeconds = 10

  /// The error at the end of that wait.
  package static var lockTimeout: EngineError {
    EngineError(
      "LockAcquisitionTimeout", .conflict,
      "Another transaction has been writing for \(lockTimeoutSeconds) seconds",
      hint: "Loupe allows one write transaction at a time. Commit or roll back the other one first."
    )
  }
}
