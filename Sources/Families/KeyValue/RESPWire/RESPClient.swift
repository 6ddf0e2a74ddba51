import EngineAPI
import RemoteClient

/// A RESP client. It follows cluster redirects as `redis-cli -c` does, and stays connected to the
/// node it was redirected to.
///
/// **Source:** Redis documentation, "Redis cluster specification", "Redirection and resharding".
final class RESPClient: ProtocolClient {
  private static let redirectionCountMax = 16
  /// A blocking command with no reply after this long is reported as blocked.
  private static let blockingMilliseconds = 100
  private static let blocking: Set = [
    "blpop", "brpop", "blmove", "blmpop", "brpoplpush", "bzpopmin", "bzpopmax", "bzmpop", "xread",
    "xreadgroup", "wait",
  ]
  private static let subscribing: Set = [
    "subscribe", "psubscribe", "ssubscribe", "unsubscribe", "punsubscribe", "sunsubscribe",
  ]
  private static let messages: Set = ["message", "pmessage", "smessage"]
  /// Temporary errors with which a server rejects a command before running it.
  private static let retriable: Set = ["LOADING", "TRYAGAIN", "CLUSTERDOWN", "MASTERDOWN"]
  /// These may return such an error after they have written, or discard a transaction with it.
  private static let neverRetried: Set = ["eval", "evalsha", "fcall", "exec"]

  let dialer: Dialer
  private(set) var wire: Wire
  /// Cached connections to other cluster nodes.
  private var others: [ServerAddress.ServerEndpoint: Wire] = [:]
  private let home: ServerAddress.ServerEndpoint
  private(set) var product = "Redis"
  private(set) var primaries: [ServerAddress.ServerEndpoint] = []
  private(set) var isInTransaction = false
  private(set) var isWaiting = false
  private(set) var isListening = false
  private var isMonitoring = false
  private var isWatching = false
  /// The commands since MULTI, which take effect at EXEC.
  private var queued: [[[UInt8]]] = []
  private var settings = SessionState()
  private var events: [DriverEvent] = []

  convenience init(_ dialer: Dialer) throws(EngineError) { try self.init(dialer, at: nil) }

  /// - Parameter endpoint: nil for the first reachable host of the address.
  init(_ dialer: Dialer, at endpoint: ServerAddress.ServerEndpoint?) throws(EngineError) {
    self.dialer = dialer
    var info = ""
    func begin(_ wire: Wire) throws(EngineError) { info = try Self.logIn(wire, dialer) }
    if let endpoint {
      wire = try dialer.dial(endpoint, login: begin)
    } else {
      wire = try dialer.dial(login: begin)
    }
    home = wire.endpoint
    // Valkey also reports the version of Redis that it was forked from.
    let fields = Self.fields(of: info)
    product =
      fields["valkey_version"].map { "Valkey \($0)" }
      ?? fields["redis_version"].map { "Redis \($0)" } ?? "Redis"
    // Discover the cluster's nodes, so that a later connection can use any of them.
    let members = (try? clusterNodes()) ?? []
    primaries = members.isEmpty ? [home] : members.filter(\.ownsSlots).map(\.endpoint)
    dialer.discover(primaries + members.map(\.endpoint))
  }

  /// The values in a reply to `INFO`.
  static func fields(of information: String) -> [String: String] {
    information.split(whereSeparator: \.isNewline).reduce(into: [:]) { fields, line in
      let parts = line.split(separator: ":", maxSplits: 1)
      if parts.count == 2 { fields[String(parts[0])] = String(parts[1]) }
    }
  }

