import Demos
import EngineAPI
import Rendering
import Simulation
import Topologies
import Workbench

extension MetaCommand {
  static let timelineCommands: [MetaCommand] = [
    MetaCommand(
      name: "timeline", group: .time,
      summary: "list recent statements and faults, and mark the current position",
      useCase: "review what has happened so far",
      details: [
        "Each statement, fault or clock advance counts as one step, also in a script. Use "
          + "`\\back` and `\\forward` to move between steps."
      ]
    ) { _ in
      Action(effect: .reads, needs: .allEngines, onScreen: .display) {
        context throws(EngineError) in
        try context.workbench.servers.expectLocalEngine(
          context.workbench.current.familyIndex, for: "\\timeline")
        let count = TimelineViewModel.entryCountMax
        let timeline =
          context.console?.player.timeline(entryCountMax: count)
          ?? Timeline(context.log, entryCountMax: count)

        let viewModel = TimelineViewModel(
          subject: context.console?.player.playback?.playback.title ?? "all families",
          timeline: timeline
        )
        return .view(name: "timeline", viewModel)
      }
    },
    MetaCommand(
      name: "back", group: .time, inLesson: .goingBack, syntax: "[N [to TIME] | event]",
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
    ) { arguments throws(EngineError) in
      let distance = try TimelineCommand.distance(arguments)
      return TimelineCommand.move(
        distance, isForward: false, to: arguments["TIME"].flatMap { Ticks.parse($0) })
    },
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
    ) { arguments throws(EngineError) in
      TimelineCommand.move(try TimelineCommand.distance(arguments), isForward: true)
    },
    MetaCommand(
      name: "play", group: .time, syntax: "[FILE | off | last]",
      summary: "step through a script, or start or pause the cluster's clock",
      useCase: "animate a cluster, replay a step in slow motion, or present a script to a class",
      explainsUseCase: true,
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
      ], argument: .tours
    ) { arguments in
      TimelineCommand.play(arguments)
    },
    MetaCommand(
      name: "speed", group: .time, syntax: "[faster | slower | FACTOR | auto]",
      summary: "show or set the speed of \\play",
      useCase: "make an animation slower or faster",
      details: [
        "FACTOR is the ratio of cluster time to real time, from 0.001 to 100. During a demo "
          + "or other playback, FACTOR is the number of frames per second, from 0.1 to 20.",
        "At the default speed, `auto`, the raft and replicas topologies run at 0.1 times "
          + "real time and slow down to 0.005 times real time while a message is in flight. "
          + "Other topologies slow down for every message except heartbeats, and run at up to "
          + "10 times real time while nothing happens. A load runs in real time.",
      ], examples: [.init("\\speed 0.01", "runs 10 ms of cluster time per second")]
    ) { arguments throws(EngineError) in
      try TimelineCommand.speed(arguments)
    },
  ]
}

/// The commands of the time controls.
enum TimelineCommand {
  fileprivate static func distance(_ arguments: CommandArguments) throws(EngineError)
    -> Effect.Distance
  {
    arguments.has("event") ? .event : .steps(try arguments.count() ?? 1)
  }

  /// `\back` and `\forward`.
  /// - Parameter time: a moment inside the step, at which the move ends.
  static func move(_ distance: Effect.Distance, isForward: Bool, to time: Tick? = nil) -> Action {
    // A playback has its frames also beside a real server.
    Action(
      effect: .time(isForward ? .forward(distance) : .back(distance)), needs: .allEngines,
      subject: .builtIn, recording: .lineUnlessPlayback
    ) { context throws(EngineError) in
      var stepCount: Int?
      if case .steps(let count) = distance { stepCount = count }
      return try move(stepCount: stepCount, isForward: isForward, to: time, context)
    }
  }

