import EngineAPI

/// Detects a file's format from its first bytes, because file names are often wrong.
enum FormatDetector {
  private static let unsupportedFormats: [(start: [UInt8], what: String, hint: String)] = [
    (
      [0xD0, 0xCF, 0x11, 0xE0], "it is an old Excel file (.xls), or one with a password",
      "Save it as .xlsx or .csv, without a password."
    ),
    (Array("PAR1".utf8) + [0x15], "it is a Parquet file", "Save it as .csv or .json."),
    (Array("%PDF-".utf8), "it is a PDF", "Copy its tables into a .csv file first."),
    (
      Array("SQLite format".utf8), "it is a SQLite database", "Export its tables with sqlite3 -csv."
    ),
    ([0, 0, 0xFE, 0xFF], "it is in UTF-32", "Convert it with iconv -f UTF-32 -t UTF-8."),
    ([0xFF, 0xFE, 0, 0], "it is in UTF-32", "Convert it with iconv -f UTF-32 -t UTF-8."),
  ]

  /// - Throws: `import` for a well-known format that is not text.
  static func rejectBinary(_ head: [UInt8]) throws(EngineError) {
    if let refusal = unsupportedFormats.first(where: { head.starts(with: $0.start) }) {
      throw .file(refusal.what, hint: refusal.hint)
    }
  }

  /// - Throws: `import` if the file lacks its header or is not in a tabular format.
  static func format(of file: SourceFile, needsHeader: Bool) throws(EngineError)
    -> ImportOptions.Format
  {
    if file.archive != nil { return .workbook }
    let (head, ending) = (file.head, file.fileExtension)
    try rejectBinary(head)
    let isNamedJSON = file.isNamedJSON
    let text = head.lazy.filter { $0 > 0x20 && $0 < 0x80 }
    var marks = text.prefix(2).makeIterator()
    guard let first = marks.next() else {
      // Ctrl-C also looks like the end of the input.
      try file.budget.checkLimits()
      if isNamedJSON { return .json }
      // Text in a non-Latin script may have no ASCII characters at all.
      if head.dropFirst(3).contains(where: { $0 >= 0x80 }) || !needsHeader { return .delimited }
      throw .file("the file is empty")
    }
    if first == UInt8(ascii: "<") {
      throw .file(
        "it contains HTML or XML, despite its name", hint: "Save it as .csv, .xlsx or .json.")
    }
    if ["csv", "tsv", "tab"].contains(ending) { return .delimited }
    let second = marks.next() ?? 0
    let isObject = first == UInt8(ascii: "{")
    let isArray = first == UInt8(ascii: "[") && "{[]\"-0123456789tfn".utf8.contains(second)
    return isObject || isArray || isNamedJSON ? .json : .delimited
  }
}