  /// Authenticates and configures a connection. Returns the `INFO server` text, or an empty string
  /// if INFO is refused.
  private static func logIn(_ wire: Wire, _ dialer: Dialer) throws(EngineError) -> String {
    let address = dialer.address
    if let password = address.password {
      _ = try wire.run(["AUTH"] + (address.user.map { [$0] } ?? []) + [password])
    } else if let user = address.user, user != "default" {
      // Without AUTH, commands would run as the default user. redis-cli takes the word for a
      // password, and drivers take it for a user.
      do throws(EngineError) { _ = try wire.run(["AUTH", user, ""]) } catch {
        guard !error.endsConnection else { throw error }
        if (try? wire.run(["AUTH", user])) == nil {
          try dialer.requestPassword()
          throw error
        }
      }
    }
    var information = ""
    do throws(EngineError) { information = try wire.run(["INFO", "server"]).bytes.text } catch {
      // INFO may be denied by an ACL, or the user may run AUTH later.
      guard !error.endsConnection else { throw error }
      // The server sends this reply to a new connection, and closes it.
      if error.message.contains("max number of clients") { throw error }
      if error.code == "NOAUTH" { try dialer.requestPassword() }
    }
    if dialer.settings.usesRESP3 { _ = try wire.run(["HELLO", "3"]) }
    if let name = dialer.settings.clientName { _ = try wire.run(["CLIENT", "SETNAME", name]) }
    if !["", "0"].contains(address.path) { _ = try wire.run(["SELECT", address.path]) }
    return information
  }

  var promptMark: String {
    let node =
      wire.endpoint == home
      ? "" : "@\(wire.endpoint.host == home.host ? "\(wire.endpoint.port)" : "\(wire.endpoint)")"
    let database = ["", "0"].contains(dialer.address.path) ? "" : "[\(dialer.address.path)]"
    return node + database + (isInTransaction ? "(TX)" : "")
  }

  var sessionState: SessionState {
    SessionState(setup: settings.setup, hasTransaction: isInTransaction || isWatching)
  }

  /// Whether a command ends a transaction.
  static func ending(_ words: [[UInt8]]) -> SessionState.Ending? {
    switch (words.first ?? []).text.lowercased() {
    case "exec": .commit
    case "discard", "unwatch": .rollback("OK")
    default: nil
    }
  }

  func sendRequest(_ words: [[UInt8]]) throws(EngineError) -> Outcome {
    let name = (words.first ?? []).text.lowercased()
    // An error inside MULTI has already doomed the transaction.
    let mayRetry = !isInTransaction && !Self.neverRetried.contains(name)
    func isRetriable(_ error: EngineError, _: Int) -> Bool {
      mayRetry && Self.retriable.contains(error.code)
    }
    return try dialer.retrying(while: isRetriable) { () throws(EngineError) in
      try send(name, words)
    }
  }

  /// Sends a command, and follows its redirections.
  private func send(_ name: String, _ words: [[UInt8]]) throws(EngineError) -> Outcome {
    var isAsking = false
    let original = wire
    for _ in 0..<Self.redirectionCountMax {
      if isAsking { _ = try wire.run(["ASKING"]) }
      try wire.send(command: words)
      let mayBlock =
        Self.blocking.contains(name)
        && (!name.hasPrefix("xread") || words.contains { $0.text.lowercased() == "block" })
      if mayBlock, !isListening, !isInTransaction,
        try !wire.hasInput(withinMilliseconds: Self.blockingMilliseconds)
      {
        isWaiting = true
        return .blocked(waitsFor: nil)
      }
      let reply = try readReply(to: name)
      // Do not follow a redirect in a transaction, which would lose the queued commands and watched
      // keys.
      guard case .error(let text) = reply, !isInTransaction, !isWatching, name != "exec",
        let (endpoint, isPassing) = redirection(text)
      else {
        if isAsking { try switchConnection(to: original.endpoint) }
        trackState(name, words, reply)
        return try reply.outcome.get()
      }
      try switchConnection(to: endpoint)
      isAsking = isPassing
    }
    throw EngineError("MOVED", .conflict, "too many cluster redirects")
  }

