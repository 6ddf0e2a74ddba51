import EngineAPI

/// A well-known format that Loupe does not read, with a command that converts it.
struct ForeignFormat: Sendable {
  private let description: String
  /// FILE stands for the file's name.
  private let command: String
  private let offset: Int
  private let signature: [UInt8]

  private init(
    _ description: String, _ signature: some Sequence<UInt8> = [], at offset: Int = 0,
    _ command: String
  ) {
    self.description = description
    self.command = command
    self.offset = offset
    self.signature = Array(signature)
  }

  private static let restore = "pg_restore -f dump.sql FILE"
  private static let rdb = "rdb -c json -o data.json FILE"
  private static let spreadsheet = "soffice --convert-to xlsx FILE"

  private static func arrow(_ module: String) -> String {
    "python -c 'import sys, pyarrow.\(module) as p, pyarrow.csv as c; "
      + "c.write_csv(p.read_table(sys.argv[1]), \"data.csv\")' FILE"
  }

  private static let binaryFormats = [
    ForeignFormat(
      "an old Excel file (.xls), or one with a password", [0xD0, 0xCF, 0x11, 0xE0], spreadsheet),
    ForeignFormat("a Parquet file", Array("PAR1".utf8) + [0x15], arrow("parquet")),
    ForeignFormat("an Arrow or Feather file", "ARROW1\0".utf8, arrow("feather")),
    ForeignFormat("an Avro file", "Obj\u{1}".utf8, "fastavro FILE > data.jsonl"),
    ForeignFormat("a PDF", "%PDF-".utf8, "pdftotext -layout FILE"),
    ForeignFormat("an archive of pg_dump (-Fc)", "PGDMP".utf8, restore),
    ForeignFormat("an archive of pg_dump (-Ft)", "toc.dat\0".utf8, restore),
    ForeignFormat("a tar archive", "ustar".utf8, at: 257, "tar -xf FILE"),
    ForeignFormat("a snapshot of Redis (RDB)", "REDIS00".utf8, rdb),
    ForeignFormat("a snapshot of Valkey (RDB)", "VALKEY0".utf8, rdb),
    ForeignFormat(
      "an archive of mongodump", [0x6D, 0xE2, 0x99, 0x81],
      "loupe serve data -- sh -c 'mongorestore \"$MONGODB_URI\" --archive=\"$0\"' FILE"),
    ForeignFormat(
      "a DuckDB database", "DUCK".utf8, at: 8, "duckdb FILE -c \"EXPORT DATABASE 'tables'\""),
    ForeignFormat(
      "an Access database", "\0\u{1}\0\0Standard ".utf8, "mdb-export FILE TABLE > table.csv"),
  ]
  /// Text can begin with its signature too, so it is recognized by its name as well.
  private static let orc = ForeignFormat("an ORC file", "ORC".utf8, arrow("orc"))

  static let binaryWorkbook = ForeignFormat("a binary Excel workbook (.xlsb)", [], spreadsheet)
  static let openDocument = ForeignFormat("an OpenDocument file", [], spreadsheet)
  static let mySQLDump = ForeignFormat(
    "a dump of MySQL or MariaDB", [], "mysql2sqlite FILE | sqlite3 data.db")
  static let sqliteDump = ForeignFormat("a dump of SQLite", [], "sqlite3 data.db < FILE")

  /// - Throws: `import` for a binary format that has a signature.
  static func reject(_ file: SourceFile) throws(EngineError) {
    let formats = binaryFormats + (file.fileExtension == "orc" ? [orc] : [])
    for format in formats where file.head.dropFirst(format.offset).starts(with: format.signature) {
      throw format.error(for: file.name)
    }
  }

  func error(for path: String) -> EngineError {
    let isPlain = path.allSatisfy { $0.isLetter || $0.isNumber || "._-/~".contains($0) }
    let parts = path.split(separator: "'", omittingEmptySubsequences: false)
    let word = isPlain ? path : "'\(parts.joined(separator: "'\\''"))'"
    let words = command.split(separator: " ").map { $0 == "FILE" ? word : String($0) }
    return .file(
      "it is \(description), which Loupe does not read",
      hint: "Convert it: \(words.joined(separator: " "))")
  }
}
