import EngineAPI
import Simulation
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
    /// The nodes that a fault names, such as `n5`, or the name of a playback's frame.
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
  init(_ log: SittingLog, entryCountMax: Int) {
    let workbench = log.workbench
    var future = workbench.timeline.futureSteps(countMax: entryCountMax / 2)
    let past = workbench.timeline.pastSteps(countMax: entryCountMax - future.steps.count)
    // Inside an `\advance`, only its remainder is still to come.
    let previews = past.steps.prefix { $0.isIdle }.filter {
      $0.duration != nil && workbench.timeline.isDetour($0)
    }
    if let done = previews.first?.duration, let total = future.steps.first?.duration, total >= done
    {
      future.steps[0].text = "\\advance \(Ticks.argumentText(total - done))"
    }
    self.init(
      entries: (past.steps.reversed() + future.steps).map { Entry($0, log.commands[$0.number]) },
      earlierCount: past.omittedCount, laterCount: future.omittedCount, position: past.steps.count)
  }
}

extension Timeline.Entry {
  /// The step in a word or two. Arguments are left out, because they can hold a password.
  var name: String {
    let words = text.split(whereSeparator: \.isWhitespace).prefix(3).drop {
      $0.contains { "/@".contains($0) } && !$0.contains("(")
    }
    guard let first = words.first else { return "" }
    guard first.hasPrefix("\\") else {
      return String(
        first.prefix { $0.isLetter || $0.isNumber || "._".contains($0) }.split(separator: ".").last
          ?? "")
    }
    let argument = words.dropFirst().first ?? ""
    if kind == .clock, let time = Ticks.parse(argument.drop { $0 == "+" }) {
      return time < Ticks.millisecond ? "" : "+" + Ticks.text(time)
    }
    var nodes = label
    if case .inject(let fault)? = try? ClusterCommand(line: text), case .start = fault.pattern {
      nodes = String(argument)
    }
    return String(first.dropFirst()) + (nodes.isEmpty ? "" : " " + nodes)
  }

  /// A cluster's steps are known from their requests, which drivers and playing send too.
  /// - Parameter command: the log's entry for the step.
  private static func kind(of step: TimelineStep, _ command: CommandFacts?) -> Kind {
    guard step.session == nil || step.session == ClusterCommand.sessionName else {
      return .statement
    }
    if step.duration != nil { return .clock }
    // A command that changed nothing was refused.
    guard !step.isIdle else { return .statement }
    if case .step? = step.command { return .clock }
    if command?.effect == .time(.clock) { return .clock }
    return command?.cutsPower == true || step.command?.isFailure == true ? .fault : .statement
  }

  fileprivate init(_ step: TimelineStep, _ command: CommandFacts?) {
    self.init(kind: Self.kind(of: step, command), text: step.text.trimmed)
    guard kind == .fault else { return }
    label = text.split(separator: " ").dropFirst().prefix { $0.hasPrefix("n") }.joined(
      separator: ",")
  }
}
