import EngineAPI

extension NeighborhoodViewModel {
  func figure() -> Figure {
    // A table instead of a tree, so that keys can act on the selected node.
    let center = Self.row("\(centre + " ◉", .accent)", number: number, degree: degree)
    let table = FigureTable(
      [
        .init("node"), .init("id", alignsRight: true, isOptional: true, meaning: "the node's ID"),
        .init(
          "degree", alignsRight: true, isOptional: true,
          meaning: "the number of relationships of the node, in both directions"),
      ], rows: [center] + Self.rows(branches, omittedCount, of: number, indent: ""))
    let all = branches.flatMap(\.all)
    let shown =
      counted(1 + all.count { !$0.isKnown }, "node") + (options.type.map { " via :\($0)" } ?? "")
    return .panel(
      Figure.Panel(
        title: "graph", subject: "cypher:node \(number)",
        facts: ["depth \(options.depth)", shown] + (isCommitted ? [] : ["uncommitted changes"]),
        body: .stack([.table(table), .notes(notes)]), claim: claim, keys: keys))
  }

  private var notes: [FigureNote] {
    let entries =
      relationships.map { "rel \($0)" } + (degree > relationships.count ? ["…"] : [])
    let list = "node \(number) → [\(entries.joined(separator: ", "))]"
    return (path.map { [FigureNote("path", $0.text)] } ?? [])
      + [FigureNote("store", "\(list) \("(adjacency list)", .dim)")]
  }

  var keys: [Figure.Key] {
    let (view, selection) = ("\\view cypher.graph \(number) \(options.depth)", Figure.Key.selection)
    return [
      .init("e", "expand", "MATCH (n) WHERE id(n) = \(selection) RETURN n;"),
      .init("p", "path to", "\(view) to=\(selection)"),
      .init("f", "filter type", "\(view) type=", isDraft: true),
      .init("s", "store", "\\view cypher.store \(selection)"),
    ]
  }

  private static func row(_ text: FigureText, number: UInt32, degree: Int) -> FigureTable.Row {
    let isDense = degree >= denseDegree
    return FigureTable.Row(
      styled: [
        isDense ? "\(text) \("▲ dense", .warning)" : text, "\(number, .dim)",
        "\(degree, isDense ? .warning : .plain)",
      ], item: "\(number)")
  }

  private static func rows(
    _ branches: [Branch], _ omittedCount: Int, of parent: UInt32, indent: String
  ) -> [FigureTable.Row] {
    var rows: [FigureTable.Row] = []
    for (index, branch) in branches.enumerated() {
      let isLast = index == branches.count - 1 && omittedCount == 0
      var text = FigureText(indent + (isLast ? "└" : "├") + (branch.isOutgoing ? "─" : "◀─"), .dim)
      text.append(branch.type, .participant(branch.type))
      text.append(branch.property.map { " " + $0 } ?? "", .dim)
      text.append(branch.isOutgoing ? "─▶ " : "─ ", .dim)
      text.append(branch.node + (branch.isKnown ? " ↺" : ""), branch.isKnown ? .dim : .plain)
      var row = row(text, number: branch.number, degree: branch.degree)
      if branch.isKnown { row.explanation = "↺ marks a node that another row also shows." }
      rows.append(row)
      rows += Self.rows(
        branch.branches, branch.omittedCount, of: branch.number,
        indent: indent + (isLast ? "   " : "│  "))
    }
    guard omittedCount > 0 else { return rows }
    let more = "\(indent)└─ … \(omittedCount) more"
    return rows + [FigureTable.Row([more, "", ""], role: .dim, item: "\(parent)")]
  }
}
