import EngineAPI
import EngineHost

/// A real server that a family is connected to. The family's local engine remains available.
package struct ConnectedServer {
  package var familyIndex: Int
  package var host: EngineHost
  package var engine: any RemoteEngine
  /// Whether statements go to the server.
  package var isChosen = true
  /// Nil until `\load there`.
  package var load: ServerLoad?
}

/// The real servers that `\connect` has opened.
///
/// Invariants:
/// 1. A family has at most one server.
/// 2. While there is a server, the budget gives turns to ``background``.
package final class ServerConnections {
  package private(set) var connected: [ConnectedServer] = []
  /// Returns the family for a server address; nil if there is no network.
  package var findServer: ((_ address: String) throws(EngineError) -> Family)?
  /// Asks for a password that a server requires; nil without a terminal.
  package var askPassword: PasswordPrompt?
  /// Keeps the servers' loads and views running.
  package private(set) lazy var background = ServerBackground(self)
  private let factory: HostFactory
  private let current: PromptContext
  private let notices: NoticeQueue

  init(_ factory: HostFactory, _ current: PromptContext, _ notices: NoticeQueue) {
    self.factory = factory
    self.current = current
    self.notices = notices
  }

  private var budget: StatementBudget { factory.budget }

  /// Connects the address's family to that server and switches to it. If the server is unreachable,
  /// nothing changes.
  @discardableResult
  package func connect(to address: String) throws(EngineError) -> RemoteConnection {
    guard let findServer else { throw .usage("cannot connect to a server from a lesson or a copy") }
    budget.backgroundWork = background
    defer { if connected.isEmpty { budget.backgroundWork = nil } }
    return try connect(try findServer(address))
  }

  /// - Parameter family: its engine is a ``RemoteEngine``.
  @discardableResult
  package func connect(_ family: Family) throws(EngineError) -> RemoteConnection {
    let index = try factory.families.requireIndex(named: family.name)
    var configuration = factory.configuration(for: family)
    configuration.journalDisabledReason = "a real server has no undo history"
    let host = try EngineHost(configuration, disk: MemoryDisk())
    guard let engine = host.engine as? any RemoteEngine else { throw .builtInOnly("this family") }
    // The prompt installs its own way to ask, after the command line's address is connected.
    if askPassword != nil { engine.askPassword = { [weak self] in self?.askPassword?($0) } }
    _ = try host.hostedSession(named: HostedSession.mainName)
    disconnect(index)
    assert(server(of: index) == nil, "a family has at most one server")
    connected.append(ConnectedServer(familyIndex: index, host: host, engine: engine))
    current.switchTo(family: index)
    return engine.connection
  }

  /// Closes a family's server connections, which rolls back their transactions.
  /// - Returns: a notice if a load's data remains on the server.
  @discardableResult
  package func disconnect(_ familyIndex: Int) -> String? {
    guard let index = index(of: familyIndex) else { return nil }
    let server = connected.remove(at: index)
    for hosted in server.host.hostedSessions { server.host.close(hosted) }
    let notice = server.load?.close()
    if let notice { notices.append(Notice(notice)) }
    try? server.engine.close()
    if connected.isEmpty, budget.backgroundWork === background { budget.backgroundWork = nil }
    current.forgetEngines()
    return notice
  }

  /// Routes a family's statements to its server or to its built-in engine.
  package func choose(server isChosen: Bool, of family: Int? = nil) throws(EngineError) {
    guard let index = index(of: family ?? current.familyIndex) else {
      throw .notConnected(current.family?.name ?? "")
    }
    connected[index].isChosen = isChosen
    current.forgetEngines()
  }

  package func server(of familyIndex: Int) -> ConnectedServer? {
    connected.first { $0.familyIndex == familyIndex }
  }

  /// The server that receives a family's statements; nil if they go to the local engine.
  package func chosen(of familyIndex: Int) -> ConnectedServer? {
    connected.first { $0.familyIndex == familyIndex && $0.isChosen }
  }

  package func set(_ load: ServerLoad, ofServer familyIndex: Int) {
    if let index = index(of: familyIndex) { connected[index].load = load }
  }

  private func index(of familyIndex: Int) -> Int? {
    connected.firstIndex { $0.familyIndex == familyIndex }
  }

  /// Sleeps in real time, while the servers' loads and blocked statements continue.
  package func wait(milliseconds: Int64, at server: ConnectedServer, _ didPause: () -> Void = {})
    throws(EngineError)
  {
    let end = server.engine.nowMilliseconds + milliseconds
    while server.engine.nowMilliseconds < end {
      if budget.interrupt.isSet { throw .interrupted() }
      server.engine.pause()
      budget.backgroundWork?.step()
      try server.host.advance()
      didPause()
    }
  }

  /// Called once the user has seen an error that has a ``EngineError/lostSession``.
  package func acknowledgeLoss(of label: String) {
    for hosted in connected.flatMap(\.host.hostedSessions) where hosted.label == label {
      (hosted.session as? any RemoteSession)?.acknowledgeLoss()
    }
  }

  package func isAtServer(_ hosted: HostedSession) -> Bool {
    connected.contains { $0.host === hosted.host }
  }

  /// Checks that the family is using its local engine.
  /// - Throws: `unsupported` if its statements go to a server.
  package func expectLocalEngine(_ familyIndex: Int, for feature: String = "this")
    throws(EngineError)
  {
    guard let server = chosen(of: familyIndex) else { return }
    var error = EngineError.builtInOnly(feature)
    error.detail =
      "\(factory.families[familyIndex].name) is connected to \(server.engine.connection.summary)."
    throw error
  }
}

extension EngineError {
  private static let lossField = "lost session"

  /// Set if a real server's session was lost with its state. Later statements would run without
  /// that state, so a script must stop. The text is the label of the session that has refused a
  /// statement, or empty if the statement itself met the loss.
  package var lostSession: String? {
    get { driverFields[Self.lossField] }
    set { driverFields[Self.lossField] = newValue }
  }

  package static func notConnected(_ family: String) -> EngineError {
    .usage("\(family) is not connected to a server", hint: "See \\help connect.")
  }
}
