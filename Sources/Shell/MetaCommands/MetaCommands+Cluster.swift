import Cluster
import Core
import Patterns

extension MetaCommand {
  static let clusterCommands =
    demonstrationCommands + [compareCommand] + topologyCommands + faultCommands

  private static let topologyCommands: [MetaCommand] = [
    MetaCommand(
      name: "topology", group: .cluster,
      syntax: "[FAMILY] raft | replicas | quorum | sharded | standalone [SETTING …]",
      summary: "run a family on several nodes",
      details: [
        "`raft`: a log that a majority agrees on; no failover loses what was answered. "
          + "`replicas`: a leader and followers, with `async`, `semi`, `majority` or `sync` for "
          + "when a write is answered, or as the statement says (a write concern, acks, WAIT); "
          + "followers answer reads with what they have. `quorum`: no leader, for cql and kv; `r=` "
          + "nodes answer a read, `w=` have to have a write, or as CONSISTENCY says; `dcs=2` puts "
          + "them in two data centres.",
        "`sharded`: each node has other rows, of sql, doc, kv and stream. `by=customer` says by "
          + "which column, `range=100,200` or `list=de+fr,us` how, if not by a hash; `\\split n1` "
          + "gives half of a shard to a new one, and `\\merge n1 n4` puts the two together again. "
          + "`\\why` tells which shards a statement has asked.",
        "`\\join` takes in another node, `\\leave` lets one go, while the cluster runs.",
        "It begins with what the family holds, in a copy: `standalone` goes back, and nothing has "
          + "changed there. The copy is in memory, and a saved folder does not get its writes. "
          + "`kv@n2 GET a` asks a node, `kv GET a` the leader.",
        "Between the nodes time stands still until you move it with `\\advance` or `\\step`, or a "
          + "statement has to wait for them: that takes no time of yours. `\\help faults` "
          + "lists what can happen to them; \\undo and \\rewind take that back, too.",
      ],
      examples: [
        .init("\\topology sql replicas async", "three nodes; the leader answers by itself"),
        .init("\\topology kv raft nodes=5", "two of them may fail"),
        .init(
          "\\topology sql sharded by=customer", "tables that have this column are spread by it"),
        .init("\\topology kv standalone", "one node again, as it was before"),
      ],
      argument: .words(Topology.words)
    ) { (call) throws(EngineError) in try TopologyCommand.run(call) },
    MetaCommand(
      name: "nodes", group: .cluster,
      summary: "the nodes: who leads, who is there, who can't be reached"
    ) { (call) throws(EngineError) in
      try call.expect(0...0)
      return .view(name: "nodes", try call.workbench.nodes())
    },
  ]

  /// What can be done to a cluster; its engine reads what stands behind the name.
  private static let faultCommands = ClusterCommand.all.map { command in
    MetaCommand(
      name: command.name, group: .faults, syntax: command.syntax, summary: command.summary
    ) { (call) throws(EngineError) in
      try call.workbench.doToCluster("\(command.name) \(call.rest)")
    }
  }

  private static let demonstrationCommands: [MetaCommand] = [
    MetaCommand(
      name: "demo", group: .cluster, syntax: "[NAME] [SEED]",
      summary: "see what distributed systems do to you; alone lists what can be seen",
      details: [
        "A small cluster is simulated, and the same clients and the same faults meet several "
          + "settings. What comes of it is judged by checkers: each line of the table has what was "
          + "measured and what had to come out, failures too.",
        "The same SEED shows the same. Nothing that you have here is touched.",
      ],
      examples: [
        .init("\\demo quorum", "stale reads for R and W"),
        .init("\\demo cap 7", "a network that falls apart, otherwise"),
      ],
      argument: .words(Demonstration.all.map(\.name))
    ) { (call) throws(EngineError) in
      try call.expect(0...2)
      guard let name = call.arguments.first else { return demonstrationList(call) }
      guard let seed = call.arguments.count < 2 ? 1 : UInt64(call.arguments[1]) else {
        throw call.wrongUsage()
      }
      return try play(try Demonstration.named(name, among: Demonstration.all), seed: seed, call)
    },
    MetaCommand(
      name: "shake", group: .cluster, syntax: "[COUNT] [PROTOCOL [DEFECT]]",
      summary: "let random faults happen to a protocol, and see whether it keeps its promises",
      details: [
        "Each schedule cuts links, kills and pauses nodes, loses and repeats messages "
          + "while clients read and write. Where something breaks, the shortest schedule that does "
          + "it is shown.",
        "PROTOCOL: " + Shaking.subjects.joined(separator: ", ")
          + ". With DEFECT its programmer has "
          + "made a mistake, as forget-vote, skip-fsync or small-quorum: will it be noticed?",
      ],
      examples: [
        .init("\\shake 1000 raft", "none breaks it"),
        .init("\\shake async", "what is lost when a leader dies"),
      ],
      argument: .words(Shaking.subjects)
    ) { (call) throws(EngineError) in
      let interrupt = call.workbench.interrupt
      return .view(name: "shake", try Shaking.shake(call.arguments, seed: 0, interrupt))
    },
    MetaCommand(
      name: "replay", group: .cluster, syntax: "FILE",
      summary: "play a schedule of faults that \\shake has shown", argument: .file
    ) { (call) throws(EngineError) in
      try call.expect(1...1)
      let bytes = try call.files.open(call.arguments[0]).readAll()
      let report = try Simulating.run(until: call.workbench.interrupt) {
        () throws(EngineError) in try Shaking.replay(String(decoding: bytes, as: UTF8.self))
      }
      return .view(name: "replay", report)
    },
  ]

  private static func demonstrationList(_ call: MetaCall) -> Outcome {
    if call.showsListsAsPages {
      let rows = Demonstration.all.map { ($0.name, $0.summary) }
      // The list is taller than most windows, so it ends with all names.
      let names = "\\demo NAME runs one of: " + rows.map(\.0).joined(separator: ", ")
      return .page(HelpColumns.lines(rows) + [""] + HelpColumns.wrap(names, to: HelpColumns.width))
    }
    var batch = RowBatch(columnCount: 2)
    for demonstration in Demonstration.all {
      batch.append(demonstration.name)
      batch.append(demonstration.summary)
    }
    let columns = ["demo", "what it shows"].map { Column($0, type: "text", kind: .text) }
    return .rows(RowList(columns: columns, batch: batch))
  }
}

/// `\topology`.
private enum TopologyCommand {
  static func run(_ call: MetaCall) throws(EngineError) -> Outcome? {
    let workbench = call.workbench
    var words = call.arguments
    guard let first = words.first else { return .view(name: "nodes", try workbench.nodes()) }
    var family = try call.family(at: .max)
    if let named = workbench.families.index(named: first) {
      family = named
      words.removeFirst()
    }
    let name = workbench.familyNames[family]
    if words == ["standalone"] {
      guard workbench.leaveCluster(family) else { throw .noCluster(name) }
      return .said("\(name) runs on one node, as it was before")
    }
    try workbench.replicate(family, on: try Topology(parsing: words))
    return Outcome.view(name: "nodes", try workbench.nodes())
      .after(workbench.unsavedWarnings(of: [family]))
  }
}
