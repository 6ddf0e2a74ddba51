/// Columns of equal width under headings, and titled sections that run across all of them.
///
///      n1 ● replica 3  │ n3 ● replica 1
///     ┄ memtable ┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄
///     + 1 qty=9        │+ 1 qty=9
public struct FigureGrid: Equatable, Sendable {
  /// One line of a cell. It is shortened if it does not fit.
  public struct Line: Equatable, Sendable {
    public var text: FigureText
    /// Drawn in the column's margin.
    public var mark: ItemMark?
    /// Texts for narrower columns, the longest first, where a cut would mislead.
    public var shorter: [FigureText] = []

    public init(_ text: FigureText, mark: ItemMark? = nil) {
      self.text = text
      self.mark = mark
    }
  }

  /// A cell for each column.
  public struct Section: Equatable, Sendable {
    public var title: String
    public var cells: [[Line]]
    /// The section has at least this many lines, so that the sections below it stay still.
    public var lineCountMin: Int

    public init(_ title: String, cells: [[Line]], lineCountMin: Int = 1) {
      self.title = title
      self.cells = cells
      self.lineCountMin = lineCountMin
    }
  }

  public var headings: [Line]
  /// For each column, the argument that a key binding receives when it is selected.
  public var items: [String]
  public var sections: [Section]

  public init(headings: [Line], items: [String], sections: [Section]) {
    assert(items.count == headings.count && sections.allSatisfy { $0.cells.count == items.count })
    self.headings = headings
    self.items = items
    self.sections = sections
  }
}
