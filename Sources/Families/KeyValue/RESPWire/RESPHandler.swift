import EngineAPI
import Server
import Workbench

/// The server side of RESP2 and RESP3. The session records which version the client selected.
///
/// **Source:** Redis documentation, "Redis serialization protocol specification".
final class RESPHandler: ProtocolHandler {
  /// The maximum size of an inline command, as in Redis.
  private static let lineSizeMax = 64 << 10
  private static let loginSizeMax = 4 << 10

  private unowned let connection: Connection
  private var session: ClientSession?
  private var request = RESPRequest()
  private var isQuitting = false
  private var pipeline = PipelineResults()
  /// Created once, to avoid allocating a closure per request.
  private lazy var responseHandler: (ClientSession.StatementResult) -> Void = { [unowned self] in
    handleResponse($0)
  }

  init(_ connection: Connection) { self.connection = connection }

  func receive(_ input: Span<UInt8>) -> ReceiveResult {
    do throws(EngineError) {
      if self.session == nil, input[0] == UInt8(ascii: "*") {
        guard let count = try request.extent(in: input) else { return .needsMoreData }
        request = RESPRequest()
        if try logInToCopy(input.extracting(0..<count)) { return .consumed(count) }
      }
      let session = try openSession()
      if !request.isStarted, let count = runPipeline(input, in: session) { return .consumed(count) }
      guard let count = try extent(of: input) else { return .needsMoreData }
      if !request.isEmpty { run(input.extracting(0..<count), in: session) }
      request = RESPRequest()
      return .consumed(count)
    } catch {
      RESPWriter.write(.error(error.message), to: &connection.output)
      connection.end()
      return .consumed(input.count)
    }
  }

  /// Runs the leading commands that the engine can execute in one batch.
  /// - Returns: their size in bytes, or nil if there are none.
  private func runPipeline(_ input: Span<UInt8>, in session: ClientSession) -> Int? {
    session.run(pipeline: input, into: &pipeline)
    guard let count = pipeline.statements.last?.end else { return nil }
    RESPWriter.write(pipeline.replies, to: &connection.output)
    if let error = pipeline.error { handleResponse(.failure(error)) }
    pipeline.removeAll()
    return count
  }

  /// The length of the first request, or nil if it is incomplete.
  private func extent(of input: Span<UInt8>) throws(EngineError) -> Int? {
    if input[0] == UInt8(ascii: "*") { return try request.extent(in: input) }
    if let end = input.withUnsafeBytes({ ByteSearch.firstIndex(of: 0x0A, in: $0) }) {
      return end + 1
    }
    guard input.count <= Self.lineSizeMax else {
      throw EngineError("ERR", .syntax, "ERR Protocol error: too big inline request")
    }
    return nil
  }

  /// Runs a connection's first command in a copy of the data, if it logs in as `default@NAME`.
  /// - Returns: false for any other command.
  private func logInToCopy(_ command: Span<UInt8>) throws(EngineError) -> Bool {
    guard command.count < Self.loginSizeMax else { return false }
    var words = RESPRequest.words(of: command)
    let names = words.map { String(decoding: $0, as: UTF8.self).lowercased() }
    guard names.first == "auth" || names.first == "hello", let auth = names.firstIndex(of: "auth"),
      auth + 2 < words.count
    else { return false }
    let login = Login(String(decoding: words[auth + 1], as: UTF8.self))
    guard let copy = login.copy, login.user == "default" else { return false }
    try connection.client.useCopy(named: copy)
    words[auth + 1] = Array(login.user.utf8)
    try openSession().run(.words(words), then: responseHandler)
    return true
  }

  private func openSession() throws(EngineError) -> ClientSession {
    if let session { return session }
    let opened = try connection.client.session()
    session = opened
    return opened
  }

  private func run(_ statement: Span<UInt8>, in session: ClientSession) {
    if Self.isFromBrowser(statement) { return connection.end() }
    isQuitting = Self.isQuit(statement)
    if statement[0] != UInt8(ascii: "*") {
      let words = statement.withUnsafeBufferPointer(Array.init).split(whereSeparator: ASCII.isSpace)
      guard let first = words.first?.first else { return }
      // Only in a script do these start a comment or an indented array.
      if "#*".utf8.contains(first) {
        return session.run(.words(words.map(Array.init)), then: responseHandler)
      }
    }
    session.run(statement, then: responseHandler)
  }

  private func handleResponse(_ response: ClientSession.StatementResult) {
    switch response {
    case .success(let outcome): write(outcome)
    case .failure(let error):
      // A killed client gets no reply.
      if error.reason == .clientKilled { return connection.end() }
      if error.reason == .tooManyClients { isQuitting = true }
      // A script chooses the first word of its error, which need not be in uppercase.
      let isCoded =
        error.message.prefix { $0.isUppercase }.count > 1
        || error.category == .usage && error.message.prefix { $0 != " " } == error.code
      RESPWriter.write(
        .error(isCoded ? error.message : "ERR \(error.message)"), to: &connection.output)
    }
    if isQuitting { connection.end() }
  }

  private func write(_ outcome: Outcome) {
    switch outcome {
    case .reply(let reply): RESPWriter.write(reply, to: &connection.output)
    case .printed: break
    case .tag(let text, _): RESPWriter.write(.status(text), to: &connection.output)
    default:
      RESPWriter.write(
        .error("ERR this command is available only at the prompt"), to: &connection.output)
    }
  }

  func take(_ push: Push, for session: ClientSession) {
    guard case .reply(let reply) = push else { return }
    // The only error that is pushed is that of CLIENT KILL.
    if case .error = reply { return connection.end() }
    RESPWriter.write(reply, to: &connection.output)
  }

  /// Detects an HTTP request sent by a web page (cross-protocol scripting), whose lines must not
  /// run as commands.
  private static func isFromBrowser(_ statement: Span<UInt8>) -> Bool {
    guard statement.count > 5, statement[0] != UInt8(ascii: "*") else { return false }
    let beginning = statement.extracting(0..<5).withUnsafeBufferPointer {
      String(decoding: $0, as: UTF8.self)
    }
    return beginning == "POST " || beginning.lowercased() == "host:"
  }

  /// Whether a request is `QUIT`, inline or as a RESP array.
  private static func isQuit(_ statement: Span<UInt8>) -> Bool {
    guard statement.count < 24, statement.count > 3 else { return false }
    // An array of more than one word cannot be `QUIT`.
    if statement[0] == UInt8(ascii: "*"), statement[1] != UInt8(ascii: "1") { return false }
    let words = statement.withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
      .split(whereSeparator: \.isWhitespace)
    return words.last?.lowercased() == "quit" && (words.count == 1 || words.first == "*1")
  }
}
