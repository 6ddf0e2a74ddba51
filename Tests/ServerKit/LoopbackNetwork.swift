import EngineAPI
import RemoteClient
import Server

/// A socketless network on which a harness serves the default ports. Each instance is used by only
/// one test.
package final class LoopbackNetwork: Network, @unchecked Sendable {
  /// The server, or nil while it is down.
  package var server: Harness?
  /// The bytes sent on each connection, one element per write.
  package private(set) var sent: [[[UInt8]]] = []
  /// Transforms the server's responses.
  package var alter: ([UInt8]) -> [UInt8] = { $0 }
  /// The server runs the next request that contains this text, and then the connection breaks.
  package var lostResponseMarker: String?
  /// Replaces the next request. It can exchange messages of its own with the server first.
  package var rewriteNext: ((_ request: [UInt8], _ exchange: ([UInt8]) -> [UInt8]) -> [UInt8])?
  /// Mock handlers for non-default ports.
  package var mockPorts: [Int: ([UInt8]) -> [UInt8]] = [:]
  package var variables = ["USER": "postgres"]
  package var files: [String: ClientFile] = [:]
  /// The current time, which advances only during sleeps.
  package private(set) var nowMilliseconds: Int64 = 0
  package var whileSleeping: () -> Void = {}

  package init(_ server: Harness?) { self.server = server }

  package func open(_ host: String, port: Int, timeoutMilliseconds: Int) throws(EngineError)
    -> any Link
  {
    if let handler = mockPorts[port] { return LoopbackLink(exchange: { handler($0) }) }
    guard let server, let service = server.services.first(where: { $0.port == port }) else {
      throw .connection("could not connect to \(host):\(port): Connection refused")
    }
    let (id, index) = (server.connect(service.family), sent.count)
    sent.append([])
    return LoopbackLink(
      exchange: { [self] bytes in
        guard server === self.server else { return nil }
        var bytes = bytes
        if !bytes.isEmpty, let rewrite = rewriteNext.take() {
          bytes = rewrite(bytes) { server.send($0, from: id) }
        }
        if !bytes.isEmpty { sent[index].append(bytes) }
        if let response = server.handleEarly(at: bytes) { return response }
        let response = bytes.isEmpty ? server.take(id) : server.send(bytes, from: id)
        if let marker = lostResponseMarker, bytes.text.contains(marker) {
          lostResponseMarker = nil
          return nil
        }
        return response.isEmpty && server.closedClients.contains(id) ? nil : alter(response)
      }, end: { server.disconnect(id) })
  }

  package func variable(_ name: String) -> String? { variables[name] }

  package func file(at path: String) -> ClientFile? { files[path] }

  package func sleep(milliseconds: Int) {
    nowMilliseconds += Int64(milliseconds)
    whileSleeping()
  }

  package func nonce() -> String { "nonce" }
}

private final class LoopbackLink: Link {
  /// The number of wait slices after which a driver counts as blocked forever, since nothing else
  /// runs in the meantime.
  private static let waitCountMax = 20

  /// Sends bytes and returns those received, or nil if the connection is closed.
  private let exchange: ([UInt8]) -> [UInt8]?
  private let end: () -> Void
  private var input: [UInt8] = []
  private var waitCount = 0

  init(exchange: @escaping ([UInt8]) -> [UInt8]?, end: @escaping () -> Void = {}) {
    (self.exchange, self.end) = (exchange, end)
  }

  deinit { end() }

  func send(_ bytes: [UInt8]) throws(EngineError) {
    guard let response = exchange(bytes) else { throw .connection("the connection is closed") }
    input += response
  }

  func receive(waitingMilliseconds: Int) throws(EngineError) -> [UInt8] {
    if input.isEmpty { try send([]) }
    waitCount = input.isEmpty && waitingMilliseconds > 0 ? waitCount + 1 : 0
    guard waitCount < Self.waitCountMax else { throw .connection("nothing comes") }
    defer { input = [] }
    return input
  }
}
