import EngineAPI
import GraphEngine
import RemoteClient

/// The client side of Bolt, versions 4.4 to 5.4.
///
/// With `bolt://` it stays with the server that the address names. With `neo4j://` it sends every
/// query to the database's leader, which it looks up again when a server refuses a write.
///
/// **Source:** Neo4j documentation, "Bolt message specification".
final class BoltClient: ProtocolClient {
  /// The Bolt versions offered in the handshake: 5.4 down to 5.0, and 4.4.
  private static let proposals: [UInt8] = [0, 4, 4, 5, 0, 0, 4, 4] + [0, 0, 0, 0, 0, 0, 0, 0]
  /// The error code for a leader in the routing table that does not respond. Nothing was sent to
  /// it.
  private static let unreachableLeader = "ServiceUnavailable"
  /// Errors that mean that the routing table is out of date.
  private static let staleRoute: Set = [
    "NotALeader", "ForbiddenOnReadOnlyDatabase", "DatabaseUnavailable", "LeaseExpired",
    unreachableLeader,
  ]
  /// Temporary errors after which the server has rolled the query back.
  private static let transient: Set = [
    "DatabaseUnavailable", "DeadlockDetected", "Outdated", "NoThreadsAvailable",
  ]

  private let dialer: Dialer
  private(set) var wire: Wire
  private(set) var product = "Neo4j"
  private(set) var isInTransaction = false
  /// Whether ``wire`` is known to be connected to the leader of the current database.
  private var isAtLeader = false

  init(_ dialer: Dialer) throws(EngineError) {
    self.dialer = dialer
    var agent: String?
    wire = try dialer.dial { (wire) throws(EngineError) in agent = try Self.logIn(wire, dialer) }
    if let agent { product = String(agent.map { $0 == "/" ? " " : $0 }) }
    // The first query routes again and reports any error.
    do throws(EngineError) { try routeIfNeeded() } catch {
      if error.endsConnection { throw error }
      _ = try Self.exchange(.reset, [], over: wire)
    }
  }

  /// Connects to the leader. During an election there is none, and the current server gets the
  /// query.
  private func routeIfNeeded() throws(EngineError) {
    guard dialer.settings.isRouted, !isAtLeader, !isInTransaction else { return }
    let request = [dialer.settings.routingContext(at: wire.endpoint), .array([]), database]
    var reader = PackStreamReader(
      try Self.exchange(.route, request.map { PackStreamWriter.encoded($0) }, over: wire)[0])
    guard case .array(let servers)? = (try? reader.metadata())?["rt"]?["servers"] else {
      throw .malformedResponse("it has no routing table")
    }
    func endpoints(_ role: String) -> [ServerAddress.ServerEndpoint] {
      servers.flatMap { server -> [ServerAddress.ServerEndpoint] in
        guard server["role"]?.string == role, case .array(let addresses)? = server["addresses"]
        else { return [] }
        return addresses.compactMap {
          .init(($0.string ?? "")[...], defaultPort: wire.endpoint.port)
        }
      }
    }
    dialer.discover(endpoints("ROUTE"))
    guard let leader = endpoints("WRITE").first else { return }
    if leader != wire.endpoint {
      let next: Wire
      do throws(EngineError) {
        next = try dialer.dial(leader) { (wire) throws(EngineError) in
          _ = try Self.logIn(wire, dialer)
        }
      } catch {
        guard error.category == .device else { throw error }
        throw EngineError(
          Self.unreachableLeader, .device, "cannot reach the cluster's leader: \(error.message)",
          hint: "Use bolt:// to stay with the server in the address.")
      }
      close()
      wire = next
    }
    isAtLeader = true
  }

  /// The options that select the database.
  private var database: Value {
    dialer.address.path.isEmpty ? [:] : ["db": .text(dialer.address.path)]
  }

  /// - Returns: the server's agent string from the reply to HELLO.
  private static func logIn(_ wire: Wire, _ dialer: Dialer) throws(EngineError) -> String? {
    try wire.send(BoltVersion.magic + proposals)
    guard
      let version = BoltVersion(
        choosingFrom: BoltVersion.magic + (try wire.take(4)) + proposals.map { _ in 0 })
    else {
      throw .malformedResponse("\(wire.endpoint) does not support any Bolt version from 4.4 to 5.4")
    }
    var login: [Value.Field] = [.init("scheme", "none")]
    if let password = dialer.address.password {
      login = [
        .init("scheme", "basic"), .init("principal", .text(dialer.address.user ?? "neo4j")),
        .init("credentials", .text(password)),
      ]
    }
    var hello: [Value.Field] = [
      .init("user_agent", "loupe/1"), .init("bolt_agent", ["product": "loupe/1"]),
    ]
    if dialer.settings.isRouted {
      hello.append(.init("routing", dialer.settings.routingContext(at: wire.endpoint)))
    }
    let fields = PackStreamWriter.encoded(.document(version.hasLogon ? hello : hello + login))
    do throws(EngineError) {
      var greeting = PackStreamReader(try exchange(.hello, [fields], over: wire)[0])
      if version.hasLogon {
        _ = try exchange(.logOn, [PackStreamWriter.encoded(.document(login))], over: wire)
      }
      return (try? greeting.metadata())?["server"]?.string
    } catch {
      if error.code.hasSuffix("Unauthorized") { try dialer.requestPassword() }
      throw error
    }
  }

