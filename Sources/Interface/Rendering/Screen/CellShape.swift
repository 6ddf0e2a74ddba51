import EngineAPI

/// A box-drawing, block or Braille character as an SVG path.
struct CellShape {
  /// The size of a cell in pixels, for a font size of 14.
  static let width = 8.43
  static let height = 18.0

  private enum Paint {
    case stroke(width: Double, isDashed: Bool)
    case fill(opacity: Double)
    case dots
  }

  /// The directions in which a character has a line from its center: left, right, up, down.
  private static let arms: [Character: String] = [
    "─": "lr", "━": "lr", "┄": "lr", "│": "ud", "┊": "ud", "┌": "rd", "┐": "ld", "└": "ru",
    "┘": "lu", "├": "udr", "┤": "udl", "┬": "lrd", "┴": "lru", "┼": "lrud", "┣": "udr", "┫": "udl",
    "┃": "ud", "┏": "rd", "┓": "ld", "┗": "ru", "┛": "lu", "┯": "lrd", "┷": "lru",
  ]
  private static let shades: [Character: Double] = ["█": 1, "▓": 0.7, "▒": 0.42, "░": 0.2]
  private static let eighths: [Character] = Array("▁▂▃▄▅▆▇")

  let path: String
  private let paint: Paint

  /// Whether a run of this character can be drawn as a single shape.
  static func repeats(_ character: Character) -> Bool {
    "─━┄═".contains(character) || shades[character] != nil || eighths.contains(character)
  }

  /// - Returns: nil for a character that is drawn as text.
  init?(_ character: Character, row: Int, columns: Range<Int>) {
    guard !character.isASCII else { return nil }
    let left = Double(columns.lowerBound) * Self.width
    let right = Double(columns.upperBound) * Self.width
    let top = Double(row) * Self.height
    let (x, y, bottom) = ((left + right) / 2, top + Self.height / 2, top + Self.height)
    func point(_ x: Double, _ y: Double) -> String { "\(Self.number(x)) \(Self.number(y))" }
    var paint = Paint.stroke(
      width: "━┃┣┫┏┓┗┛┯┷".contains(character) ? 2.4 : 1.2, isDashed: "┄┊".contains(character))
    if let arms = Self.arms[character] {
      let across =
        "M\(point(arms.contains("l") ? left : x, y))H\(Self.number(arms.contains("r") ? right : x))"
      let down =
        "M\(point(x, arms.contains("u") ? top : y))V\(Self.number(arms.contains("d") ? bottom : y))"
      path = arms == "lr" ? across : arms == "ud" ? down : across + down
    } else if "╭╮╰╯".contains(character) {
      let side = "╭╰".contains(character) ? right : left
      let (end, turn) = "╭╮".contains(character) ? (bottom, y + 4) : (top, y - 4)
      path = "M\(point(side, y))Q\(point(x, y)) \(point(x, turn))V\(Self.number(end))"
    } else if character == "═" {
      path = [y - 1.6, y + 1.6].map { "M\(point(left, $0))H\(Self.number(right))" }.joined()
    } else if character == "▕" || character == "▏" {
      let edge = character == "▕" ? right - 1 : left + 1
      path = "M\(point(edge, top + 3))V\(Self.number(bottom - 3))"
    } else if character == "■" || character == "□" {
      let side = character == "■" ? 7.0 : 5.8
      let length = Self.number(side)
      path = "M\(point(x - side / 2, y - side / 2))h\(length)v\(length)h-\(length)z"
      if character == "■" { paint = .fill(opacity: 1) }
    } else if let opacity = Self.shades[character] {
      path = Self.rectangle(row: row, columns: columns, inset: 3)
      paint = .fill(opacity: opacity)
    } else if let index = Self.eighths.firstIndex(of: character) {
      let rise = Self.number((Self.height - 6) * Double(index + 1) / 8)
      path = "M\(point(left, bottom - 3))H\(Self.number(right))v-\(rise)H\(Self.number(left))z"
      paint = .fill(opacity: 1)
    } else if let code = character.unicodeScalars.first?.value, (0x2800...0x28FF).contains(code) {
      let dots = [(0, 0), (0, 1), (0, 2), (1, 0), (1, 1), (1, 2), (0, 3), (1, 3)]
      path = dots.indices.filter { code >> $0 & 1 == 1 }.map { bit in
        let across = (Double(dots[bit].0) + 0.5) * Self.width / 2
        return "M\(point(left + across, top + (Double(dots[bit].1) + 0.5) * Self.height / 4))h.01"
      }.joined()
      paint = .dots
    } else {
      return nil
    }
    self.paint = paint
  }

  /// The attributes of the path element that paints the shape.
  func attributes(color: String) -> String {
    switch paint {
    case .stroke(let width, let isDashed):
      "fill=\"none\" stroke=\"\(color)\" stroke-width=\"\(width)\""
        + (isDashed ? " stroke-dasharray=\"3 3\"" : "")
    case .fill(let opacity): "fill=\"\(color)\" fill-opacity=\"\(opacity)\""
    case .dots: "stroke=\"\(color)\" stroke-width=\"3\" stroke-linecap=\"round\""
    }
  }

  /// - Parameter inset: pixels left free at the top and at the bottom.
  static func rectangle(row: Int, columns: Range<Int>, inset: Double = 0) -> String {
    let (left, top) = (Double(columns.lowerBound) * width, Double(row) * height + inset)
    return "M\(number(left)) \(number(top))h\(number(Double(columns.count) * width))"
      + "v\(number(height - 2 * inset))H\(number(left))z"
  }

  static func number(_ value: Double) -> String {
    let text = Math.format(value, decimals: 1)
    return text.hasSuffix(".0") ? String(text.dropLast(2)) : text
  }
}
