import Compression
import DataFormats
import EngineAPI
import EngineHost
import ImportExport
import Rendering
import Workbench

extension MetaCommand {
  /// `\export`: the inverse of `\import`.
  static let exportCommand = MetaCommand(
    name: "export", group: .data,
    syntax: "(NAME | QUERY) to FILE [separator=C] [header=no] [sheet=NAME]",
    text: .statementToFile,
    summary: "export a table or query result to a file",
    useCase: "save results as CSV, JSON or an Excel spreadsheet",
    details: [
      "The file extension selects the format: .csv, .tsv, .xlsx, .json, .jsonl, .md, "
        + ".html or .sql. `\\import` can read .csv, .tsv, .xlsx, .json and .jsonl files "
        + "back without changing the rows. Append .gz or .zst to compress the file.",
      "In a .csv file, strings that look like numbers or dates are quoted, so that Loupe "
        + "imports them as strings. Spreadsheet programs ignore these quotes, so use .xlsx if "
        + "you plan to open the file in one. In kv, NAME is the key prefix of the hashes to "
        + "export.",
      "A spreadsheet evaluates a CSV cell that starts with =, +, - or @ as a formula, so such "
        + "cells cause a warning. `formulas=escape` puts an apostrophe before them, and "
        + "`formulas=keep` turns the warning off.",
      "In an .xlsx file, values that Excel cannot store exactly are written as text, and "
        + "a notice is printed. This applies to integers and decimals with more than 15 "
        + "digits, NaN, infinity, dates before March 1900 or after 9999, and times with a "
        + "time zone or microseconds. Text longer than 32,767 characters causes an error.",
      "The file is replaced atomically: an error or Ctrl-C leaves it unchanged.",
    ],
    examples: [
      .init("\\export stock to stock.csv", "exports a whole table"),
      .init("\\export select id, name from stock to names.xlsx", "exports a query result"),
      .init(
        "\\export stock to stock.csv separator=;", "uses semicolons, for European spreadsheets"),
    ], argument: .transfer(["to"])
  ) { arguments throws(EngineError) in
    guard let (source, rest) = ExportRequest.split(arguments.text), !source.isEmpty,
      case let words = CommandArguments.words(of: rest), let path = words.first
    else { throw arguments.usageError() }
    let options = Array(words.dropFirst())
    return Action(effect: .files, needs: .allEngines) { context throws(EngineError) in
      let hostedSession = try context.workbench.currentSession()
      if let outcome = try ExportRequest.exportNatively(
        source, to: path, options, context, in: hostedSession)
      {
        return outcome
      }
      let request = try ExportRequest(source, to: path, options)
      let (rows, target) = try request.rows(in: hostedSession, context.workbench)
      let output = try context.files.replaceCompressing(request.path)
      let (count, notices) = try request.write(rows, of: target, to: output, context.workbench)
      try output.finish()
      return .tag("\(counted(count, "row")) to \(request.path)", notices: notices)
    }
  }
}

/// The parsed arguments of `\export`.
private struct ExportRequest {
  /// The output file format, selected by the file extension.
  private enum Form {
    case delimited(UInt8)
    case workbook
    case rendered(OutputFormat)
  }

  private static let forms: [(ending: String, form: Form)] = [
    ("csv", .delimited(UInt8(ascii: ","))), ("tsv", .delimited(9)), ("tab", .delimited(9)),
    ("txt", .delimited(9)), ("xlsx", .workbook), ("json", .rendered(.json)),
    ("jsonl", .rendered(.jsonl)), ("ndjson", .rendered(.jsonl)), ("md", .rendered(.markdown)),
    ("html", .rendered(.html)), ("sql", .rendered(.insert)),
  ]

  /// A table name or a query.
  let source: String
  let path: String
  private let form: Form
  private let options: ImportOptions
  /// Whether to escape formulas; nil to warn about them.
  private var escapesFormulas: Bool?

