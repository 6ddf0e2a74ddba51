import EngineAPI

/// A statement that is relayed to a real server, which returns its result in pages.
///
/// **Source:** Cassandra's `native_protocol_v4.spec`, sections 4.1.4 and 4.2.5.
struct RelayedQuery {
  /// The drivers' default page size.
  private static let pageRowCount: Int32 = 5000
  private static let rowsKind: Int32 = 2

  var text: [UInt8]
  var consistency: Consistency
  var serialConsistency: Consistency
  var server: any RemoteServer

  enum RelayedResponse {
    case done
    case rows(Page)
  }

  struct Page {
    var columns: [(name: String, type: CQLType)] = []
    var rows: [[[UInt8]?]] = []
    /// The paging state for the next page; nil on the last page.
    var state: [UInt8]?
  }

  func page(after state: [UInt8]?) throws(EngineError) -> RelayedResponse {
    let (hasPageSize, hasState, hasSerial): (UInt8, UInt8, UInt8) = (0x04, 0x08, 0x10)
    var body: [UInt8] = []
    body.append(text, sizedBy: Int32.self)
    body.append(bigEndian: consistency.code)
    body.append(hasPageSize | hasSerial | (state == nil ? 0 : hasState))
    body.append(bigEndian: Self.pageRowCount)
    if let state { body.append(state, sizedBy: Int32.self) }
    body.append(bigEndian: serialConsistency.code)
    let result = try server.requestBytes([body])
    do throws(RecordError) {
      return try RecordReader.read(result) { (reader) throws(RecordError) in
        guard try reader.bigEndian(Int32.self) == Self.rowsKind else { return .done }
        let page = try Self.page(&reader)
        guard !page.columns.isEmpty else { throw reader.makeError("rows have no metadata") }
        return .rows(page)
      }
    } catch { throw .malformedResponse(error.reason) }
  }

  /// Reads a Rows RESULT. If it has no metadata, the page has no columns.
  static func page(_ reader: inout RecordReader) throws(RecordError) -> Page {
    func skipTable(_ reader: inout RecordReader) throws(RecordError) {
      for _ in 0..<2 { _ = try reader.sized(by: UInt16.self) }
    }
    let flags = try reader.bigEndian(UInt32.self)
    let columnCount = try reader.bigEndian(UInt32.self)
    guard columnCount > 0 else { throw reader.makeError("rows have no columns") }
    var page = Page()
    if flags & ColumnSpecifications.Flags.hasMorePages != 0 {
      page.state = try reader.sized(by: Int32.self)
    }
    if flags & ColumnSpecifications.Flags.metadataChanged != 0 {
      _ = try reader.sized(by: UInt16.self)
    }
    let hasMetadata = flags & ColumnSpecifications.Flags.noMetadata == 0
    let hasOneTable = flags & ColumnSpecifications.Flags.hasOneTable != 0
    if hasOneTable { try skipTable(&reader) }
    for _ in 0..<(hasMetadata ? columnCount : 0) {
      if !hasOneTable { try skipTable(&reader) }
      page.columns.append((try reader.text(sizedBy: UInt16.self), try CQLType(option: &reader)))
    }
    for _ in 0..<(try reader.bigEndian(UInt32.self)) {
      var row: [[UInt8]?] = []
      for _ in 0..<columnCount {
        let size = Int(try reader.bigEndian(Int32.self))
        row.append(size < 0 ? nil : Array(try reader.take(size)))
      }
      page.rows.append(row)
    }
    return page
  }
}

/// The rows from a real server, fetched page by page as they are read.
final class RelayedRows: RowSource {
  let columns: [Column]
  let tag: String? = nil
  private let query: RelayedQuery
  private var page: RelayedQuery.Page

  init(_ query: RelayedQuery, _ first: RelayedQuery.Page) {
    (self.query, page) = (query, first)
    columns = first.columns.map { Column($0.name, $0.type) }
  }

  var isStreaming: Bool { page.state != nil }

  /// Returns the rows of the next non-empty page; empty at the end.
  private func nextRows() throws(EngineError) -> [[[UInt8]?]] {
    while page.rows.isEmpty, let state = page.state {
      guard case .rows(let next) = try query.page(after: state), next.columns.count == columns.count
      else { throw .malformedResponse("a page has different columns from the first page") }
      page = next
    }
    defer { page.rows = [] }
    return page.rows
  }

  func nextBatch() throws(EngineError) -> RowBatch? {
    var batch = RowBatch(columnCount: columns.count)
    for row in try nextRows() {
      for (value, column) in zip(row, page.columns) {
        if let value { try column.type.validate(value) }
        batch.append(value.map { column.type.cellText($0) })
      }
    }
    return batch.rowCount > 0 ? batch : nil
  }

  /// Joins one column's values, each followed by a blank line, as cqlsh prints a DESCRIBE result.
  func paragraphs(ofColumn index: Int) throws(EngineError) -> String {
    var text = ""
    while case let rows = try nextRows(), !rows.isEmpty {
      for row in rows { text += String(decoding: row[index] ?? [], as: UTF8.self) + "\n\n" }
    }
    return text
  }
}