  /// Sends commands without waiting for each reply, with one round trip for each node.
  /// - Throws: the first error reply. Commands must be safe to repeat, and change no session state.
  func pipeline(_ commands: [[String]]) throws(EngineError) -> [Reply] {
    let requests = commands.map { $0.map { Array($0.utf8) } }
    var replies = [Reply](repeating: .null, count: commands.count)
    var batches = [(endpoint: wire.endpoint, indexes: Array(commands.indices))]
    var failed: [Int] = []
    for round in 0... {
      guard round < batches.count else { break }
      let (endpoint, indexes) = batches[round]
      // The slots of a node that is down may have a new owner by now.
      guard (try? switchConnection(to: endpoint)) != nil else {
        failed += indexes
        continue
      }
      var bytes: [UInt8] = []
      for index in indexes { RESPWriter.write(.array(requests[index].map(Reply.bulk)), to: &bytes) }
      try wire.send(bytes)
      for index in indexes {
        replies[index] = try wire.reply()
        guard case .error(let text) = replies[index] else { continue }
        if round == 0, let (owner, isPassing) = redirection(text), !isPassing, owner != endpoint {
          if !batches.contains(where: { $0.endpoint == owner }) { batches.append((owner, [])) }
          batches.firstIndex { $0.endpoint == owner }.map { batches[$0].indexes.append(index) }
        } else {
          failed.append(index)
        }
      }
    }
    for index in failed {
      if case .reply(let reply) = try sendRequest(requests[index]) { replies[index] = reply }
    }
    return replies
  }

  /// Reads the reply to a command, queuing any pub/sub or MONITOR messages that precede it.
  private func readReply(to name: String) throws(EngineError) -> Reply {
    while true {
      let reply = try wire.reply()
      let kind = reply.elements.first?.bytes.text
      guard isMessage(reply), !(kind == name && Self.subscribing.contains(name)) else {
        return reply
      }
      events.append(.pushed(.reply(reply)))
    }
  }

  private func isMessage(_ reply: Reply) -> Bool {
    switch reply {
    case .push: return true
    case .status(let text): return isMonitoring && text.first?.isNumber == true
    case .array(let elements) where isListening && elements.count >= 3:
      let kind = elements[0].bytes.text
      return Self.messages.contains(kind) || Self.subscribing.contains(kind)
    default: return false
    }
  }

  /// Tracks a command's effect on the connection state.
  private func trackState(_ name: String, _ words: [[UInt8]], _ reply: Reply) {
    if isInTransaction, ["exec", "discard", "reset"].contains(name) {
      let commands = queued
      (isInTransaction, isWatching, queued) = (false, false, [])
      for (command, result) in zip(commands, reply.elements) {
        trackState((command.first ?? []).text.lowercased(), command, result)
      }
    }
    if case .error = reply { return }
    if isInTransaction { return queued.append(words) }
    switch name {
    case "multi": isInTransaction = true
    case "watch", "unwatch": isWatching = name == "watch"
    case "hello": noteHello(words)
    case "readonly", "readwrite": settings.remember(words)
    case "client" where words.count == 3:
      let option = words[1].text.lowercased()
      if ["setname", "no-evict", "no-touch"].contains(option) { settings.remember(words) }
    case "select" where reply == .ok: dialer.address.path = (words.last ?? []).text
    case "auth":
      dialer.address.user = words.count > 2 ? words[1].text : nil
      dialer.address.password = words.last?.text
    case "monitor": (isMonitoring, isListening) = (true, true)
    case "reset":
      (isMonitoring, isListening, dialer.address.path) = (false, false, "")
      (isWatching, settings) = (false, SessionState())
    case _ where Self.subscribing.contains(name):
      // Confirmations for additional channels arrive as messages.
      isListening = isMonitoring || words.count > 2 || reply.elements.last != .integer(0)
    default: break
    }
  }

  /// `HELLO 3 AUTH user password`: a new connection logs in first, and then picks the protocol.
  private func noteHello(_ words: [[UInt8]]) {
    var words = words
    if let index = words.firstIndex(where: { $0.text.lowercased() == "auth" }),
      index + 2 < words.count
    {
      dialer.address.user = words[index + 1].text
      dialer.address.password = words[index + 2].text
      words.removeSubrange(index...index + 2)
    }
    if words.count > 1 { settings.remember(words) }
  }

