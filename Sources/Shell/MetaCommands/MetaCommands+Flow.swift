import Core
import Patterns

extension MetaCommand {
  /// `\flow`: what changes in one family changes in others.
  static let flowCommand = MetaCommand(
    name: "flow", group: .data,
    syntax: "[sql | doc TABLE to FAMILY … [by log | trigger] | pause | resume | off]",
    summary: "let other families follow the changes of a table; alone shows how far they are",
    details: [
      "What is committed to a table stands in the log of sql, and a replication slot reads it "
        + "there, transaction by transaction; a collection has its log of operations. From there "
        + "changes go through a topic of stream, which keeps them, to kv, search, cql and doc. "
        + "They are told the rows first that are there already.",
      "`by trigger` has each writer note its changes in `flow_outbox` instead, in its own "
        + "transaction. `\\demo capture` shows what each way costs.",
      "Each family keeps its place beside what it has. After a crash some changes come twice, and "
        + "none is lost; `\\flow` counts them.",
      "A flow is refused where a target already has other data under the table's name. TRUNCATE "
        + "deletes only the rows that the flow wrote. After ALTER TABLE, all rows are sent again.",
      "`pause` lets changes wait. `off` ends all flows; what has arrived stays. A flow "
        + "ends with the program: the same command takes it up where it was.",
    ],
    examples: [
      .init("\\flow sql customers to kv search", "then change a row, and type HGETALL customers:1")
    ], argument: .words(["sql", "doc", "pause", "resume", "off"])
  ) { (call) throws(EngineError) in
    let (workbench, words) = (call.workbench, call.arguments)
    switch (words.first, words.count) {
    case (nil, _): break
    case ("pause", 1), ("resume", 1):
      for index in workbench.flows.indices {
        workbench.flows[index].isPaused = words[0] == "pause"
      }
    case ("off", 1):
      for live in workbench.flows { try workbench.end(live.flow) }
      workbench.flows = []
      return .said("nothing flows any more")
    default:
      guard words.count > 3, words[2] == "to" else { throw call.wrongUsage() }
      var families = Array(words[3...])
      var capture: ChangeFlow.Capture?
      if families.count > 2, families[families.count - 2] == "by" {
        capture = ChangeFlow.Capture(rawValue: families.removeLast())
        guard capture != nil else { throw call.wrongUsage() }
        families.removeLast()
      }
      let names = ([words[0]] + families).map { workbench.families.canonicalName(of: $0) ?? $0 }
      try workbench.begin(ChangeFlow(from: names[0], words[1], to: Array(names[1...]), by: capture))
    }
    guard !workbench.flows.isEmpty else {
      throw .usage("nothing flows", hint: "`\\flow sql TABLE to kv search` begins it.")
    }
    // What was refused before is tried once more.
    for index in workbench.flows.indices { workbench.flows[index].seen = nil }
    workbench.advanceFlows()
    return .view(name: "flow", workbench.flowsSnapshot())
  }
}
