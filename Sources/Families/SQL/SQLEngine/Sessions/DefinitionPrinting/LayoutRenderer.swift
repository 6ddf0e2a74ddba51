import SQLSyntax

/// Turns a ``Layout`` into text, with PostgreSQL 15's indentation and line breaks.
struct LayoutRenderer {
  enum Wrapping: Equatable {
    case oneLine
    /// List items share a line up to this width. A negative width never breaks a list.
    case column(Int)
  }

  /// Beyond this depth, indentation grows more slowly and eventually wraps around to the left
  /// margin.
  private static let indentMax = 40
  private static let space = UInt8(ascii: " ")
  private static let newline = UInt8(ascii: "\n")

  private let session: SQLSession
  private let wrapping: Wrapping
  private var text: [UInt8] = []
  private var indent = 0
  /// For each open query: the indentation around it and the names of its tables.
  private var queries: [(indent: Int, names: Set<String>)] = []
  /// For each open list item: the text before it.
  private var outerTexts: [[UInt8]] = []
  private var wasMultiline: [Int: Bool] = [:]

  static func text(of layout: Layout, _ session: SQLSession, _ wrapping: Wrapping) -> String {
    var renderer = LayoutRenderer(session: session, wrapping: wrapping)
    for piece in layout.pieces { renderer.write(piece) }
    return String(decoding: renderer.text, as: UTF8.self)
  }

  private init(session: SQLSession, wrapping: Wrapping) {
    self.session = session
    self.wrapping = wrapping
  }

  private mutating func write(_ piece: Layout.Piece) {
    switch piece {
    case .text(let words): text += words.utf8
    case .lookup(let name): text += name().utf8
    case .line(let before, let after, let plus): startLine(before: before, after: after, plus: plus)
    case .indent(let change): indent += change
    case .beginQuery(let entries): beginQuery(entries)
    case .endQuery: indent = queries.popLast()?.indent ?? 0
    case .beginItem:
      outerTexts.append(text)
      text = []
    case .endItem(let isFirst, let isOutput): endItem(isFirst: isFirst, isOutput: isOutput)
    case .name(let entry): text += Deparser.quoted(entry.printedName).utf8
    case .qualifier(let entry):
      guard !entry.printedName.isEmpty, !entry.isImplied || queries.count > 1 else { return }
      text += (Deparser.quoted(entry.printedName) + ".").utf8
    case .column(let column): text += Deparser.quoted(column.name).utf8
    case .label(let name, let column):
      if name != column.name { text += (" AS " + Deparser.quoted(name)).utf8 }
    case .space(let isIndented): if isIndented != (wrapping == .oneLine) { text.append(Self.space) }
    case .targetAlias(let entry):
      if entry.printedName != entry.baseName { text += (" AS" + entry.aliasText(session)).utf8 }
    case .alias(let entry): text += entry.aliasText(session).utf8
    case .constant(let constant, let label): text += constant.text(label, session).utf8
    }
  }

  /// Names the query's tables. A name used by this or an enclosing query gets a suffix, as in
  /// `t_1`.
  private mutating func beginQuery(_ entries: [FromEntry]) {
    var names = queries.last?.names ?? []
    for entry in entries { entry.resetNames(session.catalog) }
    FromEntry.nameColumns(of: entries)
    for entry in entries where !entry.preferredName.isEmpty {
      entry.printedName = FromEntry.unique(entry.preferredName, among: &names)
    }
    queries.append((indent, names))
  }

  private mutating func endItem(isFirst: Bool, isOutput: Bool) {
    let item = text
    text = outerTexts.popLast() ?? []
    let wrapColumn = if case .column(let width) = wrapping { width } else { -1 }
    if wrapColumn >= 0, item.first == Self.newline {
      trimSpaces()
    } else if wrapColumn >= 0, !isFirst {
      let used = text.count - (text.lastIndex(of: Self.newline).map { $0 + 1 } ?? 0)
      if used + item.count > wrapColumn || isOutput && wasMultiline[outerTexts.count] == true {
        startLine(before: -Layout.clauseIndent, after: Layout.clauseIndent, plus: Layout.itemIndent)
      }
    }
    wasMultiline[outerTexts.count] = item.dropFirst().contains(Self.newline)
    text += item
  }

  private mutating func startLine(before: Int, after: Int, plus: Int) {
    guard wrapping != .oneLine else { return }
    indent += before
    trimSpaces()
    let width =
      indent < Self.indentMax
      ? max(indent, 0) : (Self.indentMax + (indent - Self.indentMax) / 4) % Self.indentMax
    text.append(Self.newline)
    text += repeatElement(Self.space, count: width + plus)
    indent = max(indent + after, 0)
  }

  private mutating func trimSpaces() {
    while text.last == Self.space { text.removeLast() }
  }
}
