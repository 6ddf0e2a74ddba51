import EngineAPI
import SQLSyntax

/// A SQL cursor. Fetched rows are buffered so that they can be fetched again.
final class Cursor {
  let name: String
  /// The query's source text.
  let text: String
  /// Whether the cursor is WITH HOLD, and so outlives its transaction after a commit.
  var isHeld = false
  var isBinary = false
  let columns: [PlanColumn]
  /// The tables whose rows map one-to-one to the cursor's rows, for WHERE CURRENT OF.
  let tables: [(relation: ObjectID, version: ColumnID)]
  /// All relations that the cursor's query reads.
  let relations: [ObjectID]
  let createdAt: Int64
  /// The declaring transaction; nil once a held cursor has outlived it.
  var transaction: TransactionID?
  /// The number of the transaction's ``Transaction/liveIDs`` when the cursor was declared.
  var liveCount = 0
  var isScrollable = false
  /// Produces each row's columns, followed by its row versions in `tables`. Nil once exhausted.
  private var query: CursorQuery?
  private var rows: [[SQLValue]] = []
  /// The number of leading rows that have been freed by replacing them with empty rows.
  private var releasedCount = 0
  /// The current row, counting from 1. It is 0 before the first row, and the row count plus 1 after
  /// the last.
  private var position = 0
  /// False while the query is running, and after it has raised an error.
  private var isReady = true

  init(
    name: String, text: String, columns: [PlanColumn],
    tables: [(relation: ObjectID, version: ColumnID)] = [], createdAt: Int64, query: CursorQuery
  ) {
    self.name = name
    self.text = text
    self.columns = columns
    self.tables = tables
    self.query = query
    relations = query.plan.locks.map(\.relation)
    self.createdAt = createdAt
  }

  /// The tables whose rows map one-to-one to a query's rows.
  static func tables(in query: BoundQuery) -> [(relation: ObjectID, version: ColumnID)] {
    guard case .project(let input, _) = query.plan else { return [] }
    let reachable = Set(input.outputs)
    return query.source.tables.flatMap { table in
      guard let relation = table.relation, let version = table.version else {
        return table.innerLocks.map { (relation: $0.relation, version: $0.version) }
      }
      return [(relation: relation, version: version)]
    }.filter { reachable.contains($0.version) }
  }

  /// Decodes a held cursor written by ``append(to:)``.
  init(_ reader: inout RecordReader) throws(RecordError) {
    name = try reader.text()
    text = try reader.text()
    createdAt = try reader.signed()
    isHeld = true
    isBinary = try reader.flag()
    isScrollable = try reader.flag()
    position = try reader.index()
    columns = try reader.list { (reader) throws(RecordError) in
      PlanColumn(id: try reader.index(), name: try reader.text(), type: try reader.type())
    }
    rows = try reader.list { (reader) throws(RecordError) in
      try reader.list { (reader) throws(RecordError) in try reader.value() }
    }
    // WHERE CURRENT OF is not allowed for a cursor that has outlived its transaction.
    (tables, relations) = ([], [])
  }

  /// Encodes a held cursor that has outlived its transaction, with all its rows.
  func append(to bytes: inout [UInt8]) {
    bytes.append(text: name)
    bytes.append(text: text)
    bytes.append(number: createdAt)
    bytes.append(flag: isBinary)
    bytes.append(flag: isScrollable)
    bytes.append(count: position)
    bytes.append(list: columns) { bytes, column in
      bytes.append(count: column.id)
      bytes.append(text: column.name)
      TypeCodec.append(column.type, to: &bytes)
    }
    bytes.append(list: rows) { bytes, row in
      bytes.append(list: row) { ValueCodec.append($1, to: &$0) }
    }
  }

  /// The rows read so far, which are all rows once the cursor has outlived its transaction.
  var bufferedRows: [[SQLValue]] { rows }

  /// The row at the current position; nil before the first row or after the last.
  var currentRow: [SQLValue]? {
    position >= 1 && position <= rows.count ? rows[position - 1] : nil
  }

  /// Reads until `count` rows are buffered or the query is exhausted.
  private func read(upTo count: Int) throws(EngineError) {
    isReady = false
    while rows.count < count, let query {
      if let more = try query.next() { rows += more } else { self.query = nil }
    }
    isReady = true
  }

  /// Frees the rows that the cursor cannot return to.
  private func releaseRows() {
    while !isScrollable, releasedCount < min(position - 1, rows.count) {
      rows[releasedCount] = []
      releasedCount += 1
    }
  }

  func readAll() throws(EngineError) { if isReady { try read(upTo: .max) } }

  /// Moves the cursor and returns the rows that FETCH would return.
  ///
  /// **Source:** PostgreSQL 15, pquery.c (DoPortalRunFetch).
  func move(_ direction: FetchStatement.Direction) throws(EngineError) -> [[SQLValue]] {
    guard isReady else {
      throw .sql(.objectNotInPrerequisiteState, "portal \"\(name)\" cannot be run")
    }
    releaseRows()
    switch direction {
    case .forward(let count):
      guard let count else { return try forward(.max) }
      return count < 0 ? try backward(Self.magnitude(count)) : try step(Int(count))
    case .backward(let count):
      guard let count else { return try backward(.max) }
      return count < 0 ? try forward(Self.magnitude(count)) : try back(Int(count))
    case .absolute(let target):
      if target < 0 {
        try readAll()
        return try jump(to: rows.count + 1 - Self.magnitude(target))
      }
      return try jump(to: Int(min(target, 1 << 40)))
    case .relative(let offset):
      let distance = Int(max(min(offset, 1 << 40), -(1 << 40)))
      return try jump(to: position + distance)
    }
  }

  private static func magnitude(_ number: Int64) -> Int { Int(min(number.magnitude, 1 << 40)) }

  /// Moves forward by `count` rows. A count of 0 fetches the current row again.
  private func step(_ count: Int) throws(EngineError) -> [[SQLValue]] {
    count == 0 ? currentRow.map { [$0] } ?? [] : try forward(count)
  }

  private func back(_ count: Int) throws(EngineError) -> [[SQLValue]] {
    count == 0 ? currentRow.map { [$0] } ?? [] : try backward(count)
  }

  private func forward(_ count: Int) throws(EngineError) -> [[SQLValue]] {
    let wanted = count == .max ? Int.max : position + count
    try read(upTo: wanted)
    let end = min(wanted, rows.count)
    let result = position < end ? Array(rows[position..<end]) : []
    position = wanted > rows.count ? rows.count + 1 : wanted
    return result
  }

  private func backward(_ count: Int) throws(EngineError) -> [[SQLValue]] {
    try requireScroll()
    let last = min(position - 1, rows.count)
    guard last >= 1 else {
      position = 0
      return []
    }
    let first = count == .max ? 1 : max(1, last - count + 1)
    let result = Array(rows[(first - 1)..<last].reversed())
    position = count > last ? 0 : first
    return result
  }

  private func jump(to target: Int) throws(EngineError) -> [[SQLValue]] {
    if target < position || target == position && position > 0 { try requireScroll() }
    if target <= 0 {
      position = 0
      return []
    }
    try read(upTo: target)
    position = min(target, rows.count + 1)
    return currentRow.map { [$0] } ?? []
  }

  private func requireScroll() throws(EngineError) {
    guard !isScrollable else { return }
    throw .sql(
      .objectNotInPrerequisiteState, "cursor can only scan forward",
      hint: "Declare it with SCROLL option to enable backward scan.")
  }
}
