import EngineAPI

/// A large paste that is displayed as a one-line label: `▣ pasted 62 lines, 1.1 KB`.
///
/// The full text stays in the buffer, so Enter runs it and the history stores all of it.
struct Fold: Equatable, Sendable {
  /// A paste with more lines than this is folded.
  static let lineCountMax = 40
  /// A paste with more bytes than this is folded.
  static let sizeBytesMax = 16 << 10

  /// The range of the hidden text, in code points.
  private(set) var range: Range<Int>
  private let hidden: [Unicode.Scalar]
  private let lineCount: Int

  /// Hides the text that has just been inserted before the cursor.
  /// - Returns: nil for a paste that is small enough to be shown.
  init?(pasted text: String, in buffer: EditBuffer) {
    lineCount = text.utf8.reduce(1) { $0 + ($1 == 0x0A ? 1 : 0) } - (text.hasSuffix("\n") ? 1 : 0)
    guard lineCount > Self.lineCountMax || text.utf8.count > Self.sizeBytesMax else { return nil }
    hidden = Array(text.unicodeScalars)
    range = (buffer.cursor - hidden.count)..<buffer.cursor
  }

  /// The label that is displayed instead of the hidden text.
  var label: String {
    let size = EditBuffer.utf8Count(hidden[...])
    let lines = counted(lineCount, "line")
    return "▣ pasted \(lines), \(Self.sizeText(size))"
  }

  /// Adjusts the fold for an edit elsewhere in the text, and keeps the cursor outside the hidden
  /// text.
  /// - Parameters:
  ///   - old: the buffer before the command.
  ///   - new: the buffer after the command. A cursor inside the hidden text is moved to its edge.
  /// - Returns: nil when the hidden text itself was changed, so that it must be shown.
  func adjusted(from old: EditBuffer, to new: inout EditBuffer) -> Fold? {
    var fold = self
    let growth = new.scalars.count - old.scalars.count
    if !fold.matches(new, at: range.lowerBound) {
      guard fold.matches(new, at: range.lowerBound + growth) else { return nil }
      fold.range = (range.lowerBound + growth)..<(range.upperBound + growth)
    }
    if fold.range.lowerBound < new.cursor, new.cursor < fold.range.upperBound {
      let isLeaving = old.cursor >= range.upperBound
      new.cursor = isLeaving ? fold.range.lowerBound : fold.range.upperBound
    }
    return fold
  }

  private func matches(_ buffer: EditBuffer, at start: Int) -> Bool {
    guard start >= 0, start + hidden.count <= buffer.scalars.count else { return false }
    return buffer.scalars[start..<(start + hidden.count)].elementsEqual(hidden)
  }

  /// Formats a size as `812 bytes`, `1.1 KB` or `3.0 MB`.
  static func sizeText(_ size: Int) -> String {
    if size < 1024 { return counted(size, "byte") }
    let (unit, name) = size < 1 << 20 ? (1 << 10, "KB") : (1 << 20, "MB")
    let tenths = (size * 10 + unit / 2) / unit
    return "\(tenths / 10).\(tenths % 10) \(name)"
  }
}
