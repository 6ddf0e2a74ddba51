import Simulation
import Topologies

/// A statement or a command.
package struct TimelineStep {
  package var number: UInt64
  /// The step's text, as it would be typed in the current family.
  package var text: String
  /// The session that ran the step; nil for a workbench command.
  package var session: String?
  package var isIdle: Bool

  /// The cluster command that the step's name spells; nil for any other step.
  package var command: ClusterCommand? {
    text.hasPrefix("\\") ? try? ClusterCommand(line: text) : nil
  }

  /// How far an `\advance` of up to an hour moves time; nil for any other step.
  package var duration: Tick? {
    if case .advance(let duration)? = command { duration.value } else { nil }
  }
}
