/// One row of a file. Its cells are stored contiguously in a buffer that is reused for the next
/// row.
struct Record {
  /// How a cell was written, which constrains its type.
  enum Form: UInt8 {
    /// An empty field, or a word for NULL.
    case missing
    /// Unquoted text, which may have any type.
    case plain
    /// Quoted because its contents required it, so it may have any type.
    case quoted
    /// Explicitly a string: quoted unnecessarily, or a JSON string.
    case text
    /// A number, date or boolean in machine-readable format.
    case value
    /// A JSON array or object.
    case json
  }

  private struct Cell {
    var range: Range<Int>
    var form: Form
  }

  /// The text of all cells, and possibly separators and quotes between them.
  private(set) var bytes: [UInt8] = []
  private var cells: [Cell] = []
  /// The 1-based line on which the row starts, or the row number in a worksheet.
  var line = 0
  /// Whether a cell has an explicit word for NULL, so the row is not blank even if it has no
  /// values.
  private var hasExplicitNull = false

  var count: Int { cells.count }

  subscript(index: Int) -> ArraySlice<UInt8> { bytes[cells[index].range] }

  /// A cell without reference counting; empty if the row is shorter.
  /// - Parameter bytes: the contents of ``bytes``.
  func cell(_ index: Int, in bytes: UnsafeBufferPointer<UInt8>) -> UnsafeBufferPointer<UInt8> {
    UnsafeBufferPointer(rebasing: bytes[index < cells.count ? cells[index].range : 0..<0])
  }

  func form(_ index: Int) -> Form { index < cells.count ? cells[index].form : .missing }

  /// The number of cells up to and including the last one that has a value.
  var filledCount: Int { (cells.lastIndex { $0.form != .missing } ?? -1) + 1 }

  var valueCount: Int { cells.count { $0.form != .missing } }

  var isBlank: Bool { !hasExplicitNull && cells.allSatisfy { $0.form == .missing } }

  var isValidUTF8: Bool {
    bytes.withUnsafeBufferPointer { $0.reduce(0, |) < 0x80 }
      || String(validating: bytes, as: UTF8.self) != nil
  }

  mutating func begin(line: Int) {
    bytes.removeAll(keepingCapacity: true)
    cells.removeAll(keepingCapacity: true)
    hasExplicitNull = false
    self.line = line
  }

  mutating func add(_ cell: some Sequence<UInt8>, _ form: Form) {
    let start = bytes.count
    if form != .missing { bytes.append(contentsOf: cell) }
    cells.append(Cell(range: start..<bytes.count, form: form))
  }

  mutating func addEmpty(_ form: Form) { cells.append(Cell(range: 0..<0, form: form)) }

  /// Adds an explicit NULL.
  mutating func addNull() {
    hasExplicitNull = true
    addEmpty(.missing)
  }

  /// Adds a cell whose text ``finish(_:)`` supplies, so that a whole row is copied at once.
  mutating func add(at range: Range<Int>, _ form: Form) {
    cells.append(Cell(range: range, form: form))
  }

  mutating func finish(_ text: UnsafeBufferPointer<UInt8>) {
    assert(bytes.isEmpty, "the ranges count from the start of the text")
    bytes.append(contentsOf: text)
  }

  mutating func replace(_ index: Int, with cell: [UInt8]) {
    cells[index].range = bytes.count..<bytes.count + cell.count
    bytes += cell
  }

  /// Pads the row with missing cells until it has `count` cells.
  mutating func pad(to count: Int) {
    while cells.count < count { addEmpty(.missing) }
  }

  /// Treats the quoted cells of the given columns as strings.
  mutating func treatQuotedAsText(in columns: [Int]) {
    for column in columns where form(column) == .quoted { cells[column].form = .text }
  }

  /// Marks the cells that equal one of `words` as NULL.
  mutating func markNull(_ words: [[UInt8]]) {
    for index in cells.indices where words.contains(where: { self[index].elementsEqual($0) }) {
      cells[index].form = .missing
      hasExplicitNull = true
    }
  }

  func text(_ index: Int) -> String { String(decoding: self[index], as: UTF8.self) }
}
