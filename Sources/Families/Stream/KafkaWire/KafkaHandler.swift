import Core
import Server
import Workbench

/// The server side of Kafka's protocol. Responses are sent in the order of the requests.
///
///     frame ──► session ──► engine ──► answer
///                             └─► "nothing new": held back until there is, or time is over
///
/// Consumers poll continuously. A fetch that finds no records waits in the handler, so that the
/// engine stays free for other requests.
final class KafkaHandler: ProtocolHandler {
  private unowned let connection: Connection
  private var session: ClientSession?
  private var held: HeldAnswer?

  /// An answer that waits for a better one.
  private struct HeldAnswer {
    var request: KafkaRequest
    var answer: [UInt8]
    var untilMilliseconds: Int64
    var changeCount: Int?
  }

  init(_ connection: Connection) { self.connection = connection }

  private var client: Client { connection.client }

  func receive(_ input: Span<UInt8>) -> Int {
    guard held == nil, input.count >= 4 else { return 0 }
    let size = (0..<4).reduce(0) { $0 << 8 | Int(input[$1]) }
    guard size <= KafkaRequest.sizeBytesMax else { return end(input) }
    guard input.count >= 4 + size else { return 0 }
    guard let request = KafkaRequest(input.extracting(4..<4 + size)) else { return end(input) }
    if client.program.isEmpty { client.program = request.clientID }
    take(request)
    return 4 + size
  }

  /// A broker says nothing to whom it does not understand.
  private func end(_ input: Span<UInt8>) -> Int {
    connection.end()
    return input.count
  }

  private func take(_ request: KafkaRequest) {
    do throws(EngineError) {
      if request.message == KafkaRequest.saslAuthenticate { try logIn(request.userName) }
      let session = try openSession()
      session.run(words: words(of: request)) { [unowned self] answer in
        switch answer {
        case .success(let outcome): finish(request, outcome)
        case .failure(let error): refuse(request, error)
        }
      }
    } catch { connection.end() }
  }

  private func words(of request: KafkaRequest) -> [[UInt8]] {
    let places = [request.clientID, String(client.address.prefix { $0 != ":" })]
    let context = (places + [connection.serverAddress]).joined(separator: "\0")
    return [Array(request.title.utf8), request.fields, Array(context.utf8)]
  }

  /// A name says which copy is meant, as a database does elsewhere. An email address does not.
  private func logIn(_ user: String) throws(EngineError) {
    let name = DatabaseName(user)
    guard let copy = name.copy, copy != client.copyName,
      name.name == "anyone" || !copy.contains(".")
    else { return }
    if let session { client.close(session) }
    session = nil
    try client.useCopy(named: copy)
  }

  private func openSession() throws(EngineError) -> ClientSession {
    if let session { return session }
    let opened = try client.session()
    session = opened
    return opened
  }

  private func finish(_ request: KafkaRequest, _ outcome: Outcome) {
    switch outcome {
    case .reply(.bulk(let answer)): write(answer, to: request)
    case .reply(.array(let parts)):
      guard case .integer(let wait)? = parts.first, case .bulk(let answer)? = parts.last else {
        return
      }
      let until = client.nowMilliseconds + wait
      held = HeldAnswer(
        request: request, answer: answer, untilMilliseconds: until,
        changeCount: session?.changeCount)
      client.wakeMilliseconds = until
    // A producer that wants no answer.
    default: break
    }
  }

  /// Something from outside has ended the request. The engine knows how its answer says so.
  private func refuse(_ request: KafkaRequest, _ error: EngineError) {
    do throws(EngineError) {
      let words = words(of: request) + [Array(error.code.utf8)]
      guard case .reply(.bulk(let answer))? = try session?.session.peek(words: words) else {
        return connection.end()
      }
      write(answer, to: request)
    } catch { connection.end() }
  }

  private func write(_ answer: [UInt8], to request: KafkaRequest) {
    connection.output.append(bigEndian: Int32(clamping: answer.count + request.number.count))
    connection.output += request.number
    connection.output += answer
  }

  /// It is the same request still, for whoever counts them.
  private func askAgain(_ request: KafkaRequest) {
    do throws(EngineError) {
      guard let outcome = try session?.session.peek(words: words(of: request)) else {
        return take(request)
      }
      finish(request, outcome)
    } catch { connection.end() }
  }

  func lookAgain() {
    guard let held else { return }
    let isOver = client.nowMilliseconds >= held.untilMilliseconds
    guard isOver || held.changeCount != session?.changeCount else { return }
    (self.held, client.wakeMilliseconds) = (nil, nil)
    if isOver { return write(held.answer, to: held.request) }
    askAgain(held.request)
    // The time goes on from where it began.
    guard self.held != nil else { return }
    self.held?.untilMilliseconds = held.untilMilliseconds
    client.wakeMilliseconds = held.untilMilliseconds
  }
}
