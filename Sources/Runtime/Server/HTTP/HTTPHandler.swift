import Workbench

/// The server side of HTTP/1.1. It passes requests to an ``HTTPApplication``, one at a time.
///
/// A request body is consumed as it arrives, so the cost of a large body is linear in its size.
package final class HTTPHandler: ProtocolHandler {
  /// The default of Elasticsearch's `http.max_content_length`.
  private static let bodySizeMax = 100 << 20
  private static let chunkHeadSizeMax = 1 << 10
  private static let tooLarge = HTTPRefusal(413, "the body is larger than 100mb")
  private static let invalidChunk = HTTPRefusal(400, "invalid chunk")

  /// The part of a request that is expected next.
  private enum Part {
    case head
    case body(left: Int)
    case chunkHead
    case chunk(left: Int)
    /// The headers after the last chunk, which are ignored, and a blank line.
    case trailer
  }

  private unowned let connection: Connection
  private let application: any HTTPApplication
  private var part = Part.head
  private var request: HTTPRequest?
  private var body: [UInt8] = []

  package init(_ connection: Connection, serving application: any HTTPApplication) {
    (self.connection, self.application) = (connection, application)
  }

  package var disconnectRule: DisconnectRule {
    request.map(application.disconnectRule) ?? .finish
  }

  package func receive(_ input: Span<UInt8>) -> ReceiveResult {
    do throws(HTTPRefusal) {
      switch part {
      case .head: return try receiveHead(input)
      case .body(let left):
        let count = take(min(left, input.count), of: input)
        part = .body(left: left - count)
        if count == left { respond() }
        return .consumed(count)
      case .chunk(let left):
        let count = take(min(left, input.count), of: input)
        part = count == left ? .chunkHead : .chunk(left: left - count)
        return .consumed(count)
      case .chunkHead: return try receiveChunkHead(input)
      case .trailer:
        guard let line = Self.line(of: input) else { return .needsMoreData }
        if line.text.isEmpty { respond() }
        return .consumed(line.sizeBytes)
      }
    } catch {
      // Close the connection afterward, because the start of the next request cannot be found.
      request?.isKeptAlive = false
      refuse(error)
      return .consumed(input.count)
    }
  }

  private func receiveHead(_ input: Span<UInt8>) throws(HTTPRefusal) -> ReceiveResult {
    guard let (request, count) = try HTTPRequest.read(input) else { return .needsMoreData }
    self.request = request
    body.removeAll(keepingCapacity: body.capacity < 1 << 20)
    let size = try request.bodySizeBytes()
    guard size ?? 0 <= Self.bodySizeMax else { throw Self.tooLarge }
    if request.headers["expect"]?.lowercased() == "100-continue" {
      connection.output += Array("HTTP/1.1 100 Continue\r\n\r\n".utf8)
    }
    part = size.map { .body(left: $0) } ?? .chunkHead
    if size == 0 { respond() }
    return .consumed(count)
  }

  private func receiveChunkHead(_ input: Span<UInt8>) throws(HTTPRefusal) -> ReceiveResult {
    guard let line = Self.line(of: input) else {
      guard input.count <= Self.chunkHeadSizeMax else { throw Self.invalidChunk }
      return .needsMoreData
    }
    // Skip the line break that ends the previous chunk.
    if line.text.isEmpty, !body.isEmpty { return .consumed(line.sizeBytes) }
    let digits = line.text.prefix { $0 != ";" && $0 != " " }
    guard let size = Int(digits, radix: 16), size >= 0 else { throw Self.invalidChunk }
    guard size <= Self.bodySizeMax - body.count else { throw Self.tooLarge }
    part = size == 0 ? .trailer : .chunk(left: size)
    return .consumed(line.sizeBytes)
  }

  private func take(_ count: Int, of input: Span<UInt8>) -> Int {
    input.extracting(0..<count).withUnsafeBufferPointer { body.append(contentsOf: $0) }
    return count
  }

  private static func line(of input: Span<UInt8>) -> (text: String, sizeBytes: Int)? {
    var end = 0
    while end < input.count, input[end] != 0x0A { end += 1 }
    guard end < input.count else { return nil }
    let text = input.extracting(0..<end).withUnsafeBufferPointer {
      String(decoding: $0.filter { $0 != 0x0D }, as: UTF8.self)
    }
    return (text, end + 1)
  }

  private func respond() {
    part = .head
    guard let request else { return }
    let refusal = BrowserGuard.refusal(
      of: request, hasBody: !body.isEmpty, serverAddress: connection.socketAddress,
      advertisedAddress: connection.serverAddress)
    if let refusal { return refuse(refusal) }
    do throws(ContentCoding.Failure) {
      let coding = request.headers["content-encoding"]
      body = try ContentCoding.decode(body, as: coding, sizeBytesMax: Self.bodySizeMax)
    } catch { return refuse(error.refusal) }
    connection.client.program = request.headers["user-agent"] ?? ""
    application.respond(to: request, body: body, on: connection) { [unowned self] in write($0) }
  }

  private func refuse(_ refusal: HTTPRefusal) {
    write(application.response(refusing: request, refusal))
  }

  private func write(_ response: HTTPResponse) {
    response.write(for: request, to: &connection.output)
    if request?.isKeptAlive != true { connection.end() }
  }
}
