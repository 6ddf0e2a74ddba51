import EngineAPI
import RemoteClient

/// The client's side of Cassandra's protocol, version 4, which every release since 2.2 speaks. The
/// node that it has found coordinates all requests.
///
/// **Source:** Cassandra's `native_protocol_v4.spec`.
final class CQLClient: ProtocolClient {
  private static let version: UInt8 = 4
  private static let keyspaceResult: [UInt8] = [0, 0, 0, 3]

  private let dialer: Dialer
  let wire: Wire
  private(set) var product = "Cassandra"

  init(_ dialer: Dialer) throws(EngineError) {
    self.dialer = dialer
    wire = try dialer.dial { (wire) throws(EngineError) in
      var options = BigEndian.bytes(UInt16(1))
      for text in ["CQL_VERSION", "3.0.0"] { options.append(text.utf8, sizedBy: UInt16.self) }
      if try Self.exchange(.startup, options, over: wire).opcode == .authenticate {
        var token: [UInt8] = []
        let both = "\0\(dialer.address.user ?? "cassandra")\0\(try dialer.password())"
        token.append(both.utf8, sizedBy: Int32.self)
        _ = try Self.exchange(.authResponse, token, over: wire)
      }
    }
    if !dialer.address.path.isEmpty { _ = try query("USE \"\(dialer.address.path)\"") }
    // The one cell of the answer is its end.
    let release = try query("SELECT release_version FROM system.local")
    product += " " + Array(release.reversed().prefix { $0 > 0x20 }.reversed()).text
  }

  private func query(_ text: String) throws(EngineError) -> [UInt8] {
    var body: [UInt8] = []
    body.append(text.utf8, sizedBy: Int32.self)
    // At the level ONE, without flags.
    return try askForBytes([body + [0, 1, 0]])
  }

  var promptMark: String { dialer.address.path.isEmpty ? "" : ":\(dialer.address.path)" }

  /// - Parameter words: the body of a QUERY.
  func ask(_ words: [[UInt8]]) throws(EngineError) -> Outcome {
    let body = try Self.exchange(.query, words.last ?? [], over: wire).body
    if body.starts(with: Self.keyspaceResult) {
      dialer.address.path = Array(body.dropFirst(6)).text
    }
    return .reply(.bulk(body))
  }

  /// - Throws: what an ERROR says.
  private static func exchange(_ opcode: CQLEnvelope.Opcode, _ body: [UInt8], over wire: Wire)
    throws(EngineError) -> (opcode: CQLEnvelope.Opcode?, body: [UInt8])
  {
    var message = [version, 0, 0, 0, opcode.rawValue]
    message.append(body, sizedBy: Int32.self)
    try wire.send(message)
    let head = try wire.take(5)
    guard head[0] & 0x80 != 0 else { throw .unreadableAnswer("\(wire.place) is no Cassandra node") }
    let bytes = try wire.take(try wire.number(Int32.self))
    let answered = CQLEnvelope.Opcode(rawValue: head[4])
    let result: Result<[UInt8], EngineError>
    do throws(RecordFault) {
      result = try RecordReader.read(bytes) { (reader) throws(RecordFault) in
        if head[1] & CQLEnvelope.Flags.warned != 0 {
          for _ in 0..<(try reader.bigEndian(UInt16.self)) { _ = try reader.sized(by: UInt16.self) }
        }
        guard answered == .error else { return .success(reader.rest()) }
        let code = try reader.bigEndian(UInt32.self)
        return .failure(CQLFailure.error(code, try reader.text(sizedBy: UInt16.self)))
      }
    } catch { throw .unreadableAnswer(error.reason) }
    return (answered, try result.get())
  }
}
