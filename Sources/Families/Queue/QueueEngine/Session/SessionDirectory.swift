/// The open sessions, grouped by connection.
///
/// A connection lasts as long as any of its sessions, whether or not it has an open channel. It is
/// not part of a ``TransientState``: the host reopens sessions itself, with their restore
/// statements.
struct SessionDirectory {
  /// An internal command that marks its session as belonging to an AMQP client.
  static let remoteCommand = "session.remote"

  private var namesByConnection: [String: Set<String>] = [:]
  private var remoteNames: Set<String> = []

  mutating func add(_ session: String) {
    namesByConnection[Connection.address(ofSession: session).connection, default: []].insert(
      session)
  }

  mutating func remove(_ session: String) {
    let connection = Connection.address(ofSession: session).connection
    remoteNames.remove(session)
    namesByConnection[connection]?.remove(session)
    if namesByConnection[connection]?.isEmpty == true { namesByConnection[connection] = nil }
  }

  func hasSessions(of connection: String) -> Bool { namesByConnection[connection] != nil }

  mutating func markRemote(_ session: String) { remoteNames.insert(session) }

  /// Whether a session belongs to an AMQP client. Such a session must log in, and never gets the
  /// implicit connection as `guest` that a session at the prompt gets.
  func isRemote(_ session: String) -> Bool { remoteNames.contains(session) }
}
