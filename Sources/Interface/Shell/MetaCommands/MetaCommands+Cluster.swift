import Demos
import EngineAPI
import Labs
import Simulation
import Topologies
import Workbench

extension MetaCommand {
  static let clusterCommands =
    demonstrationCommands + [compareCommand] + topologyCommands + faultCommands

  private static let topologyCommands: [MetaCommand] = [
    MetaCommand(
      name: "topology", group: .cluster,
      syntax: "[[FAMILY] (KIND [SETTING …] | off)]", laterLines: .redirected,
      summary: "run a family as a simulated cluster",
      useCase: "set up replication with a primary and replicas, or to shard data over nodes",
      details: [
        "`cluster` runs the kind of cluster that the real system runs, with its failures and "
          + "status commands: WAL streaming to standbys (sql), a replica set (doc), Redis Cluster "
          + "(kv), a token ring (cql), primaries and secondaries (cypher), primary and replica "
          + "shards (search), replicated partitions (stream), or classic and quorum queues "
          + "(queue). `nodes=` sets the number of nodes, and an unknown setting lists the others.",
        "`patroni` is the sql cluster with automatic failover, `replicaset` is the doc cluster, "
          + "and `sentinel` runs one kv primary with replicas and sentinels. `replicas` is another "
          + "name for these three, and for the search and stream clusters. `quorum` is another "
          + "name for the cql ring.",
        "`failover_after=5s` sets how long a node is silent before the others replace it. "
          + "`async`, `semi`, `majority` or `sync` sets how many replicas a write waits for by "
          + "default.",
        "`regions=east,west,europe rtt=66ms` assigns the nodes to regions in turn. Your client "
          + "is in the first region, and faults accept a region's name. `capacity=500/s` gives "
          + "each node a service time and a queue, which is Loupe's own model.",
        "The other kinds are Loupe's own designs, for comparison. `raft` runs any family on a Raft "
          + "log, and never loses an acknowledged write. `replicas` for cql, cypher and queue has "
          + "one leader, and followers whose reads can be stale. `quorum` for kv is a leaderless "
          + "ring in the style of Dynamo.",
        "`raft prevote=off check_quorum=off` runs the algorithm of the Raft paper. Without the "
          + "second setting, a node ignores candidates while it hears from a leader, and a leader "
          + "without a majority steps down.",
        "Ring settings: `tokens=` per node (16), `dcs=`, `racks=`, default levels `r=` and `w=`, "
          + "`hints=off`, `hint_window=60s`, `read_repair=off`. For cql: `commitlog_sync=batch`. "
          + "For kv: `n=` replicas, `sloppy=off`, and `merge=lww`, `siblings` or `crdt`.",
        "`sharded`, also Loupe's own, partitions the data of sql, doc, kv or stream across nodes. "
          + "`by=COLUMN` sets the shard key. Data is sharded by hash unless you specify "
          + "`range=100,200` or `list=de+fr,us`. `\\split n1` moves half of n1's data to a "
          + "new shard, and `\\merge n1 n4` merges two shards into one. `\\why` "
          + "shows which shards a "
          + "statement was sent to.",
        "`spanner` (sql) follows Google's Spanner. It divides tables into ranges, replicates each "
          + "range with Raft, and keeps transactions strictly serializable. Its defaults are "
          + "`replicas=3`, `epsilon=4ms` (the clock uncertainty), `commit_wait=on`, "
          + "`split_rows=1000` and `failover_after=10s`. See also `\\split` and `\\lead`.",
        "`multileader` (doc) follows CouchDB, not MongoDB. Every node accepts writes and "
          + "replicates them later, and `\\view conflicts` shows the versions that lost.",
        "`\\join` adds a node and `\\leave` removes one while the cluster runs. On a ring, "
          + "data is streamed to its new replicas as cluster time advances.",
        "The cluster starts from a copy of the family's data. `standalone` ends the cluster "
          + "and switches back to the original database, which is unchanged. `kv@n2 GET a` "
          + "sends a statement to node n2; "
          + "`kv GET a` sends it to the leader.",
        "If you use a data folder, the cluster is saved there and restored the next time "
          + "you open the folder. Repeating an earlier `\\topology` command then resumes that "
          + "cluster with its data, even if you have since switched to another topology or "
          + "to `standalone`. `\\fork drop @raft` deletes a saved cluster. A cluster started "
          + "from a fork stays in memory.",
        "Cluster time is simulated. It advances only with `\\advance` or `\\step`, or while "
          + "a statement waits for other nodes. These waits take no real time. Under "
          + "`loupe serve`, it also follows the wall clock. `\\help faults` "
          + "lists the faults that you can inject. \\undo also reverts faults.",
      ],
      examples: [
        .init("\\topology sql cluster", "starts a primary and two asynchronous standbys"),
        .init("\\topology kv cluster shards=3 replicas=1", "starts a Redis Cluster of six nodes"),
        .init("\\topology cql cluster nodes=5 tokens=1", "starts a ring with one token per node"),
        .init("\\topology kv raft nodes=5", "starts five nodes, which can tolerate two failures"),
        .init(
          "\\topology sql sharded", "chooses each table's shard key from the schema"),
        .init("\\topology doc sharded by=orders.customer", "shards orders by customer"),
        .init("\\topology sql spanner", "shards and replicates tables without a shard key"),
        .init("\\topology kv standalone", "returns to the original single node"),
      ],
      argument: .words(Topology.words)
    ) { arguments throws(EngineError) in
      try TopologyCommand.action(arguments)
    },
    MetaCommand(
      name: "nodes", group: .cluster, inLesson: .inspection,
      summary: "show each node's role, state and reachability",
      useCase: "check a cluster's status and health, and see which node is the leader"
    ) { _ in
      Action(effect: .reads, needs: .allEngines) { context throws(EngineError) in
        .view(name: "nodes", try context.workbench.views.viewNodes())
      }
    },
  ]

