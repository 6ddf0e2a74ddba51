import EngineAPI

/// Moves the part of a row that changed or matched to the start of its cell.
///
///     status: 'open' → 'escalated' · { _id: ObjectId('65a5…4c18'), account: …
extension ItemList.Row {
  /// A cell up to this length is visible as a whole in any pane.
  private static let visibleLengthMax: Int = 24
  private static let changeCountMax: Int = 4

  /// Puts a text before a cell.
  /// - Parameter column: nil for the cell of the whole value.
  public mutating func lead(with text: FigureText, column: Int? = nil) {
    guard let column = column ?? whole?.column, column < content.texts.count else { return }
    summary = CellSummary(column: column, "\(text) \("·", .dim) \(content.texts[column])")
  }

  /// Highlights the first match in the cells.
  mutating func showMatch(of filter: TextFilter) {
    for (column, cell) in content.cells.enumerated() {
      let bytes = ArraySlice(cell.utf8)
      guard let range = filter.range(in: bytes) else { continue }
      let isVisible: Bool = range.upperBound <= Self.visibleLengthMax || range.lowerBound < 10
      guard let text = filter.highlighting(bytes, columns: isVisible ? bytes.count + 1 : 0) else {
        return
      }
      if isVisible {
        summary = CellSummary(column: column, text)
      } else {
        lead(with: text, column: column)
      }
      return
    }
  }

  /// - Parameter old: the fields before the last statement, if it changed the item in place.
  mutating func showChanges(from old: [ItemField]?) {
    guard let whole, whole.column < content.texts.count,
      content.texts[whole.column].plain.count > Self.visibleLengthMax,
      let other = old ?? whole.otherVersion()
    else { return }
    let fields: [ItemField] = whole.fields()
    let (before, after) = (Set(other), Set(fields))
    let added: [ItemField] = fields.filter { !before.contains($0) }
    var removed: [ItemField] = other.filter { !after.contains($0) }
    var changes: [FigureText] = []
    for field in added.prefix(Self.changeCountMax) {
      let index: Int? = removed.firstIndex { $0.name == field.name }
      let previous: String? = index.map { removed.remove(at: $0).value }
      var text = FigureText(field.name.isEmpty ? "" : field.name + ": ")
      if let previous, old != nil {
        text.append(Self.excerpt(of: previous, unlike: field.value, lengthMax: 14) + " → ", .dim)
      }
      text.append(Self.excerpt(of: field.value, unlike: previous ?? "", lengthMax: 40), .accent)
      changes.append(previous == nil ? "\("+", .good)\(text)" : text)
    }
    let room: Int = Self.changeCountMax - changes.count
    changes += removed.prefix(room).map {
      FigureText("-" + Self.excerpt(of: $0.text, unlike: "", lengthMax: 40), .bad)
    }
    if added.count > Self.changeCountMax || removed.count > room { changes.append("…") }
    if !changes.isEmpty { lead(with: FigureText(joining: changes, separator: ", ")) }
  }

  /// A long text from just before its first difference to another.
  private static func excerpt(of text: String, unlike other: String, lengthMax: Int) -> String {
    if text.dropFirst(lengthMax).isEmpty { return text }
    let commonCount: Int = zip(text, other).lazy.prefix { $0 == $1 }.count { _ in true }
    let rest: Substring = text.dropFirst(commonCount > 8 ? commonCount - 4 : 0)
    let start: String = commonCount > 8 ? "…" : ""
    return start + String(rest.prefix(lengthMax)) + (rest.dropFirst(lengthMax).isEmpty ? "" : "…")
  }
}
