import EngineAPI
import Simulation

/// A demo's report, followed by the commands that show its topic on real engines under load.
package struct DemonstrationViewModel: ViewModel, CustomReflectable {
  private let report: DemonstrationReport
  private let experiment: LoadExperiment?

  package init(_ report: DemonstrationReport, of demonstration: Demonstration) {
    self.report = report
    experiment = LoadExperiment.byDemonstration[demonstration.name]
  }

  package var claim: Claim? { report.claim }

  package var customMirror: Mirror { report.customMirror }

  package var playback: Playback? {
    guard var playback = report.playback, let last = playback.frames.indices.last else {
      return nil
    }
    playback.frames[last].figure = figure()
    return playback
  }

  package func figure() -> Figure {
    let original = report.figure()
    guard let experiment, case .panel(var panel) = original else { return original }
    let lines = ["", experiment.introduction] + experiment.commands + [""]
    panel.body = .stack([panel.body] + lines.map(Figure.text))
    return .panel(panel)
  }
}
