import EngineAPI
import Workbench

/// What a console remembers of its races and comparisons, so that they can be varied.
final class LastExperiments {
  var race: RaceDraft?
  /// The steps of the last comparison, and the file that they are from.
  var compared: (script: [UInt8], path: String?)?
  var comparedLines: [SittingLine] = []
  /// The experiment that `\e` opens, until a statement has run.
  var editableText: String?
  var verdict: String?
  /// How to vary the experiment whose verdict is being shown.
  var hint: String?

  /// Called after each command, when its result has been shown.
  func showHint(at console: Console) {
    guard let hint = hint.take(), console.isOwnPrompt, console.script.runDepth == 0,
      console.screen?.playedScript == nil
    else { return }
    let edit = editableText == nil ? "" : "  Edit: \\e"
    console.printer.showHint("Vary: \(hint) last\(edit)  Keep: \\record all FILE")
  }
}

/// The view of an experiment whose conclusion is more than its claim.
protocol ExperimentResult {
  var conclusion: String? { get }
}

extension RaceViewModel: ExperimentResult {
  var conclusion: String? { verdict }
}

extension ComparisonViewModel: ExperimentResult {
  var conclusion: String? {
    if let claim { return claim.words }
    let reasons = Set(verdicts.flatMap(\.notChecked)).sorted()
    return reasons.isEmpty
      ? "no anomaly was found" : "not checked: " + reasons.joined(separator: "; ")
  }
}

/// The last argument of an experiment: a setting, a file, or `last`.
struct ScriptArgument {
  /// Whether it asks for the last experiment. A file of that name keeps its meaning.
  let meansLast: Bool
  /// Whether it is evidently a file, or `last`.
  let namesScript: Bool
  private let looksLikeScript: Bool

  init(_ text: String?, _ files: any FileStore) {
    meansLast = text == "last" && !files.hasContent("last") && files.realPath("last") == nil
    looksLikeScript = text == "last" || text?.wholeMatch(of: /[^ =]*\.[A-Za-z]+/) != nil
    namesScript = looksLikeScript || text.map(files.hasContent) == true
  }

  /// Whether it could be a setting, in an experiment that failed. A file can have a setting's name
  /// by chance, which is too little to trust a real server's data to.
  func mayBeSetting(in workbench: Workbench) -> Bool {
    workbench.servers.connected.isEmpty ? !namesScript : !looksLikeScript
  }
}
