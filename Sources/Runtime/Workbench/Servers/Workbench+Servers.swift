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

extension Workbench {
  /// Connects the address's family to that server and switches to it. If the server is unreachable,
  /// nothing changes.
  @discardableResult
  public func connect(to address: String) throws(EngineError) -> RemoteConnection {
    guard let findServer else { throw .usage("cannot connect to a server from a lesson or a copy") }
    budget.backgroundWork = serverBackground
    defer { if servers.isEmpty { budget.backgroundWork = nil } }
    return try connect(try findServer(address))
  }

  /// - Parameter family: its engine is a ``RemoteEngine``.
  @discardableResult
  package func connect(_ family: Family) throws(EngineError) -> RemoteConnection {
    let index = try familyIndex(named: family.name)
    var configuration = hostConfiguration(for: family, on: .memory)
    configuration.journalDisabledReason = "a real server has no undo history"
    let host = try EngineHost(configuration, disk: MemoryDisk())
    guard let engine = host.engine as? any RemoteEngine else { throw .builtInOnly("this family") }
    // The prompt installs its own way to ask, after the command line's address is connected.
    if askPassword != nil { engine.askPassword = { [weak self] in self?.askPassword?($0) } }
    _ = try host.hostedSession(named: Self.mainSession)
    disconnect(index)
    servers.append(ConnectedServer(familyIndex: index, host: host, engine: engine))
    switchTo(family: index)
    return engine.connection
  }

  /// Closes a family's server connections, which rolls back their transactions.
  /// - Returns: a notice if a load's data remains on the server.
  @discardableResult
  package func disconnect(_ familyIndex: Int) -> String? {
    guard let index = servers.firstIndex(where: { $0.familyIndex == familyIndex }) else {
      return nil
    }
    let server = servers.remove(at: index)
    for hosted in server.host.hostedSessions { server.host.close(hosted) }
    let notice = server.load?.close()
    if let notice { notices.append(Notice(notice)) }
    try? server.engine.close()
    if servers.isEmpty, budget.backgroundWork === serverBackground { budget.backgroundWork = nil }
    clearCachedState()
    return notice
  }

  /// Routes a family's statements to its server or to its built-in engine.
  package func choose(server isChosen: Bool, of family: Int? = nil) throws(EngineError) {
    guard let index = servers.firstIndex(where: { $0.familyIndex == family ?? currentFamilyIndex })
    else {
      throw .notConnected(currentFamily?.name ?? "")
    }
    servers[index].isChosen = isChosen
    clearCachedState()
  }

  package func server(of familyIndex: Int) -> ConnectedServer? {
    servers.first { $0.familyIndex == familyIndex }
  }

  /// The server that receives a family's statements; nil if they go to the local engine.
  package func chosenServer(of familyIndex: Int) -> ConnectedServer? {
    servers.first { $0.familyIndex == familyIndex && $0.isChosen }
  }

  /// The host whose views a family shows: a real server's, or the local engine's.
  package func viewedHost(_ familyIndex: Int) throws(EngineError) -> EngineHost {
    if let server = chosenServer(of: familyIndex) {
      server.host
    } else {
      try localHost(familyIndex)
    }
  }

  /// The load on the server that the current family's statements go to.
  package var serverLoad: ServerLoad? { chosenServer(of: currentFamilyIndex)?.load }

  package func set(_ load: ServerLoad, ofServer familyIndex: Int) {
    guard let index = servers.firstIndex(where: { $0.familyIndex == familyIndex }) else { return }
    servers[index].load = load
  }

  /// Sleeps in real time, while the servers' loads and blocked statements continue.
  package func wait(milliseconds: Int64, at server: ConnectedServer, _ didPause: () -> Void = {})
    throws(EngineError)
  {
    let end = server.engine.nowMilliseconds + milliseconds
    while server.engine.nowMilliseconds < end {
      if interrupt.isSet { throw .interrupted() }
      server.engine.pause()
      budget.backgroundWork?.step()
      try server.host.advance()
      didPause()
    }
  }

  /// Called once the user has seen an error that has a ``EngineError/lostSession``.
  package func acknowledgeLoss(of label: String) {
    for hosted in servers.flatMap(\.host.hostedSessions) where hosted.label == label {
      (hosted.session as? any RemoteSession)?.acknowledgeLoss()
    }
  }

  /// The current session's database and user on a real server; nil if it names neither.
  public var loginSummary: String? {
    ((currentSessionIfOpen?.session as? any RemoteSession)?.loginSummary).flatMap {
      $0.isEmpty ? nil : $0
    }
  }

  package func isAtServer(_ hosted: HostedSession) -> Bool {
    servers.contains { $0.host === hosted.host }
  }

  /// Checks that the family is using its local engine.
  /// - Throws: `unsupported` if its statements go to a server.
  package func expectLocalEngine(_ familyIndex: Int, for feature: String = "this")
    throws(EngineError)
  {
    guard let server = chosenServer(of: familyIndex) else { return }
    var error = EngineError.builtInOnly(feature)
    error.detail =
      "\(families[familyIndex].name) is connected to \(server.engine.connection.summary)."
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
