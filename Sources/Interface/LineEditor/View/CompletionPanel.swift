import EngineAPI

/// Lays out the completion candidates below the statement.
enum CompletionPanel {
  /// - Parameters:
  ///   - width: the screen width, in cells.
  ///   - rowCountMax: the maximum number of rows, `>= 1`.
  /// - Returns: rows of at most `width` cells. If candidates are omitted, a last row reports that.
  static func rows(for list: CompletionList, width: Int, rowCountMax: Int) -> [[Layout.Span]] {
    let hasSummaries = list.candidates.contains { !$0.summary.isEmpty }
    let shown =
      hasSummaries && list.candidates.count <= rowCountMax
      ? describedRows(list.candidates, width: width)
      : columns(list.candidates, width: width, rowCountMax: rowCountMax)
    let left = list.candidates.count - shown.count
    guard left > 0 || list.isTruncated else { return shown.rows }
    let remark = left > 0 && !list.isTruncated ? "… \(left) more" : "… more"
    return shown.rows + [[Layout.Span(remark, .remark)]]
  }

  /// Lays out suggestions, with a mark at the selected one and a last row that names the keys.
  static func rows(suggesting choices: [CompletionList.Candidate], selected: Int?, width: Int)
    -> [[Layout.Span]]
  {
    let marked = choices.enumerated().map { index, choice in
      let text: String = (index == selected ? "> " : "  ") + choice.text
      return CompletionList.Candidate(
        truncated(text, to: min(30, width - 3)), summary: choice.summary)
    }
    var rows: [[Layout.Span]] = describedRows(marked, width: width - 1).rows
    if let selected, selected < rows.count {
      rows[selected][0] = Layout.Span(rows[selected][0].text, .match)
    }
    let keys: String =
      selected == nil
      ? "  Down choose   Enter show in full" : "  Up, Down choose   Enter put it on the prompt"
    return rows + [[Layout.Span(truncated(keys, to: width), .hint)]]
  }

  /// Lays out one candidate per row, with its summary.
  private static func describedRows(
    _ candidates: [CompletionList.Candidate], width: Int
  ) -> (rows: [[Layout.Span]], count: Int) {
    let nameCells = candidates.map { CharacterWidth.cells(of: $0.text) }.max() ?? 0
    let rows = candidates.map { candidate in
      let name = padded(candidate.text, to: nameCells + 2)
      let summary = truncated(candidate.summary, to: max(0, width - nameCells - 2))
      return [Layout.Span(name, .panel), Layout.Span(summary, .remark)]
    }
    return (rows, candidates.count)
  }

  /// Lays out the names in columns, in column-major order.
  private static func columns(
    _ candidates: [CompletionList.Candidate], width: Int, rowCountMax: Int
  ) -> (rows: [[Layout.Span]], count: Int) {
    let cells = (candidates.map { CharacterWidth.cells(of: $0.text) }.max() ?? 0) + 2
    let columnCount = max(1, (width + 2) / cells)
    let shown = candidates.prefix(columnCount * rowCountMax)
    let rowCount = (shown.count + columnCount - 1) / columnCount
    let rows = (0..<rowCount).map { row in
      let names = stride(from: row, to: shown.count, by: rowCount).map { shown[$0].text }
      let line = names.dropLast().map { padded($0, to: cells) }.joined() + (names.last ?? "")
      return [Layout.Span(line, .panel)]
    }
    return (rows, shown.count)
  }

  private static func padded(_ text: String, to cells: Int) -> String {
    text + String(repeating: " ", count: max(0, cells - CharacterWidth.cells(of: text)))
  }

  /// Truncates a text to `cells` cells, ending it with `…` if it was shortened.
  static func truncated(_ text: String, to cells: Int) -> String {
    guard CharacterWidth.cells(of: text) > cells else { return text }
    var kept = ""
    var used = 0
    for character in text {
      used += CharacterWidth.cells(of: character, atColumn: used)
      if used > cells - 1 { break }
      kept.append(character)
    }
    return cells > 0 ? kept + "…" : ""
  }
}
