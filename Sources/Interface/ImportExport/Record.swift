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

  private(set) var bytes: [UInt8] = []
  private var ends: [Int] = []
  private var forms: [Form] = []
  /// The 1-based line on which the row starts, or the row number in a worksheet.
  var line = 0
  /// Whether a cell has an explicit word for NULL, so the row is not blank even if it has no
  /// values.
  private var hasExplicitNull = false

  var count: Int { ends.count }

  subscript(index: Int) -> ArraySlice<UInt8> {
    bytes[(index == 0 ? 0 : ends[index - 1])..<ends[index]]
  }

  func form(_ index: Int) -> Form { index < forms.count ? forms[index] : .missing }

  /// The number of cells up to and including the last one that has a value.
  var filledCount: Int { (forms.lastIndex { $0 != .missing } ?? -1) + 1 }

  var valueCount: Int { forms.count { $0 != .missing } }

  var isBlank: Bool { !hasExplicitNull && forms.allSatisfy { $0 == .missing } }

  mutating func begin(line: Int) {
    bytes.removeAll(keepingCapacity: true)
    ends.removeAll(keepingCapacity: true)
    forms.removeAll(keepingCapacity: true)
    hasExplicitNull = false
    self.line = line
  }

  // Appends bytes to the current cell, until `endCell` finishes it.

  mutating func append(_ piece: ArraySlice<UInt8>) { bytes.append(contentsOf: piece) }

  mutating func append(_ byte: UInt8) { bytes.append(byte) }

  /// Modifies the bytes of the current cell.
  mutating func changeCell(_ change: (inout [UInt8]) -> Void) {
    var cell = Array(bytes[(ends.last ?? 0)...])
    change(&cell)
    bytes.removeSubrange((ends.last ?? 0)...)
    bytes += cell
  }

  /// The bytes appended to the current cell so far.
  var currentCell: ArraySlice<UInt8> { bytes[(ends.last ?? 0)...] }

  mutating func trimTrailingSpaces() {
    let start = ends.last ?? 0
    while bytes.count > start, bytes[bytes.count - 1] == 0x20 { bytes.removeLast() }
  }

  mutating func endCell(_ form: Form) {
    if form == .missing { bytes.removeSubrange((ends.last ?? 0)...) }
    ends.append(bytes.count)
    forms.append(form)
  }

  mutating func add(_ cell: some Sequence<UInt8>, _ form: Form) {
    bytes.append(contentsOf: cell)
    endCell(form)
  }

  /// Ends the current cell as an explicit NULL.
  mutating func endMissing() {
    hasExplicitNull = true
    endCell(.missing)
  }

  /// Pads the row with missing cells until it has `count` cells.
  mutating func pad(to count: Int) {
    while ends.count < count { endCell(.missing) }
  }

  /// Treats the quoted cells of the given columns as strings.
  mutating func treatQuotedAsText(in columns: [Int]) {
    for column in columns where form(column) == .quoted { forms[column] = .text }
  }

  /// Marks the cells that equal one of `words` as NULL.
  mutating func markNull(_ words: [[UInt8]]) {
    for index in forms.indices where words.contains(where: { self[index].elementsEqual($0) }) {
      forms[index] = .missing
      hasExplicitNull = true
    }
  }

  func text(_ index: Int) -> String { String(decoding: self[index], as: UTF8.self) }
}
