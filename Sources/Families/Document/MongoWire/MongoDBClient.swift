import Digests
import DocumentEngine
import EngineAPI
import RemoteClient
import TLS

/// The client side of MongoDB's wire protocol, with one command per message. In a replica set it
/// connects to the primary, and finds the new one after a failover.
///
/// **Source:** MongoDB specifications, "OP_MSG", "Authentication" and "Retryable Reads".
final class MongoDBClient: ProtocolClient {
  private static let messageCode: Int32 = 2013
  private static let plannedCommands: Set = [
    "find", "aggregate", "count", "distinct", "update", "delete", "findAndModify", "explain",
  ]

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
  /// When the write that has no reply yet was sent.
  private var writeStartMilliseconds: Int64?
  /// The logical session of the command that has no reply yet.
  private var runningSession: BSONValue?
  private(set) var inspected = ServerInspection.Session()

  var lockWaitMilliseconds: Int64 {
    writeStartMilliseconds.map { dialer.network.nowMilliseconds - $0 } ?? 0
  }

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
    let digest: Digest = mechanism == "SCRAM-SHA-1" ? .sha1 : .sha256
    let password = Credentials.secret(of: user, password: try dialer.password(), digest)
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

  /// - Parameter words: a command as BSON, or a ``ConnectionRequest``. Without words, the result
  ///   is the server's `hello`.
  func sendRequest(_ words: [[UInt8]]) throws(EngineError) -> Outcome {
    guard let bytes = words.last else { return .reply(.bulk(member.hello.bytes)) }
    if let request = ConnectionRequest(
      rawValue: String(decoding: words[0].prefix(8), as: UTF8.self))
    {
      let texts = words.dropFirst().map { String(decoding: $0, as: UTF8.self) }
      if request == .connect { try check(address: texts.first ?? "") } else { try logIn(texts) }
      return .reply(.null)
    }
    let command = settings.addingConcerns(try BSONDocument(checking: bytes))
    let name = command.firstName ?? ""
    if Self.plannedCommands.contains(name) { inspected.lastQuery = command.bytes }
    // A read takes a snapshot, and a transaction's write fails at a conflict.
    if !MongoDBSettings.isPlainRead(command), name != "getMore", command["autocommit"] == nil {
      writeStartMilliseconds = dialer.network.nowMilliseconds
    }
    runningSession = command["lsid"]
    defer { writeStartMilliseconds = nil }
    do throws(EngineError) {
      let outcome = try sendWithRetries(command)
      runningSession = nil
      return outcome
    } catch {
      if error.category == .interrupted { _ = cancelWait() }
      // After its connection has ended, the command may still run, and can still be canceled.
      if !error.endsConnection { runningSession = nil }
      throw error
    }
  }

  /// The server goes on with a write after its connection has closed, so it is killed.
  func cancelWait() -> Bool {
    guard let session = runningSession.take() else { return false }
    let reply = try? dialer.dial(wire.endpoint) { (wire) throws(EngineError) in
      (wire.isInterruptible, wire.waitLimitMilliseconds) = (false, 2000)
      _ = try Self.handshake(wire, dialer)
      _ = try wire.run(["killSessions": [session], "$db": "admin"])
    }
    if writeStartMilliseconds != nil {
      dialer.warn(
        reply == nil
          ? "the server could not be told to stop the write, which may still be applied"
          : "the write was stopped on the server; what it had already changed stays changed")
    }
    return false
  }

  private func sendWithRetries(_ command: BSONDocument) throws(EngineError) -> Outcome {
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

  /// Refuses an address unless this connection has its servers, its login and its options.
  private func check(address text: String) throws(EngineError) {
    func canonical(_ endpoint: ServerAddress.ServerEndpoint) -> String {
      "\(endpoint.host == "localhost" ? "127.0.0.1" : endpoint.host.lowercased()):\(endpoint.port)"
    }
    let (own, known) = (dialer.address, dialer.address.endpoints.map(canonical))
    let other = try ServerAddress(text, defaultPort: 27017, optionSeparators: "&;")
    // A direct connection means one member, and any other the whole replica set.
    let isDirect = other.options["directconnection"] == "true"
    let reached = isDirect || settings.isDirect ? [canonical(wire.endpoint)] : known
    guard other.scheme == own.scheme, other.endpoints.map(canonical).allSatisfy(reached.contains),
      other.user == nil || other.user == own.user && other.password == own.password,
      other.options.allSatisfy({ name, value in
        own.options[name] == value || name == "directconnection"
          || MongoDBSettings.harmlessOptions.contains(name)
      })
    else {
      throw EngineError(
        "unsupported", .unsupported,
        "a script cannot open a connection with another host, login or options than the shell's",
        hint: "Use db.getMongo() for this server, or \\connect ADDRESS for another one.")
    }
  }

  /// Replaces the connection, because MongoDB allows one login on each. Later reconnects use the
  /// new login too.
  /// - Parameter login: the database, user, password and mechanism; empty to log out.
  private func logIn(_ login: [String]) throws(EngineError) {
    let (address, before) = (dialer.address, dialer.settings)
    (dialer.address.user, dialer.address.password, dialer.settings.mechanism) = (nil, nil, nil)
    if login.count == 4 {
      dialer.settings.mongoDB.authSource = login[0]
      (dialer.address.user, dialer.address.password) = (login[1], login[2])
      if !login[3].isEmpty { dialer.settings.mechanism = login[3] }
    }
    do throws(EngineError) { member = try Self.findPrimary(dialer) } catch {
      (dialer.address, dialer.settings) = (address, before)
      throw error
    }
  }

  private func send(_ command: BSONDocument) throws(EngineError) -> BSONDocument {
    if hasLostPrimary { (member, hasLostPrimary) = (try Self.findPrimary(dialer), false) }
    if command["$readPreference"]?.document?["mode"] == "secondary", !settings.isDirect,
      member.isWritable, member.hello["setName"] != nil
    {
      dialer.warn(
        "the primary answers despite the read preference secondary; to read from a secondary, "
          + "\\connect to it with directConnection=true")
    }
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
