import EngineAPI
import Rendering
import Workbench

/// What a console remembers of its races and comparisons, so that they can be varied.
struct LastExperiments {
  var race: RaceDraft?
  /// The steps of the last comparison, and the file that they are from.
  var comparison: (script: [UInt8], path: String?)?
  var comparedLines: [SittingLine] = []
  /// The experiment that `\e` opens, until a statement has run.
  var editableText: String?
  var verdict: String?
  /// The lines of the experiment that is running. Its last one depends on the verdict.
  var unloggedLines: [SittingLine]?
  /// How to vary the experiment whose verdict is being shown.
  var hint: String?
}

extension Console {
  /// Whether an argument asks for the last experiment. A file of that name keeps its meaning.
  func meansLast(_ word: String?) -> Bool {
    word == "last" && !files.hasContent("last") && files.realPath("last") == nil
  }

  func noteVerdict(of viewModel: any ViewModel, named name: String) {
    guard ["compare", "race", "shake", "judge", "load"].contains(name),
      let words = (viewModel as? RaceViewModel)?.verdict ?? viewModel.claim?.words
        ?? (viewModel as? ComparisonViewModel).map(Self.clearVerdict)
    else { return }
    experiments.verdict = words
    observer?(.verdict(words))
  }

  private static func clearVerdict(of comparison: ComparisonViewModel) -> String {
    let reasons = Set(comparison.verdicts.flatMap(\.notChecked)).sorted()
    return "no anomaly was found"
      + (reasons.isEmpty ? "" : "; not checked: " + reasons.joined(separator: "; "))
  }

  /// Called after each command, when its result has been shown.
  func finishExperiment(status: ExitStatus) {
    if var lines = experiments.unloggedLines.take() {
      lines[lines.count - 1].hasFailed = status != .ok
      if status != .ok { lines[lines.count - 1].failureCode = script.lastFailure?.requiredCode }
      for line in lines { sittingLog.append(line) }
    }
    guard let hint = experiments.hint.take(), isOwnPrompt, script.runDepth == 0,
      screen?.playing.script == nil
    else { return }
    let edit = experiments.editableText == nil ? "" : "  Edit: \\e"
    let text = "Vary: \(hint) last\(edit)  Keep: \\record all FILE"
    printer.output.write(printer.presentation.palette.painted(text, as: .dim) + "\n")
  }
}

extension MetaCall {
  /// The command as typed, without its last word.
  var lineWithoutLastWord: String {
    "\\\(command.name) \(rest.trimmed.dropLast(arguments.last?.count ?? 0))".trimmed
  }
}
