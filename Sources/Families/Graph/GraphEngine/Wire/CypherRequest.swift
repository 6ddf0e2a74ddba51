import EngineAPI

/// A driver's query with its typed parameters: the content of Bolt's RUN message.
///
/// The stored form is three words: the query, and the parameters and options as PackStream maps.
package struct CypherRequest: Request {
  package struct Options: Sendable {
    /// Bolt 4.4: entities have no element IDs, and date-times count from local time.
    var isLegacy = false
    /// Date-times count from UTC although the version is 4.4.
    var usesUTC = false
    package var isReadOnly = false
    var timeoutMilliseconds: Int64?
    /// In a cluster, the transaction that the server must have applied before the request runs.
    package var requiredTransactionID = 0

    package init() {}

    package init(isLegacy: Bool, usesUTC: Bool, isReadOnly: Bool, timeout: Value?) {
      (self.isLegacy, self.usesUTC, self.isReadOnly) = (isLegacy, usesUTC, isReadOnly)
      if case .int64(let limit)? = timeout, limit > 0 { timeoutMilliseconds = limit }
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
    let stored = try reader.metadata()
    options = Options(
      isLegacy: stored["legacy"] == true, usesUTC: stored["utc"] == true,
      isReadOnly: stored["read"] == true, timeout: stored["timeout"])
    if case .int64(let id)? = stored["after"] { options.requiredTransactionID = Int(id) }
    beginsTransaction = stored["begin"] == true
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
      ("begin", beginsTransaction),
    ]
    var fields = flags.filter(\.1).map { Value.Field($0.0, true) }
    if let limit = options.timeoutMilliseconds { fields.append(.init("timeout", .int64(limit))) }
    if options.requiredTransactionID > 0 {
      fields.append(.init("after", .int64(Int64(options.requiredTransactionID))))
    }
    return [query, encodedParameters, PackStreamWriter.encoded(.document(fields))]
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
