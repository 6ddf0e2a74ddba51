import DateTime
import EngineAPI
import EngineHost
import Simulation
import Workbench

extension MetaCommand {
  static let timeCommands: [MetaCommand] = [
    MetaCommand(
      name: "undo", group: .time, inLesson: .goingBack, syntax: "[FAMILY]",
      summary: "undo the last statement or command that changed something",
      useCase: "take back a mistake, such as deleted rows or a dropped table",
      details: [
        "\\undo reverts the most recent change in any family. If you specify FAMILY, it "
          + "reverts the most recent change in that family. Statements that changed nothing are "
          + "skipped, and time that has played since is reverted with the change. "
          + "A command such as \\reset, \\topology or \\flow counts as one step. After "
          + "\\run, one \\undo reverts the whole file. "
          + "All of the family's sessions are restored together, including open "
          + "transactions. The clock is not set back.",
        "`\\redo` reapplies the change.",
        "Undo requires an in-memory copy of the data files, so it may be unavailable when "
          + "you work in a large data folder.",
      ], examples: [.init("\\undo", "undone: SET a 1")],
      nearMiss: {
        Int($0.first) == nil ? nil : "`\\rewind \($0.first)` reverts that many statements."
      }
    ) { arguments throws(EngineError) in
      return try changeMove(arguments, Effect.Move.back) { family, context throws(EngineError) in
        let undone = try context.workbench.time.undo(in: family)
        let names = undone.map(context.workbench.time.name(of:))
        if context.console?.player.isPlaying == true, context.workbench.loads.isRunning {
          context.workbench.notices.append(
            "time is paused, so that \\redo works; \\play resumes the load")
        }
        return .message("undone: \(names.joined(separator: "; "))")
      }
    },
    MetaCommand(
      name: "redo", group: .time, syntax: "[FAMILY]",
      summary: "reapply changes reverted by \\undo, \\rewind or \\back",
      details: [
        "After you make a new change in a family, you can no longer redo its "
          + "reverted changes."
      ]
    ) { arguments throws(EngineError) in
      return try changeMove(arguments, Effect.Move.forward) { family, context throws(EngineError) in
        let families = try context.workbench.time.redo(in: family)
        let names = families.map { context.workbench.families[$0].name }.joined(separator: " and ")
        return .message("reapplied the reverted steps in \(names)")
      }
    },
    MetaCommand(
      name: "rewind", group: .time, inLesson: .goingBack, syntax: "N [FAMILY]",
      isListed: false, summary: "revert the last N statements, including ones that changed nothing",
      examples: [.init("\\rewind 3", "reverts the last three statements")]
    ) { arguments throws(EngineError) in
      let (count, family) = (try arguments.count() ?? 1, try arguments.family())
      return Action(
        effect: .time(.back(.steps(count))), needs: .allEngines, subject: .family(family)
      ) { context throws(EngineError) in
        let text = try context.workbench.time.rewind(try context.family(family), stepCount: count)
        return .message("went back \(counted(count, "step")), to before: \(text)")
      }
    },
    MetaCommand(
      name: "fork", group: .time, syntax: "[NAME | drop NAME]", laterLines: .redirected,
      summary:
        "switch to a fork (a copy) of the current database; with no argument, list the forks",
      useCase: "branch off and try something risky without changing the original",
      explainsUseCase: true,
      details: [
        "`\\fork try` copies the family's whole state, including its sessions, and switches "
          + "to the copy. If the fork already exists, \\fork just switches to it. `\\fork main` "
          + "switches back. Forks are kept in memory.",
        "The prompt shows the current fork: `kv~try>`.",
      ],
      examples: [
        .init("\\fork try", "the prompt becomes kv~try>"),
        .init("\\fork drop try", "deletes the fork"),
      ],
      argument: .fork
    ) { arguments in
      ForkCommand.action(arguments["NAME"], drops: arguments.has("drop"))
    },
    MetaCommand(
      name: "baseline", group: .time, syntax: "(save | restore | reset) [NAME]",
      laterLines: .redirected,
      summary: "remember the data of all families, or return to it, as before each test",
      useCase: "take a named snapshot and restore it later",
      details: [
        "`restore` discards every change since `save`, with all sessions, forks, clusters, faults "
          + "and the undo history. It reverts \\clock and disconnects all clients. A baseline can "
          + "be restored any number of times, but its TTLs run out as real time passes.",
        "`reset` does the same, but idle PostgreSQL connections to a single node stay open, so "
          + "that tests can share a connection pool.",
        "A baseline holds committed data and clusters, and needs a workbench in memory.",
      ],
      examples: [
        .init("\\baseline save", "after loading a test suite's data"),
        .init("\\baseline restore", "before each test"),
      ]
    ) { arguments throws(EngineError) in
      let name = arguments["NAME"] ?? ""
      let title = name.isEmpty ? "baseline" : "baseline '\(name)'"
      let (saves, keepsConnections) = (arguments.has("save"), arguments.has("reset"))
      return Action(effect: .storage, needs: .allEngines) { context throws(EngineError) in
        let workbench = context.workbench
        if saves {
          try workbench.baselines.save(named: name)
          return .message("saved the \(title)")
        }
        func restore() throws(EngineError) -> Bool { try workbench.baselines.restore(named: name) }
        guard try keepsConnections ? workbench.hub.keepingIdleConnections(restore) : restore()
        else {
          throw .usage("there is no \(title)", hint: "`\\baseline save` creates one.")
        }
        return .message("restored the \(title)")
      }
    },
    MetaCommand(
      name: "reset", group: .time, destroysData: true, inLesson: .goingBack, syntax: "[FAMILY]",
      summary: "delete all of a family's data and close its sessions",
      useCase: "start over with a clean, empty database"
    ) { arguments throws(EngineError) in
      let named = try arguments.family()
      return Action(
        effect: .data(onServer: false), needs: .allEngines, subject: .family(named),
        compared: .init(closes: .all)
      ) { context throws(EngineError) in
        let family = try context.family(named)
        try context.workbench.reset(family)
        return .message("\(context.workbench.families[family].name) is empty")
      }
    },
    MetaCommand(
      name: "clock", group: .time, syntax: "[DURATION]",
      summary: "show the current time, or advance the clock",
      details: [
        "DURATION is a number followed by ms, s, m, h or d. Events scheduled during that "
          + "interval, such as key expirations, are processed in order.",
        "With `--clock virtual`, the clock advances only with this command or `\\advance`.",
      ], examples: [.init("\\clock +60s", "advances the clock by one minute")]
    ) { arguments throws(EngineError) in
      let duration = try arguments.duration()
      return Action(effect: duration == nil ? .reads : .time(.clock), needs: .allEngines) {
        context throws(EngineError) in
        if let duration {
          try context.workbench.timekeeper.moveClock(byMilliseconds: duration.milliseconds)
        }
        return ClockCommand.time(of: context.workbench.clock)
      }
    },
  ]

