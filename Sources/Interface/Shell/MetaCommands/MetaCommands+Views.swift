import EngineAPI
import EngineHost
import Rendering
import Topologies
import Workbench

extension MetaCommand {
  static let viewCommands: [MetaCommand] = [
    MetaCommand(
      name: "view", aliases: ["inspect"], group: .views, inLesson: .view,
      syntax: "[VIEW [ARGUMENT …] [@NODE]] [--json] [--live] [OPTION=VALUE …]",
      summary: "show an engine's internal state; with no argument, list the views",
      useCase: "look inside a database, at how its data is stored in memory and on disk",
      details: [
        "NAME is a view such as `keyspace`. If the current family lacks it, the other families "
          + "are searched. A prefix chooses the family, as in `kv.keyspace`.",
        "`\\view FAMILY` lists that family's views.",
        "Two views span the families: `requests` lists the requests of `loupe serve`'s clients, "
          + "and `flow` shows the progress of each \\flow.",
        "In a cluster, `\\view wal n2` or `kv@n2 \\view wal` shows the state of one node.",
        "`--json` prints the state as JSON. `--live` shows it in a pane until you press `q`.",
        "Many views can list all of their items. `rows=N` prints N of them, `from=ID` starts "
          + "at an item, `filter=TEXT` keeps those that contain the text, and `open=ID` shows "
          + "an item's contents. Repeat `open=` to go deeper.",
      ], argument: .pageOptions
    ) { arguments throws(EngineError) in
      try ViewCommand(arguments).action
    },
    MetaCommand(
      name: "watch", group: .views, inLesson: .inspection,
      syntax: "[off | SECONDS | (VIEW [ARGUMENT …]) …]",
      role: .sending(.repeat), summary: "redraw views after each statement and mark the changes",
      useCase: "see what each statement changes, or repeat a query every few seconds",
      explainsUseCase: true,
      details: [
        "`+` marks what the statement added, `~` what it changed, `-` what it removed and `›` "
          + "what it read. With no argument, `\\watch` lists the watched views.",
        "A script file counts as one statement.",
        "With SECONDS, \\watch reruns the last statement at that interval until you press "
          + "Ctrl-C.",
      ],
      examples: [
        .init("\\watch keyspace", "shows the keyspace view after each statement"),
        .init("\\watch off", "stops watching"),
      ]
    ) { arguments in
      ViewCommand.watch(arguments)
    },
    MetaCommand(
      name: "why", group: .views, inLesson: .inspection,
      summary: "explain how the last statement was executed, in any family",
      useCase: "find out why a query was slow, failed or returned nothing, and if it used an index",
      explainsUseCase: true,
      details: [
        "After a slow statement, \\why builds likely indexes on a copy of the database and runs "
          + "the statement again. It prints those that saved at least two thirds of the reads. "
          + "This takes a few seconds at most, and \\prove tries what was left out.",
        "After a schema change, it names the locks, what they block, and the tables that were "
          + "scanned or rewritten. On a real server, it creates nothing and runs nothing again.",
      ]
    ) { _ in
      Action(effect: .reads, needs: .allEngines) { context throws(EngineError) in
        try context.workbench.explainLastStatement()
      }
    },
    MetaCommand(
      name: "prove", group: .views, inLesson: .inspection,
      summary: "run an experiment to verify the conclusion of the last view or \\why",
      details: [
        "A view ends with a conclusion (`so: …`). `\\prove` runs an experiment to check it, "
          + "such as simulating a power failure, committing a transaction to see which "
          + "session it unblocks, or inserting one more key.",
        "The experiment runs on an in-memory copy, so your data does not change. If the "
          + "view shows a single cluster node, only that node is copied.",
      ],
      examples: [.init("\\prove", "after `\\view wal`, shows what a power failure would lose")]
    ) { _ in
      Action(effect: .reads, needs: .allEngines) { context throws(EngineError) in
        try context.workbench.servers.expectLocalEngine(context.workbench.current.familyIndex)
        return try context.workbench.prove()
      }
    },
  ]
}

/// Implements `\view` and `\watch`.
private struct ViewCommand {
  /// The view's name and its arguments.
  private var words: [String]
  private var wantsJSON: Bool
  private let isLive: Bool
  private let pageOptions: ItemPage.Options?

