import EngineAPI

/// What pg_stat_activity reports about a session besides its transaction and its wait.
struct SessionActivity {
  /// As PostgreSQL's default `track_activity_query_size` allows.
  private static let querySizeMax = 1023

  var startMicroseconds: Int64
  /// When the last statement began; nil before the first one.
  private(set) var queryStartMicroseconds: Int64?
  /// When the last statement began or, if it had to wait, ended.
  var stateChangeMicroseconds: Int64
  /// The start of the last statement. The buffer is reused.
  private var queryBytes: [UInt8] = []
  /// Such as `127.0.0.1:51734`; empty for a session without a socket.
  var clientAddress = ""
  var serverAddress = ""
  /// See ``SQLEngine/terminate(_:_:)``.
  var termination: Termination?

  var isTerminated: Bool { termination != nil }

  init(startMicroseconds: Int64) {
    self.startMicroseconds = startMicroseconds
    stateChangeMicroseconds = startMicroseconds
  }

  mutating func begin(_ statement: Span<UInt8>, atMicroseconds time: Int64) {
    (queryStartMicroseconds, stateChangeMicroseconds) = (time, time)
    queryBytes.removeAll(keepingCapacity: true)
    statement.extracting(0..<min(statement.count, Self.querySizeMax)).withUnsafeBufferPointer {
      queryBytes.append(contentsOf: $0)
    }
  }

  /// The last statement without the white space around it, or a character that was cut off.
  var query: String {
    var text = String(decoding: queryBytes, as: UTF8.self).drop(while: \.isWhitespace)
    while let last = text.last, last.isWhitespace || last == "\u{FFFD}" { text.removeLast() }
    return String(text)
  }

  var client: (host: SQLValue, port: Int)? { Self.parts(of: clientAddress) }
  var server: (host: SQLValue, port: Int)? { Self.parts(of: serverAddress) }

  /// The parts of an address, with the host as an `inet`.
  private static func parts(of address: String) -> (host: SQLValue, port: Int)? {
    guard let colon = address.lastIndex(of: ":"),
      let port = Int(address[address.index(after: colon)...])
    else { return nil }
    var context = EvaluationContext()
    let text = Array(address[..<colon].filter { $0 != "[" && $0 != "]" }.utf8)
    return (try? TextForm.parse(text, as: SQLType(.inet), &context)).map { ($0, port) }
  }

  func append(to bytes: inout [UInt8]) {
    bytes.append(number: startMicroseconds)
    bytes.append(number: stateChangeMicroseconds)
    bytes.append(optional: queryStartMicroseconds) { $0.append(number: $1) }
    // A saved state may be written to a file.
    let secret = queryBytes.withUnsafeBytes(SecretWords.firstRange)
    bytes.append(sized: Array(queryBytes.prefix(secret?.lowerBound ?? .max)))
    bytes.append(text: clientAddress)
    bytes.append(text: serverAddress)
    bytes.append(termination?.rawValue ?? 0)
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    startMicroseconds = try reader.signed()
    stateChangeMicroseconds = try reader.signed()
    queryStartMicroseconds = try reader.optional { (reader) throws(RecordError) in
      try reader.signed()
    }
    queryBytes = try reader.array()
    clientAddress = try reader.text()
    serverAddress = try reader.text()
    termination = Termination(rawValue: try reader.byte())
  }
}
