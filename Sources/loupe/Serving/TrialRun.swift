import EngineAPI
import POSIX
import Server
import Workbench

/// The processes of one run of `loupe serve --shake`.
///
///     workers start ─► are idle ─► the program or the actors run ─► workers are idle ─► check
final class TrialRun {
  private static let timeoutSeconds: Int64 = 60
  private static let tickMilliseconds = 15
  private static let workerStartCountMax = 10

  private let gateway: Gateway
  private let trial: ApplicationTrial
  /// The program, or the actors of `--race`.
  private let programs: [CapturedCommand]
  private let workers: [CapturedCommand]
  private let check: CapturedCommand?
  /// The processes that used the processor at the last tick.
  private var busy: Set<Int> = []
  /// The time that the workers have slept since their last job's request.
  private var workerIdleMilliseconds: Int64 = 0
  private var lastRequestMilliseconds: Int64 = 0

  init(_ trial: ApplicationTrial, _ gateway: Gateway, _ options: Arguments) throws(EngineError) {
    (self.trial, self.gateway) = (trial, gateway)
    let actors = try options.raceCommands.enumerated().map { (item) throws(EngineError) in
      try CapturedCommand(shell: item.element, title: trial.processes.name(of: item.offset))
    }
    programs =
      actors.isEmpty ? [try CapturedCommand(options.program, title: "The program")] : actors
    workers = try options.workerCommands.enumerated().map { (item) throws(EngineError) in
      let title = options.workerCommands.count == 1 ? "The worker" : "Worker \(item.offset + 1)"
      return try CapturedCommand(shell: item.element, title: title)
    }
    check = try options.checkCommand.map { (command) throws(EngineError) in
      try CapturedCommand(shell: command, title: "The check")
    }
    trial.processes.findProcess = { [weak self] in self?.process(of: $0) }
  }

  private var commands: [CapturedCommand] { programs + workers }

  private var now: Int64 { gateway.fibers.nowMilliseconds }

  private var areWorkersIdle: Bool {
    workers.isEmpty
      || trial.workerTraffic.unconnected.isEmpty
        && workerIdleMilliseconds >= trial.requiredIdleMilliseconds
  }

  /// - Returns: whether the run has passed.
  func run() throws(EngineError) -> Bool {
    defer { for command in commands { command.kill() } }
    try startWorkers()
    let hasEnded = try runPrograms() ? drainWorkers() : false
    serveUntilDisconnected()
    guard trial.endRun(), hasEnded else { return false }
    guard let check else { return true }
    try check.start(variables: gateway.variables + resultVariables)
    // The next run must not inherit them.
    for variable in resultVariables { unsetenv(variable.name) }
    lastRequestMilliseconds = now
    while !check.reap(), !killIfHung([check]) { try tick() }
    for worker in workers { worker.kill() }
    gateway.serveUntilDisconnected()
    return check.status == 0
  }

  func report(isDetailed: Bool) -> [String] {
    (commands + [check].compactMap { $0 }).flatMap {
      isDetailed ? $0.report(lineCount: .max) : $0.briefReport
    }
  }

  private var resultVariables: Service.Variables {
    programs.flatMap { program -> Service.Variables in
      let name = "LOUPE_" + (trial.processes.actorCount > 0 ? program.title : "PROGRAM")
      return [(name + "_STATUS", "\(program.status ?? 0)"), (name + "_OUTPUT", program.outputPath)]
    }
  }

  private func startWorkers() throws(EngineError) {
    guard !workers.isEmpty else { return }
    trial.workerTraffic.isStarting = true
    defer { trial.workerTraffic.isStarting = false }
    for worker in workers { try worker.start(variables: gateway.variables) }
    let deadline = now + Self.timeoutSeconds * 1000
    trial.workerTraffic.unconnected = Set(trial.processes.workers)
    while !areWorkersIdle {
      try tick()
      let exited = workers.first { $0.reap() }
      guard exited != nil || now > deadline else { continue }
      let worker = exited ?? commands[trial.workerTraffic.unconnected.min() ?? programs.count]
      let message = "a worker must connect to this server, and then wait for jobs in the foreground"
      throw EngineError("program", .device, ([message] + worker.report()).joined(separator: "\n"))
    }
  }

