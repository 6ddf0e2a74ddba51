import EngineAPI

private let copies = Demonstration.Parameter.count("copies", 3, in: 2...5, "replication factor")
private let spares = Demonstration.Parameter.count("spares", 1, in: 0...3, "idle machines")
private let heartbeat = Demonstration.Parameter.duration(
  "heartbeat", milliseconds: 100, in: 20...1000, "heartbeat interval")
private let timeout = Demonstration.Parameter.duration(
  "timeout", milliseconds: 500, in: 20...5000, "silence after which a node is presumed dead")
private let loss = Demonstration.Parameter.percent("loss", 0, in: 0...50, "message loss")
private let data = Demonstration.Parameter.count(
  "data", 200, in: 10...2000, "megabytes that a spare must copy, at 100 MB/s")

extension Demonstration {
  static let fleetDemonstration = Demonstration(
    name: "orchestrator",
    summary: "automatic failover: heartbeats, promotion, fencing and re-replication",
    parameters: [copies, spares, heartbeat, timeout, loss, data]
  ) { FleetExperiment(settings: $0).report() }
  .validating { $0[timeout] > $0[heartbeat] ? nil : "timeout must be longer than heartbeat" }
}

/// Runs a replicated shard and its orchestrator through several failures.
struct FleetExperiment: Sendable {
  private enum Scenario: String, CaseIterable {
    case healthy = "no failure"
    case crash = "primary crashes"
    case doubleCrash = "primary and orchestrator crash"
    case asynchronous = "crash, asynchronous replication"
    case partition = "partition"
    case unfenced = "partition, no fencing"

    var failure: FleetSimulation.Failure {
      switch self {
      case .healthy: .none
      case .crash, .asynchronous: .primaryCrash
      case .doubleCrash: .primaryAndOrchestratorCrash
      case .partition, .unfenced: .partition
      }
    }
  }

  let settings: Demonstration.Settings
  /// Modifies the options of every run. Tests use it to break the mechanism.
  var adjust: @Sendable (inout FleetOptions) -> Void = { _ in }

  private func run(_ scenario: Scenario, isRecorded: Bool = false) -> FleetSimulation {
    var options = FleetOptions(
      replicationFactor: settings[copies], spareCount: settings[spares],
      heartbeatInterval: settings[heartbeat], timeout: settings[timeout],
      lossPercent: Double(settings[loss]), dataMegabytes: settings[data],
      replicationLag: scenario == .asynchronous ? 200 * Ticks.millisecond : nil,
      usesFencing: scenario != .unfenced)
    adjust(&options)
    return FleetSimulation(options, scenario.failure, seed: settings.seed, isRecorded: isRecorded)
  }

  private func frames() -> [Playback.Frame] {
    [Scenario.crash, .doubleCrash, .unfenced].flatMap { scenario in
      let steps = run(scenario, isRecorded: true).steps
      return steps.filter { scenario == .crash || !$0.isProgress }.map { step in
        var frame = step.frame
        frame.figure = .stack([.text("Scenario: \(scenario.rawValue)"), .text(""), frame.figure])
        return frame
      }
    }
  }

