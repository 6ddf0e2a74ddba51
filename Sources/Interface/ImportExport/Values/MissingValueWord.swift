/// The words that R, Python and spreadsheets write for a missing value.
///
/// They are NULL in a column of numbers, dates or booleans. In a text column they stay text,
/// because `NA` is also a country code.
enum MissingValueWord {
  private static let words = ["NA", "N/A", "n/a", "#N/A", "<NA>", "None", "null", "nan", "NaT"]
    .map { Array($0.utf8) }

  static func matches(_ cell: some RandomAccessCollection<UInt8>) -> Bool {
    guard cell.count <= 4, let first = cell.first,
      first | 0x20 == UInt8(ascii: "n") || first == UInt8(ascii: "#") || first == UInt8(ascii: "<")
    else { return false }
    return words.contains { $0.elementsEqual(cell) }
  }
}