  init(_ source: String, to path: String, _ options: [String]) throws(EngineError) {
    var words = options
    self.source = source
    self.path = path
    if let index = words.firstIndex(where: { $0.lowercased().hasPrefix("formulas=") }) {
      let value = NamedValue(words.remove(at: index)).value
      guard let escapes = ["escape": true, "keep": false][value.lowercased()] else {
        throw .usage("'formulas' must be escape | keep, not '\(value)'")
      }
      escapesFormulas = escapes
    }
    self.options = try ImportOptions(parsing: words[...])
    let ending = Codec.uncompressedName(path).split(separator: ".").last?.lowercased() ?? ""
    guard let form = Self.forms.first(where: { $0.ending == ending })?.form else {
      let known = Self.forms.map { ".\($0.ending)" }.joined(separator: ", ")
      throw .usage(
        "cannot infer a format from '\(path)'", hint: "Use one of these extensions: \(known).")
    }
    self.form = form
  }

  /// Exports to a file format that the family writes natively; returns nil for other formats.
  static func exportNatively(
    _ source: String, to path: String, _ options: [String], _ context: CommandContext,
    in hostedSession: HostedSession
  ) throws(EngineError) -> Outcome? {
    guard
      let statement = try hostedSession.session.importExport?.exportStatement(
        source, file: Codec.uncompressedName(path))
    else { return nil }
    let text = Array(statement.utf8)
    guard
      case .value(.bytes(let content, _)) = try context.workbench.execute(
        text.span, in: hostedSession)
    else { throw .usage("'\(source)' returns nothing to export") }
    let output = try context.files.replaceCompressing(path)
    output.write(content)
    try output.finish()
    let names = options.map { NamedValue($0).name }
    let notices = ImportOptions.warnings(unused: names, file: path)
    return .tag("\(counted(content.count, "byte")) to \(path)", notices: notices)
  }

  /// Splits at the last `to` outside quotes.
  static func split(_ text: String) -> (source: String, rest: String)? {
    let bytes = Array(text.utf8)
    var found: Int?
    var quote: UInt8?
    var isEscaped = false
    for index in bytes.indices {
      let byte = bytes[index]
      if isEscaped {
        isEscaped = false
      } else if let open = quote {
        isEscaped = open == UInt8(ascii: "\"") && byte == UInt8(ascii: "\\")
        if byte == open { quote = nil }
      } else if byte == UInt8(ascii: "'") || byte == UInt8(ascii: "\"") {
        quote = byte
      } else if Whitespace.contains(byte), index + 3 < bytes.count,
        bytes[index + 1] | 0x20 == UInt8(ascii: "t"), bytes[index + 2] | 0x20 == UInt8(ascii: "o"),
        Whitespace.contains(bytes[index + 3])
      {
        found = index
      }
    }
    guard let found else { return nil }
    var source = String(decoding: bytes[..<found], as: UTF8.self)
    while let last = source.last, last.isWhitespace || last == ";" { source.removeLast() }
    return (source, String(decoding: bytes[(found + 3)...], as: UTF8.self))
  }

  /// - Returns: the rows and, for INSERT statements, the table that they come from.
  func rows(in hostedSession: HostedSession, _ workbench: Workbench) throws(EngineError)
    -> (any RowSource, InsertTarget?)
  {
    func execute(_ statement: String) throws(EngineError) -> Outcome {
      let text = Array(statement.utf8)
      let outcome = try workbench.execute(text.span, in: hostedSession)
      guard case .blocked = outcome else { return outcome }
      workbench.engines.cancelWait(of: hostedSession)
      throw .usage("'\(source)' is blocked by another session")
    }
    var target: InsertTarget?
    if case .rendered(.insert) = form {
      if let describe = hostedSession.host.family.shellSupport.insertTarget {
        target = try describe(source, execute)
      } else if let name = ExportedName.read(source) {
        target = InsertTarget(table: QuotedText.quoted(name.lowercased(), with: UInt8(ascii: "\"")))
      }
    }
    return (try rows(in: hostedSession, execute), target)
  }

