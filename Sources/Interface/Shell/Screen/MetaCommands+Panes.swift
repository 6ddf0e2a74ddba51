import EngineAPI
import Rendering
import Workbench

extension MetaCommand {
  static let paneCommands: [MetaCommand] = [
    MetaCommand(
      name: "panes", group: .views, inLesson: .inspection,
      syntax: "[data | sessions NAME NAME … | off | (VIEW [ARGUMENT …] [@NODE]) …]",
      summary: "open the full-screen workbench, with live views beside the prompt",
      useCase: "split the screen, browse your data, and watch the internals change as you type",
      details: [
        "The default panes depend on the current family and its topology. `+` marks a row "
          + "that the last statement added, `~` one that it changed, `-` one that it removed, and "
          + "`›` one that it read. If the workbench is already open, `\\panes` restores "
          + "the default panes.",
        "With names of views, only those are shown. On a cql cluster, `ring wal memtable` is one "
          + "picture, which follows the last write to the disk of each replica.",
        "`\\panes data` shows the prompt, a catalog of all data, and the last result. "
          + "After Ctrl-O, you can scroll, sort and filter the result, open a row, and copy "
          + "values to the clipboard.",
        "`\\panes sessions A B` shows up to four sessions side by side, each with its own "
          + "prompt. `\\panes off` returns to the scrolling prompt. If Loupe is not running "
          + "in a terminal, it prints the views after each statement, as `\\watch` does.",
        "Keys: " + PaneMode.help.map { "`\($0.keys)`: \($0.effect)." }.joined(separator: " ")
          + " In a pane, `?` also lists the view's own keys.",
      ],
      examples: [
        .init("\\panes data", "browses tables in a grid: scroll, sort, filter and copy"),
        .init("\\panes ring wal memtable", "follows one write through a cql cluster"),
        .init("\\panes sessions A B", "shows two prompts, plus locks and row versions"),
      ],
      nearMiss: {
        $0.first == "ring" && (try? $0.workbench.views.findTopic("ring")) == nil
          ? "The ring is a view of a cluster. `\\topology cql cluster` starts one." : nil
      }
    ) { arguments throws(EngineError) in
      let choice = try PaneCommand.Choice(arguments.words)
      return Action(effect: .settings, needs: .oneEngine) { context throws(EngineError) in
        try PaneCommand.panes(choice, context)
        return nil
      }
    },
    MetaCommand(
      name: "pane", group: .views, syntax: "(VIEW [ARGUMENT …] [@NODE]) … | close VIEW",
      summary: "add a view to the full-screen workbench, or close its pane",
      details: [
        "VIEW is any name that `\\view` lists. During a \\compare, the view replaces the "
          + "current pane on each side of the comparison."
      ],
      examples: [.init("\\pane wal", "shows the WAL beside the prompt")],
      nearMiss: { $0.first == "off" ? "`\\panes off` closes all panes." : nil }
    ) { arguments throws(EngineError) in
      let isClosing = arguments.has("close")
      let words = Array(arguments.words.dropFirst(isClosing ? 1 : 0))
      guard words != ["close"] else { throw arguments.usageError("\\pane close needs VIEW") }
      return Action(effect: .settings, needs: .oneEngine) { context throws(EngineError) in
        try PaneCommand.pane(words, isClosing: isClosing, context)
      }
    },
    MetaCommand(
      name: "screenshot", group: .views, syntax: "FILE.svg",
      summary: "save the screen as an SVG image",
      useCase: "export a picture or diagram for slides",
      details: [
        "If the full-screen workbench is not open, the image shows only the watched views, "
          + "or the default panes if no views are being watched. `loupe run FILE --svg "
          + "FILE.svg` renders a script's entire session."
      ]
    ) { arguments throws(EngineError) in
      let path = try arguments.required("FILE.svg")
      guard path.lowercased().hasSuffix(".svg") else {
        throw .usage("a screenshot is an SVG file, so its name must end in .svg")
      }
      return Action(effect: .settings, needs: .allEngines, onScreen: .unseen) {
        context throws(EngineError) in
        try PaneCommand.screenshot(path, context)
      }
    },
  ]
}

/// Implements `\panes`, `\pane` and `\screenshot`.
private enum PaneCommand {
  /// What `\panes` shows.
  enum Choice {
    case defaults, off, data
    case sessions([String])
    case views([String])

    init(_ words: [String]) throws(EngineError) {
      switch words.first {
      case nil: self = .defaults
      case "off" where words.count == 1: self = .off
      case "data" where words.count == 1: self = .data
      case "sessions":
        let names = Array(words.dropFirst())
        guard (2...4).contains(names.count), Set(names).count == names.count,
          names.allSatisfy(RoutingTable.isName)
        else {
          throw .usage(
            "\\panes sessions needs two to four different session names",
            hint: "For example: \\panes sessions A B")
        }
        self = .sessions(names)
      default: self = .views(words)
      }
    }
  }

  private static let paneCountMax = 12