  func report() -> DemonstrationReport {
    let (healthy, crash) = (run(.healthy), run(.crash, isRecorded: true))
    let (doubleCrash, lagging) = (run(.doubleCrash), run(.asynchronous))
    let (partition, unfenced) = (run(.partition), run(.unfenced))
    let runs = [healthy, crash, doubleCrash, lagging, partition, unfenced]
    // Detection takes the timeout plus one loop iteration, and then a client must send a write.
    let bound = settings[timeout] + settings[heartbeat] + 2 * FleetClient.writeInterval
    let isStable = settings[loss] == 0 && settings[timeout] >= 2 * settings[heartbeat]
    func resumption(_ name: String, _ run: FleetSimulation) -> Verdict? {
      Verdict(
        "\(name): write outage", Ticks.text(run.outage), rule: "< \(Ticks.text(bound))",
        isAsExpected: run.outage < bound
      ).only(if: isStable)
    }
    return DemonstrationReport(
      "An orchestrator watches the heartbeats of a shard's machines. It promotes a replica when "
        + "the primary is silent, and then copies the data to a spare. Replicas reject writes "
        + "from an older epoch (fencing). The first table follows a crash of the primary.",
      figures: [timeline(of: crash), table(runs)],
      verdicts: [
        Verdict("no failure: no reconfiguration", holds: healthy.configuration.epoch == 1),
        resumption("crash", crash), resumption("orchestrator down too", doubleCrash),
        Verdict(
          "crash: complete copies at the end", crash.completeCopyCount,
          expected: settings[copies]
        ).only(if: isStable),
        Verdict("crash: no write is lost", holds: crash.lostCount + doubleCrash.lostCount == 0),
        Verdict("asynchronous: no write is lost", holds: lagging.lostCount == 0, expected: false)
          .only(if: isStable),
        Verdict("partition: no write is lost", holds: partition.lostCount == 0),
        Verdict("no fencing: no write is lost", holds: unfenced.lostCount == 0, expected: false)
          .only(if: isStable),
      ],
      conclusion: conclusion(crash, unfenced: unfenced), frames: frames()
    ).adding(Self.arrivals, from: .model)
  }

  private func conclusion(_ crash: FleetSimulation, unfenced: FleetSimulation) -> String {
    let repair = crash.repairTime.map {
      "a spare restored the replication factor after \(Ticks.text($0 - crash.failureTime))"
    }
    return "the crash stopped writes for \(Ticks.text(crash.outage)), and "
      + (repair ?? "the replication factor was not restored") + "; without fencing, a partition "
      + "lost \(counted(unfenced.lostCount, "acknowledged write"))"
  }

  private func timeline(of run: FleetSimulation) -> Figure {
    let events = run.steps.dropFirst().dropLast().filter { !$0.isProgress }
    let rows = events.prefix(8).map {
      FigureTable.Row(
        [Ticks.text($0.time), $0.frame.caption], role: $0.frame.isFault ? .bad : .plain)
    }
    return .table(
      FigureTable(
        [.init("time", alignsRight: true), .init("event")], rows: rows,
        omittedCount: events.count - rows.count, omittedWhat: "later events"))
  }

  private func table(_ runs: [FleetSimulation]) -> Figure {
    let rows = zip(Scenario.allCases, runs).map { scenario, run in
      FigureTable.Row(styled: [
        FigureText(scenario.rawValue),
        FigureText(Ticks.text(run.outage)),
        FigureText(run.repairTime.map { Ticks.text($0 - run.failureTime) } ?? "-"),
        "\(run.acknowledgments.count)",
        FigureText("\(run.lostCount)", run.lostCount == 0 ? .good : .bad),
      ])
    }
    let headings = [
      ("longest gap", "the longest time without an acknowledged write"),
      ("repaired", "the time until the shard was back at its replication factor"),
      ("writes", "acknowledged writes"), ("lost", "acknowledged writes that the primary lacks"),
    ].map { FigureTable.Heading($0, alignsRight: true, meaning: $1) }
    return .table(FigureTable([.init("scenario")] + headings, rows: rows))
  }

  /// How ``FleetPlan`` assigns new machines to three shards, of which one lacks a replica.
  private static var arrivals: Figure {
    var plan = FleetPlan(shardCount: 3, missingCount: 1, normallyDownCount: 1)
    let rows = [0, 1, 2, 2, 1].map { count in
      plan.add(count)
      let counts = [plan.missingCount, plan.idleCount, plan.lentCount, plan.shardCount]
      return FigureTable.Row([count == 0 ? "at first" : "+\(count)"] + counts.map { "\($0)" })
    }
    let headings = ["new machines", "missing replicas", "spares", "extra replicas", "shards"]
    return .stack([
      .text(
        "A policy for new machines: replace missing replicas, keep 1.5 times as many spares as "
          + "are normally down (here, 1), and make a new shard from every three that remain."),
      .table(FigureTable(headings.map { .init($0, alignsRight: true) }, rows: rows)),
    ])
  }
}
