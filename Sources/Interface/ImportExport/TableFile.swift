import DataFormats
import EngineAPI

/// A file interpreted as a table, with inferred column types.
///
///     bytes ─► encoding ─► separator, header ─► every row: each cell's candidates ─► types
///                                                          │ second pass, on demand
///                                                          └─► TableRows ─► a family's batches
///
/// The file is streamed twice: first to infer the columns, and then to read the rows. Each column's
/// type therefore fits all of its cells, and memory use is independent of the file's size. A
/// workbook cannot be read sequentially, so its compressed bytes are held in memory.
public final class TableFile {
  /// The detected format, with the settings needed to read the file again.
  enum ReadPlan {
    case delimited(Dialect)
    case json(names: [String], member: String?)
    /// JSON objects that are kept whole.
    case documents(member: String?)
    /// JSON values that keep their exact text.
    case messages(member: String?, key: String?)
    case workbook(Workbook, Workbook.Sheet)
    case database(SQLiteDatabase, table: String)
  }

  let source: SourceFile
  let options: ImportOptions
  var plan = ReadPlan.json(names: [], member: nil)
  var layout = Layout()
  /// For each imported column, its position in the file and its candidate types.
  var positions: [Int] = []
  var candidates: [TypeCandidates?] = []
  /// Each column's candidate types if outlier cells are ignored.
  var looseCandidates: [TypeCandidates?] = []
  var preference = ColumnConverter.Preference()
  /// The table's name and columns. The name comes from the file unless an option overrides it. A
  /// file without rows may have no columns.
  public internal(set) var shape: TableShape
  public internal(set) var rowCount = 0
  /// The total size of all cells.
  public internal(set) var sizeBytes = 0
  public internal(set) var inferredSettings: [InferredSetting] = []
  /// The positions of the columns that hold only bytes, which a database file can have.
  var binaryPositions: Set<Int> = []
  var textNotes: [(column: Int, text: String)] = []
  var name: String { source.name }
  var encoding: TextEncoding { options.encoding ?? source.mark ?? .utf8 }

  /// Scans a whole file to infer its format and columns.
  /// - Parameters:
  ///   - findsKey: searches for a column with unique values, which takes extra memory.
  ///   - keepsDocuments: reads JSON objects whole, unless an option refers to columns.
  ///   - keepsMessages: reads the text of each JSON value into an unnamed first column, unless an
  ///     option converts values.
  ///   - exportedColumns: the members of JSON values that are rows despite `keepsMessages`.
  /// - Throws: `import`, with the line number, for malformed input; `interrupted`.
  public init(
    _ source: SourceFile, _ options: ImportOptions, findsKey: Bool, keepsDocuments: Bool = false,
    keepsMessages: Bool = false, exportedColumns: [[String]] = []
  ) throws(EngineError) {
    self.source = source
    self.options = options
    // As in mongoimport, a collection of documents gets the file's name unchanged.
    let keepsName = keepsDocuments && source.isNamedJSON
    let name = keepsName ? Self.stem(of: source.name) : Self.tableName(of: source.name)
    shape = TableShape(name: options.target ?? name, columns: [])
    do throws(EngineError) {
      try analyze(
        findsKey, keepsDocuments: keepsDocuments && !options.refersToColumns,
        keepsMessages: keepsMessages && !options.convertsValues
          && !exportedColumns.contains(firstMembers))
    } catch { throw error.inFile(source.name) }
  }

  /// Scans one table of a database.
  /// - Throws: `import` for a damaged file; `interrupted`.
  public init(
    _ database: SQLiteDatabase, table: String, _ options: ImportOptions, findsKey: Bool
  ) throws(EngineError) {
    source = database.source
    self.options = options
    shape = TableShape(name: options.target ?? SQLiteSchema.name(ofTable: table), columns: [])
    plan = .database(database, table: table)
    do throws(EngineError) {
      layout.names = try database.columns(of: table).map(\.name)
      layout.width = layout.names.count
      try survey(findsKey)
    } catch { throw error.inFile(source.name) }
  }

  /// The member names of the file's first value; empty if it is not JSON.
  private var firstMembers: [String] {
    let first = source.head.first { !ASCII.isSpace($0) && $0 != UInt8(ascii: "[") }
    guard first == UInt8(ascii: "{"), let input = try? elements() else { return [] }
    var record = Record()
    let reader = JSONReader(input, rowsMember: "")
    return (try? reader.next(&record)) == true ? reader.names : []
  }

  private static func stem(of path: String) -> String {
    path.split(separator: "/").last?.split(separator: ".").first.map(String.init) ?? "imported"
  }

  /// Derives a table name from a path: `data/My Sales (2024).csv` → `my_sales_2024`.
  static func tableName(of path: String) -> String {
    let words = stem(of: path).split { !$0.isLetter && !$0.isNumber }.map { $0.lowercased() }
    let name = words.joined(separator: "_")
    guard let first = name.first else { return "imported" }
    return first.isNumber ? "t_\(name)" : name
  }

  // MARK: - Analysis

