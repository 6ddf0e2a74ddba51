import EngineAPI
import Rendering
import Simulation
import Topologies
import Workbench

extension MetaCommand {
  static let timelineCommands: [MetaCommand] = [
    MetaCommand(
      name: "timeline", group: .time, isBuiltInOnly: true,
      summary: "list recent statements and faults, and mark the current position",
      details: [
        "Each statement, fault or clock advance counts as one step, also in a script. Use "
          + "`\\back` and `\\forward` to move between steps."
      ]
    ) { (call) throws(EngineError) in
      let count = TimelineViewModel.entryCountMax
      let timeline =
        call.console?.player.timeline(entryCountMax: count)
        ?? Timeline(call.workbench, entryCountMax: count)

      let viewModel = TimelineViewModel(
        subject: call.console?.player.playback?.playback.title ?? "all families", timeline: timeline
      )
      return .view(name: "timeline", viewModel)
    },
    MetaCommand(
      name: "back", group: .time, syntax: "[N [to TIME] | event]",
      summary: "go back N steps on the timeline (default 1)",
      details: [
        "`\\back` restores data, sessions, open transactions and cluster state in every "
          + "family, and reverts changes made with `\\clock`. Unlike `\\undo`, it counts "
          + "every statement as a step, even one that changed nothing.",
        "You can run queries and open views at an earlier step, then return with "
          + "`\\forward`. If you make a change, the later steps are discarded.",
        "In a cluster, `\\back event` goes to the previous message or action of a node, even "
          + "inside an `\\advance`. A change that you make there continues from that instant. "
          + "`to TIME` then goes forward again inside the step, up to that time of the cluster.",
        "During a demo or other playback in the full-screen workbench, `\\back` goes to an "
          + "earlier frame instead.",
      ], examples: [.init("\\back 3", "goes back three steps")]
    ) { (call) throws(EngineError) in try TimelineCommand.move(call, isForward: false) },
    MetaCommand(
      name: "forward", group: .time, syntax: "[N | event]",
      summary: "go forward N steps on the timeline (default 1)",
      details: [
        "`\\forward` reapplies steps that `\\back`, `\\undo` or `\\rewind` reverted, with "
          + "the same results. `\\redo` reverses a series of consecutive `\\back` commands all "
          + "at once.",
        "In a cluster, `\\forward event` goes to the next message or action of a node. At the end "
          + "of the timeline, it runs the cluster if an event is due within two minutes.",
      ]
    ) { (call) throws(EngineError) in try TimelineCommand.move(call, isForward: true) },
    MetaCommand(
      name: "play", group: .time, syntax: "[FILE | off | last]",
      summary: "step through a script, or start or pause the cluster's clock",
      details: [
        "`\\play FILE` shows a script one line at a time, with its comments as captions. Enter "
          + "runs the next line, Left goes back, and Esc leaves. You can type anything in between.",
        "FILE can also name a built-in tour. `\\help menu` lists them.",
        "With no argument, the cluster's simulated clock runs: timers expire and messages arrive "
          + "while you type. Use `\\panes` to watch the messages travel between nodes.",
        "A load starts the clock by itself, also on one node. `\\play off` pauses it.",
        "The time that passes between two statements counts as one step on the timeline, "
          + "and `\\record` saves it as a single `\\advance`. To advance cluster time in a "
          + "script, use `\\advance` or "
          + "`\\step`.",
        "`\\play last` replays the last step in slow motion, without changing anything. Use it to "
          + "watch the messages of one statement, such as a two-phase commit.",
      ]
    ) { (call) throws(EngineError) in try TimelineCommand.play(call) },
    MetaCommand(
      name: "speed", group: .time, syntax: "[faster | slower | FACTOR | auto]",
      summary: "show or set the speed of \\play",
      details: [
        "FACTOR is the ratio of cluster time to real time, from 0.001 to 100. During a demo "
          + "or other playback, FACTOR is the number of frames per second, from 0.1 to 20.",
        "At the default speed, `auto`, the raft and replicas topologies run at 0.1 times "
          + "real time and slow down to 0.005 times real time while a message is in flight. "
          + "Other topologies slow down for every message except heartbeats, and run at up to "
          + "10 times real time while nothing happens. A load runs in real time.",
      ], examples: [.init("\\speed 0.01", "runs 10 ms of cluster time per second")]
    ) { (call) throws(EngineError) in try TimelineCommand.speed(call) },
  ]
}

