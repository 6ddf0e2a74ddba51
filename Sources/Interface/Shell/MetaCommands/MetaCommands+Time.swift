import DateTime
import EngineAPI
import EngineHost
import Simulation
import Workbench

extension MetaCommand {
  static let timeCommands: [MetaCommand] = [
    MetaCommand(
      name: "undo", group: .time, syntax: "[FAMILY]",
      summary: "undo the last statement or command that changed something",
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
      ], examples: [.init("\\undo", "undone: SET a 1")]
    ) { (call) throws(EngineError) in
      let family = call.arguments.isEmpty ? nil : try call.family()
      let undone = try call.workbench.time.undo(in: family)
      let names = undone.map(call.workbench.time.name(of:))
      if call.console?.player.isPlaying == true, call.workbench.loads.isRunning {
        call.workbench.notices.append(
          "time is paused, so that \\redo works; \\play resumes the load")
      }
      return .message("undone: \(names.joined(separator: "; "))")
    },
    MetaCommand(
      name: "redo", group: .time, syntax: "[FAMILY]",
      summary: "reapply changes reverted by \\undo, \\rewind or \\back",
      details: [
        "After you make a new change in a family, you can no longer redo its "
          + "reverted changes."
      ]
    ) { (call) throws(EngineError) in
      let families = try call.workbench.time.redo(
        in: call.arguments.isEmpty ? nil : try call.family())
      let names = families.map { call.workbench.families[$0].name }.joined(separator: " and ")
      return .message("reapplied the reverted steps in \(names)")
    },
    MetaCommand(
      name: "rewind", group: .time, syntax: "N [FAMILY]",
      summary: "revert the last N statements, including ones that changed nothing",
      examples: [.init("\\rewind 3", "reverts the last three statements")]
    ) { (call) throws(EngineError) in
      guard let count = Int(call.arguments[0]), count > 0 else { throw call.usageError() }
      let family = try call.family(at: 1)
      let text = try call.workbench.time.rewind(family, stepCount: count)
      let steps = counted(count, "step")
      return .message("went back \(steps), to before: \(text)")
    },
    MetaCommand(
      name: "fork", group: .time, syntax: "[NAME | drop NAME]", laterLines: .redirected,
      summary:
        "switch to a fork (a copy) of the current database; with no argument, list the forks",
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
    ) { (call) throws(EngineError) in try ForkCommand.run(call) },
    MetaCommand(
      name: "baseline", group: .time, syntax: "(save | restore | reset) [NAME]",
      isBuiltInOnly: true,
      laterLines: .redirected,
      summary: "remember the data of all families, or return to it, as before each test",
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
    ) { (call) throws(EngineError) in try BaselineCommand.run(call) },
    MetaCommand(
      name: "reset", group: .time, destroysData: true, syntax: "[FAMILY]",
      summary: "delete all of a family's data and close its sessions"
    ) { (call) throws(EngineError) in
      let family = try call.family()
      try call.workbench.reset(family)
      return .message("\(call.workbench.families[family].name) is empty")
    },
    MetaCommand(
      name: "clock", group: .time, syntax: "[DURATION]",
      summary: "show the current time, or advance the clock",
      details: [
        "DURATION is a number followed by ms, s, m, h or d. Events scheduled during that "
          + "interval, such as key expirations, are processed in order.",
        "With `--clock virtual`, the clock advances only with this command or `\\advance`.",
      ], examples: [.init("\\clock +60s", "advances the clock by one minute")]
    ) { (call) throws(EngineError) in try ClockCommand.run(call) },
  ]

  /// It belongs to the faults, because in a cluster it is a step that `\undo` reverts.
  static let advanceCommand = MetaCommand(
    name: "advance", group: .faults, syntax: "DURATION [played]",
    summary: "move time forward, with or without a cluster",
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
  ) { (call) throws(EngineError) in try ClockCommand.advance(call) }
}

/// Implements `\fork`.
private enum ForkCommand {
  static func run(_ call: MetaCall) throws(EngineError) -> Outcome? {
    let workbench = call.workbench
    let family = try call.family(at: .max)
    try workbench.engines.openSavedCluster(family)
    switch call.arguments.count {
    case 0: return list(workbench, family)
    case 1: return try switchToFork(call.arguments[0], workbench, family)
    case 2 where call.arguments[0] == "drop":
      let (name, confirm) = (call.arguments[1], call.console?.hooks.confirm)
      guard let deleted = try workbench.dropFork(family, named: name, confirm: confirm) else {
        throw unknown(call.arguments[1], workbench, family)
      }
      return Outcome.message("dropped \(call.arguments[1])").after(deleted)
    default: throw call.usageError()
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
    var batch = RowBatch(columnCount: 2)
    for name in forks.names.isEmpty ? [forks.current] : forks.names {
      batch.append(name)
      batch.append(name == forks.current ? "current" : "")
    }
    let columns = ["fork", "state"].map { Column($0, type: "text", kind: .text) }
    return .rows(RowList(columns: columns, batch: batch))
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
  static func run(_ call: MetaCall) throws(EngineError) -> Outcome? {
    if let text = call.arguments.first {
      guard let duration = Ticks.parseMilliseconds(text) else {
        throw call.usageError()
      }
      try call.workbench.timekeeper.moveClock(byMilliseconds: duration)
    }
    return time(of: call.workbench.clock)
  }

  static func advance(_ call: MetaCall) throws(EngineError) -> Outcome? {
    let workbench = call.workbench
    let (text, before) = (call.arguments[0][...], workbench.steps.last)
    if let server = workbench.servers.chosen(of: workbench.current.familyIndex), server.load != nil
    {
      guard let duration = Ticks.parseMilliseconds(text) else { throw call.usageError() }
      call.console?.printer.output.flush()
      try workbench.servers.wait(milliseconds: duration, at: server) {
        call.console?.hooks.repaint()
      }
      return nil
    }
    defer {
      if call.arguments.count > 1, !workbench.steps.isHeld {
        workbench.steps.played.insert(before + 1)
      }
    }
    guard workbench.advancesClock else {
      guard let duration = Ticks.parse(text, atMost: .max) else { throw call.usageError() }
      return try workbench.timekeeper.advanceCluster(by: duration, spelled: String(text))
    }
    // In a comparison, time has played only on the sides with a cluster or a load.
    if call.arguments.count > 1, call.console?.player.isInLockstep == true,
      !workbench.loads.isRunning
    {
      return nil
    }
    guard let duration = Ticks.parseMilliseconds(text) else { throw call.usageError() }
    try workbench.engines.waitForStatements()
    let step = workbench.steps.last + 1
    try workbench.timekeeper.advanceClock(byMilliseconds: duration)
    if !workbench.steps.isHeld { workbench.steps.rename(step, to: "\\advance \(text)") }
    return time(of: workbench.clock)
  }

  private static func time(of clock: WorkbenchClock) -> Outcome {
    var text = InstantText.text(ofMilliseconds: clock.nowMilliseconds)
    if clock.isVirtual { text += " (virtual)" }
    if clock.offsetMilliseconds > 0 { text += " (real time +\(clock.offsetMilliseconds) ms)" }
    return .message(text)
  }
}
