import EngineAPI

/// A client connection: a user in a virtual host, with its channels and exclusive queues.
///
/// The user, the virtual host and the exclusive queues outlast any channel; ``SessionDirectory``
/// determines when the connection ends.
final class Connection {
  let name: String
  let user: User
  let host: VirtualHost
  /// The open channels, keyed by session name.
  var channels: [String: Channel] = [:]
  var exclusiveQueues = OrderedObjects<Queue>()
  var isOpen = true
  /// For a proxy connection, the client's node, which has already checked permissions.
  var origin: Int?

  init(name: String, user: User, host: VirtualHost) {
    self.name = name
    self.user = user
    self.host = host
  }

  var sortedChannels: [Channel] {
    channels.values.sorted { ($0.number, $0.session) < ($1.number, $1.session) }
  }

  /// Parses a session name into a connection and a channel number. `X.2` is channel 2 of `X`, and a
  /// plain name is a connection with one channel. In a cluster, `X.2@n1` is channel 2 of `X@n1`.
  static func address(ofSession name: String) -> (connection: String, channel: Int) {
    if let at = name.utf8.lastIndex(of: UInt8(ascii: "@")) {
      let (connection, channel) = address(ofLocalSession: String(name[..<at]))
      if channel > 0 { return (connection + name[at...], channel) }
    }
    return address(ofLocalSession: name)
  }

  private static func address(ofLocalSession name: String) -> (connection: String, channel: Int) {
    guard let dot = name.utf8.lastIndex(of: UInt8(ascii: ".")), dot > name.startIndex,
      let number = Int(name[name.utf8.index(after: dot)...]), number > 0
    else { return (name, 0) }
    return (String(name[..<dot]), number)
  }
}

/// Access control.
extension Connection {
  /// Checks the user's permission for a resource. Throws 403 (ACCESS_REFUSED) if it is missing.
  func checkAccess(_ action: Permissions.Action, _ kind: String, _ name: String) throws(EngineError)
  {
    guard origin == nil else { return }
    let name = kind == "exchange" && name.isEmpty ? "amq.default" : name
    if try user.permissions[host.name]?.allows(action, name) == true { return }
    throw .amqp(
      .accessRefused,
      "access to \(host.resource(kind, name)) refused for user '\(user.name)'")
  }

  /// - Throws: 405 if the queue belongs to another connection.
  func checkOwnership(of queue: Queue) throws(EngineError) {
    if queue.isExclusive, queue.owner !== self { throw .locked(queue) }
  }
}
