import EngineAPI

/// What clients have set, for the node that serves them next.
struct ClientSessionState {
  /// How a session is taken up at another engine.
  struct Recipe: Equatable {
    var preamble: [String]
    var savedState: [UInt8] = []
    /// It had a transaction open, which went down with its engine. The client has to hear of it.
    var hasLostTransaction = false
  }

  /// Of sessions whose engine is gone, or that have left it.
  var recipes: [String: Recipe] = [:]
  /// What a client's sessions at certain nodes have begun with.
  var beginnings: [String: [String]] = [:]
  /// The statements that changed a client's settings, where its preamble omits them.
  private var settings: [String: [(name: String, text: String)]] = [:]

  private static let settingCountMax = 64

  /// Takes note of a statement that has set something.
  mutating func noteSetting(_ name: String, _ text: String, of client: String) {
    let others = (settings[client] ?? []).filter { $0.name != name }
    settings[client] = (others + [(name, text)]).suffix(Self.settingCountMax)
  }

  func settings(of client: String) -> [String] { (settings[client] ?? []).map(\.text) }

  mutating func forget(_ name: String) {
    (recipes[name], beginnings[name], settings[name]) = (nil, nil, nil)
  }
}

/// Sessions, on whichever node they are.
extension ReplicatedEngine {
  /// A client's session at a node, with all that it has set elsewhere.
  /// - Throws: where its transaction went down with a node: once.
  func place(of name: String, at node: Int) throws(EngineError) -> ReplicaMachine.Place {
    let beginning = beginning(of: name)
    if beginning != nil, beginning != clients.beginnings[name] { beginAnew(name) }
    let running = try engine(of: node)
    if let session = running.sessions[name] {
      return ReplicaMachine.Place(session: session, running: running)
    }
    takeAway(name, from: node)
    let recipe = clients.recipes.removeValue(forKey: name)
    if var recipe, recipe.hasLostTransaction {
      recipe.hasLostTransaction = false
      clients.recipes[name] = recipe
      throw replication.errors.lostTransaction()
    }
    let session = try running.engine.openSession(named: name)
    do throws(EngineError) {
      for statement in recipe?.preamble ?? beginning ?? [] { _ = try session.execute(statement) }
      if let state = recipe?.savedState, !state.isEmpty { try session.restore(state) }
    } catch {
      // A follower may not know yet what was chosen.
      session.close()
      clients.recipes[name] = recipe
      throw error
    }
    running.sessions[name] = session
    if let beginning { clients.beginnings[name] = beginning }
    return ReplicaMachine.Place(session: session, running: running)
  }

  /// What a client has set, for its session at a certain node; nil for its own session.
  private func beginning(of name: String) -> [String]? {
    let client = ClusterCommand.client(of: name)
    guard client != name else { return nil }
    let settings = clients.settings(of: client)
    if let session = machines.lazy.compactMap({ $0.running?.sessions[client] }).first {
      // In a transaction nothing is told.
      return session.preamble.map { $0 + settings } ?? clients.beginnings[name] ?? settings
    }
    return (clients.recipes[client]?.preamble ?? []) + settings
  }

  /// A client has set something: its sessions at certain nodes follow, unless they are in the
  /// middle of something.
  private func beginAnew(_ name: String) {
    let open = machines.lazy.compactMap { $0.running?.sessions[name] }.first
    let isBusy = open.map { $0.preamble == nil } ?? false
    if !isBusy, clients.recipes[name]?.hasLostTransaction != true { close(name) }
  }

  /// Takes a session from the node where it is.
  private func takeAway(_ name: String, from node: Int) {
    for (other, machine) in machines.enumerated() where other != node {
      guard let running = machine.running,
        let session = running.sessions.removeValue(forKey: name)
      else { continue }
      clients.recipes[name] = recipe(for: session)
      session.close()
    }
  }

  private func recipe(for session: any Session) -> ClientSessionState.Recipe {
    if let preamble = session.preamble {
      return ClientSessionState.Recipe(preamble: preamble, savedState: session.savedState)
    }
    // What was set before the transaction holds behind it.
    for statement in replication.rollbackStatements {
      _ = try? session.execute(statement)
    }
    let preamble = session.preamble
    return ClientSessionState.Recipe(
      preamble: preamble ?? [], savedState: preamble == nil ? [] : session.savedState,
      hasLostTransaction: true)
  }

  /// Lets go of a node's engine. Its sessions go on at another one, and what they waited for is
  /// lost.
  func drop(_ node: Int) {
    guard let running = machines[node].running else { return }
    gatherEvents()
    machines[node].running = nil
    for name in running.waiting.sorted() {
      running.sessions[name]?.cancelWait()
      gatheredEvents.append(
        FinishedWait(session: name, result: .failure(ReplicationErrors.lostWait())))
    }
    for (name, session) in running.sessions.sorted(by: { $0.key < $1.key }) {
      clients.recipes[name] = recipe(for: session)
    }
  }

  /// Clients that listen are at a new leader as soon as there is one: they type nothing.
  func takeUpListeners(at leader: Int) {
    for (name, recipe) in clients.recipes.sorted(by: { $0.key < $1.key })
    where !name.contains("@") && !recipe.preamble.isEmpty && !recipe.hasLostTransaction {
      // What fails is told with the client's next statement.
      _ = try? place(of: name, at: leader)
    }
  }

  func close(_ name: String) {
    for machine in machines {
      machine.running?.sessions.removeValue(forKey: name)?.close()
      machine.running?.waiting.remove(name)
    }
    clients.recipes[name] = nil
    clients.beginnings[name] = nil
  }

  // Events.

  /// Takes over what engines have to tell.
  func gatherEvents() {
    for machine in machines {
      guard let running = machine.running, !running.engine.events.isEmpty else { continue }
      let queue = running.engine.events
      let isFirst = gatheredEvents.isEmpty
      for event in running.engine.events.take() {
        switch event {
        case .finished(let wait):
          running.waiting.remove(wait.session)
          if !isFirst { gatheredEvents.append(wait) }
        case .pushed(let push, let session):
          if !isFirst { gatheredEvents.append(push, to: session) }
        // How many were given up is told by one engine at a time.
        case .dropped: break
        }
      }
      if isFirst { gatheredEvents = queue }
    }
  }
}
