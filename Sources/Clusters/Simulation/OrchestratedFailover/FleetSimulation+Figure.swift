import EngineAPI

extension FleetSimulation {
  /// Draws each machine's own view of its state, and the heartbeats that the active orchestrator
  /// has received.
  func figure() -> Figure {
    let isDown = world.members[options.orchestrator].state == .stopped
    let observer = process(
      isDown ? options.standby : options.orchestrator, as: FleetOrchestrator.self)
    let rows = options.machines.compactMap { process($0, as: FleetMachine.self) }.map { machine in
      let (name, silence) = ("n\(machine.id + 1)", observer?.silence(of: machine.id, at: world.now))
      let share = Double(silence ?? 0) / Double(options.timeout)
      let role: Figure.Role = share > 1 ? .bad : share > 0.4 ? .warning : .good
      return FigureTable.Row(styled: [
        FigureText(name, .participant(name)), state(of: machine), "\(machine.configuration.epoch)",
        data(of: machine),
        "\(FigureText.bar(share, columns: 10, role)) \(Ticks.text(silence ?? 0))",
      ])
    }
    let headings: [FigureTable.Heading] = [
      .init("machine"), .init("state"), .init("epoch", alignsRight: true), .init("data"),
      .init("since last heartbeat"),
    ]
    let clients = options.clients.enumerated().compactMap { index, node in
      process(node, as: FleetClient.self).map { client in
        let (primary, count) = (client.configuration.primary, client.acknowledgments.count)
        return FigureNote("c\(index + 1)", "writes to n\(primary + 1); \(count) acknowledged")
      }
    }
    let control: FigureText =
      isDown
      ? "\("○ down", .bad); the standby is \(observer?.isActive == true ? "active" : "waiting")"
      : "\("● active", .good)"
    let notes = [
      FigureNote("time", FigureText(Ticks.text(world.now - failureTime))),
      FigureNote("orchestrator", "\(control), epoch \(configuration.epoch)"),
    ]
    return .stack([.table(FigureTable(headings, rows: rows)), .text(""), .notes(notes + clients)])
  }

  private func state(of machine: FleetMachine) -> FigureText {
    let own = machine.configuration
    if world.members[machine.id].state == .stopped { return FigureText("○ down", .bad) }
    if machine.isPrimary {
      return configuration.primary == machine.id
        ? FigureText("● primary", .accent) : FigureText("● stale primary", .bad)
    }
    if own.replicas.contains(machine.id) { return FigureText("● replica", .good) }
    return own.joiner == machine.id
      ? FigureText("● joining", .warning) : FigureText("● spare", .dim)
  }

  private func data(of machine: FleetMachine) -> FigureText {
    guard machine.log.isEmpty, configuration.joiner == machine.id,
      let primary = process(configuration.primary, as: FleetMachine.self)
    else { return machine.log.isEmpty ? "" : FigureText(counted(machine.log.count, "write")) }
    let share = Double(primary.copiedChunkCount) / Double(options.chunkCount)
    return "\(FigureText.bar(share, columns: 10, .warning)) \(share.percent)"
  }
}
