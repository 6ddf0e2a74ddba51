/// A client: a user in a virtual host, with channels. Queues may be its own.
///
/// The user, the virtual host and the exclusive queues outlast any channel; ``SessionDirectory``
/// determines when the connection ends.
final class Connection {
  let name: String
  let user: User
  let host: VirtualHost
  /// By session.
  var channels: [String: Channel] = [:]
  var exclusiveQueues = OrderedObjects<Queue>()
  var isOpen = true
  /// Set if this is the proxy of a channel on that node, which has checked the permissions.
  var origin: Int?

  init(name: String, user: User, host: VirtualHost) {
    self.name = name
    self.user = user
    self.host = host
  }

  var sortedChannels: [Channel] {
    channels.values.sorted { ($0.number, $0.session) < ($1.number, $1.session) }
  }

  /// The connection that a session belongs to, and its channel there: `X.2` is channel 2 of `X`,
  /// and a plain name has a connection with one channel.
  /// In a cluster, `X.2@n1` is channel 2 of `X@n1`.
  static func place(ofSession name: String) -> (connection: String, channel: Int) {
    if let at = name.utf8.lastIndex(of: UInt8(ascii: "@")) {
      let (connection, channel) = place(ofLocalSession: String(name[..<at]))
      if channel > 0 { return (connection + name[at...], channel) }
    }
    return place(ofLocalSession: name)
  }

  private static func place(ofLocalSession name: String) -> (connection: String, channel: Int) {
    guard let dot = name.utf8.lastIndex(of: UInt8(ascii: ".")), dot > name.startIndex,
      let number = Int(name[name.utf8.index(after: dot)...]), number > 0
    else { return (name, 0) }
    return (String(name[..<dot]), number)
  }
}
