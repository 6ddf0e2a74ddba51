import EngineAPI

/// The data of all families as a tree, with a cursor and a filter.
public final class CatalogTree {
  /// A visible node.
  public struct Line {
    /// The names from the family down to this entry.
    public var path: [String]
    public var entry: DataEntry
    var isExpanded: Bool

    var isBranch: Bool { path.count == 1 || !entry.children.isEmpty }
  }

  /// One for each family.
  public var roots: [DataEntry] = [] { didSet { rebuild() } }
  /// Only the entries whose name contains this text are listed, under their parents.
  public var filter: String = "" {
    didSet {
      guard filter != oldValue else { return }
      rebuild()
      let wanted = TextFilter(filter)
      if !filter.isEmpty { cursor = lines.firstIndex { wanted.matches($0.entry.name) } ?? 0 }
    }
  }
  /// The user's choices. By default, the families that have data are expanded.
  private var expansions: [[String]: Bool] = [:]
  private var lines: [Line] = []
  private var cursor: Int = 0
  private var top: Int = 0
  private var drawn = Area(rows: 1, columns: 1)

  public init() {}

  public var selection: Line? { cursor < lines.count ? lines[cursor] : nil }

  /// Whether the user has expanded a family.
  public func isExpanded(_ family: String) -> Bool { expansions[[family]] == true }

  /// Moves the cursor to a family's first entry, or else to the family.
  public func select(family: String) {
    cursor = lines.indices.filter { lines[$0].path[0] == family }.prefix(2).last ?? 0
  }

  private func rebuild() {
    let selected: [String]? = selection?.path
    let wanted: TextFilter? = filter.isEmpty ? nil : TextFilter(filter)
    lines = roots.flatMap { lines(of: $0, under: [], wanted) }
    cursor = lines.firstIndex { $0.path == selected } ?? 0
  }

  private func lines(of entry: DataEntry, under parent: [String], _ filter: TextFilter?) -> [Line] {
    let path: [String] = parent + [entry.name]
    let wanted: TextFilter? = filter?.matches(entry.name) == true ? nil : filter
    let isExpanded: Bool =
      wanted != nil || expansions[path] ?? (parent.isEmpty && !entry.children.isEmpty)
    let below: [Line] =
      isExpanded ? entry.children.flatMap { lines(of: $0, under: path, wanted) } : []
    if wanted != nil, below.isEmpty { return [] }
    return [Line(path: path, entry: entry, isExpanded: isExpanded)] + below
  }

  /// Moves, expands or collapses.
  /// - Returns: false if the key means nothing here.
  public func respond(to key: ScreenKey) -> Bool {
    switch key {
    case .up, .down: cursor += key == .up ? -1 : 1
    case .pageUp, .pageDown: cursor += key == .pageUp ? -drawn.rows : drawn.rows
    case .wheel(_, _, let count): cursor += count
    case .home, .end: cursor = key == .home ? 0 : lines.count
    case .click(let row, _): cursor = top + row - drawn.top
    case .left, .right, .enter, .character(" "):
      guard let line = selection else { break }
      if key == .left, !line.isExpanded {
        cursor = lines[..<cursor].lastIndex { $0.path.count < line.path.count } ?? cursor
      } else if line.isBranch {
        expansions[line.path] = key == .right || !line.isExpanded
        rebuild()
      }
    case .escape, .backspace:
      guard !filter.isEmpty else { return false }
      filter = ""
    default: return false
    }
    cursor = max(0, min(cursor, lines.count - 1))
    return true
  }

  /// Draws the lines around the cursor.
  public func draw(in box: Area, on canvas: inout Canvas, isFocused: Bool) {
    drawn = box.inner
    top = max(0, cursor - drawn.rows + 1, min(top, cursor, lines.count - drawn.rows))
    let below: Int = lines.count - top - drawn.rows
    let footer: String = !filter.isEmpty ? "filter: \(filter)" : below > 0 ? "↓ \(below) more" : ""
    canvas.box(box, title: FigureText("catalog", .accent), footer: footer, isFocused: isFocused)
    for (offset, line) in lines.dropFirst(top).prefix(drawn.rows).enumerated() {
      let row: Area = drawn.split(rows: offset).1
      var name = FigureText(String(repeating: " ", count: line.path.count - 1))
      name.append(!line.isBranch ? "  " : line.isExpanded ? "▼ " : "▸ ", .dim)
      name.append(line.entry.name, line.path.count == 1 ? .accent : .plain)
      let detail = FigureText(
        line.entry.count.map { ProgressLine.grouped($0) } ?? line.entry.detail, .dim)
      let width: Int = min(
        StyledLine(detail).columns, max(9, row.columns - StyledLine(name).columns - 1))
      canvas.write(name, in: row.split(columns: row.columns - width - 1).0)
      canvas.write(detail, in: row.split(columns: row.columns - width).1)
      if isFocused, top + offset == cursor {
        canvas.restyle(row: row.top, columns: row.left..<row.right) {
          $0 = Cell.Style(isInverse: true)
        }
      }
    }
  }
}
