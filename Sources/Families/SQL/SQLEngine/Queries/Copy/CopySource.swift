import EngineAPI
import SQLSyntax

/// Exposes the input of COPY … FROM as a source for INSERT … SELECT, so that defaults, triggers,
/// partitions and WHERE work as in any INSERT.
///
/// It appears in plans as a CTE with a reserved index. Rows are read on demand, one batch at a
/// time.
final class CopySource {
  /// The reserved CTE index. It is negative, so it cannot collide with a real one.
  static let number = -3
  /// The source's table name, which is bound only while COPY runs.
  static let name = "\u{1}copy"
  /// The maximum length of a value shown in an error, as in PostgreSQL.
  private static let shownSizeBytesMax = 100

  private let data: CopyData
  private let table: String
  private let names: [String]
  private let types: [SQLType]
  private let format: CopyText
  /// The execution context of the INSERT that reads the rows.
  private var reader: ExecutionContext?

  init(
    _ data: CopyData, _ format: CopyText, _ names: [String], _ types: [SQLType], table: String
  ) {
    self.data = data
    self.format = format
    self.names = names
    self.types = types
    self.table = table
  }

  var columns: [(name: String, type: SQLType)] { Array(zip(names, types)) }

  /// Streams the rows from the beginning of the data.
  func rows(_ context: ExecutionContext) -> BatchStream {
    var scanner = CopyScanner(format, names)
    var columns = self.columns.map { CopyColumn(name: $0.name, type: $0.type) }
    var isDone = false
    reader = context
    return BatchStream { () throws(EngineError) in
      guard !isDone else { return nil }
      try context.checkInterrupt()
      var count = 0
      // Use a copy, because domain checks need the session's evaluation context.
      var evaluation = context.session.evaluation
      evaluation.notices = []
      try self.reading { (text) throws(EngineError) in
        do throws(EngineError) {
          count = try self.readBatch(text, &scanner, into: &columns, &evaluation)
        } catch var error {
          error.context = error.context ?? self.context(of: scanner, in: text)
          throw error
        }
      }
      isDone = count < ColumnVector.batchRowCountMax
      context.session.evaluation.notices += evaluation.notices
      guard count > 0 else { return nil }
      return Batch(columns: columns.indices.map { columns[$0].takeVector() }, count: count)
    }
  }

  /// A separate function, because a capturing closure would copy the scanner for every field.
  /// - Returns: the number of rows read.
  @inline(never)
  private func readBatch(
    _ text: UnsafeBufferPointer<UInt8>, _ scanner: inout CopyScanner,
    into columns: inout [CopyColumn], _ evaluation: inout EvaluationContext
  ) throws(EngineError) -> Int {
    var count = 0
    while count < ColumnVector.batchRowCountMax, try scanner.next(text) {
      if scanner.row.count != names.count { try check(scanner) }
      let line = scanner.line
      for index in columns.indices {
        try scanner.read(index, in: text) { (cell) throws(EngineError) in
          do throws(EngineError) { try columns[index].append(cell, &evaluation) } catch {
            throw addingContext(error, of: cell, line: line, column: index)
          }
        }
      }
      count += 1
    }
    return count
  }

  private func reading(_ work: (UnsafeBufferPointer<UInt8>) throws(EngineError) -> Void)
    throws(EngineError)
  {
    let result = data.withBytes { bytes -> Result<Void, EngineError> in
      Result { () throws(EngineError) in try work(bytes) }
    }
    try result.get()
  }

  private func check(_ scanner: CopyScanner) throws(EngineError) {
    let count = scanner.row.count
    if count < names.count {
      throw .sql(.badCopyFileFormat, "missing data for column \"\(names[count])\"")
    }
    if names.isEmpty, scanner.isEmpty { return }
    if count > names.count {
      throw .sql(.badCopyFileFormat, "extra data after last expected column")
    }
  }

  /// Adds the line, column and value to the context of a conversion error.
  private func addingContext(
    _ error: EngineError, of cell: CopyColumn.Cell?, line: Int, column: Int
  )
    -> EngineError
  {
    var placed = error
    placed.context =
      (error.context.map { $0 + "\n" } ?? "")
      + "COPY \(table), line \(line), column \(names[column])"
      // A value with an invalid encoding cannot be displayed.
      + (error.sqlState == .characterNotInRepertoire ? "" : cell.map(Self.quoted) ?? ": null input")
    return placed
  }

  private static func quoted(_ text: UnsafeBufferPointer<UInt8>) -> String {
    var end = min(text.count, shownSizeBytesMax)
    while end > 0, end < text.count, text[end] & 0xC0 == 0x80 { end -= 1 }
    return ": \"\(String(decoding: text[..<end], as: UTF8.self))\(end < text.count ? "..." : "")\""
  }

  private func context(of scanner: CopyScanner, in text: UnsafeBufferPointer<UInt8>) -> String {
    "COPY \(table), line \(scanner.line)"
      + Self.quoted(UnsafeBufferPointer(rebasing: text[scanner.extent]))
  }

  /// The context line for an error in writing a row; nil if no row was being written.
  /// - Precondition: no WHERE clause has filtered out rows.
  var writtenLine: String? {
    guard let row = reader?.writtenRow else { return nil }
    var scanner = CopyScanner(format, names)
    return data.withBytes { text in
      for _ in 0...row where (try? scanner.next(text)) != true { return nil }
      return context(of: scanner, in: text)
    }
  }
}

extension FromBinder {
  /// Binds the running COPY's input, if `reference` names it.
  func bindCopySource(_ reference: TableReference) throws(EngineError) -> FromItem? {
    guard let source = session.copySource, reference.name.schema == nil,
      reference.name.name.text == CopySource.name
    else { return nil }
    let columns = source.columns.map {
      PlanColumn(id: newColumn(), name: $0.name, type: $0.type)
    }
    let table = try named(columns, reference.alias, fallback: CopySource.name, kind: "table")
    return FromItem(
      plan: .commonTable(index: CopySource.number, columns: columns.map(\.id)),
      source: Source(table))
  }
}

extension Planner {
  func planCopySource(_ columns: [ColumnID]) -> PlanNode {
    PlanNode("Copy", columns, running: CopyScan())
  }
}

/// Scans the input rows of the running COPY.
private struct CopyScan: PlanOperator {
  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard let source = context.session.copySource else {
      throw .internalError("a COPY that does not run")
    }
    return source.rows(context)
  }
}

extension LogicalPlan {
  /// Whether its rows are those of the running COPY, at most filtered and projected.
  var readsOnlyCopyData: Bool {
    switch self {
    case .commonTable(let index, _): index == CopySource.number
    case .project, .filter: inputs.allSatisfy(\.readsOnlyCopyData)
    default: false
    }
  }
}