  /// `\undo` and `\redo`. A number instead of the family is for a comparison, which counts steps.
  private static func changeMove(
    _ arguments: CommandArguments, _ move: (Effect.Distance) -> Effect.Move,
    _ run: @escaping (_ family: Int?, CommandContext) throws(EngineError) -> Outcome
  ) throws(EngineError) -> Action {
    let count = try? arguments.count("FAMILY")
    let family = Result { () throws(EngineError) in try arguments.family() }
    return Action(
      effect: .time(move(.changes(count ?? 1))), needs: .allEngines,
      subject: .family(count == nil ? try family.get() : nil)
    ) { context throws(EngineError) in try run(try family.get(), context) }
  }

  /// It belongs to the faults, because in a cluster it is a step that `\undo` reverts.
  static let advanceCommand = MetaCommand(
    name: "advance", group: .faults, syntax: "DURATION [played]",
    summary: "move time forward, with or without a cluster",
    useCase: "skip ahead instead of waiting for a TTL to expire or for a timeout",
    explainsUseCase: true,
    details: [
      "DURATION is a number followed by ns, us, ms, s, m, h or d. Without a unit, it is in "
        + "seconds.",
      "In a cluster, \\advance runs the simulation and shows what happened. All clusters share one "
        + "clock. It shows the current family's cluster, or else the only one that exists. "
        + "`\\undo` reverts it.",
      "Without such a cluster, it advances the clock that all families share, in whole "
        + "milliseconds, and shows the new time. Events scheduled during that interval, such as "
        + "key expirations, are processed in order. `\\undo` does not set this clock back. Under a "
        + "`\\load`, it also sends requests, which `\\undo` reverts.",
      "A cluster simulates at most an hour of messages and timeouts. A longer DURATION also moves "
        + "the clock that all families share, so that keys and rows expire as they do without a "
        + "cluster. Under a `\\load`, DURATION can be at most an hour.",
      "A recording marks the time that passed by itself as `played`. `\\undo` reverts such time "
        + "together with the change before it.",
    ], examples: [.init("\\advance 60s", "expires a key that has a TTL of one minute")]
  ) { arguments throws(EngineError) in
    try ClockCommand.advance(arguments)
  }
}

