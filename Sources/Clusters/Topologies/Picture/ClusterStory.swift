import EngineAPI
import Simulation

/// Runs a cluster of real engines for a demo, and cuts its pictures into scenes.
///
///     try story.command(.fault(.stop(0)))
///     try story.wait { story.raft?.leader != nil }
///     story.scene("election", "The others elect a new leader.")
package final class ClusterStory {
  /// A client's statement, with its result once it has one.
  package final class Request {
    package fileprivate(set) var result: Result<Outcome, EngineError>?
    package fileprivate(set) var duration: Tick = 0
    fileprivate var client: FigureCluster.Client

    fileprivate init(_ client: FigureCluster.Client) { self.client = client }

    package var hasSucceeded: Bool { (try? result?.get()) != nil }

    /// The value of a key, or `ok` for any other success; nil without a success.
    package var value: String? {
      guard let outcome = try? result?.get() else { return nil }
      guard case .reply(.bulk(let bytes)) = outcome else { return "ok" }
      return String(decoding: bytes, as: UTF8.self)
    }
  }

  /// A scene moves for at most this many pictures, which take 4.5 seconds.
  private static let motionCountMax = 90

  package private(set) var scenes: [Playback.Frame] = []
  /// Changes each picture, to add state that only the story knows.
  package var annotate: (ClusterStory, inout FigureCluster) -> Void = { _, _ in }
  private let engine: ClusterEngine
  private let title: String
  private var camera: ClusterCamera?
  private var actionCountAtCommand = 0
  private var sessions: [String: ClusterSession] = [:]
  /// The last request of each client.
  private var requests: [Request] = []

  /// - Parameter topology: the words after `\topology`, starting with the family.
  package init(_ topology: String, _ settings: Demonstration.Settings, setup: [String] = [])
    throws(EngineError)
  {
    let words = topology.split(separator: " ").map(String.init)
    guard let family = settings.families.first(where: { $0.name == words[0] }) else {
      throw .cluster("this demo needs the family \(words[0])")
    }
    let parsed = try Topology(parsing: Array(words.dropFirst()))
    let (own, makeModel) = try parsed.design(for: family, among: [])
    let budget = StatementBudget(interrupt: SimulationControl.interrupt ?? InterruptFlag())
    let environment = Environment(
      time: VirtualClock(), disk: MemoryDisk(), budget: budget, seed: settings.seed)
    engine = try ClusterEngine(
      Cluster(family, parsed, own, environment, runsSchedule: true), makeModel)
    title = topology
    for statement in setup { _ = try execute(statement) }
    pass(50 * Ticks.millisecond)
  }

  deinit { for session in sessions.values { session.disconnect() } }

  package var network: ClusterNetwork { engine.cluster.network }
  package var raft: ProtocolGroup<RaftNode>? { engine.capabilities.raft?.raftGroups?.first }
  package var gossip: Gossiper? { engine.capabilities.leaderless?.failureDetector }

  /// Starts taking pictures.
  package func begin() {
    network.history.restart(at: network.now)
    camera = ClusterCamera(engine)
    camera?.develop = { [unowned self] shot in
      shot.view.picture.clients = requests.map(\.client)
      annotate(self, &shot.view.picture)
    }
  }

  /// Ends a scene, which shows everything since the last one.
  package func scene(_ label: String, _ caption: String, isFault: Bool = false) {
    let figures = (camera?.takeShots(endingWith: caption) ?? []).map { shot in
      var panel = shot.view.panel
      panel.facts[0] = title
      return Figure.panel(panel)
    }
    guard let last = figures.last else { return }
    var frame = Playback.Frame(caption, last, isFault: isFault)
    frame.label = label
    frame.motion = Array(figures.dropLast()).thinned(to: Self.motionCountMax)
    scenes.append(frame)
  }

  // MARK: - Acting

  private func session(_ name: String, at node: Int?) throws(EngineError) -> ClusterSession {
    let client = ClientIdentity(name, node: node)
    if let open = sessions[client.name] { return open }
    let session = try ClusterSession(client, of: engine)
    sessions[client.name] = session
    return session
  }

  /// Runs a statement that the pictures do not list.
  @discardableResult
  package func execute(_ statement: String, as client: String = "setup") throws(EngineError)
    -> Outcome
  {
    try session(client, at: nil).execute(statement)
  }

  /// Sends a client's statement, and by default waits for its result.
  @discardableResult
  package func send(
    _ statement: String, shownAs text: String? = nil, as client: String, at node: Int? = nil,
    waits: Bool = true
  ) throws(EngineError) -> Request {
    let (request, start) = (
      Request(
        .init(
          client, at: node, request: text ?? statement, status: FigureText("◌ waiting", .warning))),
      network.now
    )
    requests = requests.filter { $0.client.name != client } + [request]
    try session(client, at: node).submit(ClientStatement(Array(statement.utf8))) {
      [network] result in
      request.result = result
      request.duration = network.now - start
      switch result {
      case .success: request.client.status = FigureText("✓ \(request.value ?? "")", .good)
      case .failure(let error): request.client.status = FigureText("✗ \(error.message)", .bad)
      }
    }
    if waits { try wait { request.result != nil } }
    return request
  }

  /// Runs a cluster command.
  package func command(_ command: ClusterCommand) throws(EngineError) {
    actionCountAtCommand = network.history.actionCount
    _ = try FaultConsole(engine).run(command)
  }

  package func pass(_ duration: Tick) { engine.cluster.run(until: network.now + duration) }

  /// - Throws: if the condition does not hold within two minutes.
  package func wait(until holds: () -> Bool) throws(EngineError) {
    engine.cluster.run(until: network.now + 120 * Ticks.second, orUntil: holds)
    guard holds() else { throw .cluster("the cluster did not reach the expected state") }
  }

  /// Waits for an action since the last command that contains some words.
  package func wait(for words: String) throws(EngineError) {
    try wait {
      network.history.actions.suffix(network.history.actionCount - actionCountAtCommand).contains {
        $0.text.contains(words)
      }
    }
  }

  /// A key's position on a token ring and its first replica, and the position of each node's token.
  package func ring(at key: String) throws(EngineError) -> (
    position: Double, owner: String, tokens: [(position: Double, node: String)]
  ) {
    let view = try engine.viewModel(of: "\(engine.cluster.family.name).ring", arguments: [key])
    guard let ring = view as? RingViewModel, let key = ring.key, let owner = key.replicas.first
    else {
      throw .cluster("this needs a ring")
    }
    let tokens = ring.nodes.flatMap { node in
      node.tokens.map { (RingDrawing.position(of: $0), node.name) }
    }
    return (RingDrawing.position(of: key.token), owner.name, tokens.sorted { $0 < $1 })
  }
}
