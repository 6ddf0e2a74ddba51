import EngineAPI

/// One row of a grid, with each whole value beside its column's name. JSON is indented.
struct OpenedRow {
  var top: Int = 0
  private var lines: [StyledLine] = []
  private var columns: Int = 0

  /// - Returns: the number of lines below the area.
  mutating func draw(_ row: Int, of table: ResultTable, in area: Area, on canvas: inout Canvas)
    -> Int
  {
    if columns != area.columns {
      (columns, lines) = (area.columns, Self.lines(of: row, table, columns: area.columns))
    }
    top = max(0, min(top, lines.count - area.rows))
    for (offset, line) in lines.dropFirst(top).prefix(area.rows).enumerated() {
      canvas.put(
        canvas.cells(of: line), row: area.top + offset, column: area.left, countMax: area.columns)
    }
    return max(0, lines.count - top - area.rows)
  }

  private static func lines(of row: Int, _ table: ResultTable, columns: Int) -> [StyledLine] {
    let names: [StyledLine] = table.columns.map { StyledLine(VisibleText.line($0.name), .accent) }
    let indent: Int = min(columns / 3, names.map(\.columns).max() ?? 0) + 2
    return names.indices.flatMap { column -> [StyledLine] in
      let labels: [StyledLine] = names[column].wrapped(to: max(1, indent - 2))
      let values: [StyledLine] = lines(of: table.cell(row, column)).flatMap {
        $0.wrapped(to: max(1, columns - indent))
      }
      return (0..<max(labels.count, values.count)).map { index in
        var line: StyledLine = index < labels.count ? labels[index] : StyledLine()
        line.pad(toColumns: indent)
        if index < values.count { line.append(values[index]) }
        return line
      }
    }
  }

  private static func lines(of cell: ArraySlice<UInt8>?) -> [StyledLine] {
    guard var bytes = cell else { return [StyledLine("NULL", .dim)] }
    if bytes.first == UInt8(ascii: "{") || bytes.first == UInt8(ascii: "["),
      let json = try? JSON(parsing: Array(bytes))
    {
      bytes = ArraySlice(PrettyJSON(palette: .none).text(of: json).utf8)
    }
    return VisibleText.lines(bytes).map { StyledLine($0) }
  }
}
