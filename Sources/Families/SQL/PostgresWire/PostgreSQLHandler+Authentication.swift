import EngineAPI
import SQLSyntax
import Server
import Workbench

/// A client that has been asked for its password. Its session runs nothing until it authenticates.
struct PendingLogin {
  let request: StartupRequest
  /// The database name, without the suffix that selects a copy.
  let database: String
  let session: ClientSession
  var exchange: PasswordExchange
}

/// Password authentication. The engine performs all other login checks.
extension PostgreSQLHandler {
  private static let passwordMessageSizeMax = 2000

  /// Requests the role's password, or admits the client if the role has none.
  func authenticate(_ request: StartupRequest, in database: String, _ opened: ClientSession)
    throws(EngineError)
  {
    guard let password = try Self.password(of: request.user, in: opened) else {
      return try admit(request, to: database, opened)
    }
    let nonce = connection.cancellations.nonce(for: connection.client.number)
    let exchange = PasswordExchange(
      verifier: password.text("verifier"), nonce: nonce, output: &connection.output)
    login = PendingLogin(request: request, database: database, session: opened, exchange: exchange)
  }

  /// A role's `verifier` and its `expiry`, if it has them.
  private static func password(of user: String, in opened: ClientSession) throws(EngineError)
    -> Record?
  {
    // In a cluster, this is the session at one of its nodes.
    let session = opened.session.statementPreparer as? any Session
    let words = ["password", "of", user].map { Array($0.utf8) }
    guard case .records(let records)? = try session?.peek(words: words) else {
      throw EngineError(
        .invalidAuthorizationSpecification, .unsupported, "this engine cannot check logins")
    }
    return records.first
  }

  func receivePassword(_ input: Span<UInt8>) -> ReceiveResult {
    guard input.count >= 5 else { return .needsMoreData }
    let size = (1..<5).reduce(0) { $0 << 8 | Int(input[$1]) }
    guard input[0] == MessageKind.password.rawValue else {
      let message = "expected password response, got message type \(input[0])"
      return end(EngineError(.protocolViolation, .usage, message), input)
    }
    guard (4...Self.passwordMessageSizeMax).contains(size) else {
      return end(EngineError(.protocolViolation, .usage, "invalid message length"), input)
    }
    guard input.count > size else { return .needsMoreData }
    let body = input.extracting(5..<(size + 1)).withUnsafeBufferPointer { Array($0) }
    do throws(EngineError) { try handlePassword(body) } catch { return end(error, input) }
    return .consumed(size + 1)
  }

  private func handlePassword(_ body: [UInt8]) throws(EngineError) {
    guard var pending = login else { return }
    var reply: [UInt8] = []
    var progress = try pending.exchange.receive(body, output: &reply)
    if progress == .accepted, try !isCurrent(pending) { progress = .rejected }
    guard progress != .rejected else {
      throw EngineError(
        .invalidPassword, .usage,
        "password authentication failed for user \"\(pending.request.user)\"")
    }
    connection.output += reply
    login = progress == .continues ? pending : nil
    if progress == .accepted { try admit(pending.request, to: pending.database, pending.session) }
  }

  /// Whether the password has neither expired nor been changed during the exchange.
  private func isCurrent(_ pending: PendingLogin) throws(EngineError) -> Bool {
    guard let password = try Self.password(of: pending.request.user, in: pending.session),
      password.text("verifier") == pending.exchange.verifier
    else { return false }
    guard case .int64(let expiry)? = password[field: "expiry"] else { return true }
    return expiry >= connection.client.nowMilliseconds
  }
}
