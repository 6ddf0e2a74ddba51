import EngineAPI
import POSIX
import Rendering
import Shell
import Workbench

/// Runs the commands of `--setup`, and the search of `--shake` or `--replay`.
struct ShakeRunner {
  let gateway: Gateway
  let options: Arguments
  /// The command line, without the program's name.
  let words: [String]
  let output: DescriptorOutput
  let errors: DescriptorOutput

  /// - Returns: nil if the setup has succeeded, and there is no search.
  func run() -> ExitStatus? {
    defer { output.flush() }
    do throws(EngineError) {
      try gateway.runSetup(options.setupCommands)
      return try options.shake.map(search)
    } catch {
      showProgress("")
      guard error.category != .interrupted else { return .interrupted }
      errors.write("loupe: \(error.message)\n" + (error.hint.map { "HINT:  \($0)\n" } ?? ""))
      if error.code == "setup" { return .statementFailed }
      return error.code == "program" ? .cannotOpen : .usage
    }
  }

  private func showProgress(_ text: String) {
    guard isatty(STDERR_FILENO) == 1 else { return }
    errors.write(controls: "\r\u{1B}[K")
    errors.write(text)
    errors.flush()
  }

  private func search(_ settings: ApplicationShake.Settings) throws(EngineError) -> ExitStatus {
    let processes = ApplicationProcesses(
      actorCount: options.raceCommands.count, workerCount: options.workerCommands.count,
      hasCheck: options.checkCommand != nil)
    let trial = try ApplicationTrial(gateway.workbench, settings, processes)
    gateway.workbench.hub.injection.trial = trial
    defer { gateway.workbench.hub.injection.trial = nil }
    let isReplay = settings.replay != nil
    var evidence: [String] = []
    while true {
      showProgress(trial.runTitle + (isReplay ? "" : " (at most \(settings.runCount))"))
      let run = try TrialRun(trial, gateway, options)
      let verdict = try trial.finishRun(hasPassed: try execute(run, of: trial))
      if trial.isReportedRun || verdict == .untested {
        evidence = run.report(isDetailed: isReplay)
      }
      guard let verdict else { continue }
      if verdict == .failed, !isReplay {
        evidence += ["", "To repeat it:", replayCommand(trial.schedule)]
      }
      if verdict == .passed || verdict == .incomplete, !isReplay { evidence = [] }
      showProgress("")
      output.write((trial.report + evidence).joined(separator: "\n") + "\n")
      return verdict == .passed ? .ok : verdict == .failed ? .checkFailed : .checkIncomplete
    }
  }

  private func execute(_ run: TrialRun, of trial: ApplicationTrial) throws(EngineError) -> Bool {
    do throws(EngineError) { return try run.run() } catch {
      guard error.category == .interrupted else { throw error }
      showProgress("")
      let advice = trial.schedule.isEmpty ? "" : " To repeat it:\n" + replayCommand(trial.schedule)
      output.write("\(trial.runTitle) was interrupted.\(advice)\n")
      throw error
    }
  }

  private func replayCommand(_ schedule: String) -> String {
    let program = options.program.isEmpty ? [] : ["--"] + options.program
    var (rest, kept) = (words.dropLast(program.count), ["loupe"])
    while let word = rest.popFirst() {
      let name = word.prefix { $0 != "=" }
      if name == "--shake" { kept += ["--replay", schedule] }
      if !["--shake", "--faults", "--max-faults"].contains(name) {
        kept.append(word)
      } else if name == word {
        _ = rest.popFirst()
      }
    }
    if options.seed == nil { kept += ["--seed", "\(gateway.workbench.options.seed)"] }
    return (kept + program).map { word in
      let isPlain =
        !word.isEmpty && word.allSatisfy { $0.isLetter || $0.isNumber || "-_./=:,@".contains($0) }
      return isPlain ? word : "'" + word.replacing("'", with: "'\\''") + "'"
    }.joined(separator: " ")
  }
}