  private static let demonstrationCommands: [MetaCommand] = [
    MetaCommand(
      name: "demo", group: .cluster, syntax: "[NAME [SEED] [PARAMETER=VALUE …]]",
      summary: "run a distributed-systems demo",
      useCase: "watch an animated explanation of a classic result",
      details: [
        "With no argument, \\demo lists the available demos.",
        "A demo simulates a small cluster and runs the same clients and faults under "
          + "several configurations. Consistency checkers then verify the recorded results. "
          + "Each row of the table "
          + "shows the actual and expected outcomes; some properties are expected to be "
          + "violated.",
        "Each demo prints its parameters. You can override them with arguments such as "
          + "`nodes=7`, `loss=10%` or `timeout=300ms`, and the demo adjusts its expected "
          + "results accordingly. Each reported number is labeled with its source: a "
          + "protocol simulation, a real "
          + "engine or a model.",
        "At a terminal, a demo plays its story in the panes, and ends with the table. Space "
          + "pauses or plays it, and Left and Right step through it. A script prints the table.",
        "The same SEED always produces the same output. A demo does not affect your data.",
      ],
      examples: [
        .init("\\demo quorum", "shows stale reads for different values of R and W"),
        .init("\\demo cap 7", "simulates a network partition with seed 7"),
        .init("\\demo cap nodes=7", "simulates the same partition in a larger cluster"),
      ],
      argument: .words(Demonstration.all.map(\.name)),
      nearMiss: { call in
        Tour.all.contains { $0.name == call.first }
          ? "`\\play \(call.first)` starts that tour." : nil
      }
    ) { arguments throws(EngineError) in
      guard let name = arguments["NAME"] else {
        return Action(effect: .display, needs: .noEngine, run: demonstrationList)
      }
      return try demonstration(name, arguments, playsStory: true)
    },
    MetaCommand(
      name: "shake", group: .cluster, inLesson: .observation,
      syntax: "[COUNT] [FAMILY [KIND] [SETTING …] | PROTOCOL [DEFECT] | FILE.js [SETTING …]]",
      summary: "test a cluster's guarantees under random faults",
      useCase: "run a chaos test in the style of Jepsen, and find consistency bugs",
      explainsUseCase: true,
      details: [
        "Each fault schedule cuts network links, crashes and pauses nodes, and drops and "
          + "duplicates "
          + "messages while clients read and write. If a guarantee is violated, Loupe prints a "
          + "minimized schedule that reproduces the violation.",
        "With FAMILY, \\shake tests real engines in new in-memory clusters; your data is not "
          + "affected. KIND and SETTING are those of \\topology. SETTING can also be a client's "
          + "setting, such as w=1 (doc) or acks=1 (stream). If you omit both FAMILY and PROTOCOL, "
          + "\\shake tests the current cluster's topology and settings.",
        "workload= takes set (the default), register, counter, counter-rmw, bank or queue, which "
          + "are the workloads of \\load, or append, which checks the isolation level. bank and "
          + "append need the transactions of sql, doc, kv or cypher. membership=on also adds and "
          + "removes nodes. Every run checks that each client gets a response.",
        "A check mark says how many operations were checked. A guarantee for which there was "
          + "nothing to check, as when no read succeeded, gets a question mark.",
        "For cql and kv without a KIND, the cluster is a token ring. You "
          + "can then also set skew=DURATION, the maximum clock skew between nodes. cql also "
          + "takes level= and rf=, and defaults to nodes=5 rf=3 level=quorum "
          + "commitlog_sync=batch.",
        "On spanner, \\shake checks strict serializability while ranges split, nodes join and "
          + "leave, and the schema changes. Clocks differ by skew=DURATION, which defaults to "
          + "twice epsilon, the most that the protocol tolerates.",
        "With PROTOCOL, \\shake tests a replication protocol on its own, without an engine. "
          + "The protocols are "
          + Nemesis.subjects.joined(separator: ", ")
          + ". DEFECT injects a bug, such as forget-vote, skip-fsync or small-quorum, to test "
          + "whether the checkers detect it.",
        "With FILE.js, \\shake tests a node that you have written in JavaScript. `\\help labs` "
          + "describes its interface, and the settings that can follow the file's name.",
      ],
      examples: [
        .init("\\shake doc w=1", "finds acknowledged writes that a failover rolled back"),
        .init("\\shake sql sharded workload=bank", "finds reads that see half of a transfer"),
        .init("\\shake kv workload=counter", "finds increments that replace each other"),
        .init("\\shake cql", "checks QUORUM and lightweight transactions"),
        .init("\\shake cql level=one", "finds stale reads"),
        .init("\\shake cql skew=2s", "finds writes lost to clock skew"),
        .init("\\shake 1000 raft", "runs 1,000 schedules; finds no violations"),
        .init("\\shake async", "shows writes lost when the leader crashes"),
      ],
      argument: .words(Nemesis.subjects + Shake.words)
    ) { arguments in
      let words = arguments.words
      return Action(effect: .experiment, needs: .allEngines, inputs: words.map { .file($0) }) {
        context throws(EngineError) in
        let workbench = context.workbench
        context.console?.lastLabReport = nil
        if words.prefix(2).contains(where: NodeProgram.isPath) {
          return try shakeProgram(words, context)
        }
        let report = try Shake.run(
          words, among: workbench.families, current: workbench.engines.currentEngine,
          workbench.budget)
        context.console?.player.lastSchedule = Shake.schedule(in: report)
        return .view(name: "shake", report)
      }
    },
    MetaCommand(
      name: "replay", group: .cluster, syntax: "[FILE]",
      summary: "replay a fault schedule printed by \\shake",
      details: [
        "Without FILE, it runs the schedule of the last `\\shake`. In the full-screen "
          + "workbench, the "
          + "schedule plays in the cluster picture, and the timeline marks the violation."
      ],
      nearMiss: {
        $0.first.isEmpty
          ? "`\\play last` replays the last step, and `\\replay FILE` a schedule of \\shake." : nil
      }
    ) { arguments in
      let path = arguments["FILE"]
      return Action(effect: .experiment, needs: .allEngines, inputs: path.map { [.file($0)] } ?? [])
      { context throws(EngineError) in
        if path == nil, var report = context.console?.lastLabReport, report.canReplay {
          context.console?.screen?.offer()
          report.isReplay = true
          return .view(name: "replay", report)
        }
        var schedule = context.console?.player.lastSchedule
        if let path {
          schedule = try context.files.text(of: path)
        }
        guard let schedule else {
          throw .usage(
            "there is no schedule to replay",
            hint: "Name a file, or run a \\shake that finds a violation.")
        }
        if path == nil { context.console?.screen?.offer() }
        let report = try SimulationControl.run(until: context.workbench.interrupt) {
          () throws(EngineError) in
          try Shake.replay(
            schedule, among: context.workbench.families,
            context.workbench.budget)
        }
        return .view(name: "replay", report)
      }
    },
  ]

