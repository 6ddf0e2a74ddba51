import EngineAPI

/// One page of rows in the protocol's encoding, with the paging state for the next page.
struct ResultPage {
  /// The maximum size of a page, regardless of the page size that the driver requested.
  static let sizeBytesMax = 64 << 20
  private static let pollIntervalBytes = 1 << 20

  private(set) var bytes: [UInt8] = []
  private(set) var rowCount = 0
  /// Nil on the last page.
  private(set) var state: PagingState?

  init(_ rows: TypedRows) { for row in rows.rows { append(row) } }

  /// - Parameter size: the maximum number of rows; nil disables paging.
  init(_ rows: SelectRows, size: Int?, _ budget: StatementBudget) throws(EngineError) {
    var polledBytes = 0
    while rowCount < size ?? .max, bytes.count < Self.sizeBytesMax, let row = try rows.nextRow() {
      append(row)
      if bytes.count - polledBytes >= Self.pollIntervalBytes {
        if case .memory? = budget.poll(taking: bytes.count - polledBytes) {
          throw EngineError(
            "OverloadedException", .limit, "not enough memory for this many rows",
            hint: "Set a page size (fetch_size) to fetch the result in pages.")
        }
        polledBytes = bytes.count
      }
    }
    let end = rows.state
    if rowCount != size || !rows.pagesWithoutLookahead, try rows.nextRow() == nil { return }
    guard size != nil else {
      throw EngineError(
        "InvalidRequestException", .limit,
        "the result is larger than \(Self.sizeBytesMax >> 20) MiB",
        hint: "Set a page size (fetch_size) to fetch the result in pages.")
    }
    state = end
  }

  private mutating func append(_ row: [[UInt8]?]) {
    for value in row {
      if let value {
        bytes.append(value, sizedBy: Int32.self)
      } else {
        bytes.append(bigEndian: Int32(-1))
      }
    }
    rowCount += 1
  }

  /// The body of a Rows RESULT, without the leading kind.
  /// - Parameter isFixed: whether the columns apply only to this result and not to the prepared
  ///   statement, as for a lightweight transaction.
  func body(
    _ columns: ColumnSpecifications, for request: CQLRequest, isFixed: Bool = false
  ) -> [UInt8] {
    let known = request.knownColumnsID
    let isKnown = known == nil || known == columns.id
    let omitsMetadata = request.skipsColumns && isKnown && !isFixed
    let hasMetadataChanged = !isKnown && !isFixed && request.version >= 5
    var flags = omitsMetadata ? ColumnSpecifications.Flags.noMetadata : columns.flags
    if state != nil { flags |= ColumnSpecifications.Flags.hasMorePages }
    if hasMetadataChanged { flags |= ColumnSpecifications.Flags.metadataChanged }
    var body: [UInt8] = []
    body.reserveCapacity(bytes.count + columns.bytes.count + 64)
    body.append(bigEndian: flags)
    body.append(bigEndian: UInt32(columns.count))
    if let state { body.append(state.bytes, sizedBy: Int32.self) }
    if hasMetadataChanged { body.append(columns.id, sizedBy: UInt16.self) }
    if !omitsMetadata { body += columns.bytes }
    body.append(bigEndian: UInt32(rowCount))
    return body + bytes
  }
}