  func takeEvents(withinMilliseconds milliseconds: Int) throws(EngineError) -> [DriverEvent] {
    while events.count < Self.eventCountMax,
      try wire.hasInput(withinMilliseconds: isWaiting ? milliseconds : 0)
    {
      let reply = try wire.reply()
      if isWaiting, !isMessage(reply) {
        isWaiting = false
        events.append(.finished(reply.outcome))
      } else {
        let isLast = Self.subscribing.contains(reply.elements.first?.bytes.text ?? "")
        if isLast, reply.elements.last == .integer(0) { isListening = isMonitoring }
        events.append(.pushed(.reply(reply)))
      }
    }
    defer { events = [] }
    return events
  }

  // MARK: - Cluster redirects

  /// Parses a redirect such as `MOVED 3999 127.0.0.1:6381`. An ASK redirect applies to one command
  /// only.
  private func redirection(_ text: String) -> (ServerAddress.ServerEndpoint, isPassing: Bool)? {
    let words = text.split(separator: " ")
    guard words.count == 3, words[0] == "MOVED" || words[0] == "ASK" else { return nil }
    return parseEndpoint(words[2]).map { ($0, words[0] == "ASK") }
  }

  /// Parses `host:port`. An empty host means the host of the current connection.
  private func parseEndpoint(_ text: Substring) -> ServerAddress.ServerEndpoint? {
    guard var endpoint = ServerAddress.ServerEndpoint(text, defaultPort: home.port) else {
      return nil
    }
    if endpoint.host.isEmpty { endpoint.host = wire.endpoint.host }
    return endpoint
  }

  func switchConnection(to endpoint: ServerAddress.ServerEndpoint) throws(EngineError) {
    guard endpoint != wire.endpoint else { return }
    var next = others.removeValue(forKey: endpoint)
    // A cached idle connection may have been closed by the server.
    if (try? next?.hasInput()) != false {
      do throws(EngineError) {
        next = try dialer.dial(endpoint) { (wire) throws(EngineError) in
          _ = try Self.logIn(wire, dialer)
        }
      } catch {
        throw EngineError(
          "MOVED", error.category, "the key's node is unreachable: \(error.message)")
      }
    }
    others[wire.endpoint] = wire
    wire = next ?? wire
  }

  /// The primaries that own slots.
  /// - Throws: if the server is not in cluster mode.
  func masters() throws(EngineError) -> [ServerAddress.ServerEndpoint] {
    try clusterNodes().filter(\.ownsSlots).map(\.endpoint)
  }

  private func clusterNodes() throws(EngineError) -> [(
    endpoint: ServerAddress.ServerEndpoint, ownsSlots: Bool
  )] {
    try wire.run(["CLUSTER", "NODES"]).bytes.text.split(separator: "\n").compactMap { line in
      let words = line.split(separator: " ")
      guard words.count >= 8 else { return nil }
      return parseEndpoint(words[1].prefix { $0 != "@" }).map { ($0, words.count > 8) }
    }
  }
}

extension Reply {
  /// The reply as a result, with an error reply converted to an `EngineError`.
  fileprivate var outcome: Result<Outcome, EngineError> {
    guard case .error(let text) = self else { return .success(.reply(self)) }
    // Redis gives these errors no code of their own.
    let isMisspelled = ["ERR unknown ", "ERR wrong number of arguments", "ERR syntax error"]
      .contains(where: text.hasPrefix)
    let code = String(text.prefix { $0 != " " })
    return .failure(EngineError(code, isMisspelled ? .syntax : .usage, text))
  }
}

extension Wire {
  func send(command words: [[UInt8]]) throws(EngineError) {
    var bytes: [UInt8] = []
    RESPWriter.write(.array(words.map(Reply.bulk)), to: &bytes)
    try send(bytes)
  }

  /// Sends a Redis command and reads its reply.
  /// - Throws: if the reply is an error.
  func run(_ words: [String]) throws(EngineError) -> Reply {
    try send(command: words.map { Array($0.utf8) })
    let reply = try reply()
    _ = try reply.outcome.get()
    return reply
  }
}
