import Digests
import DocumentEngine
import EngineAPI
import RemoteClient
import TLS
import UnicodeText

/// The client side of MongoDB's wire protocol, with one command per message. In a replica set it
/// connects to the primary, and finds the new one after a failover.
///
/// **Source:** MongoDB specifications, "OP_MSG", "Authentication" and "Retryable Reads".
final class MongoDBClient: ProtocolClient {
  private static let messageCode: Int32 = 2013

  /// A connection, with the server's response to `hello`.
  private struct Member {
    var wire: Wire
    var hello: BSONDocument

    var isWritable: Bool { hello["ismaster"]?.isTrue == true }
  }

  private let dialer: Dialer
  private var member: Member
  private(set) var product = "MongoDB"
  private var hasLostPrimary = false

  var wire: Wire { member.wire }

  private var settings: MongoDBSettings { dialer.settings.mongoDB }

  init(_ dialer: Dialer) throws(EngineError) {
    self.dialer = dialer
    member = try Self.findPrimary(dialer)
    let built = try wire.run(["buildInfo": 1, "$db": "admin"])
    product += built["version"]?.text.map { " \($0)" } ?? ""
  }

  /// - Returns: the first member that responds if the connection is direct or there is no primary.
  private static func findPrimary(_ dialer: Dialer) throws(EngineError) -> Member {
    var hello = BSONDocument()
    func begin(_ wire: Wire) throws(EngineError) { hello = try handshake(wire, dialer) }
    // Members keep naming a failed primary until they have elected another one.
    var isDialingPrimary = false
    return try dialer.retrying(while: { error, _ in isDialingPrimary && error.category == .device })
    {
      () throws(EngineError) in
      isDialingPrimary = false
      let first = Member(wire: try dialer.dial(login: begin), hello: hello)
      guard !dialer.settings.mongoDB.isDirect else { return first }
      func endpoint(_ value: BSONValue?) -> ServerAddress.ServerEndpoint? {
        value?.text.flatMap { .init($0[...], defaultPort: first.wire.endpoint.port) }
      }
      dialer.discover((hello["hosts"]?.array ?? []).compactMap(endpoint))
      guard !first.isWritable else { return first }
      dialer.demote(first.wire.endpoint)
      guard let primary = endpoint(hello["primary"]) else { return first }
      isDialingPrimary = true
      return Member(wire: try dialer.dial(primary, login: begin), hello: hello)
    }
  }

