/// The text of a definition before its lines are indented and its tables are named.
///
/// Both depend on what surrounds the text, and names also depend on the catalog and the search
/// path, so ``LayoutRenderer`` decides them at the end. A layout is written as a string literal
/// that interpolates strings and other layouts.
struct Layout {
  enum Piece {
    case text(String)
    /// The name of a catalog object, which is looked up when the layout is rendered.
    case lookup(() -> String)
    /// Starts a line. `before` and `after` change the indentation from here on, and `plus` indents
    /// only this line.
    case line(before: Int, after: Int, plus: Int)
    case indent(Int)
    /// A space that appears only in indented text, or only in single-line text.
    case space(isIndented: Bool)
    /// Starts a query: assigns unique names to its tables and saves the indentation.
    case beginQuery([FromEntry])
    case endQuery
    /// An item of a SELECT or FROM list, which moves to a new line if it is too long.
    case beginItem
    case endItem(isFirst: Bool, isOutput: Bool)
    case name(FromEntry)
    /// The `table.` qualifier before a column, if it is needed.
    case qualifier(FromEntry)
    case column(FromEntry.Column)
    /// ` AS name` after an output column.
    case label(String, unlessNameOf: FromEntry.Column)
    /// The alias and column aliases after a table in FROM, if they are needed.
    case alias(FromEntry)
    /// The alias of an INSERT's target table, if it is needed.
    case targetAlias(FromEntry)
    case constant(TypedConstant, TypedConstant.Label)
  }

  static let clauseIndent = 8
  static let itemIndent = 4

  private(set) var pieces: [Piece] = []

  init(_ pieces: Piece...) { self.pieces = pieces }

  init(joining parts: [Layout], separator: String = ", ") {
    for (index, part) in parts.enumerated() {
      if index > 0 { pieces.append(.text(separator)) }
      pieces += part.pieces
    }
  }

  static func line(before: Int = 0, after: Int = 0, plus: Int = 0) -> Layout {
    Layout(.line(before: before, after: after, plus: plus))
  }

  /// A line break, which becomes a space in single-line text.
  static func lineOrSpace(before: Int = 0) -> Layout {
    Layout(.space(isIndented: false), .line(before: before, after: 0, plus: 0))
  }

  /// The first keyword of a statement, whose clauses are indented.
  static func statement(_ keyword: String) -> Layout {
    Layout(.indent(clauseIndent), .space(isIndented: true), .text(keyword))
  }

  var isEmpty: Bool { pieces.allSatisfy { if case .text("") = $0 { true } else { false } } }

  var withoutQualifiers: Layout {
    var result = self
    result.pieces.removeAll { if case .qualifier = $0 { true } else { false } }
    return result
  }

  /// The start of a clause, which is outdented from the query's body.
  static func clause(_ keyword: String, plus: Int) -> Layout {
    Layout(.line(before: -clauseIndent, after: clauseIndent, plus: plus), .text(keyword))
  }

  /// A comma-separated SELECT or FROM list.
  static func items(_ items: [Layout], areOutputs: Bool) -> Layout {
    Layout(
      joining: items.enumerated().map { index, item in
        let end = Layout(.endItem(isFirst: index == 0, isOutput: areOutputs))
        return "\(Layout(.beginItem))\(item)\(end)"
      })
  }

  static func += (layout: inout Layout, other: Layout) { layout.pieces += other.pieces }
}

extension Layout: ExpressibleByStringInterpolation {
  struct StringInterpolation: StringInterpolationProtocol {
    var pieces: [Piece] = []

    init(literalCapacity: Int, interpolationCount: Int) {}

    mutating func appendLiteral(_ text: String) { appendInterpolation(text) }

    mutating func appendInterpolation(_ text: String) {
      if !text.isEmpty { pieces.append(.text(text)) }
    }

    mutating func appendInterpolation(_ layout: Layout) { pieces += layout.pieces }

    mutating func appendInterpolation(list: [Layout]) { pieces += Layout(joining: list).pieces }
  }

  init(stringLiteral text: String) { pieces = [.text(text)] }

  init(stringInterpolation: StringInterpolation) { pieces = stringInterpolation.pieces }
}
