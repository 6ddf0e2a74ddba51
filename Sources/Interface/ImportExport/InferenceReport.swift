import DataFormats
import EngineAPI

/// Describes the settings that were inferred for a file, each with the option that overrides it.
struct InferenceReport {
  /// The maximum number of columns reported as text because of a few outlier cells.
  private static let outlierColumnCountMax = 3
  /// Words that mark a row of totals, in several languages.
  private static let totalWords: Set<String> = [
    "gesamt", "insgesamt", "soma", "somme", "sum", "suma", "summe", "totaal", "total", "totale",
    "totals",
  ]

  private(set) var all: [InferredSetting] = []
  /// The settings that call a column text, which an existing table can make untrue.
  private(set) var textNotes: [(column: Int, text: String)] = []
  /// Lines already reported as probably not data, such as totals or units.
  private var reportedLines: Set<Int> = []

  /// - Parameter last: the file's last row, which may hold totals.
  init(
    _ file: TableFile, _ columns: [ColumnSurvey], _ rows: RowStream, _ names: [String],
    last: Record
  ) {
    switch file.plan {
    case .delimited(let dialect):
      add(dialect)
      addEncoding(of: file)
      add(file.layout)
      if case .delimited(let reader) = rows.reader { add(reader) }
      addUnused(["sheet", "rows", "table"], file, "CSV")
    case .json, .documents, .messages:
      if case .json(let reader) = rows.reader { add(reader.values, file) }
    case .database:
      for (index, position) in file.positions.enumerated() {
        guard case .table(let reader) = rows.reader, reader.hasBlob(position) else { continue }
        let name = file.shape.columns[index].name
        add(textColumn: index, "blobs in \(name) become \\x and hexadecimal digits", "")
      }
      addUnused(["separator", "quotes", "header", "skip", "sheet", "rows"], file, "a database")
    case .workbook(let workbook, let sheet):
      let others = workbook.sheets.map(\.name).filter { $0 != sheet.name }
      let more = others.isEmpty ? "" : "; other sheets: \(others.joined(separator: ", "))"
      add("sheet `\(sheet.name)`\(more)", others.first.map { "sheet='\($0)'" } ?? "")
      add(file.layout)
      if case .sheet(let reader) = rows.reader { add(reader) }
      addUnused(["separator", "quotes", "encoding", "rows", "table"], file, "a workbook")
    }
    addNames(file, names)
    addNumbers(file, columns)
    addDates(file, columns)
    addDoubts(file, columns)
    if case .database = file.plan {} else if file.rowCount > 1 { addTotal(last) }
    addOutlierLines(file, columns)
    addOutlierColumns(file, columns)
    addKeptPlaceholder(file, columns)
    if rows.blankCount > 0 {
      add(Self.skippedMessage(rows.blankCount, "row"), "blank=null")
    }
    if case .delimited = file.plan, let line = rows.shortLine {
      add("short rows, such as line \(line), are padded")
    }
  }

  /// Creates the report for a file of whole documents.
  init(_ file: TableFile, _ reader: JSONDocumentReader) {
    add(reader.values, file)
    if let line = reader.wrappedLine {
      add("a value that is not an object, as in line \(line), is stored under `value`")
    }
  }

  /// Creates the report for a file of messages.
  init(_ file: TableFile, _ reader: JSONMessageReader) {
    add("each JSON value is stored unchanged")
    add(reader.values, file)
  }

  private mutating func add(_ values: JSONValues, _ file: TableFile) {
    if let member = values.foundMember {
      add("the rows are the elements of `\(member)`", "rows=none")
    }
    if let first = values.skippedMembers.first {
      let more = values.skippedMembers.count - 1
      add(
        more == 0
          ? "the member `\(first)` is skipped"
          : "`\(first)` and \(counted(more, "other member")) are skipped", "rows=none")
    }
    if let member = values.keptMember {
      add("the file is one document, including `\(member)`", "rows='\(member)'")
    }
    if let line = values.firstCommentLine { add("comments, as in line \(line), are skipped") }
    if file.encoding != .utf8 { addEncoding(of: file) }
    addUnused(["separator", "quotes", "header", "skip", "blank", "sheet", "table"], file, "JSON")
  }

  private mutating func add(_ sheet: SheetReader) {
    if let (line, text) = sheet.firstError {
      add("errors, such as \(text) in line \(line), are read as NULL")
    }
    if let line = sheet.firstUncomputedLine {
      add("formulas without a saved result, as in line \(line), are read as NULL")
    }
  }

