/// The formatting conventions of a delimited file, such as CSV or TSV.
struct Dialect: Equatable {
  /// The line terminator. Line breaks inside quotes are normalized to LF, unless the file uses LF.
  enum LineEnd { case lineFeed, carriageReturn, both }

  /// The field separator; nil if each line is a single cell.
  var separator: UInt8? = UInt8(ascii: ",")
  /// Whether the first line is Excel's `sep=;` directive.
  var hasSeparatorLine = false
  /// Whether every cell is quoted, so that quotes say nothing about a cell's type.
  var quotesEverything = false
  /// Whether the file uses the escapes `\t`, `\n` and `\\` instead of quotes, as PostgreSQL and
  /// MySQL do.
  var hasBackslashes = false
  /// Whether quotes enclose cells. Otherwise they are ordinary characters.
  var hasQuotes = true
  var lineEnd = LineEnd.lineFeed

  /// The separators to try, in order of preference. The comma is last, because numbers also contain
  /// it.
  static let candidates: [UInt8] = Array("\t;|,".utf8)

  static func name(of separator: UInt8?) -> String {
    switch separator {
    case nil: "none"
    case 9: "tab"
    case .some(let byte): String(UnicodeScalar(byte))
    }
  }
}
