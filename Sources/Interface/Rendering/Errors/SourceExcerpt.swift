import EngineAPI

/// An excerpt of a statement for display: one source line with a marked span.
///
/// Tabs and control characters are replaced first, so that the measured columns match the screen.
struct SourceExcerpt {
  /// The line number, starting at 1.
  let lineNumber: Int
  let lineCount: Int
  /// The text of the line before, inside and after the span.
  private let before: String
  private let marked: String
  private let after: String

  /// - Returns: nil if the span is outside the statement. A span may start at the statement's end.
  init?(of span: SourceSpan, in statement: String) {
    let text = Array(statement.utf8)
    guard span.start >= 0, span.start <= text.count, span.end >= span.start else { return nil }
    let newline = UInt8(ascii: "\n")
    var start = Self.boundary(text, before: span.start)
    // If only whitespace follows, point just past the last non-blank character.
    var stop = max(span.end, start)
    if text[start...].allSatisfy(Self.isBlank) {
      while start > 0, Self.isBlank(text[start - 1]) { start -= 1 }
      stop = start
    }
    let lineStart = text[..<start].lastIndex(of: newline).map { $0 + 1 } ?? 0
    var lineEnd = text[start...].firstIndex(of: newline) ?? text.count
    var end = min(stop, lineEnd)
    while end < lineEnd, Self.isContinuation(text[end]) { end += 1 }
    while lineEnd > end, Self.isBlank(text[lineEnd - 1]) { lineEnd -= 1 }
    lineNumber = 1 + text[..<lineStart].count { $0 == newline }
    lineCount = 1 + text.count { $0 == newline }
    before = Self.displayText(text[lineStart..<start])
    marked = Self.displayText(text[start..<end])
    after = Self.displayText(text[end..<lineEnd])
  }

  /// A line truncated to fit the screen, and the span's position in it.
  struct Clip: Equatable {
    var line: String
    /// The screen column at which the span starts.
    var spanStart: Int
    /// The span's width, at least 1: an empty span is shown as one caret.
    var spanColumns: Int
  }

  /// Truncates the line to `width` around the span's start, marking each cut with an ellipsis.
  func clipped(toColumns width: Int, ellipsis: String) -> Clip {
    let beforeColumns = TextWidth.columns(of: before)
    let spanColumns = max(1, TextWidth.columns(of: marked))
    let whole = before + marked + after
    guard max(TextWidth.columns(of: whole), beforeColumns + spanColumns) > width else {
      return Clip(line: whole, spanStart: beforeColumns, spanColumns: spanColumns)
    }
    // The text before the span gets a third of the width, or more if the rest is short.
    let restColumns = spanColumns + TextWidth.columns(of: after)
    let beforeRoom = max(width / 3, width - restColumns)
    var head = before
    if beforeColumns > beforeRoom {
      head = ellipsis + Self.suffix(of: before, columns: beforeRoom - 1)
    }
    let start = TextWidth.columns(of: head)
    let line = TextWidth.fitting(head + marked + after, columns: width, ellipsis: ellipsis)
    return Clip(line: line, spanStart: start, spanColumns: min(spanColumns, width - start))
  }

  private static func isBlank(_ byte: UInt8) -> Bool {
    byte == 0x20 || byte == 0x0A || byte == 0x09 || byte == 0x0D
  }

  /// Whether a byte is a UTF-8 continuation byte.
  private static func isContinuation(_ byte: UInt8) -> Bool { byte & 0xC0 == 0x80 }

  /// The offset of the first byte of the character that contains `offset`.
  private static func boundary(_ text: [UInt8], before offset: Int) -> Int {
    var start = offset
    while start > 0, start < text.count, isContinuation(text[start]) { start -= 1 }
    return start
  }

  private static func displayText(_ bytes: ArraySlice<UInt8>) -> String {
    // A tab becomes one space, so the caret lines up regardless of the terminal's tab stops.
    VisibleText.line(ArraySlice(bytes.map { $0 == 0x09 ? 0x20 : $0 }))
  }

  private static func suffix(of text: String, columns: Int) -> String {
    var kept: [Character] = []
    var used = 0
    for character in text.reversed() {
      used += TextWidth.columns(of: character)
      if used > columns { break }
      kept.append(character)
    }
    return String(kept.reversed())
  }
}
