import EngineAPI

/// The colors of an SVG picture, which a terminal would take from its own settings.
struct PictureTheme {
  let isLight: Bool

  private static let standardColors = [
    "#484f58", "#f47067", "#57ab5a", "#c69026", "#539bf5", "#b083f0", "#39c5cf", "#b1bac4",
    "#6e7681", "#ff7b72", "#7ee787", "#f2cc60", "#79c0ff", "#d2a8ff", "#56d4dd", "#ffffff",
  ]

  var background: String { isLight ? "#ffffff" : "#14171f" }
  private var foreground: String { isLight ? "#1f2328" : "#d8dee9" }

  /// The color of a cell's character.
  func color(_ style: Cell.Style) -> String {
    if style.isInverse { return background }
    return style.color.map(Self.color(at:))
      ?? (style.isFaint ? (isLight ? "#6e7781" : "#7a8394") : foreground)
  }

  /// A cell's background color; nil for the picture's background.
  func fill(_ style: Cell.Style) -> String? {
    if style.isInverse { return foreground }
    return style.background == nil ? nil : isLight ? "#e7edf5" : "#283144"
  }

  /// The color at a palette index. Indexes from 16 up use xterm's color cube and gray ramp.
  private static func color(at index: UInt8) -> String {
    guard index >= 16 else { return standardColors[Int(index)] }
    let cube = index - 16
    let levels =
      index >= 232
      ? Array(repeating: 8 + 10 * (index - 232), count: 3)
      : [cube / 36, cube / 6 % 6, cube % 6].map { $0 == 0 ? 0 : 55 + 40 * $0 }
    return "#" + levels.map { Hexadecimal.text(of: $0) }.joined()
  }
}