  private mutating func add(_ reader: DelimitedReader) {
    if let (line, text) = reader.firstStrayQuote {
      add("stray quotes are kept, as in `\(text)` in line \(line)", "quotes=no")
    }
    guard reader.longRowCount > 0 else { return }
    let lines = "lines \(reader.longestRow.lowerBound) to \(reader.longestRow.upperBound)"
    add(
      reader.longRowCount == 1
        ? "quotes join \(lines) into one row"
        : "quotes join lines in \(reader.longRowCount) rows; the longest is \(lines)", "quotes=no")
  }

  /// Reports the columns that stay text because their cells have two plausible readings.
  private mutating func addDoubts(_ file: TableFile, _ columns: [ColumnSurvey]) {
    for (index, shown) in file.shape.columns.enumerated() where shown.type == .text {
      guard let reason = columns[index].doubts.reason else { continue }
      add(
        textColumn: index,
        "\(shown.name) is text: \(reason.text)",
        reason.options ?? ImportOptions.option(shown.name, as: reason.type))
    }
  }

  private mutating func addUnused(_ names: [String], _ file: TableFile, _ format: String) {
    for name in file.options.names where names.contains(name) {
      add("the option `\(name)` has no effect on \(format)")
    }
  }

  private mutating func addKeptPlaceholder(_ file: TableFile, _ columns: [ColumnSurvey]) {
    for (column, shown) in zip(columns, file.shape.columns) where shown.type == .text {
      guard let (text, isBare) = column.placeholder, isBare || column.candidates != nil,
        !file.options.types.contains(where: { $0.name.lowercased() == shown.name.lowercased() })
      else { continue }
      return add("`\(text)` in \(shown.name) is kept as text", "null='\(text)'")
    }
  }

  private mutating func add(_ text: String, _ otherwise: String = "") {
    all.append(InferredSetting(text, otherwise: otherwise))
  }

  private mutating func add(textColumn: Int, _ text: String, _ otherwise: String) {
    textNotes.append((textColumn, text))
    add(text, otherwise)
  }

  private mutating func add(_ dialect: Dialect) {
    guard let separator = dialect.separator else {
      return add("each line is one cell", "separator=;")
    }
    let other = separator == UInt8(ascii: ",") ? ";" : ","
    add("cells are separated by \(Self.name(of: separator))", "separator=\(other)")
    if dialect.hasBackslashes { add("\\t, \\n and \\\\ are read as escape sequences") }
  }

  private static func name(of separator: UInt8) -> String {
    separator == 9 ? "tabs" : "`\(Dialect.name(of: separator))`"
  }

  private mutating func addEncoding(of file: TableFile) {
    let other = "encoding=\(file.encoding == .utf8 ? "latin1" : "utf-8")"
    add("encoding \(file.encoding.name)", file.source.mark == nil ? other : "")
  }

  private mutating func add(_ layout: Layout) {
    if layout.skippedCount > 0 {
      let rows = layout.skippedCount == 1 ? "the first row is" : "\(layout.skippedCount) rows are"
      add("\(rows) above the table", "skip=0")
    }
    add(
      layout.hasHeader ? "line \(layout.headerLine) is the header" : "there is no header row",
      layout.hasHeader ? "header=no" : "header=yes")
  }

  private mutating func addNames(_ file: TableFile, _ names: [String]) {
    let changed = zip(file.positions, file.shape.columns).filter { position, column in
      position < names.count && names[position] != column.name
        && (file.layout.hasHeader || !names[position].isEmpty)
    }
    if let (position, column) = changed.first {
      let isLong = names[position].utf8.count > ColumnNames.sizeBytesMax
      let old =
        names[position].isEmpty
        ? "an unnamed column" : isLong ? "a long name" : "a second `\(names[position])`"
      let more = changed.count > 1 ? ", and \(changed.count - 1) more" : ""
      add("\(old) becomes \(column.name)\(more)")
    }
    let emptyCount = names.count - file.positions.count
    if emptyCount > 0 {
      add(Self.skippedMessage(emptyCount, "column"))
    }
  }

  private static func skippedMessage(_ count: Int, _ what: String) -> String {
    count == 1 ? "an empty \(what) is skipped" : "\(count) empty \(what)s are skipped"
  }

