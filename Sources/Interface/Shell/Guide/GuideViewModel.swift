import Demos
import EngineAPI
import Workbench

/// A table of the guide. It links only to the families in this build.
struct GuideViewModel: ViewModel {
  /// The guide table to show.
  enum Table: Equatable {
    case uses, systems, ideas
    /// The page for one system, with a way to observe each claim about it.
    case system(family: String)
    /// One of ``Guide/comparisons``.
    case comparison(Int)
  }

  private static let notYet = "not available"

  var table: Table
  /// The names of the families in this build.
  var families: [String]

  private func whereToSee(_ cell: Guide.Cell, of family: String) -> String? {
    families.contains(family) ? cell.link?.text : nil
  }

  func figure() -> Figure {
    switch table {
    case .uses: usesFigure
    case .systems: systemsFigure
    case .ideas: ideasFigure
    case .system(let family): systemFigure(family)
    case .comparison(let index): figure(of: Guide.comparisons[index])
    }
  }

  private var usesFigure: Figure {
    let rows = Guide.uses.map { use in
      let sight = whereToSee(use.reason, of: use.family)
      return FigureTable.Row(
        [use.need, use.family, sight ?? Self.notYet, use.reason.text],
        role: sight == nil ? .dim : .plain)
    }
    return .stack([
      .table(
        FigureTable(
          [.init("use case"), .init("family"), .init("see it"), .init("why")], rows: rows)),
      .text("Start with PostgreSQL, and add a system when a requirement calls for it."),
      .text("See also \\guide systems, \\guide FAMILY and \\guide ideas."),
    ])
  }

  private func figure(of comparison: Guide.Comparison) -> Figure {
    .table(
      FigureTable(
        (comparison.titles + ["see it"]).map { .init($0) },
        rows: comparison.rows.map { FigureTable.Row($0.cells + [$0.link.text]) }))
  }

  private var systemsFigure: Figure {
    let rows = Guide.systems.map { system in
      let cells = system.cells.map { cell in
        cell.text + (whereToSee(cell, of: system.family) == nil ? " °" : "")
      }
      return FigureTable.Row([system.family] + cells)
    }
    let isWhole = !rows.contains { row in row.cells.contains { $0.hasSuffix(" °") } }
    return .stack([
      .table(FigureTable(([""] + Guide.aspects).map { .init($0) }, rows: rows)),
      .text("\\guide FAMILY describes how settings affect behavior in a network partition."),
      .text(
        isWhole
          ? "\\guide FAMILY links to lessons; \\guide messages compares stream and queue."
          : "° has no lesson or demo here. \\guide FAMILY links to the others."),
    ])
  }

  private var ideasFigure: Figure {
    let rows = Guide.ideas.map { FigureTable.Row([$0.name, $0.summary, $0.link.text]) }
    return .table(FigureTable([.init("idea"), .init("in short"), .init("see it")], rows: rows))
  }

  private func systemFigure(_ family: String) -> Figure {
    guard let system = Guide.systems.first(where: { $0.family == family }) else {
      return .text("The guide has no entry for \(family).")
    }
    let uses = Guide.uses.filter { $0.family == family }.map { ("for \($0.need)", $0.reason) }
    let rows = (zip(Guide.aspects, system.cells).map { ($0, $1) } + uses).map { name, cell in
      let sight = whereToSee(cell, of: family)
      return FigureTable.Row(
        [name, cell.text, sight ?? Self.notYet], role: sight == nil ? .dim : .plain)
    }
    return .stack([
      .table(FigureTable([.init(system.name), .init(""), .init("see it")], rows: rows)),
      .text(""), .text("\(system.name) in a network partition (CAP):"),
      .text(system.partitionBehavior),
    ])
  }
}

extension MetaCommand {
  /// `\guide` explains which database suits which use case, and why.
  static let guideCommand = MetaCommand(
    name: "guide", group: .session,
    syntax: "[systems | ideas | messages | shop | social | FAMILY]",
    summary: "explain which database to choose for each use case",
    useCase: "learn the differences and trade-offs between SQL and NoSQL databases",
    examples: [
      .init("\\guide", "lists use cases and the best family for each"),
      .init("\\guide systems", "compares all systems"),
      .init("\\guide ideas", "lists concepts, each with a lesson or demo"),
      .init("\\guide sql", "describes one family, its lessons and its views"),
      .init("\\guide messages", "compares a queue with a stream"),
      .init("\\guide shop", "shows each family's role in an online store"),
    ],
    argument: .words(
      ["systems", "ideas"] + Guide.comparisons.map(\.name) + Guide.systems.map(\.family))
  ) { arguments throws(EngineError) in

    let table: GuideViewModel.Table
    switch arguments.words.first {
    case nil: table = .uses
    case "systems": table = .systems
    case "ideas": table = .ideas
    case let name?:
      if let index = Guide.comparisons.firstIndex(where: { $0.name == name }) {
        table = .comparison(index)
        break
      }
      let family = arguments.workbench.families.canonicalName(of: name) ?? name
      guard Guide.systems.contains(where: { $0.family == family }) else {
        throw arguments.usageError()
      }
      table = .system(family: family)
    }
    let families = arguments.workbench.families.map(\.name)
    return Action(effect: .display, needs: .noEngine) { _ in
      .view(name: "guide", GuideViewModel(table: table, families: families))
    }

  }
}
