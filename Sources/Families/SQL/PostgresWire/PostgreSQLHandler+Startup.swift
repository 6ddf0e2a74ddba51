import EngineAPI
import SQLEngine
import SQLSyntax
import Server
import Workbench

/// The startup phase of a connection.
extension PostgreSQLHandler {
  private static let startupSizeMax = 10_000
  /// Protocol version 3.0, the only one supported. Clients may request a later minor version.
  private static let version: UInt32 = 3 << 16

  func receiveStartup(_ input: Span<UInt8>) -> ReceiveResult {
    guard input.count >= 8 else { return .needsMoreData }
    let size = (0..<4).reduce(0) { $0 << 8 | Int(input[$1]) }
    guard (8...Self.startupSizeMax).contains(size) else {
      return end(EngineError(.protocolViolation, .usage, "invalid length of startup packet"), input)
    }
    guard input.count >= size else { return .needsMoreData }
    let body = input.extracting(4..<size).withUnsafeBufferPointer { Array($0) }
    do throws(EngineError) { try start(body) } catch { return end(error, input) }
    return .consumed(size)
  }

  private func start(_ body: [UInt8]) throws(EngineError) {
    var reader = MessageReader(body)
    let code = try reader.integer(UInt32.self)
    if StartupRequest.isEncryptionRequest(code) {
      connection.output.append(UInt8(ascii: "N"))
      return
    }
    guard code >> 16 == Self.version >> 16 else {
      throw EngineError(
        .featureNotSupported, .unsupported,
        "unsupported frontend protocol \(code >> 16).\(code & 0xFFFF): server supports 3.0 to 3.0")
    }
    let request = try StartupRequest(&reader)
    if code > Self.version || !request.unknownOptions.isEmpty {
      MessageWriter.write("v", to: &connection.output) { body in
        body.append(bigEndian: Self.version)
        body.append(bigEndian: Int32(truncatingIfNeeded: request.unknownOptions.count))
        for option in request.unknownOptions { MessageWriter.append(option, to: &body) }
      }
    }
    try open(request)
  }

  private func open(_ request: StartupRequest) throws(EngineError) {
    let client = connection.client
    var database = try DatabaseName(request.database, for: client)
    // Drivers name the database after the user by default, and `ann@example.com` is not a copy.
    if request.database == request.user { (database.name, database.copy) = (request.database, nil) }
    if let copy = database.copy { try client.useCopy(named: copy) }
    let opened = try client.session()
    guard opened.session.statementPreparer != nil else {
      throw EngineError(
        .featureNotSupported, .unsupported, "this family does not support prepared statements")
    }
    try authenticate(request, in: database.name, opened)
  }

  /// Starts the session of an authenticated client.
  func admit(_ request: StartupRequest, to database: String, _ opened: ClientSession)
    throws(EngineError)
  {
    session = opened
    let connect = DriverRequest.connect(
      database: database, user: request.user,
      settings: request.settings + [
        (DriverRequest.addressKey, connection.client.address),
        (DriverRequest.serverAddressKey, connection.socketAddress),
      ])
    loginRequest = connect
    let pending = submit(connect)
    guard let result = pending.result else {
      activity = Admission(pending, of: self)
      return
    }
    try finishStartup(after: result)
  }

  fileprivate func finishStartup(after result: ClientSession.StatementResult) throws(EngineError) {
    let client = connection.client
    guard let opened = session else { return }
    if case .failure(let error) = result {
      client.close(opened)
      session = nil
      throw error
    }
    MessageWriter.write("R", to: &connection.output) { $0.append(bigEndian: Int32(0)) }
    if case .success(let outcome) = result { write(notices: outcome.notices) }
    reportSettings()
    loginSettings = preparer?.explicitSettings ?? [:]
    let process = Int32(truncatingIfNeeded: preparer?.processNumber ?? 0)
    cancelKey = connection.cancellations.add(
      opened.interrupt, process: process, client: client.number)
    MessageWriter.write("K", to: &connection.output) { $0 += cancelKey }
    writeReady()
  }
}

