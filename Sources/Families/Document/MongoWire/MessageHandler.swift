import Core
import RemoteClient
import Server
import Workbench

/// The server side of MongoDB's wire protocol. Each command and each response is a BSON document.
///
///     hello ──► answered here, held back while a monitor waits for news
///     rest  ──► session of the copy that `$db` names ──► engine
///     getMore of a change stream with nothing new ──► held back until there is, or time is over
///
/// Drivers use one logical session over several connections, so the engine stores a session's
/// transaction and cursors under the session ID.
final class MessageHandler: ProtocolHandler {
  /// Databases about the server: which copy they mean is decided by who asks.
  private static let serverDatabases: Set<String> = ["admin", "config", "local", ""]
  /// As long as MongoDB waits for a change if nobody says how long.
  private static let patienceMilliseconds: Int64 = 1000

  private unowned let connection: Connection
  private var answerCount: Int32 = 0
  private var session: ClientSession?
  private var held: HeldAnswer?
  /// The database of the last command.
  private var database = DatabaseName("")

  /// An answer that waits for a reason to be given.
  private struct HeldAnswer {
    var request: DriverRequest
    var untilMilliseconds: Int64
    /// Nil for a greeting: no change of the data is news to a monitor.
    var answer: [UInt8]?
    var changeCount: Int?
  }

  init(_ connection: Connection) { self.connection = connection }

  private var client: Client { connection.client }
  private var now: Int64 { client.nowMilliseconds }

  func receive(_ input: Span<UInt8>) -> Int {
    guard held == nil, input.count >= 4 else { return 0 }
    do throws(DriverRequest.Fault) {
      guard let (request, sizeBytes) = try DriverRequest.read(input) else { return 0 }
      take(request)
      return sizeBytes
    } catch {
      if (0..<4).map({ input[$0] }) == Array("GET ".utf8) {
        connection.output += DriverAnswer.page
      } else {
        let refusal = DriverAnswer.refusal(error.reason, code: 17, name: "ProtocolError")
        write(refusal.bson, to: DriverRequest(id: error.id, form: .message))
      }
      connection.end()
      return input.count
    }
  }

  private func take(_ request: DriverRequest) {
    let command = BSONFields(request.command)
    let name = command.first?.name ?? ""
    if ServerGreeting.commands.contains(name) { return greet(request, command) }
    guard request.form == .message else {
      let refusal = DriverAnswer.refusal(
        "Unsupported OP_QUERY command: \(name). The client driver may require an upgrade.",
        code: 352, name: "UnsupportedOpQueryCommand")
      return write(refusal.bson, to: request)
    }
    run(request, command)
  }

  private func write(_ document: [UInt8], to request: DriverRequest) {
    guard request.wantsAnswer else { return }
    answerCount &+= 1
    DriverAnswer.write(
      document, to: request.id, request.form, number: answerCount, output: &connection.output)
  }

  // Greetings.

  private func greet(_ request: DriverRequest, _ command: BSONFields) {
    if let program = ServerGreeting.program(in: command) { client.program = program }
    if let patience = ServerGreeting.patienceMilliseconds(of: command), patience > 0 {
      return hold(HeldAnswer(request: request, untilMilliseconds: now + patience))
    }
    writeGreeting(request)
  }

  private func writeGreeting(_ request: DriverRequest) {
    let command = BSONFields(request.command)
    let address = connection.serverAddress
    let greeting = ServerGreeting(
      address: address.isEmpty ? "localhost:27017" : address, connectionNumber: client.number,
      nowMilliseconds: now)
    let answer = greeting.answer(
      to: command.first?.name ?? "", knowsHello: command["helloOk"]?.isTrue ?? false)
    write(answer.bson, to: request)
  }

  // Commands.

  private func run(_ request: DriverRequest, _ command: BSONFields) {
    do throws(EngineError) {
      let session = try openSession(for: command)
      let words = [Array(Self.title(of: command).utf8), request.command]
      session.run(words: words) { [unowned self] answer in
        switch answer {
        case .success(.reply(.bulk(let document))): finish(request, document, in: session)
        case .success:
          let refusal = DriverAnswer.refusal("no such command", code: 59, name: "CommandNotFound")
          write(refusal.bson, to: request)
        case .failure(let error): write(DriverAnswer.refusal(error).bson, to: request)
        }
      }
    } catch {
      write(DriverAnswer.refusal(error).bson, to: request)
    }
  }

  /// How people see a command that is a document: `insert shop.users`.
  private static func title(of command: BSONFields) -> String {
    guard let (name, field) = command.first else { return "" }
    guard let collection = field.text else { return name }
    return "\(name) \(command["$db"]?.text ?? "").\(collection)"
  }

  /// The session of the copy that a command is about.
  private func openSession(for command: BSONFields) throws(EngineError) -> ClientSession {
    let text = command["$db"]?.text ?? ""
    if text != database.text { database = try DatabaseName(text, for: client) }
    let id = command["lsid"]?.fields?["id"]?.content
    var copy = database.copy
    if copy == nil, Self.serverDatabases.contains(database.name) {
      // A transaction is committed in `admin`, wherever it has written.
      copy = id.flatMap { connection.notes[$0] } ?? client.copyName
      if copy == "" { copy = nil }
    } else if let id, connection.notes[id] != copy ?? "" {
      // An empty note stands for the data itself: a pooled connection may have last used a copy.
      connection.notes[id] = copy ?? ""
    }
    if let session, copy == client.copyName { return session }
    try client.useCopy(named: copy)
    let opened = try client.session()
    session = opened
    return opened
  }

  private func finish(_ request: DriverRequest, _ document: [UInt8], in session: ClientSession) {
    let command = BSONFields(request.command)
    guard command.first?.name == "getMore", request.wantsAnswer, Self.isWaiting(document) else {
      return write(document, to: request)
    }
    let patience = command["maxTimeMS"]?.integer ?? Self.patienceMilliseconds
    hold(
      HeldAnswer(
        request: request, untilMilliseconds: now + min(max(0, patience), 3_600_000),
        answer: document, changeCount: session.changeCount))
  }

  /// Whether an answer is an empty batch of a cursor that is still open: only those have that which
  /// wait for what is yet to come.
  private static func isWaiting(_ document: [UInt8]) -> Bool {
    guard let cursor = BSONFields(document)["cursor"]?.fields else { return false }
    return cursor["nextBatch"]?.value.count == 5 && cursor["id"]?.integer != 0
  }

  // Waiting.

  private func hold(_ answer: HeldAnswer) {
    held = answer
    client.wakeMilliseconds = answer.untilMilliseconds
  }

  func lookAgain() {
    guard let held else { return }
    let isOver = now >= held.untilMilliseconds
    let hasNews = held.answer != nil && held.changeCount != session?.changeCount
    guard isOver || hasNews else { return }
    (self.held, client.wakeMilliseconds) = (nil, nil)
    guard let answer = held.answer else { return writeGreeting(held.request) }
    if isOver { return write(answer, to: held.request) }
    run(held.request, BSONFields(held.request.command))
    // The time goes on from where it began.
    guard self.held != nil else { return }
    self.held?.untilMilliseconds = held.untilMilliseconds
    client.wakeMilliseconds = held.untilMilliseconds
  }
}
