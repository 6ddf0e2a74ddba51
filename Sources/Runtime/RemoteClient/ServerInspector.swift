import EngineAPI

/// Reads the views of a real server on a connection of its own.
///
/// Invariants:
/// 1. One view is read at a time, in the background, and a silent server fails it within seconds.
/// 2. A pane gets the last result at once. Its request is repeated at most once a second, and only
///    while the pane keeps asking.
/// 3. Without a pane, the connection ends before the user's next statement, which it could keep
///    from dropping or copying the database.
final class ServerInspector {
  private struct Request: Hashable {
    let topic: String
    let arguments: [String]
  }

  private typealias Reading = Result<any ViewModel, EngineError>

  private static let refreshMilliseconds: Int64 = 1000
  private static let timeoutMilliseconds = 3000
  private static let resultCountMax = 64

  private unowned let engine: ServerEngine
  let views: ServerViews
  private let task: BackgroundTask
  /// Ctrl-C at the prompt must not end a pane's query.
  private let budget = StatementBudget(interrupt: InterruptFlag())
  /// When a pane has last asked for a view.
  private var lastPaneMilliseconds: Int64?
  private var connected: (client: any ProtocolClient, address: ServerAddress)?
  private var results: [Request: (result: Reading, startMilliseconds: Int64)] = [:]
  /// The first one is being read.
  private var queue: [Request] = []

  init(_ views: ServerViews, of engine: ServerEngine) {
    (self.views, self.engine, task) = (views, engine, engine.makeTask(budget))
  }

  var isBusy: Bool { !queue.isEmpty }

  /// Waits for the view's current state.
  func read(_ topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    let request = Request(topic: topic, arguments: arguments)
    queue = Array(queue.prefix(task.isRunning ? 1 : 0)) + [request]
    while true {
      advance()
      if !isBusy, let result = results[request]?.result { return try result.get() }
      if engine.environment.interrupt.isSet {
        close()
        throw .interrupted()
      }
      engine.wait()
    }
  }

  /// - Returns: nil until the server has answered for the first time.
  func latest(_ topic: String, arguments: [String]) throws(EngineError) -> (any ViewModel)? {
    let request = Request(topic: topic, arguments: arguments)
    lastPaneMilliseconds = task.nowMilliseconds
    let age = results[request].map { task.nowMilliseconds - $0.startMilliseconds }
    if age ?? .max >= Self.refreshMilliseconds, !queue.contains(request) { queue.append(request) }
    advance()
    return try results[request]?.result.get()
  }

  func advance() {
    task.step()
    while !task.isRunning, let request = queue.first {
      let start = task.nowMilliseconds
      task.start { [self] in
        let result = Reading { () throws(EngineError) in try perform(request) }
        if results.count >= Self.resultCountMax { results = [:] }
        results[request] = (result, start)
        // Without a connection, no pane may go on showing its old state.
        if case .failure(let error) = result, error.category == .device {
          for other in results.keys { results[other]?.result = result }
        }
        queue.removeFirst()
      }
    }
  }

  /// Closes the connection, unless a pane still needs it.
  func releaseConnection() {
    guard let address = connected?.address else { return }
    let hasPane = lastPaneMilliseconds.map { task.nowMilliseconds - $0 < Self.refreshMilliseconds }
    if hasPane != true || !isWanted(address) { close() }
  }

  private func isWanted(_ address: ServerAddress) -> Bool {
    let wanted = engine.currentSettings.address
    return (address.path, address.user) == (wanted.path, wanted.user)
  }

  func close() {
    task.cancel()
    connected.take()?.client.close()
    (queue, results) = ([], [:])
  }

  private func perform(_ request: Request) throws(EngineError) -> any ViewModel {
    guard let view = views.all.first(where: { $0.topic.name == request.topic }) else {
      throw .builtInOnly("this view")
    }
    let client = try connect()
    let endpoint = "\(client.wire.endpoint)"
    let sessions = engine.sessionsByUse.map(\.inspected)
    do throws(EngineError) {
      let inspection = ServerInspection(client, at: endpoint, sessions: sessions)
      return ServerViewModel(try view.read(inspection, request.arguments), server: endpoint)
    } catch {
      if error.endsConnection { connected = nil }
      throw error
    }
  }

  /// Follows the database and the login of the session that was used last.
  private func connect() throws(EngineError) -> any ProtocolClient {
    var settings = engine.currentSettings
    let wanted = settings.address
    if let (client, address) = connected, isWanted(address),
      (try? client.takeEvents(withinMilliseconds: 0)) != nil
    {
      return client
    }
    connected.take()?.client.close()
    settings.timeoutMilliseconds = min(settings.timeoutMilliseconds, Self.timeoutMilliseconds)
    (settings.responseTimeoutMilliseconds, settings.retryMilliseconds) = (
      Self.timeoutMilliseconds, 0
    )
    if views.namesClientAtLogin { settings.clientName = ServerViews.clientName }
    settings.purpose = .view
    let client = try engine.system.makeClient(Dialer(settings, task, budget))
    connected = (client, wanted)
    return client
  }
}

/// A view model with the server in its title, and without the keys that would change the server.
private struct ServerViewModel: ViewModel, CustomReflectable {
  private let base: any ViewModel
  private let server: String
  private let gaps: [String]
  let claim: Claim?

  init(_ reading: ServerReading, server: String) {
    (base, gaps, self.server) = (reading.model, reading.gaps, server)
    claim = (reading.conclusion ?? base.claim?.words).map { Claim($0, .observation) }
  }

  /// `--json` has the members of the built-in engine's view, and two more.
  var customMirror: Mirror {
    let more: [Mirror.Child] = [("server", server), ("notRead", gaps)]
    return Mirror(
      self, children: Array(Mirror(reflecting: base).children) + more, displayStyle: .struct)
  }

  func figure() -> Figure {
    guard case .panel(var panel) = base.figure() else { return base.figure() }
    panel.subject += " @" + server
    (panel.keys, panel.consequence) = ([], claim?.words ?? "")
    if !gaps.isEmpty {
      let note = FigureNote("", FigureText("not read: " + gaps.joined(separator: "; "), .dim))
      panel.body = .stack([panel.body, .notes([note])])
    }
    return .panel(panel)
  }

  static func == (one: Self, other: Self) -> Bool { one.figure() == other.figure() }
}
