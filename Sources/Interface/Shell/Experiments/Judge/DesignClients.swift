import EngineAPI
import EngineHost
import Simulation
import Topologies
import Experiments
import Workbench

/// The application's connections to a disposable workbench.
final class DesignClients {
  /// Of a longer wait, only this much is simulated. The clocks jump over the rest.
  private static let simulatedSecondsMax = 120
  /// A client that takes this many steps in a row may be polling, so it yields.
  private static let turnStepCountMax = 16
  private static let stepCountMax = 5000

  let workbench: Workbench
  var messageCount = 0
  var hasDeadlocked = false
  /// Whether a cluster may be busy recovering, so that its network must run during a wait.
  var hasHadFault = false
  /// By family, the settings of the user's own session, which every client starts with.
  private var settings: [Int: [String]] = [:]

  init(_ workbench: Workbench, families: [Int]) throws(EngineError) {
    self.workbench = workbench
    for family in families {
      let own = try workbench.hostedSession(family: family, session: Workbench.mainSession)
      if let open = own.host.hostedSessions.first(where: { $0.isInTransaction }) {
        throw .usage("end the transaction in \(open.label) before \\judge")
      }
      let support = workbench.families[family].support(MeterSupport.self)
      settings[family] = own.session.settingStatements + (support?.sessionStatements ?? [])
    }
  }

  func copied() throws(EngineError) -> DesignClients {
    let copy = try DesignClients(try workbench.copied(), families: [])
    copy.settings = settings
    copy.hasHadFault = hasHadFault
    return copy
  }

  func session(_ family: Int, client: Int = 0) throws(EngineError) -> HostedSession {
    let name = "judge\(client)"
    if let open = try workbench.engines.host(family).existingSession(named: name) { return open }
    let session = try workbench.hostedSession(family: family, session: name)
    for text in settings[family] ?? [] { _ = try execute(text, in: session) }
    return session
  }

  func sessions(of client: Int) -> [HostedSession] {
    workbench.engines.openHosts.compactMap { $0.existingSession(named: "judge\(client)") }
  }

  /// Closes a client's connections, which rolls back their transactions.
  func disconnect(_ client: Int = 0) {
    for session in sessions(of: client) { workbench.engines.closeHostedSession(session) }
  }

  func execute(_ text: String, in session: HostedSession) throws(EngineError) -> Outcome {
    let bytes = Array(text.utf8)
    return try workbench.execute(bytes.span, in: session)
  }

  /// Runs one call by itself.
  func run(_ call: OperationCall) throws(EngineError) {
    try run([DesignClient(call, number: 0, of: self, isStepwise: false)]) { $0.first }
  }

  /// Runs clients until all have finished. Those that are left over crash.
  /// - Parameters:
  ///   - waitSeconds: time that passes in one step, whose actor comes after the clients.
  ///   - choose: picks one of the actors that are ready, or ends the run.
  func run(_ clients: [DesignClient], waitSeconds: Int? = nil, choose: ([Int]) -> Int?)
    throws(EngineError)
  {
    defer { for client in clients where !client.isFinished { client.crash() } }
    var (waitSeconds, turn, idle) = (waitSeconds, (actorIndex: 0, stepCount: 0), IdleWait())
    for _ in 0..<Self.stepCountMax {
      if workbench.interrupt.isSet { throw .interrupted() }
      let ready = clients.indices.filter { clients[$0].isReady }
      let eager = ready.filter {
        !clients[$0].isBackingOff
          && ($0 != turn.actorIndex || turn.stepCount < Self.turnStepCountMax)
      }
      let actors = (eager.isEmpty ? ready : eager) + (waitSeconds == nil ? [] : [clients.count])
      if actors.isEmpty {
        guard !clients.allSatisfy(\.isFinished), try idle.advance(workbench) else { break }
      } else {
        guard let next = choose(actors) else { return }
        turn = (next, next == turn.actorIndex ? turn.stepCount + 1 : 1)
        idle = IdleWait()
        if next < clients.count { clients[next].step() } else { try wait(waitSeconds.take() ?? 0) }
      }
      try workbench.deliverResults { session in
        clients.lazy.compactMap(\.running?.connection).first { $0.session === session }
      } didDeliver: {
      }
    }
    for client in clients where !client.isFinished {
      if client.isReady {
        client.call.failure = "no response within \(Self.stepCountMax) steps"
      } else {
        client.running?.client.timeOut()
      }
    }
  }

  func wait(_ seconds: Int) throws(EngineError) {
    let families = settings.keys.sorted()
    // Cluster time does not pass for single nodes, whereas the workbench's clock moves for all.
    let isClustered = !families.isEmpty && families.allSatisfy(workbench.engines.isReplicated)
    let simulated = min(seconds, Self.simulatedSecondsMax)
    let networked = isClustered ? min(simulated, hasHadFault ? 60 : 1) : 0
    guard
      workbench.clock.nowMilliseconds + Int64(seconds) * 1000 <= WorkbenchClock.lastMilliseconds
    else { throw .usage("the workload waits past the year 2500") }
    workbench.clock.advance(byMilliseconds: Int64(seconds - simulated) * 1000)
    try workbench.timekeeper.moveClock(byMilliseconds: Int64(simulated - networked) * 1000)
    if networked > 0 { try workbench.letTimePass(milliseconds: networked * 1000) }
  }
}