  /// - Parameter words: `begin`, `commit`, `rollback`, `use NAME` or `run QUERY PARAMETERS`.
  func sendRequest(_ words: [[UInt8]]) throws(EngineError) -> Outcome {
    let name = (words.first ?? []).text
    // Check the transaction state here, because an out-of-state message would close the connection.
    if name != "run", isInTransaction != ["commit", "rollback"].contains(name) {
      throw isInTransaction
        ? EngineError("TransactionStartFailed", .usage, "There is already an open transaction")
        : EngineError("TransactionNotFound", .usage, "There is no open transaction")
    }
    let wasInTransaction = isInTransaction
    func isRetriable(_ error: EngineError, _: Int) -> Bool {
      if error.code == Self.unreachableLeader { return error.category == .device }
      let isTemporary =
        Self.transient.contains(error.code)
        || dialer.settings.isRouted && Self.staleRoute.contains(error.code)
      return isTemporary && !wasInTransaction && !words.contains(where: Self.commitsInBatches)
    }
    return try dialer.retrying(while: isRetriable) { () throws(EngineError) in
      do throws(EngineError) { return try perform(name, Array(words.dropFirst())) } catch {
        guard !error.endsConnection else { throw error }
        isInTransaction = false
        if Self.staleRoute.contains(error.code) { isAtLeader = false }
        _ = try Self.exchange(.reset, [], over: wire)
        throw error
      }
    }
  }

  /// Whether a query may have committed part of its work before it failed, as `IN TRANSACTIONS`,
  /// `PERIODIC COMMIT` and APOC's periodic procedures do.
  private static func commitsInBatches(_ query: [UInt8]) -> Bool {
    query.map(ASCII.lowercased).split { !ASCII.isWord($0) }.contains {
      $0.elementsEqual("transactions".utf8) || $0.elementsEqual("periodic".utf8)
    }
  }

  /// Passes on the notifications in a query's summary.
  private func showNotifications(in summary: [UInt8]) {
    var reader = PackStreamReader(summary)
    guard case .array(let notifications)? = (try? reader.metadata())?["notifications"] else {
      return
    }
    for notification in notifications {
      guard let text = (notification["description"] ?? notification["title"])?.string else {
        continue
      }
      if notification["severity"]?.string == "WARNING" {
        dialer.warn(text)
      } else {
        dialer.notify(Notice(text))
      }
    }
  }

  /// Whether a request ends a transaction.
  static func ending(_ words: [[UInt8]]) -> SessionState.Ending? {
    ["commit": .commit, "rollback": .rollback("ROLLBACK")][(words.first ?? []).text]
  }

  private func perform(_ name: String, _ words: [[UInt8]]) throws(EngineError) -> Outcome {
    if name != "use" { try routeIfNeeded() }
    let databaseOptions = PackStreamWriter.encoded(database)
    switch name {
    case "run" where words.count == 2:
      let query = PackStreamWriter.encoded(.text(words[0].text))
      let options = isInTransaction ? PackStreamWriter.encoded([:]) : databaseOptions
      let head = try Self.exchange(.run, [query, words[1], options], over: wire)
      let rest = try Self.exchange(.pull, [PackStreamWriter.encoded(["n": -1])], over: wire)
      showNotifications(in: rest.last ?? [])
      return .reply(.array((head + rest).map(Reply.bulk)))
    case "use":
      (dialer.address.path, isAtLeader) = ((words.first ?? []).text, false)
      return .tag("OK", notices: [])
    case "begin": _ = try Self.exchange(.begin, [databaseOptions], over: wire)
    default: _ = try Self.exchange(name == "commit" ? .commit : .rollBack, [], over: wire)
    }
    isInTransaction = name == "begin"
    return .tag(name.uppercased(), notices: [])
  }

  /// - Returns: the field of each RECORD, followed by that of the final SUCCESS.
  /// - Throws: the error in a FAILURE response.
  private static func exchange(_ request: BoltRequest, _ fields: [[UInt8]], over wire: Wire)
    throws(EngineError) -> [[UInt8]]
  {
    try send(request, fields, over: wire)
    var responses: [[UInt8]] = []
    while true {
      var message: [UInt8] = []
      while case let size = try wire.number(UInt16.self), size > 0 {
        message += try wire.take(size)
      }
      // An empty message is a NOOP keep-alive.
      if message.isEmpty { continue }
      responses.append(Array(message.dropFirst(2)))
      switch message.dropFirst().first.flatMap(BoltResponse.init) {
      case .record: break
      case .success: return responses
      case .failure:
        var reader = PackStreamReader(Array(message.dropFirst(2)))
        let failure = try? reader.metadata()
        let code = failure?["code"]?.string?.split(separator: ".").last ?? "UnknownError"
        throw EngineError(String(code), .usage, failure?["message"]?.string ?? "refused")
      case .ignored, nil: throw .malformedResponse()
      }
    }
  }

  private static func send(_ request: BoltRequest, _ fields: [[UInt8]], over wire: Wire)
    throws(EngineError)
  {
    var bytes: [UInt8] = []
    bytes.append(boltMessage: request.rawValue, fields.map { $0[...] })
    try wire.send(bytes)
  }

  func close() { try? Self.send(.goodbye, [], over: wire) }
}