/// A login that waits, because the client's node in a cluster is paused.
private final class Admission: Activity {
  private unowned let handler: PostgreSQLHandler
  private let pending: PendingStatementResult

  init(_ pending: PendingStatementResult, of handler: PostgreSQLHandler) {
    (self.pending, self.handler) = (pending, handler)
  }

  func proceed() -> ActivityProgress {
    guard let result = pending.result else { return .waiting }
    do throws(EngineError) { try handler.finishStartup(after: result) } catch {
      MessageWriter.write(error, severity: "FATAL", to: &handler.connection.output)
      handler.connection.end()
    }
    return .done
  }
}

/// The contents of a StartupMessage.
struct StartupRequest {
  var user = ""
  var database = ""
  var settings: [(name: String, value: String)] = []
  /// Protocol extension options, none of which this server supports.
  var unknownOptions: [String] = []

  static let cancelCode: UInt32 = 80_877_102
  static let sslCode: UInt32 = 80_877_103

  /// Whether the code is SSLRequest or GSSENCRequest.
  static func isEncryptionRequest(_ code: UInt32) -> Bool { code == sslCode || code == 80_877_104 }

  /// - Throws: 28000 if the user name is missing, 08P01 if the message is malformed.
  init(_ reader: inout MessageReader) throws(EngineError) {
    while true {
      let name = try reader.text()
      if name.isEmpty { break }
      let value = try reader.text()
      switch name {
      case "user": user = value
      case "database": database = value
      case "options": settings.insert(contentsOf: try Self.settings(inOptions: value), at: 0)
      case "replication":
        if !["false", "off", "no", "0"].contains(value.lowercased()) {
          throw EngineError(
            .featureNotSupported, .unsupported, "replication connections are not supported")
        }
      case _ where name.hasPrefix("_pq_."): unknownOptions.append(name)
      default: settings.append((name, value))
      }
    }
    try reader.finish()
    guard !user.isEmpty else {
      throw EngineError(
        .invalidAuthorizationSpecification, .usage,
        "no PostgreSQL user name specified in startup packet")
    }
    if database.isEmpty { database = user }
  }

  /// Parses options such as `-c search_path=shop --work_mem=8MB`. A backslash escapes a space.
  private static func settings(inOptions text: String) throws(EngineError) -> [(
    name: String, value: String
  )] {
    var words: [String] = [""]
    var isEscaped = false
    for letter in text {
      if letter.isWhitespace, !isEscaped {
        words.append("")
      } else if letter == "\\", !isEscaped {
        isEscaped = true
        continue
      } else {
        words[words.count - 1].append(letter)
      }
      isEscaped = false
    }
    var found: [(name: String, value: String)] = []
    var rest = words.filter { !$0.isEmpty }[...]
    while let word = rest.popFirst() {
      guard word.hasPrefix("--") || word.hasPrefix("-c"),
        let setting = word == "-c" ? rest.popFirst()?[...] : word.dropFirst(2)
      else {
        throw EngineError(
          .syntaxError, .syntax, "invalid command-line argument for server process: \(word)",
          hint: "Write each option as -c name=value, with a backslash before a space in the value.")
      }
      let parts = setting.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      guard parts.count == 2 else {
        let form = word.hasPrefix("--") ? "--" : "-c "
        throw EngineError(.syntaxError, .syntax, "\(form)\(setting) requires a value")
      }
      // In command-line options, a hyphen in a setting's name means an underscore.
      found.append((parts[0].replacing("-", with: "_"), String(parts[1])))
    }
    return found
  }
}

extension String.SubSequence {
  fileprivate func replacing(_ letter: Character, with other: Character) -> String {
    String(map { $0 == letter ? other : $0 })
  }
}
