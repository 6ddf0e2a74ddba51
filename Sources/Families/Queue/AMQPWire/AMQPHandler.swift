import EngineAPI
import QueueEngine
import Server
import Workbench

/// The server side of AMQP 0-9-1, with RabbitMQ's extensions.
///
///     frame: type 1 │ channel 2 │ size 4 │ payload │ 0xCE
///
/// The connection and each channel have their own engine session: `client3` is the connection of
/// client 3, and `client3.1` is its channel 1.
final class AMQPHandler: ProtocolHandler {
  static let frameSizeMax = 128 << 10
  private static let bodySizeMax = 128 << 20
  static let frameEnd: UInt8 = 0xCE
  static let protocolHeader = Array("AMQP".utf8) + [0, 0, 9, 1]

  enum FrameType: UInt8 { case method = 1, header, body, heartbeat = 8 }

  unowned let connection: Connection
  private var hasReceivedHeader = false
  /// Nil until the client's password has been accepted.
  var login: AMQPLogin?
  /// Nil until the client has opened a virtual host.
  var opened: AMQPConnection?
  var frameSize = AMQPHandler.frameSizeMax
  var channelLimit = AMQPHandler.channelCountMax
  var heartbeat: AMQPHeartbeat?
  /// Reused across frames to keep its buffer.
  private var spareReader: AMQPReader?

  init(_ connection: Connection) { self.connection = connection }

  // MARK: - Incoming frames

  func receive(_ input: Span<UInt8>) -> ReceiveResult {
    guard hasReceivedHeader else { return handleProtocolHeader(input) }
    heartbeat?.hasTraffic = true
    do throws(AMQPReader.FrameError) { return try handleFrame(input) } catch {
      fail(error.code, error.text)
      return .consumed(input.count)
    }
  }

  private func handleProtocolHeader(_ input: Span<UInt8>) -> ReceiveResult {
    guard input.count >= Self.protocolHeader.count else { return .needsMoreData }
    let isKnown = Self.protocolHeader.indices.allSatisfy { input[$0] == Self.protocolHeader[$0] }
    guard isKnown else {
      connection.output += Self.protocolHeader
      connection.end()
      return .consumed(input.count)
    }
    hasReceivedHeader = true
    sendStart()
    return .consumed(Self.protocolHeader.count)
  }

  /// - Returns: the size of the frame; 0 if it is incomplete.
  private func handleFrame(_ input: Span<UInt8>) throws(AMQPReader.FrameError) -> ReceiveResult {
    guard input.count >= 7 else { return .needsMoreData }
    var size = 0
    for index in 3..<7 { size = size << 8 | Int(input[index]) }
    guard size <= Self.frameSizeMax else {
      throw .init(code: 501, text: "FRAME_ERROR - frame is larger than the negotiated maximum")
    }
    guard input.count >= size + 8 else { return .needsMoreData }
    guard input[size + 7] == Self.frameEnd, let type = FrameType(rawValue: input[0]) else {
      throw .init(code: 501, text: "FRAME_ERROR - invalid frame")
    }
    let number = Int(input[1]) << 8 | Int(input[2])
    let payload = input.extracting(7..<size + 7)
    switch type {
    case .heartbeat: break
    case .method:
      var reader = takeReader(for: payload)
      try handleMethod(&reader, on: number)
      spareReader = reader
    case .header, .body: try handleContent(type, payload, on: number)
    }
    return .consumed(size + 8)
  }

  private func takeReader(for payload: Span<UInt8>) -> AMQPReader {
    var reader = spareReader.take() ?? AMQPReader([])
    reader.load(payload)
    return reader
  }

  private func handleMethod(_ reader: inout AMQPReader, on number: Int) throws(AMQPReader
    .FrameError)
  {
    let (classID, methodID) = (try reader.number(2), try reader.number(2))
    guard number != 0 else { return try handleConnectionMethod(classID, methodID, &reader) }
    guard let opened else {
      return fail(503, "COMMAND_INVALID - expected 'connection.open'", classID, methodID)
    }
    switch (classID, methodID, opened.channels[number]) {
    case (20, 10, nil): openChannel(number, of: opened)
    case (20, 10, _): fail(504, "CHANNEL_ERROR - second 'channel.open' seen", 20, 10)
    // If both sides close a channel at once, `close-ok` arrives after the channel is gone.
    case (20, 41, _): opened.closeChannel(number)
    case (_, _, nil): fail(504, "CHANNEL_ERROR - expected 'channel.open'", classID, methodID)
    case (20, 40, _):
      opened.closeChannel(number)
      send(AMQPWriter(20, 41), on: number)
    case (_, _, let channel?):
      if !channel.isClosing { try handleRequest(classID, methodID, &reader, on: channel) }
    }
  }

  private func openChannel(_ number: Int, of opened: AMQPConnection) {
    guard opened.channels.count < channelLimit else {
      return fail(
        530,
        "NOT_ALLOWED - number of channels opened (\(opened.channels.count)) has reached the "
          + "negotiated channel_max (\(channelLimit))")
    }
    do throws(EngineError) {
      try opened.openChannel(number, of: self)
      var writer = AMQPWriter(20, 11)
      writer.long([])
      send(writer, on: number)
    } catch { fail(541, error.message) }
  }

