import EngineAPI

/// Detects a file's format from its first bytes, because file names are often wrong.
public enum FormatDetector {
  /// What `\import` makes of a file.
  public enum Content: Sendable {
    case table
    /// A SQLite database.
    case database
    /// A script of SQL statements, such as a dump.
    case dump
  }

  private static let scriptStarts = [
    "\\restrict ", "begin;", "begin transaction;", "create database ", "create schema ",
    "create table ", "drop table ",
    "insert into ", "pragma foreign_keys", "set statement_timeout", "/*!4", "/*m!9",
  ]

  /// - Throws: `import` for a format that Loupe does not read.
  public static func content(of file: SourceFile) throws(EngineError) -> Content {
    if file.head.starts(with: SQLiteDatabase.signature) { return .database }
    do throws(EngineError) {
      try ForeignFormat.reject(file)
      let lines = file.headText.split(whereSeparator: \.isNewline)
      let first = lines.first { !$0.hasPrefix("--") }?.lowercased() ?? ""
      let isScript =
        file.contentName.lowercased().hasSuffix(".sql") || isPostgreSQLDump(lines.prefix(5))
        || !["csv", "tsv"].contains(file.fileExtension)
          && scriptStarts.contains(where: first.hasPrefix)
      guard isScript, file.archive == nil else { return .table }
      if first.hasPrefix("pragma ") { throw ForeignFormat.sqliteDump.error(for: file.name) }
      let mySQLStarts = ["CREATE TABLE `", "CREATE TABLE IF NOT EXISTS `", "INSERT INTO `"]
      if !isPostgreSQLDump(lines.prefix(5)),
        lines.contains(where: { mySQLStarts.contains(where: $0.hasPrefix) })
      {
        throw ForeignFormat.mySQLDump.error(for: file.name)
      }
      return .dump
    } catch { throw error.inFile(file.name) }
  }

  /// Whether the first lines of a script have the title that pg_dump or pg_dumpall writes.
  public static func isPostgreSQLDump(_ lines: ArraySlice<Substring>) -> Bool {
    lines.contains { $0.hasPrefix("-- PostgreSQL database ") }
  }

  /// Whether the last bytes of a script have the comment with which those programs end.
  public static func endsPostgreSQLDump(_ tail: [UInt8]) -> Bool {
    tail.indices.contains { tail[$0...].starts(with: " dump complete".utf8) }
  }

  /// - Throws: `import` if the file lacks its header or is not in a tabular format.
  static func format(of file: SourceFile, needsHeader: Bool) throws(EngineError)
    -> ImportOptions.Format
  {
    if file.archive != nil { return .workbook }
    let (head, ending) = (file.head, file.fileExtension)
    try ForeignFormat.reject(file)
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
