import EngineAPI
import EngineHost
import Simulation

/// Tests an application with the search for faults, the search for races, or one after the other.
/// `loupe serve --shake` and `\trial` run the application, and report its events:
///
///     init ─► poll … noteExit ─► endRun ─► check the data ─► finishRun ─► verdict
///               ▲───────────────── the next run ─────────────────┘
package final class ApplicationTrial {
  package typealias Verdict = ApplicationShake.Verdict

  /// An action that the caller must take.
  package enum Instruction: Equatable {
    case launch(actorIndex: Int)
    case crash
  }

  package let processes: ApplicationProcesses
  package let workerTraffic: WorkerTraffic
  /// The verdict and its evidence.
  package private(set) var report: [String] = []
  /// Whether the report describes the run that has just finished.
  package private(set) var isReportedRun = false
  /// Why a pass may have missed a bug that the search is meant to find.
  private var gaps: [String] = []
  package let settings: ApplicationShake.Settings
  private unowned let workbench: Workbench
  private var injection: FaultInjection { workbench.hub.injection }
  private var shake: ApplicationShake?
  private var shakeVerdict: Verdict?
  private var race: ApplicationRace?
  /// Nil if races are not searched.
  private var raceBaseline: Baseline?
  private var failedProcesses: Set<Int> = []

  /// Saves the workbench's state, and begins the first run.
  package init(
    _ workbench: Workbench, _ settings: ApplicationShake.Settings, _ processes: ApplicationProcesses
  ) throws(EngineError) {
    var settings = settings
    // Saved schedules may begin with this word, which has no effect.
    settings.replay?.trimPrefix("jobs;")
    self.workbench = workbench
    self.settings = settings
    self.processes = processes
    workerTraffic = WorkerTraffic(processes)
    let order = settings.replay.flatMap { RaceSchedule(parsing: $0) }
    let kinds = settings.replay == nil ? settings.faults?.split(separator: ",") ?? [] : []
    let isOnlyRace = processes.actorCount > 0 || order != nil || kinds == ["race"]
    guard !isOnlyRace || settings.faultCountMax == nil else {
      throw .usage("a search for races injects no faults, so max-faults does not apply")
    }
    if isOnlyRace || kinds.contains("race") || kinds.contains("all") {
      try checkRace(order)
      raceBaseline = try workbench.baselines.make()
    }
    try beginningRun { () throws(EngineError) in
      if isOnlyRace { try startRace(order) } else { shake = try .init(workbench, settings) }
    }
  }

  private func checkRace(_ order: RaceSchedule?) throws(EngineError) {
    guard injection.faults.isEmpty else {
      throw .usage("a search needs a server without configured faults", hint: "Use \\fault off.")
    }
    let count = processes.workers.upperBound
    guard count <= RequestGate.clockIndex, count > 1 || processes.actorCount == 0 else {
      throw .usage("a race needs 2 to \(RequestGate.clockIndex) actors, including workers")
    }
    if let text = settings.replay, order == nil {
      throw .usage("'\(text)' is not the schedule of a race", hint: "An example is 'A2 B A'.")
    }
    guard processes.actorCount == 0 || settings.faults ?? "race" == "race" else {
      throw .usage(
        "faults cannot be injected into a race of several actors",
        hint: "Search for faults separately, with one of them as the program.")
    }
  }

  private func startRace(_ order: RaceSchedule?) throws(EngineError) {
    guard let raceBaseline else { return }
    shake = nil
    race = try ApplicationRace(
      workbench, from: raceBaseline, processes, runCount: settings.runCount, replay: order)
  }

  /// Runs code that may reset the data for another run.
  private func beginningRun<Value>(_ body: () throws(EngineError) -> Value) throws(EngineError)
    -> Value
  {
    let value = try workbench.hub.keepingIdleConnections(body)
    failedProcesses = []
    if !processes.workers.isEmpty {
      injection.requestLog?.isIgnored = { [processes, workerTraffic] client, entry in
        if entry.shape.kind == .application { processes.noteRequest(of: client) }
        return workerTraffic.isRoutine(entry, of: client)
      }
      injection.requestLog?.isNotable = workerTraffic.hasUnusualEffect
      injection.requestLog?.idleConnections.worker = processes.worker
      injection.requestLog?.survivesCrash = { [weak self, processes] client in
        processes.worker(of: client) != self?.crashedWorker
      }
    }
    return value
  }

  /// The current run, such as `Order 3`.
  package var runTitle: String {
    guard let race else { return "Run \(shake?.runCount ?? 1)" }
    return race.gate.isWarmUp ? "The warm-up run" : "Order \(race.runCount)"
  }

  /// The failing schedule, or else the current one.
  package var schedule: String { race?.schedule ?? shake?.failingSchedule ?? "" }

  /// How long the workers must be idle. A listener that has lost its connection may pause first.
  package var requiredIdleMilliseconds: Int64 {
    injection.requestLog?.idleConnections.hasClosedAny == true
      ? WorkerTraffic.longIdleMilliseconds : workerTraffic.requiredIdleMilliseconds
  }

  /// Changes while the application sends requests.
  package var progress: Int { shake?.progress ?? injection.requestLog?.count ?? 0 }

  package var isRacing: Bool { race != nil }

  package var hasHeldRequests: Bool { race?.gate.actors.contains(where: \.isReady) == true }

  /// Whether the search or a fault keeps a process from doing its work.
  package var isDelayingRequests: Bool {
    workbench.hub.clients.contains { $0.heldRequest != nil } || !familiesInOutage.isEmpty
  }

  private var familiesInOutage: [Int] {
    let now = workbench.clock.nowMilliseconds
    return injection.faults.filter { $0.outageEndMilliseconds > now }.map(\.familyIndex)
  }

  /// The worker whose request has triggered a `crash` fault; nil if none has, or the program's did.
  package var crashedWorker: Int? {
    shake?.isCrashDue == true ? injection.requestLog?.crashedClient.flatMap(processes.worker) : nil
  }

  /// Releases the next request of a race if it is due. Call it after serving clients.
  /// - Returns: whether a connection has new work.
  package func advance() -> Bool { race?.gate.advance() ?? false }

  /// - Parameter busy: the processes that use the processor, or wait for it.
  package func poll(busy: Set<Int>) throws(EngineError) -> Instruction? {
    for family in familiesInOutage { workerTraffic.noteOutage(of: family) }
    guard let gate = race?.gate else { return shake?.isCrashDue == true ? .crash : nil }
    guard injection.requestLog != nil else {
      throw .usage(
        "the data was reset during a run of the race",
        hint: "Leave out \\baseline reset, because the search resets the data before each run.")
    }
    gate.poll(busy: busy)
    _ = gate.advance()
    return gate.dueLaunch.take().map { .launch(actorIndex: $0) }
  }

  /// Cuts off a crashed program that cannot be killed, until it has exited.
  package func disconnectProgram() { shake?.disconnectProgram() }

  /// - Returns: whether the program must be started again, as a supervisor would do.
  package func noteExit(of process: Int, hasFailed: Bool) -> Bool {
    race?.gate.noteExit(of: process)
    if shake?.restartProgram(hasFailed: hasFailed && processes.hasCheck) == true { return true }
    if hasFailed { failedProcesses.insert(process) }
    return false
  }

  /// Lets requests through again after a crash that hit a worker.
  package func noteWorkerRestart() {
    _ = shake?.restartProgram(hasFailed: false, named: "the worker")
  }

  /// Stops injecting faults and holding requests.
  /// - Returns: false if the exit statuses fail the run, whatever a check would say.
  package func endRun() -> Bool {
    shake?.endFaults()
    if let gate = race?.gate, injection.requestLog === gate.log {
      gate.open()
      injection.requestLog = RequestLog()
    }
    injection.requestLog?.isIgnored = { [processes] client, _ in processes.isWorker(client) }
    guard !failedProcesses.isEmpty else { return true }
    guard let race else { return processes.hasCheck && shake?.mayProgramFail == true }
    // The loser of a race may be rejected, but a serial order must have a winner.
    return processes.hasCheck
      && (failedProcesses.count < processes.programCount || race.gate.isInterleaved
        || !race.gate.holdsRequests)
  }

  /// - Returns: nil if the next run has begun.
  package func finishRun(hasPassed: Bool) throws(EngineError) -> Verdict? {
    _ = endRun()
    let verdict = try beginningRun { () throws(EngineError) -> Verdict? in
      guard let shake else { return try finishOrder(hasPassed: hasPassed) }
      shakeVerdict = try shake.finishRun(hasPassed: hasPassed)
      isReportedRun = shake.isReportedRun
      guard let shakeVerdict else { return nil }
      report = shake.report
      gaps = shake.gaps
      // A race may explain a failure that needs no fault.
      guard raceBaseline != nil, shakeVerdict != .failed else { return shakeVerdict }
      try startRace(nil)
      return nil
    }
    guard verdict == .passed, settings.replay == nil else { return verdict }
    guard processes.workers.isEmpty || workerTraffic.hasSeenJob else {
      report = [
        "No worker was tested, because the workers sent only routine requests.",
        "Enqueue jobs in the program instead of the setup, and on a queue that a worker reads.",
        "The worker must also send a request for the job, such as an acknowledgment.",
      ]
      return .untested
    }
    if !processes.workers.isEmpty {
      report.append(
        "Not tried: the workers' routine requests, including the polls that fetch jobs.")
    }
    if !processes.strangers.isEmpty {
      gaps.append(
        "\(counted(processes.strangers.count, "connection")) came from a process that none of "
          + "the commands has started, or from a daemon. Keep the commands in the foreground.")
    }
    guard !gaps.isEmpty else { return .passed }
    report[0] += " The search is incomplete."
    report.insert(contentsOf: gaps, at: 1)
    return .incomplete
  }

  private func finishOrder(hasPassed: Bool) throws(EngineError) -> Verdict? {
    isReportedRun = !hasPassed || settings.replay != nil
    guard let race, let verdict = try race.finishRun(hasPassed: hasPassed, failed: failedProcesses)
    else { return nil }
    if let raceBaseline { workbench.baselines.endRuns(from: raceBaseline) }
    gaps += race.gaps
    guard let shakeVerdict, verdict == .passed || verdict == .untested else {
      report = race.report
      return verdict
    }
    // `all` asks for races only if the program has concurrent requests.
    let isRequested = settings.faults?.split(separator: ",").contains("race") == true
    if verdict == .untested, shakeVerdict == .passed, isRequested || race.hasSeenTwoActors {
      gaps += race.report
    } else {
      report += [""] + race.report
    }
    return shakeVerdict
  }
}