  /// - Returns: false if they hung.
  private func runPrograms() throws(EngineError) -> Bool {
    if trial.processes.actorCount == 0 { try programs[0].start(variables: gateway.variables) }
    lastRequestMilliseconds = now
    while programs.contains(where: { $0.status == nil }) {
      try supervise()
      for (index, program) in programs.enumerated() where program.reap() {
        if programs.count == 1 { serveUntilDisconnected() }
        try noteExit(of: index, hasFailed: program.status != 0)
      }
      if killIfHung(programs) { return false }
    }
    return true
  }

  private func noteExit(of index: Int, hasFailed: Bool) throws(EngineError) {
    if trial.crashedWorker != nil { try crash() }
    guard trial.noteExit(of: index, hasFailed: hasFailed) else { return }
    try programs[index].start(variables: gateway.variables)
  }

  /// - Returns: false if they did not finish their jobs.
  private func drainWorkers() throws(EngineError) -> Bool {
    let deadline = now + Self.timeoutSeconds * 1000
    workerIdleMilliseconds = 0
    while !areWorkersIdle || trial.hasHeldRequests {
      try supervise()
      guard now > deadline else { continue }
      let reason =
        "was still busy or disconnected \(Self.timeoutSeconds) seconds after the program's end"
      for worker in workers { worker.kill(because: reason) }
      return false
    }
    return true
  }

  /// Serves for one tick, and then starts, kills or restarts processes.
  private func supervise() throws(EngineError) {
    try tick()
    switch try trial.poll(busy: busy) {
    case .launch(let index)?: try programs[index].start(variables: gateway.variables)
    case .crash?: try crash()
    case nil: break
    }
    for worker in workers where worker.reap() && worker.startCount < Self.workerStartCountMax {
      try restart(worker)
    }
  }

  private func crash() throws(EngineError) {
    guard let index = trial.crashedWorker else {
      programs[0].kill()
      return try noteExit(of: 0, hasFailed: true)
    }
    commands[index].kill()
    trial.noteWorkerRestart()
    try restart(commands[index])
  }

  private func restart(_ worker: CapturedCommand) throws(EngineError) {
    try worker.start(variables: gateway.variables)
    // Its startup is routine, and may include pauses.
    workerIdleMilliseconds = -WorkerTraffic.idleMilliseconds
  }

  private func tick() throws(EngineError) {
    let (start, progress, jobs) = (now, trial.progress, trial.workerTraffic.progress)
    guard gateway.serve(forMilliseconds: Self.tickMilliseconds) else { throw .interrupted() }
    if trial.progress > progress { lastRequestMilliseconds = now }
    guard trial.isRacing || !workers.isEmpty else { return }
    let groups = commands.map(\.group)
    let busyGroups = ProcessTable.busyGroups(among: groups.compactMap { $0 })
    busy = Set(busyGroups.compactMap { groups.firstIndex(of: $0) })
    if trial.workerTraffic.progress != jobs || trial.isDelayingRequests {
      workerIdleMilliseconds = min(0, workerIdleMilliseconds)
    } else if busy.isDisjoint(with: trial.processes.workers) {
      workerIdleMilliseconds += now - start
    }
  }

  private func killIfHung(_ commands: [CapturedCommand]) -> Bool {
    guard now - lastRequestMilliseconds >= Self.timeoutSeconds * 1000 else { return false }
    for command in commands {
      command.kill(because: "sent no request for \(Self.timeoutSeconds) seconds")
    }
    return true
  }

  private func serveUntilDisconnected() {
    gateway.serveUntilDisconnected(except: trial.processes.isWorker)
  }

  private func process(of client: Client) -> Int? {
    let groups = commands.map(\.group)
    guard groups.count > 1,
      let port = client.address.split(separator: ":").last.flatMap({ Int($0) })
    else { return nil }
    return ProcessTable.group(withPort: port, among: groups.compactMap { $0 })
      .flatMap { groups.firstIndex(of: $0) }
  }
}
