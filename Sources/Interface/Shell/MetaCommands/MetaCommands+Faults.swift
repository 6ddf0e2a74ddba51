import EngineAPI
import Experiments
import Simulation
import Topologies
import Workbench

extension MetaCommand {
  /// The commands of a cluster, which declares their syntax and parses them.
  static let faultCommands = ClusterCommand.all.map { form -> MetaCommand in
    if form.name == advanceCommand.name { return advanceCommand }
    let help = FaultHelp.all.first { $0.name == form.name }
    return MetaCommand(
      name: form.name, group: .faults, disrupts: help?.disrupts ?? false,
      inLesson: help?.inLesson ?? .change, syntax: form.syntax, summary: form.summary,
      useCase: help?.useCase ?? "", details: help?.details ?? [], nearMiss: help?.nearMiss,
      parse: fault)
  }

  private static func fault(_ arguments: CommandArguments) throws(EngineError) -> Action {
    // Quotes stay, because a key can have them.
    let words = arguments.text.split(whereSeparator: \.isWhitespace).map(String.init)
    let command = try ClusterCommand(parsing: [arguments.command.name] + words)
    var compared = ComparedCommand()
    switch command {
    case .step(let count): return TimelineCommand.step(count: count)
    case .inject(let fault):
      switch fault.pattern {
      case .skew, .drift: compared.reference = RecordedOperation.clockFault
      default: break
      }
    default: break
    }
    return Action(
      effect: .fault, needs: .oneEngine, onScreen: .clusterStep, subject: .builtIn,
      compared: compared
    ) {
      context throws(EngineError) in
      try context.workbench.clusters.run(command)
    }
  }
}

/// The help of a cluster command, beyond its syntax and summary.
private struct FaultHelp {
  var name: String
  var disrupts = false
  var inLesson = LessonUse.change
  var useCase = ""
  var details: [String] = []
  var nearMiss: (@Sendable (NearMiss) -> String?)?

  private static func healHint(_ call: NearMiss) -> String? {
    call.endsWithOff ? "`\\heal` ends the faults of the network." : nil
  }

  static let all = [
    FaultHelp(
      name: "partition", disrupts: true, inLesson: .nodeChange,
      useCase: "cut a node off from the others, as in a network split or split brain",
      details: ["`clients` is an endpoint too, as in `\\partition clients n2 n3 | n1`."],
      nearMiss: healHint),
    FaultHelp(
      name: "heal", inLesson: .nodeChange,
      useCase: "end a network partition and reconnect the nodes"),
    FaultHelp(
      name: "start", inLesson: .nodeChange,
      useCase: "bring a crashed node back"),
    FaultHelp(
      name: "slow", useCase: "add network latency, or make a replica lag",
      nearMiss: healHint),
    FaultHelp(
      name: "lose", useCase: "simulate packet loss on an unreliable network",
      details: [
        "TCP sends the packets of `\\lose 10%` again, so they are only delayed. `\\lose n1 > n2` "
          + "drops the next Raft message on that link for good. `\\view raft` lists those in "
          + "flight."
      ],
      nearMiss: healHint),
    FaultHelp(
      name: "stop", disrupts: true, inLesson: .nodeChange,
      useCase: "kill the leader, and watch the failover and the election",
      details: [
        "NODE is a name such as n2, or a role: `primary` or `leader`, or `replica` for the first "
          + "running replica. Roles work wherever a node is named.",
        "`clean` is a shutdown, which hands over the node's roles. `kill` ends the process, and "
          + "the page cache survives. `power` loses the page cache, and leaves connections open "
          + "but silent. Without a word, unsynced writes are lost and connections close.",
        "Add `when prepared` or `when decided` to crash a coordinator during two-phase commit.",
      ]),
    FaultHelp(
      name: "disk", useCase: "simulate a full or slow disk",
      details: [
        "`full` lets no file grow, and `size 2MB` limits their total size. `slow` makes each sync "
          + "take DELAY. `wipe` stops the node and erases its data. `ok` ends the other faults."
      ]),
    FaultHelp(
      name: "join", useCase: "scale a cluster out, and watch it rebalance"),
    FaultHelp(
      name: "split",
      details: [
        "On `sharded`, `\\split n1` moves half of a shard's rows to a new shard. On `spanner`, "
          + "`\\split orders at 500` starts a new range at a key of a table or index."
      ]),
    FaultHelp(
      name: "lead",
      details: [
        "On `spanner`, `\\lead orders at 500 on n2` moves the leader of the range with that key. "
          + "Without a key, it moves the leaders of all ranges of the table or index. The move "
          + "aborts open transactions that hold locks there."
      ]),
    FaultHelp(
      name: "align",
      details: [
        "Without a node, all timers expire with the earliest one, which can split the vote. "
          + "`\\align n3` makes n3 time out now, and `\\step` then delivers its requests."
      ]),
    FaultHelp(
      name: "settle",
      details: ["It fails if that takes longer than DURATION, which is 5 minutes by default."]),
    FaultHelp(
      name: "duplicate",
      nearMiss: healHint),
    FaultHelp(
      name: "pause", disrupts: true, inLesson: .nodeChange,
      nearMiss: {
        $0.first.isEmpty
          ? "`\\play off` pauses time, and `\\pause NODE` freezes a node."
          : $0.endsWithOff ? "`\\start NODE` resumes a node." : nil
      }),
    FaultHelp(
      name: "skew",
      nearMiss: { $0.endsWithOff ? "The same shift in the other direction reverts a skew." : nil }),
    FaultHelp(
      name: "drift",
      nearMiss: { $0.endsWithOff ? "`\\drift NODE 0ppm` ends a clock's drift." : nil }),
  ]
}
