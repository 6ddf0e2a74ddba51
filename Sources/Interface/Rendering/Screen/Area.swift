/// A rectangle of cells. Rows and columns count from 0.
public struct Area: Equatable, Sendable {
  public var top: Int
  public var left: Int
  public var rows: Int
  public var columns: Int

  public init(top: Int = 0, left: Int = 0, rows: Int, columns: Int) {
    (self.top, self.left, self.rows, self.columns) = (top, left, max(0, rows), max(0, columns))
  }

  /// The first row below the area.
  public var bottom: Int { top + rows }
  /// The first column to the right of the area.
  public var right: Int { left + columns }

  /// The text area of a box: inside the border, with a margin of one column on each side.
  public var inner: Area {
    Area(top: top + 1, left: left + 2, rows: rows - 2, columns: columns - 4)
  }

  /// Whether a cell is inside.
  public func contains(row: Int, column: Int) -> Bool {
    (top..<bottom).contains(row) && (left..<right).contains(column)
  }

  /// The first `count` rows, and the rest.
  public func split(rows count: Int) -> (Area, Area) {
    let count = min(rows, max(0, count))
    return (
      Area(top: top, left: left, rows: count, columns: columns),
      Area(top: top + count, left: left, rows: rows - count, columns: columns)
    )
  }

  /// The first `count` columns, and the rest.
  public func split(columns count: Int) -> (Area, Area) {
    let count = min(columns, max(0, count))
    return (
      Area(top: top, left: left, rows: rows, columns: count),
      Area(top: top, left: left + count, rows: rows, columns: columns - count)
    )
  }

  /// `count` areas of nearly equal width, from left to right.
  public func divided(into count: Int) -> [Area] {
    (0..<count).map { index in
      let (start, end) = (index * columns / count, (index + 1) * columns / count)
      return Area(top: top, left: left + start, rows: rows, columns: end - start)
    }
  }
}