  private mutating func addNumbers(_ file: TableFile, _ columns: [ColumnSurvey]) {
    var hasComma = false
    for (index, readings) in file.candidates.enumerated() {
      guard let readings else { continue }
      let reading = ColumnConverter(readings, file.preference)
      guard [.decimal, .integer].contains(reading.type) else { continue }
      if file.options.hasDecimalComma == nil, ColumnConverter.isAmbiguousNumber(readings),
        let example = columns[index].ambiguous
      {
        var output: [UInt8] = []
        _ = reading.convert(ArraySlice(example.utf8), .plain, into: &output)
        let other = reading.hasComma ? "." : ","
        return add(
          "`\(example)` is read as \(String(decoding: output, as: UTF8.self))", "decimal=\(other)")
      }
      if reading.hasComma, !readings.contains(.point) { hasComma = true }
    }
    if hasComma { add("the decimal mark is a comma", "decimal=.") }
  }

  private mutating func addDates(_ file: TableFile, _ columns: [ColumnSurvey]) {
    guard file.options.startsWithDay == nil else { return }
    for (index, readings) in file.candidates.enumerated() {
      guard let readings, ColumnConverter.isAmbiguousDate(readings),
        let example = columns[index].ambiguous
      else { continue }
      var output: [UInt8] = []
      let reading = ColumnConverter(readings, file.preference)
      _ = reading.convert(ArraySlice(example.utf8), .plain, into: &output)
      let date = String(decoding: output.prefix(10), as: UTF8.self)
      let other = file.preference.startsWithDay ? "mdy" : "dmy"
      return add("`\(example)` is read as \(date)", "dates=\(other)")
    }
  }

  private mutating func addTotal(_ last: Record) {
    guard let first = (0..<last.count).first(where: { last.form($0) != .missing }) else { return }
    let words = last.text(first).split { !$0.isLetter }.prefix(2).map { $0.lowercased() }
    guard words.contains(where: Self.totalWords.contains) else { return }
    reportedLines.insert(last.line)
    add("line \(last.line) is a row, not a total", "omit=\(last.line)")
  }

  /// Reports a line that forces several columns to text, typically a row of units below the header.
  private mutating func addOutlierLines(_ file: TableFile, _ columns: [ColumnSurvey]) {
    let lines = columns.filter { column in
      column.candidates.map { ColumnConverter($0, file.preference).type != .text } ?? false
    }.compactMap(\.outlierLine)
    let line = DialectGuess.mostCommon(lines)
    let count = lines.count { $0 == line }
    guard count > 1, reportedLines.insert(line).inserted else { return }
    add("\(count) columns are text because of line \(line)", "omit=\(line)")
  }

  /// Reports columns that are text only because of a few cells.
  private mutating func addOutlierColumns(_ file: TableFile, _ columns: [ColumnSurvey]) {
    let unit = if case .database = file.plan { "row" } else { "line" }
    var count = 0
    for (index, column) in columns.enumerated() where count < Self.outlierColumnCountMax {
      let shown = file.shape.columns[index]
      guard shown.type == .text else { continue }
      if let readings = column.textCandidates, !readings.isEmpty {
        if case .database = file.plan { continue }
        let type = ColumnConverter(readings, file.preference).type
        let isExplicit = file.options.types.contains {
          $0.name.lowercased() == shown.name.lowercased()
        }
        guard type != .text, !isExplicit else { continue }
        count += 1
        add(
          textColumn: index, "\(shown.name) is text, like its cells",
          ImportOptions.option(shown.name, as: type))
        continue
      }
      guard let odd = column.firstOutlier, !reportedLines.contains(odd.line) else { continue }
      let isNearlyTyped =
        ColumnConverter(column.candidatesWithoutOutliers, file.preference).type != .text
      guard isNearlyTyped || column.hasOnlyAmountOutliers else { continue }
      count += 1
      if isNearlyTyped, NumberText.isZeroPadded(Array(odd.text.utf8)[...]) {
        let reason = "\(shown.name) is text, to keep the leading zero of `\(odd.text)`"
        let type = ColumnConverter(column.candidatesWithoutOutliers, file.preference).type
        add(
          textColumn: index, reason,
          type == .integer ? ImportOptions.option(shown.name, as: type) : "")
        continue
      }
      add(
        textColumn: index, "\(shown.name) is text because of `\(odd.text)` in \(unit) \(odd.line)",
        isNearlyTyped ? "null='\(odd.text)'" : "")
    }
  }
}
