/// How a file of separated cells is written.
struct Dialect: Equatable {
  /// What a line ends with. Quoted line breaks become line feeds, unless they differ from it.
  enum LineEnd { case lineFeed, carriageReturn, both }

  /// Between cells; nil if each line is one cell.
  var separator: UInt8? = UInt8(ascii: ",")
  /// The first line is `sep=;`, which is for Excel.
  var hasSeparatorLine = false
  /// All cells are in quotes, so quotes tell nothing.
  var quotesEverything = false
  /// `\t`, `\n` and `\\` are written so, as PostgreSQL and MySQL do it; then there are no quotes.
  var hasBackslashes = false
  var lineEnd = LineEnd.lineFeed

  /// Separators that are looked for; of two that fit equally well, the first: commas are also in
  /// numbers.
  static let candidates: [UInt8] = Array("\t;|,".utf8)

  static func name(of separator: UInt8?) -> String {
    switch separator {
    case nil: "none"
    case 9: "tab"
    case .some(let byte): String(UnicodeScalar(byte))
    }
  }
}
