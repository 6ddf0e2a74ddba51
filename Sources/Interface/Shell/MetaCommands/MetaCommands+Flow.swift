import ChangeCapture
import EngineAPI
import Workbench

extension MetaCommand {
  /// `\flow`: propagates one family's changes to other families.
  static let flowCommand = MetaCommand(
    name: "flow", group: .data,
    syntax: "[SOURCE TABLE to FAMILY … [by (log | trigger)] | pause | resume | off]",
    summary: "stream a table's changes to other families (change data capture)",
    useCase: "keep a cache or a search index in sync with a table, or copy it to another database",
    explainsUseCase: true,
    details: [
      "With no argument, \\flow shows the progress of each flow.",
      "In sql, a replication slot reads committed transactions from the write-ahead log "
        + "(WAL). In doc, changes come from the operation log (oplog). The changes are "
        + "written to a topic in the stream family and delivered from there to kv, search, "
        + "cql or doc. Each target first receives a snapshot of the existing rows.",
      "With `by trigger`, each transaction that modifies the table records its changes in "
        + "the `flow_outbox` table, and the flow reads them from there. `\\demo capture` "
        + "compares the cost of the two methods.",
      "Each target stores its offset together with its data. Delivery is at-least-once: "
        + "after a crash, some changes may arrive twice, but none are lost. `\\flow` counts "
        + "the duplicates.",
      "With the `sharded` topology, a flow reads every shard's log. Rows that `\\split` or "
        + "`\\merge` moves are not sent again. Changes that are still waiting at that moment "
        + "arrive as one change per row.",
      "A flow cannot be started if a target already has unrelated data stored under the table's "
        + "name. Truncating the source table deletes only the target rows that the "
        + "flow wrote. After ALTER "
        + "TABLE, all rows are sent again.",
      "`\\flow pause` suspends delivery until you run `\\flow resume`. `\\flow off` stops "
        + "all flows but keeps the data that was already delivered. A flow also stops when "
        + "Loupe exits; run the same command again to resume "
        + "from the stored offset.",
      "A flow belongs to the data that it was started on. It waits while one of its families is "
        + "in another fork, and stops if its source or the stream is reset. `\\undo` reverts "
        + "a change together with its copies, and also reverts \\flow itself.",
    ],
    examples: [
      .init(
        "\\flow sql customers to kv search",
        "streams changes to kv and search; to check, update a row and run HGETALL "
          + "customers:1 in kv")
    ], argument: .changeSource
  ) { arguments throws(EngineError) in
    let workbench = arguments.workbench
    let (pauses, resumes, ends) = (
      arguments.has("pause"), arguments.has("resume"), arguments.has("off")
    )
    var flow: ChangeFlow?
    if let source = arguments["SOURCE"] {
      let names = ([source] + arguments.all("FAMILY")).map {
        workbench.families.canonicalName(of: $0) ?? $0
      }
      let capture: ChangeFlow.Capture? =
        arguments.has("log") ? .log : arguments.has("trigger") ? .trigger : nil
      flow = try ChangeFlow(
        from: names[0], try arguments.required("TABLE"), to: Array(names[1...]), by: capture,
        among: workbench.families)
    }
    return Action(effect: .storage, needs: .allEngines, subject: .builtIn) {
      context throws(EngineError) in
      let workbench = context.workbench
      if ends {
        try workbench.flows.endAll()
        return .message("all flows are stopped")
      }
      if pauses || resumes { try workbench.flows.setPaused(pauses) }
      if let flow { try workbench.flows.begin(flow) }
      guard !workbench.flows.running.isEmpty else {
        throw .usage("no flow is running", hint: "`\\flow sql TABLE to kv search` starts one.")
      }
      return .view(name: "flow", workbench.flows.retry())
    }
  }
}