  private func analyze(_ findsKey: Bool, keepsDocuments: Bool, keepsMessages: Bool)
    throws(EngineError)
  {
    let form =
      if let given = options.format { given } else {
        try FormatDetector.format(of: source, needsHeader: options.hasHeader != false)
      }
    if form == .workbook {
      guard let archive = source.archive else { throw .file("it is not an Excel workbook") }
      return try analyze(sheetsOf: try Workbook(archive, name: name), findsKey)
    }
    // Each line of JSON Lines is a row, even if there is only one.
    let isLines = ["jsonl", "ndjson"].contains(source.fileExtension)
    let member = options.rowsMember ?? (isLines ? "" : nil)
    if form == .json, keepsMessages {
      plan = .messages(member: member, key: findsKey ? options.key : "")
    } else if form == .json {
      plan = keepsDocuments ? .documents(member: member) : .json(names: [], member: member)
    } else {
      let guess = try DialectGuess(options, source.budget) { () throws(EngineError) in try decoded()
      }
      plan = .delimited(guess.dialect)
      layout = Layout(guess.records, options)
    }
    do throws(EngineError) { try survey(findsKey) } catch {
      // Text in another encoding can look malformed, but the encoding is the cause.
      if error.code == EngineError.importCode, encoding == .utf8 {
        try source.requireUTF8(sizeBytesMax: 1 << 20)
      }
      throw error
    }
  }

  private func analyze(sheetsOf workbook: Workbook, _ findsKey: Bool) throws(EngineError) {
    var sheet = try workbook.sheet(named: options.sheet)
    var sample = try Self.sample(of: sheet, workbook)
    // The first sheet may be a cover page, so search for one that contains a table.
    if options.sheet == nil, !Self.isTable(sample) {
      for other in workbook.sheets where !other.isHidden {
        let rows = try Self.sample(of: other, workbook)
        guard Self.isTable(rows) else { continue }
        (sheet, sample) = (other, rows)
        break
      }
    }
    plan = .workbook(workbook, sheet)
    layout = Layout(sample, options)
    try survey(findsKey)
  }

  private static func sample(of sheet: Workbook.Sheet, _ workbook: Workbook) throws(EngineError)
    -> [Record]
  {
    var sample: [Record] = []
    var record = Record()
    let reader = try SheetReader(workbook, sheet)
    while sample.count < DialectGuess.recordCountMax, try reader.next(&record) {
      sample.append(record)
    }
    return sample
  }

  private static func isTable(_ sample: [Record]) -> Bool {
    sample.count { $0.valueCount > 1 } > 1
  }

  /// UTF-8 passes through, and the survey checks it row by row, which is faster.
  private func decoded() throws(EngineError) -> any InputSource {
    DecodedInput(try source.open(), as: options.encoding)
  }

  private func elements() throws(EngineError) -> JSONElements {
    JSONElements(try decoded(), RowLimit(budget: source.budget))
  }

  /// Opens a new stream at the first data row.
  func stream() throws(EngineError) -> RowStream {
    let reader: RowStream.Reader =
      switch plan {
      case .delimited(let dialect):
        .delimited(DelimitedReader(try decoded(), dialect, RowLimit(budget: source.budget)))
      case .json(let names, let member):
        .json(JSONReader(try elements(), names: names, rowsMember: member))
      case .documents(let member):
        .documents(
          JSONDocumentReader(try elements(), rowsMember: member, isChecked: shape.holdsDocuments))
      case .messages(let member, let key):
        .messages(
          JSONMessageReader(
            try elements(), rowsMember: member, key: key, isChecked: !positions.isEmpty))
      case .workbook(let workbook, let sheet): .sheet(try SheetReader(workbook, sheet))
      case .database(let database, let table):
        .table(try SQLiteReader(database, table: table, encoding: options.encoding))
      }
    return RowStream(reader, layout, options, source.budget)
  }

  // MARK: - Rows

  /// Returns the rows, with each cell converted to the text format of its column's type.
  /// - Parameter types: the type of each column; those of ``shape`` unless the target table
  ///   differs.
  public func rows(as types: [ValueType]) throws(EngineError) -> TableRows {
    dropTextNotes { types[$0] != .text }
    return TableRows(self, try stream(), types.enumerated().map { converter(of: $0, to: $1) })
  }

  /// Takes back what the report says of columns that are not stored as text after all.
  public func dropTextNotes(where isTyped: (_ column: Int) -> Bool) {
    let untrue = textNotes.filter { isTyped($0.column) }.map(\.text)
    inferredSettings.removeAll { untrue.contains($0.text) }
  }

  func converter(of index: Int, to type: ValueType) -> ColumnConverter {
    var reading = ColumnConverter(candidates[index], preference)
    guard reading.type != type else { return reading }
    reading = ColumnConverter(looseCandidates[index], preference)
    reading.type = type
    reading.firstYear = preference.firstYear
    if reading.order == .yearFirst {
      reading.order = preference.startsWithDay ? .dayFirst : .monthFirst
    }
    return reading
  }
}
