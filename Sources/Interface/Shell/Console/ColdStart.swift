import EngineAPI
import Rendering
import Workbench

/// Sets up what a first command lacks, says so, and offers the next line. It acts only in a session
/// that has no data yet, so it never takes the user away from their work.
struct ColdStart {
  private let console: Console
  private var workbench: Workbench { console.workbench }

  /// Nil unless the session is unused.
  init?(_ console: Console) {
    guard !console.workbench.families.isEmpty, console.workbench.isUnused, console.modes.isEmpty
    else { return nil }
    self.console = console
  }

  private var isTyped: Bool { console.isOwnPrompt && console.script.runDepth == 0 }

  /// Starts the cluster that a view needs, or switches to the only family that has it.
  /// - Parameter willChange: called before the explanation is printed.
  func prepare(views names: [String], willChange: () -> Void) throws(EngineError) {
    let missing = names.filter { (try? workbench.views.findTopic($0)) == nil }
    let families = workbench.families
    for name in missing {
      guard
        let index = ([workbench.current.familyIndex] + families.indices)
          .first(where: { families[$0].shellSupport.viewTopologies[name] != nil }),
        let topology = families[index].shellSupport.viewTopologies[name]
      else { continue }
      let line = "\\topology \(families[index].name) \(topology)"
      willChange()
      say("The view \(name) needs a cluster, so Loupe runs: \(line)")
      console.switchTo(family: index, session: Workbench.mainSession)
      // The pane will show the nodes.
      console.screen?.transcript.runsClusterCommand = true
      _ = console.runText(line)
      console.screen?.transcript.runsClusterCommand = false
      return
    }
    // A script's later lines are written for its own family.
    guard isTyped, missing.count == names.count, let name = names.first else { return }
    let owners = CatalogedView.all(in: workbench).filter {
      $0.shortName == name && !$0.needsCluster
    }
    guard owners.count == 1 else { return }
    willChange()
    say("Only \(owners[0].family) has the view \(name), so the prompt switches to it.")
    console.switchTo(
      family: try families.requireIndex(named: owners[0].family), session: Workbench.mainSession)
  }

  /// Switches to the only family that has a comparison's settings.
  func prepare(settings: [String]) {
    guard let owner = SideSetting.otherFamily(having: settings, in: workbench) else { return }
    say("These are settings of \(workbench.families[owner].name), so the prompt switches to it.")
    console.switchTo(family: owner, session: Workbench.mainSession)
  }

  /// Shows lines dimly at the prompt, one after the other. Enter takes one, and any other entry
  /// ends the offer.
  func offer(_ lines: [String]) {
    if isTyped { console.sittingLog.offeredLines = lines[...] }
  }

  func offerFirstWrite() {
    offer(workbench.current.family.map { [$0.shellSupport.firstWrite] } ?? [])
  }

  private func say(_ text: String) {
    guard ![.json, .jsonl].contains(console.printer.presentation.format) else { return }
    console.printer.showHint(text)
  }
}
