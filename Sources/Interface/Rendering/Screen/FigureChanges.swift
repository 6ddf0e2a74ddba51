import EngineAPI

/// Finds the changes in a view whose engine does not report them, such as a table of nodes.
enum FigureChanges {
  /// A mark for each line of `new`.
  ///
  /// Table rows are compared by their cells, and the lines of a figure without a table by their
  /// words, so a column that has grown wider marks nothing.
  /// - Parameter addedCount: how many rows the tables have gained, including omitted ones. If
  ///   more rows than that are unfamiliar, some have only scrolled into view, so none is marked.
  static func marks(from old: [StyledLine], to new: [StyledLine], addedCount: Int) -> [ItemMark?] {
    func content(_ line: StyledLine) -> [String] {
      line.row?.cells ?? line.plain.split { " ┄─".contains($0) }.map(String.init)
    }
    // With other columns, every row would differ.
    guard
      Set(old.compactMap(\.row?.headings)).isSuperset(of: new.compactMap(\.row?.headings).prefix(1))
        || !old.contains(where: { $0.row != nil })
    else { return new.map { _ in nil } }
    let known = Set(old.map(content) + [[]])
    let names = Set(old.compactMap { $0.row?.cells.first })
    let hasTable = new.contains { $0.row != nil }
    let marks = new.map { line -> ItemMark? in
      guard line.row != nil || !hasTable, !known.contains(content(line)) else { return nil }
      return line.row?.cells.first.map(names.contains) == false ? .added : .changed
    }
    // If most lines of a figure without a table changed, marks would be noise.
    guard hasTable || marks.count(where: { $0 != nil }) * 2 <= marks.count else {
      return new.map { _ in nil }
    }
    return marks.count { $0 == .added } <= addedCount
      ? marks : marks.map { $0 == .added ? nil : $0 }
  }
}

extension Figure {
  /// The figure with each of its tables changed.
  func changingTables(_ change: (inout FigureTable) -> Void) -> Figure {
    switch self {
    case .table(var table):
      change(&table)
      return .table(table)
    case .stack(let parts): return .stack(parts.map { $0.changingTables(change) })
    case .beside(let parts): return .beside(parts.map { $0.changingTables(change) })
    case .columns(let parts): return .columns(parts.map { $0.changingTables(change) })
    default: return self
    }
  }

  /// The rows of all tables, including omitted ones.
  var rowCount: Int {
    var count = 0
    _ = changingTables { count += $0.rows.count { !$0.isDivider } + $0.omittedCount }
    return count
  }
}
