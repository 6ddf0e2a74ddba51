import Experiments
import EngineAPI
import Topologies
import Workbench

extension MetaCommand {
  static let loadCommand = MetaCommand(
    name: "load", group: .cluster,
    syntax: "[[there] RATE [OPTION=VALUE …] [WORKLOAD | STATEMENT] | off]",
    text: .rateAndStatement,
    summary: "send requests in the background as time passes",
    useCase: "generate traffic for a benchmark or stress test, and measure throughput and latency",
    details: [
      "RATE is a number of requests per second, such as `50/s`. WORKLOAD is `register`, `counter`, "
        + "`counter rmw` (read-modify-write), `bank`, `set` or `queue`. It has its own data, its "
        + "results are checked, and its rate is 20/s unless you give one. The default is the "
        + "sample's own load, or else `register`, which in stream and queue is `queue`.",
      "In STATEMENT, `:n` counts from 1 and `:key` is a random key. To have it checked, name a "
        + "number that each success raises by one, as in `total=\"SELECT v FROM c\"`.",
      "The other options are `keys=1000`, `skew=zipf`, `arrivals=random`, `timeout=1s`, "
        + "`retries=3`, `backoff=100ms` and `reads=replicas`. The pool of clients grows as needed, "
        + "unless `clients=N` fixes it. The clients start with the current session's settings.",
      "A load runs while you type at a terminal, and with `\\advance` in a script. `\\view load` "
        + "shows throughput, errors and latency, and verdicts on lost writes, lost updates and "
        + "stale reads. `\\load off` stops the current family's loads, and `\\load` with no "
        + "argument lists them.",
      "`\\load there` sends the requests to the server of \\connect, in real time, in sql, doc or "
        + "kv. The register load creates data under a new name. `\\load off` reads it once more to "
        + "find lost writes, and removes it.",
    ],
    examples: [
      .init("\\load 50/s", "sends 50 reads and writes a second"),
      .init(
        "\\load counter rmw keys=1", "reads a counter and stores one more, which can lose updates"),
      .init("\\load 200/s skew=zipf INCR :key", "increments counters, a few of which are hot"),
    ], argument: .words(LoadArguments.workloadWords + LoadArguments.optionWords),
    nearMiss: {
      CommandArguments.endings.contains($0.first) ? "Did you mean `\\load off`?" : $0.importHint
    }
  ) { arguments throws(EngineError) in
    try LoadAction.action(arguments.text)
  }
}

/// Implements `\load`.
private enum LoadAction {
  static func action(_ text: String) throws(EngineError) -> Action {
    guard !text.isEmpty else {
      return Action(effect: .reads, needs: .allEngines) { context in
        let lines = (context.workbench.loads.viewModel()?.loads ?? []).filter(\.isSending).map {
          "\($0.options) \($0.title)"
        }
        return .message(
          lines.isEmpty
            ? "No load is running. `\\load 50/s` starts one." : lines.joined(separator: "\n"))
      }
    }
    guard text != "off" else {
      return Action(effect: .data(onServer: true), needs: .allEngines, compared: .init(load: .stop))
      { context throws(EngineError) in
        .message(try stopLoad(of: context.workbench))
      }
    }
    if text.splitAtFirstWord.word == "there" {
      let definition = try LoadArguments.definition(in: String(text.dropFirst("there".count)))
      return Action(
        effect: .data(onServer: true), needs: .allEngines, compared: .init(destination: .refused)
      ) { context throws(EngineError) in
        .message(
          try LoadExperiment(context.workbench).startAtServer(definition, at: context.console))
      }
    }
    let definition = try LoadArguments.definition(in: text)
    let compared = ComparedCommand(
      isInFamilyLanguage: !definition.statement.isEmpty, load: .start(definition, typed: text))
    return Action(effect: .data(onServer: true), needs: .allEngines, compared: compared) {
      context throws(EngineError) in
      let workbench = context.workbench
      do throws(EngineError) {
        try workbench.servers.expectLocalEngine(workbench.current.familyIndex)
      } catch {
        throw error.suggestingThere("\\load there \(text)")
      }
      workbench.notices.append(contentsOf: optionNotices(for: definition.statement))
      let sample = definition.statement.isEmpty ? workbench.samples.load() : nil
      return .message(
        try LoadExperiment(workbench).start(
          definition, typed: text, sample: sample, at: context.console))
    }
  }

  private static func stopLoad(of workbench: Workbench) throws(EngineError) -> String {
    if let server = workbench.servers.server(of: workbench.current.familyIndex),
      let load = server.load,
      server.isChosen || load.isRunning || load.data != nil
    {
      try LoadExperiment(workbench).stop()
      return try LoadExperiment(workbench).stop(load)
    }
    guard workbench.loads.isRunning else { return "No load is running." }
    try LoadExperiment(workbench).stop()
    return "The load is off. `\\view load` shows its results."
  }

  /// Warns of a statement that looks like an option without its `=`.
  private static func optionNotices(for statement: String) -> [Notice] {
    let words = statement.split(separator: " ")
    guard words.count > 1, case let name = words[0].drop(while: { $0 == "-" }),
      LoadArguments.optionWords.contains(where: { $0.hasPrefix(name + "=") })
    else { return [] }
    return [Notice("`\(words[0]) …` is sent as a statement; the option is `\(name)=\(words[1])`")]
  }
}

/// What `\load` does to the loads of a comparison's sides.
enum LoadChange {
  case start(LoadDefinition, typed: String)
  case stop
}
