import EngineAPI

/// At the prompt, connections and channels open when they are first used, and again after they were
/// closed. An AMQP client has only the connection that it logged in to.
extension Broker {
  /// Returns a session's channel, opening it if necessary.
  /// - Parameter isLoggingIn: whether the session is about to authenticate. Until then it has no
  ///   user.
  func channel(of session: String, isLoggingIn: Bool = false) throws(EngineError) -> Channel {
    if let channel = connections.cachedChannel(of: session) { return channel }
    let address = Connection.address(ofSession: session)
    let connection: Connection
    if let open = connections[address.connection] {
      connection = open
    } else if isLoggingIn {
      connection = Connection(
        name: address.connection, user: User(name: "", passwordHash: []),
        host: metadata.hosts[VirtualHost.defaultName] ?? VirtualHost(name: VirtualHost.defaultName))
      connections.add(connection)
    } else if connections.sessions.isRemote(session) {
      throw .connectionLost
    } else {
      connection = try connect(
        address.connection, user: User.guestName, host: VirtualHost.defaultName)
    }
    return connections.openChannel(of: session, number: max(1, address.channel), on: connection)
  }

  /// Opens a connection, replacing any existing one with the same name.
  /// - Throws: 403 for an unknown user, or 530 if the user has no access to the virtual host.
  @discardableResult
  func connect(_ name: String, user userName: String, host hostName: String) throws(EngineError)
    -> Connection
  {
    let (user, host) = try metadata.authorize(userName, in: hostName)
    if let old = connections[name] { try close(old) }
    let connection = Connection(name: name, user: user, host: host)
    connections.add(connection)
    return connection
  }

  /// Closes a channel, requeuing its unacknowledged messages and canceling its consumers.
  func close(_ channel: Channel) throws(EngineError) {
    guard channel.isOpen else { return }
    channel.connection.channels[channel.session] = nil
    try release(channel)
  }

  /// Closes a connection and all its channels, and deletes its exclusive queues.
  func close(_ connection: Connection) throws(EngineError) {
    guard connection.isOpen else { return }
    connection.isOpen = false
    connections.remove(named: connection.name)
    changeCount += 1
    // Messages that one channel returns must not be delivered to another one that is closing.
    for channel in connection.sortedChannels { channel.isClosing = true }
    for queue in connection.exclusiveQueues { delete(queue) }
    for channel in connection.sortedChannels { try close(channel) }
  }

  /// Closes a connection from the broker's side, and notifies its AMQP client if it has one.
  func forceClose(_ connection: Connection, reason: String) throws(EngineError) {
    if connections.sessions.isRemote(connection.name) {
      outbox.forceClose(connection.name, reason: reason)
    }
    try close(connection)
  }

  /// Ends a session. The connection closes with its last session, or with the session through
  /// which an AMQP client logged in.
  func endSession(_ name: String) throws(EngineError) {
    let address = Connection.address(ofSession: name)
    let isLogin = address.channel == 0 && connections.sessions.isRemote(name)
    connections.sessions.remove(name)
    guard let connection = connections[address.connection] else { return }
    if isLogin || !connections.sessions.hasSessions(of: address.connection) {
      return try close(connection)
    }
    if let channel = connection.channels[name] { try close(channel) }
  }
}
