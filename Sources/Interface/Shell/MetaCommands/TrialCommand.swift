import EngineAPI
import Workbench

/// A message of a test framework that drives `serve --shake`.
enum TrialCommand {
  case start(ApplicationShake.Settings, ApplicationProcesses)
  case poll(isBusy: Bool)
  case disconnect
  case exit(process: Int, hasFailed: Bool)
  case end
  case finish(hasPassed: Bool)

  init(_ arguments: CommandArguments) throws(EngineError) {
    if arguments.has("start") {
      self = try Self.start(arguments)
    } else if arguments.has("exit") {
      let numbers = arguments.words.dropFirst().compactMap { Int($0) }
      guard numbers.count == 2 else { throw arguments.usageError() }
      self = .exit(process: numbers[0], hasFailed: numbers[1] != 0)
    } else if arguments.has("poll") || arguments.has("busy") {
      self = .poll(isBusy: arguments.has("busy"))
    } else if arguments.has("disconnect") {
      self = .disconnect
    } else {
      self = arguments.has("end") ? .end : .finish(hasPassed: arguments.has("passed"))
    }
  }

  private static func start(_ arguments: CommandArguments) throws(EngineError) -> TrialCommand {
    var settings = ApplicationShake.Settings(runCount: try arguments.count("RUNS") ?? 1)
    var (actorCount, hasCheck) = (0, true)
    for word in arguments.all("SETTING") {
      let value = NamedValue(word).value
      switch NamedValue(word).name {
      case "faults": settings.faults = value
      case "replay": settings.replay = value
      case "seed" where UInt64(value) != nil: settings.seed = UInt64(value)
      case "actors" where UInt16(value) != nil: actorCount = Int(value) ?? 0
      case "max-faults" where Int(value) ?? 0 > 0: settings.faultCountMax = Int(value)
      case "incomplete" where value == "on": settings.repliesIncomplete = true
      case "check" where value == "off": hasCheck = false
      default: throw arguments.usageError()
      }
    }
    return .start(settings, ApplicationProcesses(actorCount: actorCount, hasCheck: hasCheck))
  }

  /// - Returns: the reply.
  func run(on workbench: Workbench) throws(EngineError) -> String {
    func trial() throws(EngineError) -> ApplicationTrial {
      guard let trial = workbench.hub.injection.trial else {
        throw .usage("no trial is running", hint: "Use \\trial start RUNS.")
      }
      return trial
    }
    switch self {
    case .start(let settings, let processes):
      workbench.hub.injection.trial = try ApplicationTrial(workbench, settings, processes)
      return "again"
    case .poll(let isBusy):
      let busy = try isBusy ? Set(0..<trial().processes.programCount) : []
      return switch try trial().poll(busy: busy) {
      case .launch(let index)?: "launch \(index)"
      case .crash?: "crash"
      case nil: "wait"
      }
    case .disconnect:
      try trial().disconnectProgram()
      return "disconnected"
    case .exit(let process, let hasFailed):
      guard try (0..<trial().processes.programCount).contains(process) else {
        throw .usage("the trial has no process \(process)")
      }
      return try trial().noteExit(of: process, hasFailed: hasFailed) ? "restart" : "exited"
    case .end: return try trial().endRun() ? "ended" : "failed"
    case .finish(let hasPassed):
      let trial = try trial()
      guard let verdict = try trial.finishRun(hasPassed: hasPassed) else { return "again" }
      workbench.hub.injection.trial = nil
      let isIncomplete = trial.settings.repliesIncomplete && verdict == .incomplete
      let word = verdict == .passed ? "passed" : isIncomplete ? "incomplete" : "failed"
      return ([word] + trial.report).joined(separator: "\n")
    }
  }
}