  private func handleRequest(
    _ classID: Int, _ methodID: Int, _ reader: inout AMQPReader, on channel: AMQPChannel
  ) throws(AMQPReader.FrameError) {
    guard channel.publication == nil else { return refuseFrame(on: channel) }
    switch (classID, methodID) {
    case (20, 20):
      guard try reader.bits() & 1 == 1 else {
        return fail(540, "NOT_IMPLEMENTED - active=false", classID, methodID)
      }
      var writer = AMQPWriter(20, 21)
      writer.number(1, 1)
      send(writer, on: channel.number)
    case (30, 10):
      // Clients written for AMQP 0-8 request an access ticket, which has no meaning any more.
      var writer = AMQPWriter(30, 11)
      writer.number(1, 2)
      send(writer, on: channel.number)
    default:
      guard let request = try QueueRequest(classID, methodID, &reader) else {
        return fail(503, "COMMAND_INVALID - unimplemented method", classID, methodID)
      }
      guard request.method == .publish else { return channel.run(request) }
      channel.publication = .init(request: request)
    }
  }

  /// Handles the header or a body frame of a published message.
  private func handleContent(_ type: FrameType, _ payload: Span<UInt8>, on number: Int)
    throws(AMQPReader.FrameError)
  {
    guard let channel = opened?.channels[number] else {
      return fail(504, "CHANNEL_ERROR - expected 'channel.open'")
    }
    guard !channel.isClosing else { return }
    guard channel.publication != nil, (type == .body) == (channel.publication?.bodySizeBytes != nil)
    else { return refuseFrame(on: channel) }
    if type == .body {
      payload.withUnsafeBufferPointer { channel.publication?.request.body.append(contentsOf: $0) }
    } else {
      var reader = takeReader(for: payload)
      defer { spareReader = reader }
      _ = try reader.number(4)
      let size = try reader.number(8)
      guard (0...Self.bodySizeMax).contains(size) else {
        let text =
          "PRECONDITION_FAILED - message size \(UInt(bitPattern: size)) is larger than configured "
          + "max size \(Self.bodySizeMax)"
        return close(channel, code: 406, text: text, 60, 40)
      }
      channel.publication?.bodySizeBytes = size
      channel.publication?.request.properties = try MessageProperties(&reader)
    }
    guard let size = channel.publication?.bodySizeBytes,
      channel.publication?.request.body.count ?? 0 >= size,
      let publication = channel.publication.take()
    else { return }
    guard publication.request.body.count == size else {
      throw .init(code: 501, text: "FRAME_ERROR - the body is larger than its header states")
    }
    channel.publish(publication.request)
  }

  // MARK: - Errors

  /// Closes the connection because a frame is out of order.
  private func refuseFrame(on channel: AMQPChannel) {
    guard let publication = channel.publication else {
      return fail(505, "UNEXPECTED_FRAME - expected method frame, got non method frame instead")
    }
    let expected =
      publication.bodySizeBytes == nil
      ? "content header for class 60, got non content header" : "content body, got non content body"
    fail(505, "UNEXPECTED_FRAME - expected \(expected) frame instead", 60, 40)
  }

  /// Closes the channel or the connection, depending on the broker's error.
  func refuse(_ error: EngineError, _ classID: Int, _ methodID: Int, on channel: AMQPChannel) {
    let code = Int(error.code) ?? 406
    guard error.scope != .connection else { return fail(code, error.message, classID, methodID) }
    close(channel, code: code, text: error.message, classID, methodID)
  }

  func close(_ channel: AMQPChannel, code: Int, text: String, _ classID: Int, _ methodID: Int) {
    channel.isClosing = true
    var writer = AMQPWriter(20, 40)
    writer.number(code, 2)
    writer.short(text)
    writer.number(classID, 2)
    writer.number(methodID, 2)
    send(writer, on: channel.number)
  }

  /// Closes the connection with an error.
  func fail(_ code: Int, _ text: String, _ classID: Int = 0, _ methodID: Int = 0) {
    var writer = AMQPWriter(10, 50)
    writer.number(code, 2)
    writer.short(text)
    writer.number(classID, 2)
    writer.number(methodID, 2)
    send(writer, on: 0)
    connection.end()
  }

  // MARK: - Outgoing frames

  func take(_ push: Push, for session: ClientSession) {
    guard case .record(let record) = push, let opened else { return }
    if session === opened.session, record[field: "close"] != nil {
      return fail(record.number("close"), record.text("text"))
    }
    opened.channel(of: session)?.handlePush(record)
  }

  func send(_ method: AMQPWriter, on channel: Int) {
    AMQPWriter.append(to: &connection.output) { $0.frame(method, on: channel) }
  }

  /// Sends a method of the class `basic` without building it in a buffer of its own.
  func sendBasic(_ methodID: Int, on channel: Int, _ fields: (inout AMQPWriter) -> Void) {
    AMQPWriter.append(to: &connection.output) { output in
      output.frame(.method, on: channel) { writer in
        writer.number(60 << 16 | methodID, 4)
        fields(&writer)
      }
    }
  }

  /// Sends the message that follows a method.
  func sendContent(of record: Record, on channel: Int) {
    let body: [UInt8] =
      switch record[field: "body"] {
      case .text(let text)?: Array(text.utf8)
      case .bytes(let bytes, _)?: bytes
      default: []
      }
    let properties = MessageProperties(recordValue: record[field: "properties"])
    AMQPWriter.append(to: &connection.output) {
      $0.content(properties, body, frameSize: frameSize, on: channel)
    }
  }
}