/// Implements `\fork`.
private enum ForkCommand {
  static func action(_ name: String?, drops: Bool) -> Action {
    Action(effect: name == nil ? .reads : .data(onServer: false), needs: .allEngines) {
      context throws(EngineError) in
      let (workbench, family) = (context.workbench, try context.family())
      try workbench.engines.openSavedCluster(family)
      guard let name else { return list(workbench, family) }
      guard drops else {
        context.warn(ifOff: name, "`\\fork main` returns to the original")
        return try switchToFork(name, workbench, family)
      }
      let confirm = context.console?.hooks.confirm
      guard let deleted = try workbench.dropFork(family, named: name, confirm: confirm) else {
        throw unknown(name, workbench, family)
      }
      return Outcome.message("dropped \(name)").after(deleted)
    }
  }

  private static func switchToFork(_ name: String, _ workbench: Workbench, _ family: Int)
    throws(EngineError)
    -> Outcome?
  {
    // Open the engine first: a fork needs state to copy, and a main fork to return to.
    _ = try workbench.engines.host(family)
    if try workbench.switchFork(family, to: name) {
      return Outcome.message("now in \(name)").after(
        workbench.folders.unsavedWarnings(of: [family]))
    }
    guard RoutingTable.isName(name), name != "drop" else {
      throw .usage("a fork name can contain only letters, digits, '_', '-' and '.'")
    }
    try workbench.fork(family, named: name)
    return Outcome.message(
      "\(name) is a copy of \(workbench.families[family].name); now in \(name)"
    )
    .after(workbench.folders.unsavedWarnings(of: [family]))
  }

  private static func list(_ workbench: Workbench, _ family: Int) -> Outcome {
    let forks = workbench.engines.forks(of: family)
    let names = forks.names.isEmpty ? [forks.current] : forks.names
    return .table(
      ["fork", "state"], rows: names.map { [$0, $0 == forks.current ? "current" : ""] })
  }

  private static func unknown(_ name: String, _ workbench: Workbench, _ family: Int) -> EngineError
  {
    guard name != Workbench.mainFork else {
      return .usage("main is the original and cannot be dropped")
    }
    let known = workbench.engines.forks(of: family).names
    return .usage("there is no fork '\(name)'", hint: NearestName.hint(name, among: known))
  }
}

extension Workbench {
  /// Whether there is no cluster for cluster commands to act on, so `\advance` moves the clock.
  var advancesClock: Bool {
    if loads.hasStandaloneLoad || servers.chosen(of: current.familyIndex) != nil { return true }
    do throws(EngineError) {
      _ = try clusters.host()
      return false
    } catch {
      return current.family.map { error == .noCluster($0.name) } ?? false
    }
  }
}

/// Implements `\clock` and `\advance`.
private enum ClockCommand {
  static func advance(_ arguments: CommandArguments) throws(EngineError) -> Action {
    guard let duration = try arguments.duration() else { throw arguments.usageError() }
    let wasPlayed = arguments.has("played")
    return Action(
      effect: .time(.clock), needs: .oneEngine, onScreen: .clusterStep,
      compared: .init(destination: wasPlayed ? .sides : nil)
    ) { context throws(EngineError) in
      try advance(by: duration, wasPlayed: wasPlayed, context)
    }
  }

  private static func advance(
    by duration: TypedDuration, wasPlayed: Bool, _ context: CommandContext
  )
    throws(EngineError) -> Outcome?
  {
    let (workbench, console) = (context.workbench, context.console)
    let before = workbench.steps.last
    if let server = workbench.servers.chosen(of: workbench.current.familyIndex), server.load != nil
    {
      console?.printer.output.flush()
      try workbench.servers.wait(milliseconds: duration.milliseconds, at: server) {
        console?.hooks.repaint()
      }
      return nil
    }
    defer { if wasPlayed, !workbench.steps.isHeld { workbench.steps.played.insert(before + 1) } }
    guard workbench.advancesClock else {
      guard let ticks = duration.ticks else {
        throw .usage("\(duration.text) is too long for a cluster's clock")
      }
      return try workbench.timekeeper.advanceCluster(by: ticks, spelled: duration.text)
    }
    // In a comparison, time has played only on the sides with a cluster or a load.
    if wasPlayed, console?.player.isInLockstep == true, !workbench.loads.isRunning { return nil }
    try workbench.engines.waitForStatements()
    let step = workbench.steps.last + 1
    try workbench.timekeeper.advanceClock(byMilliseconds: duration.milliseconds)
    if !workbench.steps.isHeld { workbench.steps.rename(step, to: "\\advance \(duration.text)") }
    return time(of: workbench.clock)
  }

  static func time(of clock: WorkbenchClock) -> Outcome {
    var text = InstantText.text(ofMilliseconds: clock.nowMilliseconds)
    if clock.isVirtual { text += " (virtual)" }
    if clock.offsetMilliseconds > 0 { text += " (real time +\(clock.offsetMilliseconds) ms)" }
    return .message(text)
  }
}
