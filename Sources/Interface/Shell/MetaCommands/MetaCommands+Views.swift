import EngineAPI
import EngineHost
import Rendering
import Topologies
import Workbench

extension MetaCommand {
  static let viewCommands: [MetaCommand] = [
    MetaCommand(
      name: "view", aliases: ["inspect"], group: .views,
      syntax: "[VIEW [ARGUMENT …] [@NODE]] [--json] [--live] [OPTION=VALUE …]",
      summary: "show an engine's internal state; with no argument, list the views",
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
      ]
    ) { (call) throws(EngineError) in try ViewCommand.run(call) },
    MetaCommand(
      name: "watch", group: .views, syntax: "[off | SECONDS | (VIEW [ARGUMENT …]) …]",
      summary: "redraw views after each statement and mark the changes",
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
    ) { (call) throws(EngineError) in try ViewCommand.watch(call) },
    MetaCommand(
      name: "why", group: .views,
      summary: "explain how the last statement was executed, in any family"
    ) { (call) throws(EngineError) in
      if let server = call.workbench.servers.chosen(of: call.workbench.current.familyIndex),
        let topic = server.engine.planTopic
      {
        let session = try call.workbench.currentSession().name
        return .view(name: "why", try server.engine.viewModel(of: topic, arguments: [session]))
      }
      try call.workbench.servers.expectLocalEngine(call.workbench.current.familyIndex)
      guard let why = call.workbench.current.why() else {
        return .message("there is no statement to explain; run one, and then \\why")
      }
      guard !call.workbench.passwords.isIn(why) else { return .hiddenExplanation }
      call.workbench.current.lastView = .why
      return .view(name: "why", why)
    },
    MetaCommand(
      name: "prove", group: .views,
      summary: "run an experiment to verify the conclusion of the last view or \\why",
      details: [
        "A view ends with a conclusion (`so: …`). `\\prove` runs an experiment to check it, "
          + "such as simulating a power failure, committing a transaction to see which "
          + "session it unblocks, or inserting one more key.",
        "The experiment runs on an in-memory copy, so your data does not change. If the "
          + "view shows a single cluster node, only that node is copied.",
      ],
      examples: [.init("\\prove", "after `\\view wal`, shows what a power failure would lose")]
    ) { (call) throws(EngineError) in
      try call.workbench.servers.expectLocalEngine(call.workbench.current.familyIndex)
      return try call.workbench.prove()
    },
  ]
}

/// Implements `\view` and `\watch`.
private enum ViewCommand {
  static func run(_ call: MetaCall) throws(EngineError) -> Outcome? {
    var words = call.arguments
    var wantsJSON = remove("--json", from: &words)
    let isLive = remove("--live", from: &words)
    // A key or a table can be called `rows=2`.
    let needsArgument =
      (try? call.workbench.views.findTopic(words.first ?? ""))?.topic.syntax.first?.isLetter == true
    if let index = words.dropFirst(needsArgument ? 2 : 1).firstIndex(of: "format=json") {
      words.remove(at: index)
      wantsJSON = true
    }
    let pageOptions = try ItemPage.Options(takingFrom: &words, argumentCount: needsArgument ? 1 : 0)
    if let option = words.first(where: { $0.hasPrefix("--") }) {
      throw .usage(
        "there is no option '\(option)'",
        hint: NearestName.hint(
          option, among: ["--json", "--live"] + ItemPage.Options.names.map { $0 + "=" }))
    }
    guard pageOptions == nil || !words.isEmpty && !isLive else { throw call.usageError() }
    guard let name = words.first else { return try ViewList(call).listOpenFamilies() }
    if words.count == 1, let family = call.workbench.families.index(named: name),
      // A view with a family's name is meant only if it needs no argument.
      (try? call.workbench.views.findTopic(name)).map({ $0.topic.syntax.first?.isLetter == true })
        ?? true
    {
      return try ViewList(call).list(family: family)
    }
    let found = try call.workbench.findTopicInAnyFamily(name)
    let arguments = try call.workbench.views.arguments(Array(words.dropFirst()), of: found)
    let workbench = call.workbench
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
    if isLive, let screen = call.console?.screen {
      screen.showLive(view)
      return nil
    }
    if let load = viewModel as? LoadViewModel,
      let width = call.console?.printer.presentation.figureWidth, width < 78
    {
      viewModel = load.fitting(columns: width - 2, rows: nil)
    }
    return .view(name: found.topic.name, viewModel)
  }

  static func watch(_ call: MetaCall) throws(EngineError) -> Outcome? {
    let console = try call.requireConsole()
    switch call.arguments {
    case []:
      let names = console.watch.views.map(\.topic).joined(separator: ", ")
      return .message(names.isEmpty ? "nothing is watched" : "watched: \(names)")
    case ["off"]:
      console.watch = Watch()
      return nil
    case let words where words.count == 1 && Double(words[0]) != nil:
      guard let last = console.lastStatement else {
        throw .usage(
          "there is no statement to repeat",
          hint: "\\watch \(words[0]) repeats the previous statement.")
      }
      _ = try console.repeat(last.text.span, every: words[0], in: last.hostedSession, at: nil)
      return nil
    default: break
    }
    let views = try Watch.views(named: call.arguments, in: call.workbench)
    console.watch = Watch(views: views, runDepth: console.script.runDepth)
    console.showWatched()
    return nil
  }

  private static func remove(_ option: String, from words: inout [String]) -> Bool {
    let count = words.count
    words.removeAll { $0 == option }
    return words.count < count
  }
}