  /// Performs the `hello` handshake, and authenticates if the address has a user name.
  private static func handshake(_ wire: Wire, _ dialer: Dialer) throws(EngineError) -> BSONDocument
  {
    let address = dialer.address
    let settings = dialer.settings.mongoDB
    let source = settings.authSource ?? (address.path.isEmpty ? "admin" : address.path)
    let client: BSONValue = [
      "driver": ["name": "loupe", "version": "1"], "os": ["type": "unknown"],
      "application": ["name": .string(dialer.settings.clientName ?? "loupe")],
    ]
    var command: BSONDocument = ["isMaster": 1, "client": client, "$db": "admin"]
    if let user = address.user {
      command.append("saslSupportedMechs", .string("\(source).\(user)"))
    }
    let hello = try wire.run(command)
    if let name = settings.replicaSet, hello["setName"]?.text != name {
      throw .connection("\(wire.endpoint) is not a member of the replica set that replicaSet names")
    }
    if dialer.settings.mechanism == MongoDBSettings.certificateMechanism {
      var login: BSONDocument = [
        "authenticate": 1, "mechanism": .string(MongoDBSettings.certificateMechanism),
        "$db": "$external",
      ]
      if let user = address.user { login.append("user", .string(user)) }
      _ = try wire.run(login)
      return hello
    }
    guard let user = address.user else { return hello }
    let offered = (hello["saslSupportedMechs"]?.array ?? []).compactMap(\.text)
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
    } else {
      password = SASLprep.prepare(password)
    }
    var scram = SCRAM(digest, user: user, password: password, nonce: dialer.network.nonce())
    let challenge = try wire.run([
      "saslStart": 1, "mechanism": .string(mechanism),
      "payload": .binary(scram.firstMessage, subtype: 0),
      "options": ["skipEmptyExchange": true], "$db": .string(source),
    ])
    func resume(_ payload: [UInt8]) throws(EngineError) -> BSONDocument {
      let id = challenge["conversationId"] ?? 1
      return try wire.run([
        "saslContinue": 1, "conversationId": id, "payload": .binary(payload, subtype: 0),
        "$db": .string(source),
      ])
    }
    let signature = try resume(try scram.proof(for: challenge["payload"]?.binary ?? []))
    try scram.check(signature["payload"]?.binary ?? [])
    if signature["done"]?.isTrue != true { _ = try resume([]) }
  }

  /// - Parameter words: a command as BSON. Without words, the result is the server's `hello`.
  func sendRequest(_ words: [[UInt8]]) throws(EngineError) -> Outcome {
    guard let bytes = words.last else { return .reply(.bulk(member.hello.bytes)) }
    let command = settings.addingConcerns(try BSONDocument(checking: bytes))
    var retryCount = 0
    while true {
      let reply = try send(command)
      let code = reply["ok"]?.isTrue == true ? 0 : reply["code"]?.integer ?? 0
      hasLostPrimary = MongoDBSettings.suggestsFailover(code)
      // Retrying cannot make a directly connected secondary writable, or initiate a replica set.
      let isPermanentFailure =
        !member.isWritable && (settings.isDirect || member.hello["setName"] == nil)
      if !isPermanentFailure,
        settings.isRetriable(command, code: code, message: reply["errmsg"]?.text ?? ""),
        try dialer.pause(afterRetries: retryCount)
      {
        retryCount += 1
        continue
      }
      // The shell reports only the write error if there are both.
      if reply["writeErrors"] != nil, let unmet = reply.value(at: "writeConcernError.errmsg")?.text
      {
        dialer.warn("the write concern was not satisfied: \(unmet)")
      }
      return .reply(.bulk(reply.bytes))
    }
  }

  private func send(_ command: BSONDocument) throws(EngineError) -> BSONDocument {
    if hasLostPrimary { (member, hasLostPrimary) = (try Self.findPrimary(dialer), false) }
    var command = command
    if settings.isDirect, !member.isWritable, MongoDBSettings.isPlainRead(command),
      command["$readPreference"] == nil
    {
      command.append("$readPreference", ["mode": "primaryPreferred"])
    }
    return try Self.exchange(command, over: wire)
  }

  /// Sends a command and reads its reply.
  fileprivate static func exchange(_ command: BSONDocument, over wire: Wire) throws(EngineError)
    -> BSONDocument
  {
    // `messageLength`, `requestID`, `responseTo`, `opCode` and flags, followed by the section kind.
    var head: [UInt8] = []
    for number in [Int32(truncatingIfNeeded: command.bytes.count + 21), 1, 0, messageCode, 0] {
      head.append(littleEndian: number)
    }
    try wire.send(head + [0] + command.bytes)
    let message = try wire.take(try wire.peek(4)[...].int32(at: 0) ?? 0)
    guard message[...].int32(at: 12) == Int(messageCode),
      let size = message[...].int32(at: 21), size >= 5, size <= message.count - 21,
      let reply = try? BSONDocument(checking: Array(message[21..<21 + size]))
    else { throw .malformedResponse("\(wire.endpoint) is not a MongoDB server") }
    return reply
  }
}

extension Wire {
  /// - Throws: the server's error if the reply has `ok: 0`.
  fileprivate func run(_ command: BSONDocument) throws(EngineError) -> BSONDocument {
    let reply = try MongoDBClient.exchange(command, over: self)
    guard reply["ok"]?.isTrue == true else {
      throw EngineError(
        reply["codeName"]?.text ?? "MongoServerError", .usage, reply["errmsg"]?.text ?? "refused")
    }
    return reply
  }
}
