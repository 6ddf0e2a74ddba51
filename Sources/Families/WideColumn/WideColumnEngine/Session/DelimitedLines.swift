/// Lines of cells apart, in quotes where they need them.
struct DelimitedLines {
  struct Cell {
    var text: [UInt8]
    /// Whether it had quotes.
    var isQuoted = false
  }

  private let data: [UInt8]
  private let form: CopyStatement.Form
  private var place = 0

  init(_ data: [UInt8], _ form: CopyStatement.Form) {
    self.data = data
    self.form = form
    if data.starts(with: [0xEF, 0xBB, 0xBF]) { place = 3 }
  }

  /// The cells of the next line that is not empty; nil after the last.
  mutating func next() -> [Cell]? {
    while place < data.count, data[place] == 0x0A || data[place] == 0x0D { place += 1 }
    guard place < data.count else { return nil }
    var cells: [Cell] = []
    var cell = Cell(text: [])
    var isOpen = false
    while place < data.count {
      let byte = data[place]
      place += 1
      if isOpen, byte == form.quote, form.quote == form.escape, place < data.count,
        data[place] == form.quote
      {
        cell.text.append(byte)
        place += 1
      } else if byte == form.quote {
        isOpen.toggle()
        cell.isQuoted = true
      } else if byte == form.escape, place < data.count {
        cell.text.append(data[place])
        place += 1
      } else if !isOpen, byte == form.delimiter {
        cells.append(cell)
        cell = Cell(text: [])
      } else if !isOpen, byte == 0x0A || byte == 0x0D {
        break
      } else {
        cell.text.append(byte)
      }
    }
    return cells + [cell]
  }

  /// One cell as it stands in a line.
  static func append(_ text: String, to line: inout [UInt8], _ form: CopyStatement.Form) {
    let needsQuotes =
      text.isEmpty
      || text.utf8.contains {
        $0 == form.delimiter || $0 == form.quote || $0 == 0x0A || $0 == 0x0D
      }
    if needsQuotes { line.append(form.quote) }
    for byte in text.utf8 {
      if byte == form.quote || byte == form.escape { line.append(form.escape) }
      line.append(byte)
    }
    if needsQuotes { line.append(form.quote) }
  }
}