  /// - Parameter stepCount: nil for one event.
  private static func move(
    stepCount: Int?, isForward: Bool, to time: Tick?, _ context: CommandContext
  )
    throws(EngineError) -> Outcome
  {
    let count = stepCount ?? 1
    guard !context.workbench.families.isEmpty else { throw .noFamilies() }
    context.console?.player.pause()
    if let console = context.console, let (playback, index) = console.player.playback {
      let last = playback.frames.count - 1
      let next = isForward ? index + min(count, last - index) : max(0, index - count)
      console.player.show(
        frame: next, isAnimated: next == index + 1 && console.printer.presentation.hasPrompt)
      return .message("frame \(next + 1) of \(last + 1): \(playback.frames[next].caption)")
    }
    var steps = try steps(context.workbench, stepCount, isForward)
    if let time, context.workbench.clusters.time != nil {
      try context.workbench.events.preview(to: time)
      steps = []
    }
    if steps.isEmpty, let time = context.workbench.clusters.time {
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
    console.screen?.offer()
    guard let screen = console.screen, screen.isOpen else {
      let captions = frames.dropFirst().dropLast().map(\.caption)
      return .message(
        captions.isEmpty ? ClusterTime.noEventsMessage : captions.joined(separator: "\n"))
    }
    screen.show(Playback("last step", frames: frames))
    if console.printer.presentation.hasPrompt { try console.player.start(hasPrompt: true) }
    return .message("replaying the last step; Esc returns to the cluster")
  }

  /// `\step`: the next frame of a playback, or the next event of the cluster.
  static func step(count: Int?) -> Action {
    Action(
      effect: .time(.clock), needs: .oneEngine, recording: .lineUnlessPlayback,
      compared: .init(destination: .sides)
    ) { context throws(EngineError) in
      guard context.console?.player.playback == nil else {
        return try move(stepCount: count, isForward: true, to: nil, context)
      }
      context.console?.player.pause()
      return try context.workbench.clusters.run(.step(count: count))
    }
  }

  fileprivate static func play(_ arguments: CommandArguments) -> Action {
    if let path = arguments["FILE"], path != "on" {
      return Action(effect: .script, needs: .allEngines, recording: .omitted) {
        context throws(EngineError) in
        guard let screen = try context.requireConsole().screen, screen.canBeTakenOver, path != "-"
        else {
          let isTour = Tour.all.contains { $0.name == path }
          throw .usage(
            "\\play FILE needs a terminal's prompt, outside of a lesson",
            hint: isTour ? nil : "`\\run \(path)` runs the whole file.")
        }
        try screen.play(named: path)
        return nil
      }
    }
    let (pauses, repeats) = (arguments.has("off"), arguments.has("last"))
    return Action(effect: .time(.play), needs: .allEngines, recording: .omitted) {
      context throws(EngineError) in
      let console = try context.requireConsole()
      if repeats { return try playLastStep(in: console) }
      guard pauses else {
        try console.player.start(hasPrompt: console.printer.presentation.hasPrompt)
        return .message("playing at \(speedWords(console.player, console.workbench))")
      }
      console.player.pause()
      let time = console.player.playback == nil ? console.workbench.clusters.time : nil
      return .message("paused" + (time.map { " at \($0.text)" } ?? ""))
    }
  }

  private enum SpeedChange {
    case faster, slower, automatic
    case factor(Double)
  }

  fileprivate static func speed(_ arguments: CommandArguments) throws(EngineError) -> Action {
    var change: SpeedChange? =
      arguments.has("faster")
      ? .faster : arguments.has("slower") ? .slower : arguments.has("auto") ? .automatic : nil
    if let word = arguments["FACTOR"] {
      let digits = word.hasSuffix("x") || word.hasSuffix("×") ? word.dropLast() : word[...]
      guard let factor = Double(digits) else { throw arguments.usageError() }
      change = .factor(factor)
    }
    return Action(effect: .time(.play), needs: .allEngines, onScreen: .display, recording: .omitted)
    {
      context throws(EngineError) in
      let player = try context.requireConsole().player
      if let change { try apply(change, to: player, at: context.workbench.clusters.time) }
      return .message("speed \(speedWords(player, context.workbench))")
    }
  }

  private static func apply(_ change: SpeedChange, to player: Player, at time: ClusterTime?)
    throws(EngineError)
  {
    let hasPlayback = player.playback != nil
    let range = hasPlayback ? Player.frameSpeedRange : Player.speedRange
    let current =
      hasPlayback
      ? player.frameSpeed : player.baseSpeed(at: time)
    let speeds = Player.speeds.filter(range.contains)
    var speed: Double?
    switch change {
    case .faster: speed = speeds.first { $0 > current } ?? range.upperBound
    case .slower: speed = speeds.last { $0 < current } ?? range.lowerBound
    case .automatic: if !hasPlayback { player.slowsForMessages = true }
    case .factor(let factor):
      guard range.contains(factor) else {
        let (low, high) = (range.lowerBound, range.upperBound)
        throw .usage(
          "the speed must be from \(Player.text(ofSpeed: low)) to \(Player.text(ofSpeed: high))")
      }
      speed = factor
      if !hasPlayback { player.slowsForMessages = false }
    }
    if hasPlayback { player.frameSpeed = speed ?? 1 } else { player.speed = speed }
    player.scheduleTick()
  }

  private static func speedWords(_ player: Player, _ workbench: Workbench) -> String {
    let time = workbench.clusters.time
    guard player.playback == nil else { return player.speedText }
    let text = Player.text(ofSpeed: player.baseSpeed(at: time))
    if player.followsEvents(at: time) {
      return "\(text), slower for messages and faster in between"
    }
    guard let slow = player.messageSpeed(at: time) else { return text }
    return "\(text), and \(Player.text(ofSpeed: slow)) while a message is in flight"
  }
}
