import Demos
import EngineAPI
import Simulation
import Workbench

extension MetaCommand {
  /// `\decide`: recommends a family.
  static let decideCommand = MetaCommand(
    name: "decide", group: .session,
    syntax: "[WORKLOAD] [REQUIREMENT …] [seed=N]",
    summary: "recommend a family for a workload, with reasons and caveats",
    useCase: "choose which database is best for your application, and estimate its capacity",
    details: [
      "`\\decide` first excludes the systems that fail a requirement. It then ranks the others by "
        + "how well their design handles the workload's dominant cost. The ranking is Loupe's "
        + "judgment, based on documented properties of the real systems.",
      "The requirements, with the default first, are machines=one|many, size=typical|memory|disk "
        + "(whether the data fits in memory), queries=known|adhoc, loss=typical|second|none "
        + "and reads=old|latest. Typically, the data of jobs, counters, sessions and leaderboard "
        + "fits in memory, and links, orders, chat and ledger may lose no write.",
      "write_rate=N and read_rate=N give the peak requests per second, and data=SIZE the size of "
        + "one copy. From these, `\\decide` estimates whether you need a cache, read replicas or "
        + "shards. It assumes node_rate=10k, node_data=2TB, node_memory=64GB and hit_rate=90 (the "
        + "percentage of reads that a cache serves) for every system. These are not measurements, "
        + "so pass your own values.",
      "The report also has measurements of Loupe's engines. Each writes 300 records at 200 per "
        + "second before a simulated power failure; with loss=none, it syncs every write. With "
        + "`reads` and machines=many, a test on three nodes also counts stale reads. A failed "
        + "test excludes a system, but disk usage does not affect the ranking.",
      "The same arguments always produce the same report. With no arguments, `\\decide` "
        + "asks for your requirements one at a time. In a script, it lists the available "
        + "choices instead.",
    ],
    examples: [
      .init("\\decide", "asks for the workload and requirements"),
      .init("\\decide links", "recommends a family for a URL shortener"),
      .init("\\decide links write_rate=120 read_rate=40k data=600GB", "adds a capacity estimate"),
      .init(
        "\\decide readings loss=none machines=many",
        "recommends a family for sensor data that must not be lost"),
    ], argument: .words(Decision.workloads.map(\.name))
  ) { arguments in
    let typed = arguments.words
    return Action(effect: .display, needs: .noEngine) { context throws(EngineError) in
      var words = typed
      if words.isEmpty {
        guard let console = context.console, let read = console.hooks.readReply else {
          return choices
        }
        guard let arguments = Questionnaire(output: console.printer.output, read: read).run() else {
          return .message("canceled; no recommendation was made")
        }
        words = arguments
      }
      let decision = try SimulationControl.run(until: context.workbench.interrupt) {
        () throws(EngineError) in try Decision(words, families: context.workbench.families)
      }
      return .view(name: "decide", decision)
    }
  }

  /// The choices that a script can pass as arguments.
  private static var choices: Outcome {
    var lines: [String] = []
    for question in DecisionQuestion.all {
      let usual =
        question.name.isEmpty ? "" : " (\(question.word(for: question.defaultChoice)) by default)"
      lines += [question.text + usual]
      lines += HelpColumns.lines(
        question.choices.map {
          ((question.name.isEmpty ? "\\decide " : "") + question.word(for: $0.word), $0.meaning)
        })
    }
    return .view(name: "help", HelpPage(lines: lines))
  }
}

/// Asks the `\decide` questions interactively, one at a time.
struct Questionnaire {
  let output: any TextOutput
  /// Reads a reply, given the prompt and the valid choices.
  let read: (_ prompt: String, _ choices: [String]) -> String?

  /// - Returns: the arguments for `\decide`; nil if the user cancels.
  func run() -> [String]? {
    var words: [String] = []
    for question in DecisionQuestion.all where question.applies(after: words) {
      guard let choice = readChoice(to: question) else { return nil }
      words.append(question.word(for: choice))
    }
    return words
  }

  private func readChoice(to question: DecisionQuestion) -> String? {
    output.write(question.text + "\n")
    let lines = question.choices.enumerated().map { index, choice in
      ("\(index + 1)  \(choice.word)", choice.meaning)
    }
    for line in HelpColumns.lines(lines) { output.write(line + "\n") }
    let words = question.choices.map(\.word)
    while let typed = read("[\(question.defaultChoice)]> ", words) {
      let text = typed.split(whereSeparator: \.isWhitespace).joined(separator: " ").lowercased()
      if text.isEmpty { return question.defaultChoice }
      if let number = Int(text), words.indices.contains(number - 1) { return words[number - 1] }
      let found = words.filter { $0.hasPrefix(text) }
      if found.count == 1 || found.contains(text) { return found.contains(text) ? text : found[0] }
      output.write(
        "One of \(words.joined(separator: ", ")), or Enter for \(question.defaultChoice).\n")
    }
    return nil
  }
}
