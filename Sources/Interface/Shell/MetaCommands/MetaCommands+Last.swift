import EngineAPI
import Rendering
import Workbench

extension MetaCommand {
  /// `\last`: shows a result that did not fit the window.
  static let lastCommand = MetaCommand(
    name: "last", group: .results, inLesson: .inspection, syntax: "[format=FORMAT] [--pager]",
    summary: "show the last table or list again, in full",
    useCase: "scroll through a long result, or read values that were truncated",
    explainsUseCase: true,
    details: [
      "FORMAT is any format that `\\format` accepts. Use `vertical` to see values that are too "
        + "wide for a table.",
      "`--pager` shows the result in `$PAGER`, or in `less` if that is not set. Press q to quit "
        + "`less`.",
      "`\\panes data` shows the result in a grid, where you can scroll, sort, filter and copy it.",
    ],
    examples: [
      .init("\\last", "shows all rows"),
      .init("\\last format=json", "shows the same result as JSON"),
    ]
  ) { arguments throws(EngineError) in
    let format = try arguments.option("format").map(OutputFormat.named)
    let inPager = arguments.has("--pager")
    return Action(effect: .session, needs: .noEngine) { context throws(EngineError) in
      if format == nil, !inPager { context.console?.screen?.data.isCurrent = true }
      try showLast(as: format, inPager: inPager, context)
      return nil
    }
  }

  /// A width that fits any table, since a pager scrolls horizontally.
  private static let pagerWidth = 100_000

  /// Shows the last result again. Only content wider than the window is hidden.
  private static func showLast(as format: OutputFormat?, inPager: Bool, _ context: CommandContext)
    throws(EngineError)
  {
    let (printer, workbench) = (try context.requireConsole().printer, context.workbench)
    guard printer.presentation.hasPrompt else {
      throw .usage("\\last works only at the prompt; other output is never truncated")
    }
    let result = try printer.last.replay()
    var whole = printer.presentation
    whole.linesShownMax = nil
    if let format { whole.format = format }
    if inPager {
      guard let page = context.console?.hooks.page else {
        throw .usage("no pager is available here")
      }
      whole.width = Self.pagerWidth
      whole.isRedirected = false
      whole.isPaged = true
      let renderer = Renderer(whole, interrupt: workbench.interrupt)
      try page { (output) throws(EngineError) in try renderer.render(result, to: output) }
    } else {
      try Renderer(whole, interrupt: workbench.interrupt).render(result, to: printer.target)
      if workbench.interrupt.isSet { throw .interrupted() }
    }
  }
}
