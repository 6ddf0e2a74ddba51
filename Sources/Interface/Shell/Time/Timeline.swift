import EngineAPI
import Topologies
import Workbench

/// The statements and faults around the present, or the frames of a playback.
struct Timeline: Equatable, Sendable {
  /// One step of the timeline.
  struct Entry: Equatable, Sendable {
    enum Kind: String, Sendable {
      case statement, fault, clock
    }

    var kind: Kind
    var text: String
    /// The nodes that a fault names: `n5`. Empty for other steps.
    var label = ""
  }

  static let entryCountMax = 200

  /// The visible steps, oldest first.
  var entries: [Entry] = []
  /// How many steps precede `entries`, and how many follow them. Unless 0, these are estimates.
  var earlierCount = 0
  var laterCount = 0
  /// How many of `entries` are applied.
  var position = 0
}

extension Timeline {
  init(_ workbench: Workbench, entryCountMax: Int = Timeline.entryCountMax) {
    let future = workbench.futureSteps(countMax: entryCountMax / 2)
    let past = workbench.pastSteps(countMax: entryCountMax - future.steps.count)
    self.init(
      entries: (past.steps.reversed() + future.steps).map(Entry.init),
      earlierCount: past.omittedCount, laterCount: future.omittedCount, position: past.steps.count)
  }
}

extension Timeline.Entry {
  private static let faults: Set<Substring> = [
    "\\crash", "\\partition", "\\stop", "\\pause", "\\slow", "\\skew", "\\drift", "\\lose",
    "\\duplicate", "\\align",
  ]
  private static let clockCommands: Set<Substring> = ["\\advance", "\\step", "\\clock"]

  fileprivate init(_ step: Workbench.Step) {
    self.init(kind: .statement, text: step.text.trimmed)
    // A cluster command that changed nothing was refused.
    guard step.session == nil || step.session == ClusterCommand.sessionName, !step.isIdle else {
      return
    }
    let words = text.split(separator: " ")
    guard let name = words.first else { return }
    if Self.clockCommands.contains(name) {
      kind = .clock
    } else if Self.faults.contains(name) {
      kind = .fault
      label = words.dropFirst().prefix { $0.hasPrefix("n") }.joined(separator: ",")
    }
  }
}
