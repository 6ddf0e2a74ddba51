import EngineAPI
import Workbench

/// A client's connection at the broker, from `connection.open` until it closes.
///
/// The broker keeps the user, the virtual host and the exclusive queues for as long as ``session``
/// is open, whatever happens to channels. If the broker loses the connection (an administrator
/// closes it, or `\undo` goes back to before the login), every channel is refused: none falls back
/// to the default user and virtual host.
final class AMQPConnection {
  /// The session that logs in. It belongs to no channel.
  let session: ClientSession
  private let client: Client
  private(set) var channels: [Int: AMQPChannel] = [:]
  private var channelsBySession: [ObjectIdentifier: AMQPChannel] = [:]

  init(of client: Client) throws(EngineError) {
    self.client = client
    session = try Self.openSession(named: "", of: client)
  }

  private static func openSession(named suffix: String, of client: Client) throws(EngineError)
    -> ClientSession
  {
    let session = try client.session(named: suffix)
    _ = try session.runUnlisted(words: ["session.remote"])
    return session
  }

  func openChannel(_ number: Int, of handler: AMQPHandler) throws(EngineError) {
    let session = try Self.openSession(named: ".\(number)", of: client)
    let channel = AMQPChannel(number, session, handler)
    channels[number] = channel
    channelsBySession[ObjectIdentifier(session)] = channel
  }

  func channel(of session: ClientSession) -> AMQPChannel? {
    channelsBySession[ObjectIdentifier(session)]
  }

  func closeChannel(_ number: Int) {
    // Deliveries that need no acknowledgment have already left their queues.
    channels[number]?.session.takePushes()
    guard let channel = channels.removeValue(forKey: number) else { return }
    channelsBySession[ObjectIdentifier(channel.session)] = nil
    client.close(channel.session)
  }

  /// Closes the connection now, so that no message is delivered to it while its socket drains.
  func close() {
    session.takePushes()
    client.close(session)
    for number in channels.keys.sorted() { closeChannel(number) }
  }
}
