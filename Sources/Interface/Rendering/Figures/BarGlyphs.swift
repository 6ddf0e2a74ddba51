import EngineAPI

/// The characters used to draw bars.
///
///     ▕████████████▒▒▒▒▒·······▏      [############=====.......]
///      filled      second empty
struct BarGlyphs {
  let filled: String
  let second: String
  let empty: String
  let open: String
  let close: String

  init(usesASCII: Bool) {
    filled = usesASCII ? "#" : "█"
    second = usesASCII ? "=" : "▒"
    empty = usesASCII ? "." : "·"
    open = usesASCII ? "[" : "▕"
    close = usesASCII ? "]" : "▏"
  }

  /// Draws a bar, including its end caps.
  ///
  /// A fraction above 0 fills at least one cell, and a fraction below 1 leaves at least one empty.
  /// - Parameter secondFraction: the share of the filled length drawn with the `second` glyph.
  /// - Parameter columns: the width between the end caps.
  func bar(fraction: Double, secondFraction: Double, columns: Int, _ role: Figure.Role = .plain)
    -> StyledLine
  {
    let used = Self.cells(fraction, of: columns)
    let seconds = used == 0 ? 0 : min(used, Self.cells(secondFraction, of: used))
    var line = StyledLine(open, .dim)
    line.append(String(repeating: filled, count: used - seconds), role)
    line.append(String(repeating: second, count: seconds), role == .good ? .warning : role)
    line.append(String(repeating: empty, count: columns - used) + close, .dim)
    return line
  }

  private static func cells(_ fraction: Double, of count: Int) -> Int {
    guard fraction > 0, count > 0 else { return 0 }
    guard fraction < 1 else { return count }
    return min(max(1, Int(fraction * Double(count) + 0.5)), max(1, count - 1))
  }
}
