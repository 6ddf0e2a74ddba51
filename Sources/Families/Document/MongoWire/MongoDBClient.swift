import Core
import Digests
import RemoteClient
import TLS

/// The client's side of MongoDB's protocol: a command a message. Of a replica set it speaks to the
/// primary, and looks for it anew when that has changed.
///
/// **Source:** MongoDB specifications, "OP_MSG", "Authentication".
final class MongoDBClient: ProtocolClient {
  private static let messageCode: Int32 = 2013
  /// NotWritablePrimary, NotPrimaryNoSecondaryOk, PrimarySteppedDown
  private static let notPrimary: [Int64] = [10107, 13435, 189]

  private let dialer: Dialer
  private(set) var wire: Wire
  private(set) var product = "MongoDB"
  private var hasLostPrimary = false

  init(_ dialer: Dialer) throws(EngineError) {
    self.dialer = dialer
    wire = try Self.dialPrimary(dialer)
    let built = try wire.run(["buildInfo": 1, "$db": "admin"])
    product += built["version"]?.text.map { " \($0)" } ?? ""
  }

  private static func dialPrimary(_ dialer: Dialer) throws(EngineError) -> Wire {
    var primary: ServerAddress.Place?
    func begin(_ wire: Wire) throws(EngineError) {
      let hello = try greet(wire, dialer)
      let isDirect = dialer.settings.mongoDB.isDirect
      guard !isDirect, hello["ismaster"]?.isTrue != true else { return }
      primary = hello["primary"]?.text.flatMap { .init($0[...], usualPort: wire.place.port) }
    }
    let first = try dialer.dial(beginning: begin)
    guard let primary else { return first }
    return try dialer.dial(primary, beginning: begin)
  }

  /// Says hello, and logs in where the address names a user.
  private static func greet(_ wire: Wire, _ dialer: Dialer) throws(EngineError) -> BSONFields {
    let address = dialer.address
    let settings = dialer.settings.mongoDB
    let source = settings.authSource ?? (address.path.isEmpty ? "admin" : address.path)
    let client: Value = [
      "driver": ["name": "loupe", "version": "1"], "os": ["type": "unknown"],
      "application": ["name": "loupe"],
    ]
    var fields: [Value.Field] = [.init("isMaster", 1), .init("client", client)]
    if let user = address.user {
      fields.append(.init("saslSupportedMechs", .text("\(source).\(user)")))
    }
    let hello = try wire.run(.document(fields + [.init("$db", "admin")]))
    if let name = settings.replicaSet, hello["setName"]?.text != name {
      throw .connection("\(wire.place) is not a member of the replica set that replicaSet names")
    }
    guard let user = address.user else { return hello }
    let offered = ["0", "1"].compactMap { hello["saslSupportedMechs"]?.fields?[$0]?.text }
    let mechanism =
      dialer.settings.mechanism
      ?? (offered == ["SCRAM-SHA-1"] ? offered[0] : "SCRAM-SHA-256")
    try logIn(wire, as: user, by: mechanism, at: source, dialer)
    return hello
  }

  private static func logIn(
    _ wire: Wire, as user: String, by mechanism: String, at source: String, _ dialer: Dialer
  ) throws(EngineError) {
    var password = try dialer.password()
    let digest: Digest = mechanism == "SCRAM-SHA-1" ? .sha1 : .sha256
    if digest == .sha1 {
      password = Hexadecimal.text(of: Digest.md5.hash(Array("\(user):mongo:\(password)".utf8)))
    }
    var scram = SCRAM(digest, user: user, password: password, nonce: dialer.network.nonce())
    let challenge = try wire.run([
      "saslStart": 1, "mechanism": .text(mechanism), "payload": .bytes(scram.opening),
      "options": ["skipEmptyExchange": true], "$db": .text(source),
    ])
    func goOn(_ payload: [UInt8]) throws(EngineError) -> BSONFields {
      let id = Value.int32(Int32(truncatingIfNeeded: challenge["conversationId"]?.integer ?? 1))
      return try wire.run([
        "saslContinue": 1, "conversationId": id, "payload": .bytes(payload), "$db": .text(source),
      ])
    }
    let signature = try goOn(try scram.proof(for: challenge["payload"]?.content ?? []))
    try scram.check(signature["payload"]?.content ?? [])
    if signature["done"]?.isTrue != true { _ = try goOn([]) }
  }

  /// - Parameter words: a command as BSON.
  func ask(_ words: [[UInt8]]) throws(EngineError) -> Outcome {
    if hasLostPrimary { (wire, hasLostPrimary) = (try Self.dialPrimary(dialer), false) }
    let command = dialer.settings.mongoDB.completing(words.last ?? [])
    let reply = try Self.exchange(command, over: wire)
    hasLostPrimary = Self.notPrimary.contains(BSONFields(reply)["code"]?.integer ?? 0)
    return .reply(.bulk(reply))
  }

  /// Sends a document and reads the one that answers it.
  fileprivate static func exchange(_ command: [UInt8], over wire: Wire) throws(EngineError)
    -> [UInt8]
  {
    // Size, the request's number, the one that it answers, the code, flags; then a section's kind.
    var head: [UInt8] = []
    for number in [Int32(truncatingIfNeeded: command.count + 21), 1, 0, messageCode, 0] {
      head.append(littleEndian: number)
    }
    try wire.send(head + [0] + command)
    let message = try wire.take(BSONFields.int32(try wire.peek(4)[...], at: 0) ?? 0)
    guard BSONFields.int32(message[...], at: 12) == Int(messageCode),
      let size = BSONFields.int32(message[...], at: 21), size >= 5, size <= message.count - 21
    else { throw .unreadableAnswer("\(wire.place) is no MongoDB server") }
    return Array(message[21..<21 + size])
  }
}

extension Wire {
  /// - Throws: what a reply says with `ok: 0`.
  fileprivate func run(_ command: Value) throws(EngineError) -> BSONFields {
    let reply = BSONFields(try MongoDBClient.exchange(command.bson, over: self))
    guard reply["ok"]?.isTrue == true else {
      throw EngineError(
        reply["codeName"]?.text ?? "MongoServerError", .usage, reply["errmsg"]?.text ?? "refused")
    }
    return reply
  }
}
