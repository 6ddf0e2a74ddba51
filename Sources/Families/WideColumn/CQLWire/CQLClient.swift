import EngineAPI
import RemoteClient

/// The client side of Cassandra's native protocol, version 4, which every release since 2.2
/// supports. The connected node coordinates all requests until a retry moves to the next node in
/// the address.
///
/// **Source:** Cassandra's `native_protocol_v4.spec`.
final class CQLClient: ProtocolClient {
  private static let version: UInt8 = 4
  private static let keyspaceResult: [UInt8] = [0, 0, 0, 3]

  private let dialer: Dialer
  private(set) var wire: Wire
  private(set) var product = "Cassandra"

  init(_ dialer: Dialer) throws(EngineError) {
    self.dialer = dialer
    wire = try Self.connect(dialer)
    // The result has a single cell, so the version is at the end of the response.
    let release = try requestBytes([Self.query("SELECT release_version FROM system.local")])
    product += " " + Array(release.reversed().prefix { $0 > 0x20 }.reversed()).text
  }

  /// Logs in at the first node that responds, and selects the keyspace.
  private static func connect(_ dialer: Dialer) throws(EngineError) -> Wire {
    try dialer.dial { (wire) throws(EngineError) in
      var options = BigEndian.bytes(UInt16(1))
      for text in ["CQL_VERSION", "3.0.0"] { options.append(text.utf8, sizedBy: UInt16.self) }
      if try exchange(.startup, options, over: wire, dialer).opcode == .authenticate {
        var token: [UInt8] = []
        let both = "\0\(dialer.address.user ?? "cassandra")\0\(try dialer.password())"
        token.append(both.utf8, sizedBy: Int32.self)
        _ = try exchange(.authResponse, token, over: wire, dialer)
      }
      guard !dialer.address.path.isEmpty else { return }
      let name = dialer.address.path.map { $0 == "\"" ? "\"\"" : "\($0)" }.joined()
      _ = try exchange(.query, query("USE \"\(name)\""), over: wire, dialer)
    }
  }

  /// The body of a QUERY at the consistency level ONE, without flags.
  private static func query(_ text: String) -> [UInt8] {
    var body: [UInt8] = []
    body.append(text.utf8, sizedBy: Int32.self)
    return body + [0, 1, 0]
  }

  var promptMark: String { dialer.address.path.isEmpty ? "" : ":\(dialer.address.path)" }

  /// - Parameter words: the last element is the body of a QUERY.
  func sendRequest(_ words: [[UInt8]]) throws(EngineError) -> Outcome {
    let query = words.last ?? []
    var isRetry = false
    let body = try dialer.retrying(while: { Self.isRetriable($0, after: $1, query) }) {
      () throws(EngineError) in
      if isRetry, dialer.address.endpoints.count > 1 {
        dialer.demote(wire.endpoint)
        wire = try Self.connect(dialer)
      }
      isRetry = true
      return try Self.exchange(.query, query, over: wire, dialer).body
    }
    if body.starts(with: Self.keyspaceResult) {
      dialer.address.path = Array(body.dropFirst(6)).text
    }
    return .reply(.bulk(body))
  }

  /// The drivers' default retry policy for a statement that is idempotent only if it is a SELECT.
  private static func isRetriable(_ error: EngineError, after retryCount: Int, _ query: [UInt8])
    -> Bool
  {
    let size = Int(BigEndian.integer(Array(query.prefix(4)), as: UInt32.self) ?? 0)
    let words = query.dropFirst(4).prefix(size).split { !ASCII.isWord($0) }
    func isKeyword(_ word: some Sequence<UInt8>, _ keyword: String) -> Bool {
      word.map(ASCII.lowercased).elementsEqual(keyword.utf8)
    }
    let isRead = words.first.map { isKeyword($0, "select") } == true
    switch error.code {
    case "IsBootstrappingException": return true
    case "OverloadedException": return isRead
    case "ReadTimeoutException": return isRead && retryCount == 0
    // A lightweight transaction may report it after its proposal was accepted.
    case "UnavailableException":
      return retryCount == 0 && (isRead || !words.contains { isKeyword($0, "if") })
    default: return false
    }
  }

  /// Sends a request, and passes the response's warnings to the dialer.
  /// - Throws: the error in an ERROR response.
  private static func exchange(
    _ opcode: CQLEnvelope.Opcode, _ body: [UInt8], over wire: Wire, _ dialer: Dialer
  ) throws(EngineError) -> (opcode: CQLEnvelope.Opcode?, body: [UInt8]) {
    var message = [version, 0, 0, 0, opcode.rawValue]
    message.append(body, sizedBy: Int32.self)
    try wire.send(message)
    let head = try wire.take(5)
    guard head[0] & 0x80 != 0 else {
      throw .malformedResponse("\(wire.endpoint) is no Cassandra node")
    }
    let bytes = try wire.take(try wire.number(Int32.self))
    let responseOpcode = CQLEnvelope.Opcode(rawValue: head[4])
    let result: Result<[UInt8], EngineError>
    do throws(RecordError) {
      result = try RecordReader.read(bytes) { (reader) throws(RecordError) in
        if head[1] & CQLEnvelope.Flags.traced != 0 { _ = try reader.take(16) }
        if head[1] & CQLEnvelope.Flags.warned != 0 {
          for _ in 0..<(try reader.bigEndian(UInt16.self)) {
            dialer.warn(try reader.text(sizedBy: UInt16.self))
          }
        }
        if head[1] & CQLEnvelope.Flags.payload != 0 {
          for _ in 0..<(try reader.bigEndian(UInt16.self)) {
            _ = try reader.sized(by: UInt16.self)
            _ = try reader.take(max(0, Int(try reader.bigEndian(Int32.self))))
          }
        }
        guard responseOpcode == .error else { return .success(reader.remainingBytes()) }
        let code = try reader.bigEndian(UInt32.self)
        return .failure(CQLFailure.error(code, try reader.text(sizedBy: UInt16.self)))
      }
    } catch { throw .malformedResponse(error.reason) }
    return (responseOpcode, try result.get())
  }
}
