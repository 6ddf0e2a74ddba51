/// One cell of the screen.
struct Cell: Equatable {
  /// The attributes that Loupe's palettes use.
  struct Style: Hashable {
    /// Indexes into the terminal's 256 colors; nil for its defaults.
    var color: UInt8?
    var background: UInt8?
    var isBold = false
    var isFaint = false
    var isUnderlined = false
    var isInverse = false
  }

  var character: Character = " "
  var style = Style()
  /// The width in columns: 2 for a wide character, and 0 for the cell that it covers.
  var width: UInt8 = 1

  /// The cells of a line with color sequences. Other control characters take no cells.
  /// - Parameter countMax: the rest of a longer line is replaced by an ellipsis.
  static func cells(of line: String, countMax: Int = 20_000) -> [Cell] {
    var cells: [Cell] = []
    var style = Style()
    var sequence: String?
    for character in line {
      if sequence != nil {
        // A combining mark after the final letter forms one cluster with it.
        guard let last = character.unicodeScalars.first, last.value >= 0x40, last != "[" else {
          if character != "[" { sequence?.append(character) }
          continue
        }
        if last == "m" { style.apply(sequence ?? "") }
        sequence = nil
      } else if character == "\u{1B}" {
        sequence = ""
      } else if cells.count >= countMax {
        return cells + Self.cells(of: "...")
      } else if character == "\t" {
        cells += Array(repeating: Cell(style: style), count: 8 - cells.count % 8)
      } else {
        append(character, style, to: &cells)
      }
    }
    return cells
  }

  static func append(_ character: Character, _ style: Style, to cells: inout [Cell]) {
    let width = TextWidth.columns(of: character)
    guard width <= 2 else {
      for part in TextWidth.cellCharacters(of: character) { append(part, style, to: &cells) }
      return
    }
    if width > 0 { cells.append(Cell(character: character, style: style, width: UInt8(width))) }
    if width == 2 { cells.append(Cell(style: style, width: 0)) }
  }
}

extension Cell.Style {
  /// - Parameter parameters: the parameters of an SGR sequence, such as `1;38;5;25`.
  init(_ parameters: String) {
    self.init()
    apply(parameters)
  }

  mutating func apply(_ parameters: String) {
    var codes = parameters.split(separator: ";").compactMap { UInt8($0) }[...]
    while let code = codes.popFirst() {
      switch code {
      case 0: self = Self()
      case 1: isBold = true
      case 2: isFaint = true
      case 4: isUnderlined = true
      case 7: isInverse = true
      case 30...37: color = code - 30
      case 90...97: color = code - 82
      case 38 where codes.popFirst() == 5: color = codes.popFirst()
      default: break
      }
    }
  }

  /// The escape sequence that selects this style, regardless of the previous one.
  var sequence: String {
    var text = "\u{1B}[0"
    if isBold { text += ";1" }
    if isFaint { text += ";2" }
    if isUnderlined { text += ";4" }
    if isInverse { text += ";7" }
    if let color {
      text += color < 8 ? ";\(30 + color)" : color < 16 ? ";\(82 + color)" : ";38;5;\(color)"
    }
    if let background { text += ";48;5;\(background)" }
    return text + "m"
  }
}
