import EngineAPI

/// A table cell as lines of text, with control characters escaped.
struct TableCell {
  var lines: [String]
  /// The width of the widest line.
  var columns: Int
  var role: Figure.Role

  /// NULL is dimmed, and on a terminal the empty string is shown as `''` to distinguish the two.
  init(_ bytes: ArraySlice<UInt8>?, _ presentation: Presentation) {
    role = .plain
    switch bytes {
    case nil:
      lines = [presentation.nullText]
      role = .dim
    case .some(let bytes) where bytes.isEmpty && presentation.isTerminal:
      lines = ["''"]
      role = .dim
    case .some(let bytes): lines = VisibleText.lines(bytes)
    }
    columns = lines.reduce(0) { max($0, TextWidth.columns(of: $1)) }
  }
}
