import Experiments
import EngineAPI
import Topologies
import Workbench

extension MetaCommand {
  static let loadCommand = MetaCommand(
    name: "load", group: .cluster, syntax: "[[there] RATE [OPTION=VALUE …] [STATEMENT] | off]",
    readsItsText: true,
    summary: "send requests in the background as time passes",
    details: [
      "RATE is a number of requests per second, such as `50/s`. In STATEMENT, `:n` counts from 1 "
        + "and `:key` is a random key. Without a statement, the load runs the sample's own reads "
        + "and writes, or simple ones on data of its own.",
      "The options are `keys=1000`, `skew=zipf`, `arrivals=random`, `timeout=1s`, `retries=3` and "
        + "`backoff=100ms`. The pool of clients grows as needed, unless `clients=N` fixes it. The "
        + "clients start with the current session's settings.",
      "A load runs while you type at a terminal, and with `\\advance` in a script. `\\view load` "
        + "shows throughput, errors, latency and lost writes, and stale reads for the simple load. "
        + "`\\load off` stops the current "
        + "family's loads, and `\\load` with no argument lists them.",
      "`\\load there` sends the requests to the server of \\connect, in real time, in sql, doc or "
        + "kv. The simple load creates data under a new name. `\\load off` reads it once more to "
        + "find lost writes, and removes it.",
    ],
    examples: [
      .init("\\load 50/s", "sends 50 reads and writes a second"),
      .init("\\load 200/s skew=zipf INCR :key", "increments counters, a few of which are hot"),
    ], argument: .words(LoadDefinition.optionWords)
  ) { (call) throws(EngineError) in
    let workbench = call.workbench
    switch call.rest {
    case "":
      let lines = (workbench.loads.viewModel()?.loads ?? []).filter(\.isSending).map {
        "\($0.options) \($0.title)"
      }
      return .message(
        lines.isEmpty
          ? "No load is running. `\\load 50/s` starts one." : lines.joined(separator: "\n"))
    case "off":
      if let server = workbench.servers.server(of: workbench.current.familyIndex),
        let load = server.load,
        server.isChosen || load.isRunning || load.data != nil
      {
        try LoadExperiment(workbench).stop()
        return .message(try LoadExperiment(workbench).stop(load))
      }
      guard workbench.loads.isRunning else { return .message("No load is running.") }
      try LoadExperiment(workbench).stop()
      return .message("The load is off. `\\view load` shows its results.")
    case let rest where rest.prefix(while: { !$0.isWhitespace }) == "there":
      return .message(
        try LoadExperiment(workbench).startAtServer(String(rest.dropFirst(5)), at: call.console))
    default:
      do throws(EngineError) {
        try workbench.servers.expectLocalEngine(workbench.current.familyIndex)
      } catch {
        let isValid = call.rest.first?.isNumber == true
        throw error.suggestingThere("\\load there \(isValid ? call.rest : "RATE …")")
      }
      let words = try LoadDefinition(parsing: call.rest).title.split(separator: " ")
      if words.count > 1,
        LoadDefinition.optionWords.contains(where: {
          $0.hasPrefix(words[0].drop { $0 == "-" } + "=")
        })
      {
        workbench.notices.append(
          Notice(
            "`\(words[0]) …` is sent as a statement; "
              + "the option is `\(words[0].drop { $0 == "-" })=\(words[1])`"
          ))
      }
      let mix = words.isEmpty ? workbench.samples.load() : nil
      return .message(try LoadExperiment(workbench).start(call.rest, mix: mix, at: call.console))
    }
  }
}
