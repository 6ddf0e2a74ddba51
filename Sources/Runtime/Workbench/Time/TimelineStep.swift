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

  /// How the timeline draws a step.
  package enum Kind: String, Sendable {
    case statement, fault, clock
  }

  /// The cluster command that the step's name spells; nil for any other step.
  package var command: ClusterCommand? {
    text.hasPrefix("\\") ? try? ClusterCommand(line: text) : nil
  }

  /// How far an `\advance` of up to an hour moves time; nil for any other step.
  package var duration: Tick? {
    if case .advance(let duration)? = command { duration.value } else { nil }
  }

  /// A cluster command that changed nothing was refused, and counts as a statement.
  package var kind: Kind {
    guard session == nil || session == ClusterCommand.sessionName, !isIdle || duration != nil
    else { return .statement }
    if case .step? = command { return .clock }
    if command?.isFailure == true { return .fault }
    // These also run without a cluster, where only the step's name records them.
    switch text.split(separator: " ").first {
    case "\\advance", "\\clock": return .clock
    case "\\crash": return .fault
    default: return .statement
    }
  }
}
