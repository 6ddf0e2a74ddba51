/// One row of a file as it is read: cells back to back in a buffer that the next row takes over.
struct Record {
  /// What is known of a cell besides its text.
  enum Form: UInt8 {
    /// No value: nothing between two separators, or a word that says so.
    case missing
    /// As it stands in the file. It may be anything.
    case plain
    /// In quotes, as it had to be for what is in it.
    case quoted
    /// Text by intention: quoted where no quotes were needed, or a string of JSON.
    case text
    /// A number, a date or a truth value as programs write it.
    case value
    /// An array or an object.
    case json
  }

  private(set) var bytes: [UInt8] = []
  private var ends: [Int] = []
  private var forms: [Form] = []
  /// The line that the row begins in, from 1; of a worksheet, the row.
  var line = 0
  /// A word says that there is no value: then the row is one, even if it has nothing else.
  private var saysMissing = false

  var count: Int { ends.count }

  subscript(index: Int) -> ArraySlice<UInt8> {
    bytes[(index == 0 ? 0 : ends[index - 1])..<ends[index]]
  }

  func form(_ index: Int) -> Form { index < forms.count ? forms[index] : .missing }

  /// How many cells there are up to the last that has a value.
  var filledCount: Int { (forms.lastIndex { $0 != .missing } ?? -1) + 1 }

  var valueCount: Int { forms.count { $0 != .missing } }

  var isBlank: Bool { !saysMissing && forms.allSatisfy { $0 == .missing } }

  mutating func begin(line: Int) {
    bytes.removeAll(keepingCapacity: true)
    ends.removeAll(keepingCapacity: true)
    forms.removeAll(keepingCapacity: true)
    saysMissing = false
    self.line = line
  }

  // A cell is written piece by piece, and then ended.

  mutating func append(_ piece: ArraySlice<UInt8>) { bytes.append(contentsOf: piece) }

  mutating func append(_ byte: UInt8) { bytes.append(byte) }

  /// Changes the bytes of the cell that is being written.
  mutating func changeCell(_ change: (inout [UInt8]) -> Void) {
    var cell = Array(bytes[(ends.last ?? 0)...])
    change(&cell)
    bytes.removeSubrange((ends.last ?? 0)...)
    bytes += cell
  }

  /// What has been written of the present cell.
  var openCell: ArraySlice<UInt8> { bytes[(ends.last ?? 0)...] }

  mutating func dropBlanksAtEnd() {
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

  /// Ends a cell with a word that stands for no value.
  mutating func endMissing() {
    saysMissing = true
    endCell(.missing)
  }

  /// Adds cells without a value until there are so many.
  mutating func fill(to count: Int) {
    while ends.count < count { endCell(.missing) }
  }

  /// Takes quoted cells of some columns for texts.
  mutating func takeQuotesForTexts(in columns: [Int]) {
    for column in columns where form(column) == .quoted { forms[column] = .text }
  }

  /// Takes the value from cells that say one of some words.
  mutating func forget(_ words: [[UInt8]]) {
    for index in forms.indices where words.contains(where: { self[index].elementsEqual($0) }) {
      forms[index] = .missing
      saysMissing = true
    }
  }

  func text(_ index: Int) -> String { String(decoding: self[index], as: UTF8.self) }
}
