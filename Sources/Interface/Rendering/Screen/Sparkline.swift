import EngineAPI

/// The recent values of one quantity, as a row at the top of a pane.
///
///     dead rows  ▁▂▃▄▅▆▇█▁▂▃▄▅▆▇█▁▂▃▄      112
public struct Sparkline: Equatable, Sendable {
  private static let valueColumns = 11

  public var label: String
  /// Oldest first; nil where the value is unknown.
  public var values: [Int?]
  /// The newest value with its unit.
  public var text: String

  public init(_ label: String, values: [Int?], text: String) {
    (self.label, self.values, self.text) = (label, values, text)
  }

  /// Draws the newest values that fit, scaled from zero to the largest of them.
  func line(columns: Int, labelColumns: Int, usesASCII: Bool) -> FigureText {
    func spaces(_ count: Int) -> String { String(repeating: " ", count: max(0, count)) }
    let bars = (usesASCII ? "_.-:=+*#" : "▁▂▃▄▅▆▇█").map(String.init)
    let room = max(0, columns - labelColumns - 2 - max(Self.valueColumns, text.count + 1))
    let shown = values.suffix(room).drop { $0 == nil }
    let peak = Double(max(1, shown.compactMap { $0 }.max() ?? 0))
    var line = FigureText(label + spaces(labelColumns + 2 - label.count), .dim)
    for value in shown {
      guard let value, value > 0 else {
        line.append(value == nil ? " " : "·", .dim)
        continue
      }
      line.append(bars[Int((Double(value) / peak * 8).rounded(.up)) - 1], .accent)
    }
    line.append(" " + text)
    return line
  }
}