  static func panes(_ choice: Choice, _ context: CommandContext) throws(EngineError) {
    let console = try context.requireConsole()
    let start = ColdStart(console)
    if case .views(let words) = choice, let start {
      // The explanation belongs on the screen, but a mistyped view must not open that.
      try start.prepare(views: words) { console.screen?.open() }
    }
    let family = try context.family()
    var sessions: (familyIndex: Int, names: [String])?
    switch choice {
    case .defaults: break
    case .off:
      console.screen?.closePanes()
      return console.stopWatching()
    case .data:
      guard console.screen?.browseData() != true else { return }
      throw .usage("\\panes data needs a terminal, outside of a comparison")
    case .sessions(let names):
      guard console.modes.runner == nil else {
        throw .usage("a comparison has no session columns", hint: "End it with \\compare off.")
      }
      if !names.contains(context.workbench.current.sessionName) {
        context.workbench.current.switchTo(family: family, session: names[0])
      }
      sessions = (family, names)
    case .views(let words):
      let views = try views(named: words, context)
      console.watch = Watch(views: views, runDepth: console.script.runDepth)
      console.screen?.focus.lastPane = 0
      console.screen?.showPanes(beside: nil)
      start?.offerFirstWrite()
      return
    }
    guard let screen = console.screen else {
      let defaults: Watch.Defaults = sessions == nil ? .family : .sessions
      return console.watch = Watch(defaults: defaults, runDepth: console.script.runDepth)
    }
    // Watched views, such as those that a lesson names, become the first panes.
    if screen.showsPanes || sessions != nil { console.stopWatching() }
    screen.showPanes(beside: sessions)
  }

  /// Exactly these views, or the one that combines them.
  private static func views(named words: [String], _ context: CommandContext) throws(EngineError)
    -> [Watch.View]
  {
    let workbench = try context.requireConsole().shownWorkbench
    var views = try Watch.views(named: words, in: workbench)
    guard views.count <= paneCountMax else {
      throw .usage("there can be at most \(paneCountMax) panes")
    }
    // A word after a view that takes no argument is a mistyped view.
    for view in views
    where (try? workbench.views.findTopic(view.topic))?.topic.syntax.isEmpty == true {
      for word in view.arguments where !word.hasPrefix("@") {
        workbench.notices.take()
        _ = try workbench.views.findTopic(word)
      }
    }
    let plain = Set(views.filter(\.arguments.isEmpty).map(\.topic))
    if let whole = try workbench.views.topics().first(where: {
      !$0.parts.isEmpty && plain.isSuperset(of: $0.parts)
    }) {
      views.removeAll { $0.arguments.isEmpty && whole.parts.contains($0.topic) }
      views.insert(contentsOf: try Watch.views(named: [whole.name], in: workbench), at: 0)
    }
    for view in views { try check(view, in: workbench) }
    return views
  }

  static func pane(_ words: [String], isClosing: Bool, _ context: CommandContext)
    throws(EngineError) -> Outcome?
  {
    let console = try context.requireConsole()
    let workbench = console.shownWorkbench
    let named = try Watch.views(named: words, in: workbench, prefersArguments: true)
    var views = console.watch.views
    if let screen = console.screen, screen.showsPanes, screen.split == nil {
      views = screen.views
    }
    for view in named where isClosing {
      let matches = views.filter {
        words.count == named.count ? $0.topic == view.topic : $0.name == view.name
      }
      guard !matches.isEmpty else { throw .usage("no pane shows \(view.name)") }
      views.removeAll { matches.map(\.name).contains($0.name) }
    }
    for view in named where !isClosing {
      try check(view, in: workbench)
      views.removeAll { $0.name == view.name }
      guard views.count < paneCountMax else {
        throw .usage(
          "there are \(paneCountMax) panes already", hint: "\\pane close VIEW closes one.")
      }
      views.append(view)
    }
    console.watch = Watch(views: views, runDepth: console.script.runDepth)
    console.player.unloadPlayback()
    if views.isEmpty, console.screen?.split == nil {
      console.screen?.closePanes()
    } else if let screen = console.screen {
      screen.focus.lastPane = max(0, views.count - 1)
      screen.open()
    }
    return nil
  }

  /// A key or table that does not exist yet may be watched, but wrong usage is refused at once.
  private static func check(_ view: Watch.View, in workbench: Workbench) throws(EngineError) {
    do throws(EngineError) {
      _ = try workbench.views.viewModel(
        of: view.topic, arguments: view.arguments, family: view.familyIndex)
    } catch {
      if error.category == .usage { throw error }
    }
  }

  static func screenshot(_ path: String, _ context: CommandContext) throws(EngineError) -> Outcome?
  {
    let console = try context.requireConsole()
    if let screen = console.screen, screen.isOpen || screen.isPicture {
      try screen.savePicture(to: path)
      if screen.isPicture { return nil }
    } else {
      try console.files.save(console.watch.picture(in: console.workbench).svg, to: path)
    }
    return .message("saved \(path)")
  }
}
