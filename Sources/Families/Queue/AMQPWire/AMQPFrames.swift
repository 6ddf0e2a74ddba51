import EngineAPI
import QueueEngine
import RemoteClient

/// A client connection to a broker that sends and reads one method at a time. It disables
/// heartbeats, because nothing would send them while the prompt is idle.
///
/// **Source:** AMQP 0-9-1 specification, 2.2.4 and 4.2.3.
struct AMQPFrames {
  /// A method frame received from the broker.
  struct Method {
    var channel: Int
    var classID: Int
    var methodID: Int
    var reader: AMQPReader

    mutating func fields(_ line: String) throws(EngineError) -> [Value.Field] {
      do throws(AMQPReader.FrameError) { return try reader.fields(line) } catch {
        throw .malformedResponse()
      }
    }

    /// The error carried by a `connection.close` or `channel.close`.
    mutating func closeError(_ scope: EngineError.Scope) throws(EngineError) -> EngineError {
      let closeFields = Record(try fields("code:2 text"))
      var error = EngineError("\(closeFields.number("code"))", .usage, closeFields.text("text"))
      error.scope = scope
      return error
    }
  }

  private typealias Kind = AMQPHandler.FrameType

  let wire: Wire
  private var frameSize = AMQPHandler.frameSizeMax
  private(set) var product = "a broker of AMQP"

  /// Performs the connection handshake and authenticates.
  init(_ wire: Wire, _ dialer: Dialer) throws(EngineError) {
    self.wire = wire
    let address = dialer.address
    try wire.send(AMQPHandler.protocolHeader)
    var start = try expect(10)
    _ = try start.fields("major:1 minor:1")
    if let serverProperties = try? start.reader.table(),
      let name = serverProperties[field: "product"]?.string
    {
      product = "\(name) \(serverProperties[field: "version"]?.string ?? "")"
    }
    var login = AMQPWriter(10, 11)
    let abilities = [
      "authentication_failure_close", "consumer_cancel_notify", "connection.blocked",
    ]
    .map { TableField($0, .boolean(true)) }
    login.table([.init("product", .text("loupe")), .init("capabilities", .table(abilities))])
    // With EXTERNAL, the broker takes the user name from the client certificate.
    let mechanism = dialer.settings.mechanism ?? "PLAIN"
    let credentials = "\0\(address.user ?? "guest")\0\(address.password ?? "guest")"
    login.short(mechanism)
    login.long(mechanism == "PLAIN" ? Array(credentials.utf8) : [])
    login.short("en_US")
    try send(login, on: 0)
    var tune: Method
    do throws(EngineError) { tune = try expect(30) } catch {
      if error.code == "403", mechanism == "PLAIN" { try dialer.requestPassword() }
      throw error
    }
    let limits = Record(try tune.fields("channels:2 size:4"))
    let own = dialer.settings.amqp
    func least(_ limits: Int...) -> Int { limits.filter { $0 > 0 }.min() ?? 0 }
    frameSize = max(4096, least(frameSize, limits.number("size"), own.frameSizeMax))
    var agreed = AMQPWriter(10, 31)
    agreed.number(least(limits.number("channels"), own.channelCountMax, 65_535), 2)
    agreed.number(frameSize, 4)
    agreed.number(0, 2)
    try send(agreed, on: 0)
    var open = AMQPWriter(10, 40)
    open.short(address.path.isEmpty ? "/" : address.path)
    open.number(0, 2)
    try send(open, on: 0)
    _ = try expect(41)
  }

  /// Reads the next method, which must be the given method of the `connection` class.
  private func expect(_ methodID: Int) throws(EngineError) -> Method {
    var method = try read()
    if (method.classID, method.methodID) == (10, 50) {
      let refusal = try method.closeError(.connection)
      throw EngineError(refusal.code, .usage, refusal.message)
    }
    guard (method.classID, method.methodID) == (10, methodID) else { throw .malformedResponse() }
    return method
  }

  func send(_ method: AMQPWriter, on channel: Int) throws(EngineError) {
    var writer = AMQPWriter()
    writer.frame(method, on: channel)
    try wire.send(writer.bytes)
  }

  /// Sends a message's content header and body frames.
  func send(properties: MessageProperties, body: [UInt8], on channel: Int) throws(EngineError) {
    var writer = AMQPWriter()
    writer.content(properties, body, frameSize: frameSize, on: channel)
    try wire.send(writer.bytes)
  }

  private func frame(_ kind: Kind) throws(EngineError) -> (channel: Int, AMQPReader) {
    while true {
      let (type, channel) = (try wire.take(1)[0], try wire.number(UInt16.self))
      guard type == kind.rawValue || type == Kind.heartbeat.rawValue else {
        throw .malformedResponse("\(wire.endpoint) is not an AMQP 0-9-1 broker")
      }
      let payload = try wire.take(try wire.number(UInt32.self))
      _ = try wire.take(1)
      if type == kind.rawValue { return (channel, AMQPReader(payload)) }
    }
  }

  func read() throws(EngineError) -> Method {
    let (channel, reader) = try frame(.method)
    var method = Method(channel: channel, classID: 0, methodID: 0, reader: reader)
    let head = Record(try method.fields("class:2 method:2"))
    (method.classID, method.methodID) = (head.number("class"), head.number("method"))
    return method
  }

  /// Reads the content header and body that follow a method.
  func readMessage() throws(EngineError) -> (body: Value, properties: Value) {
    var (_, header) = try frame(.header)
    guard (try? header.number(4)) != nil, let size = try? header.number(8),
      let properties = try? MessageProperties(&header)
    else { throw .malformedResponse("a message has no header") }
    var body: [UInt8] = []
    while body.count < size { body += try frame(.body).1.bytes }
    return (Value(textOrBytes: body), properties.recordValue)
  }
}
