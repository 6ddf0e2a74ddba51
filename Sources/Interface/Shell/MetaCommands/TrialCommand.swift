import EngineAPI
import Workbench

/// Implements `\trial`.
enum TrialCommand {
  static func run(_ call: MetaCall) throws(EngineError) -> String {
    let (workbench, words) = (call.workbench, call.arguments)
    func trial() throws(EngineError) -> ApplicationTrial {
      guard let trial = workbench.hub.injection.trial else {
        throw .usage("no trial is running", hint: "Use \\trial start RUNS.")
      }
      return trial
    }
    switch (words.first, words.count) {
    case ("start", 2...):
      workbench.hub.injection.trial = try start(call)
      return "again"
    case ("poll", 1), ("busy", 1):
      let busy = try words[0] == "busy" ? Set(0..<trial().processes.programCount) : []
      return switch try trial().poll(busy: busy) {
      case .launch(let index)?: "launch \(index)"
      case .crash?: "crash"
      case nil: "wait"
      }
    case ("disconnect", 1):
      try trial().disconnectProgram()
      return "disconnected"
    case ("exit", 3):
      guard let process = Int(words[1]), let status = Int(words[2]),
        try (0..<trial().processes.programCount).contains(process)
      else { throw call.usageError() }
      return try trial().noteExit(of: process, hasFailed: status != 0) ? "restart" : "exited"
    case ("end", 1): return try trial().endRun() ? "ended" : "failed"
    case ("passed", 1), ("failed", 1):
      let trial = try trial()
      guard let verdict = try trial.finishRun(hasPassed: words[0] == "passed") else {
        return "again"
      }
      workbench.hub.injection.trial = nil
      let isIncomplete = trial.settings.repliesIncomplete && verdict == .incomplete
      let word = verdict == .passed ? "passed" : isIncomplete ? "incomplete" : "failed"
      return ([word] + trial.report).joined(separator: "\n")
    default: throw call.usageError()
    }
  }

  private static func start(_ call: MetaCall) throws(EngineError) -> ApplicationTrial {
    guard let count = Int(call.arguments[1]), count > 0 else { throw call.usageError() }
    var (settings, actorCount, hasCheck) = (ApplicationShake.Settings(runCount: count), 0, true)
    for word in call.arguments.dropFirst(2) {
      let value = NamedValue(word).value
      switch NamedValue(word).name {
      case "faults": settings.faults = value
      case "replay": settings.replay = value
      case "seed" where UInt64(value) != nil: settings.seed = UInt64(value)
      case "actors" where UInt16(value) != nil: actorCount = Int(value) ?? 0
      case "max-faults" where Int(value) ?? 0 > 0: settings.faultCountMax = Int(value)
      case "incomplete" where value == "on": settings.repliesIncomplete = true
      case "check" where value == "off": hasCheck = false
      default: throw call.usageError()
      }
    }
    let processes = ApplicationProcesses(actorCount: actorCount, hasCheck: hasCheck)
    return try ApplicationTrial(call.workbench, settings, processes)
  }
}