  private static func shakeProgram(_ typed: [String], _ context: CommandContext) throws(EngineError)
    -> Outcome
  {
    let (count, words) = try Nemesis.count(in: typed)
    let program = NodeProgram(path: words[0], text: try context.files.text(of: words[0]))
    let settings = (words == typed ? [] : ["schedules=\(count)"]) + words.dropFirst()
    var report = try LabJudge(
      program, settings: settings, budget: context.workbench.budget,
      callDepthMax: context.workbench.callDepthMax
    ).report()
    report.advice = "Type \\replay to step through this schedule."
    context.console?.lastLabReport = report
    return .view(name: "shake", report)
  }

  private static func demonstrationList(_ context: CommandContext) -> Outcome {
    if context.showsListsAsPages {
      let rows = Demonstration.all.map { ($0.name, $0.summary) }
      // The list is taller than most windows, so it ends with all names.
      let names = "\\demo NAME runs one of: " + rows.map(\.0).joined(separator: ", ")
      return context.page([.rows(rows), .blank, .paragraph(names)])
    }
    return .table(
      ["demo", "what it shows"], rows: Demonstration.all.map { [$0.name, $0.summary] })
  }
}

extension Console {
  /// The verdict on a JavaScript node that `\replay` plays.
  package var lastLabReport: LabReport? {
    get { player.lastLabReport }
    set {
      player.lastLabReport = newValue
      player.lastSchedule = nil
    }
  }
}

/// Implements `\topology`.
private enum TopologyCommand {
  static func action(_ arguments: CommandArguments) throws(EngineError) -> Action {
    guard let first = arguments.words.first else {
      return Action(effect: .reads, needs: .allEngines) { context throws(EngineError) in
        .view(name: "nodes", try context.workbench.views.nodes())
      }
    }
    let named = arguments.workbench.families.index(named: first)
    let words = Array(arguments.words.dropFirst(named == nil ? 0 : 1))
    let topology = words == ["standalone"] || words == ["off"] ? nil : try Topology(parsing: words)
    return Action(
      effect: .storage, needs: .allEngines, onScreen: .clusterStep, subject: .family(named)
    ) {
      context throws(EngineError) in
      let (workbench, family) = (context.workbench, try context.family(named))
      if let topology {
        let storage = try workbench.replicate(family, on: topology)
        return Outcome.view(name: "nodes", try workbench.views.nodes()).after(storage)
      }
      let name = workbench.familyNames[family]
      guard let kept = try workbench.leaveCluster(family) else { throw .noCluster(name) }
      return Outcome.message("\(name) runs on a single node again, with its original data").after(
        kept)
    }
  }
}