  private func rows(in hostedSession: HostedSession, _ execute: ExportSupport.Execute)
    throws(EngineError) -> any RowSource
  {
    let family = hostedSession.host.family
    if let support = family.support(ExportSupport.self) { return try support.rows(source, execute) }
    switch try hostedSession.session.importExport?.exportSource(source) {
    case nil: throw .usage("\(family.name) does not support \\export")
    case .rows(let rows)?: return rows
    case .statement(let statement)?:
      guard case .rows(let rows) = try execute(statement) else {
        throw .usage("'\(source)' does not return rows")
      }
      return try PlainRows.wrapping(rows)
    }
  }

  /// - Returns: the row count, and notices about how the rows were written.
  func write(
    _ rows: any RowSource, of target: InsertTarget?, to output: any TextOutput,
    _ workbench: Workbench
  ) throws(EngineError) -> (count: Int, notices: [Notice]) {
    var notices: [Notice] = []
    var unused = options.names + (escapesFormulas == nil ? [] : ["formulas"])
    var rowCount = 0
    let observed = ObservedRows(rows) { rowCount += $0.rowCount }
    let hasHeader = options.hasHeader ?? true
    switch form {
    case .rendered(let format):
      var invalidCount = 0
      let checked = ObservedRows(observed) { invalidCount += $0.invalidCellCount }
      let renderer = Renderer(Presentation(format: format), interrupt: workbench.interrupt)
      if let target {
        try renderer.render(
          checked, asInsertsInto: target.table, computing: target.generatedColumns,
          overridesIdentity: target.overridesIdentity, to: output)
      } else {
        try renderer.render(.rows(checked), to: output)
      }
      guard invalidCount == 0 else {
        throw .usage(
          "this format holds only text, but there are bytes that are not UTF-8 in "
            + counted(invalidCount, "value"), hint: "A .csv file keeps them.")
      }
    case .delimited(let usual):
      var separator = usual
      if case .byte(let byte) = options.separator {
        separator = byte
        unused.removeAll { $0 == "separator" }
      }
      unused.removeAll { $0 == "header" || $0 == "formulas" }
      let writer = DelimitedWriter(
        output, separator: separator, hasHeader: hasHeader, escapesFormulas: escapesFormulas == true
      )
      try write(UnquotedRows.wrapping(observed), to: writer, output, workbench)
      notices = writer.notices + (escapesFormulas == nil ? writer.formulas.notices : [])
    case .workbook:
      let writer = WorkbookWriter(output, hasHeader: hasHeader, sheet: options.sheet)
      try write(UnquotedRows.wrapping(observed), to: writer, output, workbench)
      notices = writer.notices
      unused.removeAll { $0 == "header" || $0 == "sheet" }
    }
    if workbench.interrupt.isSet { throw .interrupted() }
    return (rowCount, notices + ImportOptions.warnings(unused: unused, file: path))
  }

  private func write(
    _ rows: any RowSource, to writer: any TableWriter, _ output: any TextOutput,
    _ workbench: Workbench
  ) throws(EngineError) {
    try writer.begin(rows.columns)
    while !output.isClosed, !workbench.interrupt.isSet, let batch = try rows.nextBatch() {
      try writer.write(batch)
    }
    writer.end()
  }
}

extension RowBatch {
  /// The number of cells that are not valid UTF-8.
  fileprivate var invalidCellCount: Int {
    (0..<rowCount).reduce(0) { sum, row in
      sum
        + (0..<columnCount).count { column in
          guard let cell = cell(row: row, column: column), cell.contains(where: { $0 >= 0x80 })
          else { return false }
          return String(validating: cell, as: UTF8.self) == nil
        }
    }
  }
}