/// The commands of the time controls.
enum TimelineCommand {
  /// `\back` and `\forward`.
  static func move(_ call: MetaCall, isForward: Bool) throws(EngineError) -> Outcome {
    let isByEvent = call.arguments == ["event"]
    guard let count = isByEvent ? 1 : call.arguments.first.map({ Int($0) }) ?? 1, count > 0 else {
      throw call.usageError()
    }
    guard !call.workbench.families.isEmpty else { throw .noFamilies() }
    call.console?.player.pause()
    if let console = call.console, let (playback, index) = console.player.playback {
      let last = playback.frames.count - 1
      let next = isForward ? index + min(count, last - index) : max(0, index - count)
      console.player.show(
        frame: next, isAnimated: next == index + 1 && console.printer.presentation.hasPrompt)
      return .message("frame \(next + 1) of \(last + 1): \(playback.frames[next].caption)")
    }
    let time = call.arguments.count == 3 ? Ticks.parse(call.arguments[2]) : nil
    var steps = try steps(call.workbench, isByEvent ? nil : count, isForward)
    if let time, call.workbench.clusters.time != nil {
      try call.workbench.events.preview(to: time)
      steps = []
    }
    if steps.isEmpty, let time = call.workbench.clusters.time {
      return .message(
        "\(Ticks.clockText(time.now))  \(time.eventText ?? ClusterTime.noEventsMessage)")
    }
    let (direction, side) = isForward ? ("forward", "after") : ("back", "before")
    let text = steps.last?.text.trimmed ?? ""
    return .message("went \(direction) \(counted(steps.count, "step")), to \(side): \(text)")
  }

  /// - Parameter count: nil for one event.
  /// - Returns: the steps that were passed; none if the move ended inside a step.
  private static func steps(_ workbench: Workbench, _ count: Int?, _ isForward: Bool)
    throws(EngineError) -> [TimelineStep]
  {
    guard let count else {
      let step =
        try isForward ? workbench.events.goForwardOneEvent() : workbench.events.goBackOneEvent()
      return step.map { [$0] } ?? []
    }
    return try isForward
      ? workbench.time.goForward(stepCount: count) : workbench.time.goBack(stepCount: count)
  }

  /// Without a screen, the events are listed.
  private static func playLastStep(in console: Console) throws(EngineError) -> Outcome {
    let frames = try console.workbench.events.framesOfLastStep()
    console.offerScreen()
    guard console.screen?.isOpen == true else {
      let captions = frames.dropFirst().dropLast().map(\.caption)
      return .message(
        captions.isEmpty ? ClusterTime.noEventsMessage : captions.joined(separator: "\n"))
    }
    console.player.load(Playback("last step", frames: frames))
    if console.printer.presentation.hasPrompt { try console.player.start(hasPrompt: true) }
    return .message("replaying the last step; Esc returns to the cluster")
  }

  /// `\step`: the next frame of a playback, or the next event of the cluster.
  static func step(_ call: MetaCall) throws(EngineError) -> Outcome {
    if call.console?.player.playback != nil { return try move(call, isForward: true) }
    call.console?.player.pause()
    return try call.runClusterCommand(named: "step")
  }

  fileprivate static func play(_ call: MetaCall) throws(EngineError) -> Outcome? {
    let console = try call.requireConsole()
    if call.arguments == ["last"] { return try playLastStep(in: console) }
    if call.arguments.count == 1, !["on", "off"].contains(call.arguments[0]) {
      try console.playLineByLine(call.arguments[0])
      return nil
    }
    guard try call.flag(now: false) else {
      console.player.pause()
      let time = console.player.playback == nil ? console.workbench.clusters.time : nil
      return .message("paused" + (time.map { " at \($0.text)" } ?? ""))
    }
    try console.player.start(hasPrompt: console.printer.presentation.hasPrompt)
    return .message("playing at \(speedWords(console))")
  }

  fileprivate static func speed(_ call: MetaCall) throws(EngineError) -> Outcome {
    let console = try call.requireConsole()
    let hasPlayback = console.player.playback != nil
    let range = hasPlayback ? Player.frameSpeedRange : Player.speedRange
    let current =
      hasPlayback
      ? console.player.frameSpeed : console.player.baseSpeed(at: call.workbench.clusters.time)
    let speeds = Player.speeds.filter(range.contains)
    var speed: Double?
    switch call.arguments.first {
    case nil: return .message("speed \(speedWords(console))")
    case "faster": speed = speeds.first { $0 > current } ?? range.upperBound
    case "slower": speed = speeds.last { $0 < current } ?? range.lowerBound
    case "auto": if !hasPlayback { console.player.slowsForMessages = true }
    case let word?:
      let digits = word.hasSuffix("x") || word.hasSuffix("×") ? word.dropLast() : word[...]
      guard let factor = Double(digits) else { throw call.usageError() }
      guard range.contains(factor) else {
        let (low, high) = (range.lowerBound, range.upperBound)
        throw .usage(
          "the speed must be from \(Player.text(ofSpeed: low)) to \(Player.text(ofSpeed: high))")
      }
      speed = factor
      if !hasPlayback { console.player.slowsForMessages = false }
    }
    if hasPlayback { console.player.frameSpeed = speed ?? 1 } else { console.player.speed = speed }
    console.player.scheduleTick()
    return .message("speed \(speedWords(console))")
  }

  private static func speedWords(_ console: Console) -> String {
    let (player, time) = (console.player, console.workbench.clusters.time)
    guard player.playback == nil else { return player.speedText }
    let text = Player.text(ofSpeed: player.baseSpeed(at: time))
    if player.followsEvents(at: time) {
      return "\(text), slower for messages and faster in between"
    }
    guard let slow = player.messageSpeed(at: time) else { return text }
    return "\(text), and \(Player.text(ofSpeed: slow)) while a message is in flight"
  }
}