  init(_ arguments: CommandArguments) throws(EngineError) {
    var words = arguments.words.filter { $0 != "--json" && $0 != "--live" }
    wantsJSON = arguments.has("--json")
    isLive = arguments.has("--live")
    // A key or a table can be called `rows=2`.
    let needsArgument =
      (try? arguments.workbench.views.findTopic(words.first ?? ""))?.topic.syntax.first?.isLetter
      == true
    if let index = words.dropFirst(needsArgument ? 2 : 1).firstIndex(of: "format=json") {
      words.remove(at: index)
      wantsJSON = true
    }
    pageOptions = try ItemPage.Options(takingFrom: &words, argumentCount: needsArgument ? 1 : 0)
    if let option = words.first(where: { $0.hasPrefix("--") }) {
      throw .usage(
        "there is no option '\(option)'",
        hint: NearestName.hint(
          option, among: ["--json", "--live"] + ItemPage.Options.names.map { $0 + "=" }))
    }
    guard pageOptions == nil || !words.isEmpty && !isLive else { throw arguments.usageError() }
    self.words = words
  }

  var action: Action { Action(effect: .reads, needs: .oneEngine, run: run) }

  private func run(_ context: CommandContext) throws(EngineError) -> Outcome? {
    guard let name = words.first else { return try ViewList(context).listOpenFamilies() }
    if words.count == 1, let family = context.workbench.families.index(named: name),
      // A view with a family's name is meant only if it needs no argument.
      (try? context.workbench.views.findTopic(name)).map({ $0.topic.syntax.first?.isLetter == true }
      )
        ?? true
    {
      return try ViewList(context).list(family: family)
    }
    let found = try context.workbench.findTopicInAnyFamily(name)
    let arguments = try context.workbench.views.arguments(Array(words.dropFirst()), of: found)
    let workbench = context.workbench
    let view = Watch.View(
      familyIndex: found.familyIndex, topic: found.topic.name, arguments: arguments)
    if let pageOptions {
      let page = try ItemPage(view, pageOptions, in: workbench)
      return wantsJSON ? .json(JSON(reflecting: page)) : .view(name: view.topic, page)
    }
    var viewModel = try workbench.views.viewModel(
      of: found.topic.name, arguments: arguments, family: found.familyIndex)
    if let load = viewModel as? LoadViewModel, !isLive, load.server == nil {
      viewModel = FinalRead.completing(load, of: workbench, on: .copy)
    }
    if wantsJSON { return .json(JSON(reflecting: viewModel)) }
    workbench.current.lastView = .topic(
      found.topic.name, arguments: arguments, familyIndex: found.familyIndex)
    if isLive, let screen = context.console?.screen {
      screen.showLive(view)
      return nil
    }
    if let load = viewModel as? LoadViewModel,
      let width = context.console?.printer.presentation.figureWidth, width < 78
    {
      viewModel = load.fitting(columns: width - 2, rows: nil)
    }
    return .view(name: found.topic.name, viewModel)
  }

  static func watch(_ arguments: CommandArguments) -> Action {
    let (words, compared) = (arguments.words, ComparedCommand(destination: .sidesOfFile))
    if let seconds = arguments["SECONDS"] {
      return Action(effect: .script, needs: .oneEngine, recording: .omitted, compared: compared) {
        context throws(EngineError) in
        let console = try context.requireConsole()
        guard let last = console.script.lastTyped else {
          throw .usage(
            "there is no statement to repeat",
            hint: "\\watch \(seconds) repeats the previous statement.")
        }
        _ = try Sending(last.text, in: last.session, at: console).repeat(every: seconds)
        return nil
      }
    }
    let ends = arguments.has("off")
    return Action(effect: .script, needs: .oneEngine, compared: compared) {
      context throws(EngineError) in
      let console = try context.requireConsole()
      guard !words.isEmpty else {
        let names = console.watch.views.map(\.topic).joined(separator: ", ")
        return .message(names.isEmpty ? "nothing is watched" : "watched: \(names)")
      }
      let views = ends ? [] : try Watch.views(named: words, in: context.workbench)
      console.watch = Watch(views: views, runDepth: console.script.runDepth)
      if !ends { console.showWatched() }
      return nil
    }
  }
}
