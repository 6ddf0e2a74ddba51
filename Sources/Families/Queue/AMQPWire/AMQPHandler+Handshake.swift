import EngineAPI
import EngineHost
import QueueEngine
import Server
import Workbench

/// Opening and closing a connection. Each error is reported at the step where RabbitMQ reports it,
/// because clients choose their exception by the step.
///
///     header ─► start ─► start-ok ─► tune ─► tune-ok ─► open ─► open-ok
///                        (password)                     (virtual host)
extension AMQPHandler {
  static let channelCountMax = 2047
  private static let heartbeatSeconds = 60
  private static let capabilities = [
    "publisher_confirms", "exchange_exchange_bindings", "basic.nack", "consumer_cancel_notify",
    "connection.blocked", "consumer_priorities", "authentication_failure_close",
    "per_consumer_qos", "direct_reply_to",
  ]

  func sendStart() {
    var writer = AMQPWriter(10, 10)
    writer.number(0, 1)
    writer.number(9, 1)
    writer.table([
      .init("capabilities", .table(Self.capabilities.map { .init($0, .boolean(true)) })),
      .init("product", .text("RabbitMQ")), .init("version", .text(rabbitMQVersion)),
      .init("platform", .text("loupe")),
    ])
    writer.long(Array(AMQPLogin.mechanisms.joined(separator: " ").utf8))
    writer.long(Array("en_US".utf8))
    send(writer, on: 0)
  }

  /// Handles a method on channel 0.
  func handleConnectionMethod(_ classID: Int, _ methodID: Int, _ reader: inout AMQPReader)
    throws(AMQPReader.FrameError)
  {
    switch (classID, methodID) {
    case (10, 11) where login == nil: authenticate(try AMQPLogin(&reader))
    case (10, 31) where login != nil && opened == nil: try tune(&reader)
    case (10, 40) where opened == nil: open(try reader.shortText())
    case (10, 50):
      opened?.close()
      send(AMQPWriter(10, 51), on: 0)
      connection.end()
    case (10, 51): connection.end()
    // `update-secret` renews a token. RabbitMQ accepts it for a password login, without effect.
    case (10, 70) where opened != nil: send(AMQPWriter(10, 71), on: 0)
    default:
      let state = opened != nil ? "running" : login != nil ? "opening" : "starting"
      fail(504, "CHANNEL_ERROR - unexpected method in connection state \(state)", classID, methodID)
    }
  }

  private func authenticate(_ candidate: AMQPLogin) {
    connection.client.program = candidate.program
    guard let (name, password) = candidate.credentials else { return connection.end() }
    var candidate = candidate
    do throws(EngineError) {
      let user = try connection.client.selectData(forUser: name, password: password)
      candidate.credentials = (user, password)
      let session = try connection.client.session().session
      // An engine that cannot verify the password yet returns nil. `connection.open` checks it
      // again.
      let result = try session.peek(words: LoginCheck.words(user: user, password: password))
      if case .value(.boolean(false))? = result {
        guard candidate.supports("authentication_failure_close") else { return connection.end() }
        return fail(403, LoginCheck.refusal(mechanism: candidate.mechanism).message)
      }
    } catch { return fail(541, error.message) }
    login = candidate
    var writer = AMQPWriter(10, 30)
    writer.number(Self.channelCountMax, 2)
    writer.number(Self.frameSizeMax, 4)
    writer.number(Self.heartbeatSeconds, 2)
    send(writer, on: 0)
  }

  private func tune(_ reader: inout AMQPReader) throws(AMQPReader.FrameError) {
    let (channelCount, size) = (try reader.number(2), try reader.number(4))
    if channelCount > 0 { channelLimit = min(channelCount, channelLimit) }
    if size > 0 { frameSize = max(4096, min(size, frameSize)) }
    heartbeat = AMQPHeartbeat(timeoutSeconds: try reader.number(2))
    scheduleHeartbeat()
  }

  private func open(_ host: String) {
    guard let (user, password) = login?.credentials else {
      return fail(503, "COMMAND_INVALID - unexpected 'connection.open'", 10, 40)
    }
    let request = QueueRequest(.connectionOpen, [.vhost: host, .user: user, .password: password])
    do throws(EngineError) {
      let candidate = try AMQPConnection(of: connection.client)
      candidate.session.run(request) { [unowned self] result in
        switch result {
        case .success:
          opened = candidate
          var writer = AMQPWriter(10, 41)
          writer.short("")
          send(writer, on: 0)
        case .failure(let error): fail(Int(error.code) ?? 541, error.message, 10, 40)
        }
      }
    } catch { fail(541, error.message) }
  }

  // MARK: - Heartbeats

  func pollPending() {
    let client = connection.client
    guard let due = client.wakeMilliseconds, due <= client.nowMilliseconds else { return }
    // Input is not read while a request waits.
    if client.isWaiting { heartbeat?.hasTraffic = true }
    let elapsed = Int64(client.clock.stopwatch.monotonicNanoseconds / 1_000_000)
    // RabbitMQ closes the socket without a `connection.close`.
    if heartbeat?.fire(stopwatchMilliseconds: elapsed) == false { return connection.end() }
    AMQPWriter.append(to: &connection.output) { $0.frame(.heartbeat, on: 0) { _ in } }
    scheduleHeartbeat()
  }

  private func scheduleHeartbeat() {
    let client = connection.client
    client.wakeMilliseconds = heartbeat.map { client.nowMilliseconds + $0.intervalMilliseconds }
  }
}
