import EngineAPI

/// Converts the results of all families.
extension ResultTable {
  /// Documents with more distinct fields than this get a single column.
  private static let columnCountMax: Int = 200
  private static let itemCountMax: Int = 10_000
  private static let itemsSizeBytesMax: Int = 64 << 20

  /// Reads a result that is in memory.
  /// - Returns: nil if it is no table or list, or cannot be read whole.
  public init?(_ outcome: Outcome) {
    switch outcome {
    case .rows(let cells) where !cells.columns.isEmpty:
      let source: any RowSource = UnquotedRows.wrapping(cells)
      var batches: [RowBatch] = []
      do {
        while let batch = try source.nextBatch() { batches.append(batch) }
      } catch { return nil }
      self.init(columns: source.columns, batches: batches)
    case .value(.array(let values)): self.init(documents: values.map(ExtendedJSON.canonical))
    case .records(let records): self.init(documents: records.map(\.json))
    case .response(let response) where response.status < 300:
      guard let (path, elements) = Self.longestList(in: response.json, path: []) else { return nil }
      self.init(documents: elements)
      note = path.joined(separator: ".")
    case .reply(.array(let elements)), .reply(.set(let elements)):
      self.init(documents: elements.map(Self.json))
    case .reply(.map(let elements)):
      self.init(
        documents: stride(from: 1, to: elements.count, by: 2).map { index -> JSON in
          ["key": Self.json(elements[index - 1]), "value": Self.json(elements[index])]
        })
    default: return nil
    }
  }

  /// Reads the first items of a view, with their whole values.
  public init(items list: ItemList) throws(EngineError) {
    var batch = RowBatch(columnCount: list.headings.count)
    var (sizeBytes, hasMore): (Int, Bool) = (0, false)
    try list.scan(nil, false) { row in
      hasMore = batch.rowCount == Self.itemCountMax || sizeBytes > Self.itemsSizeBytesMax
      guard !hasMore else { return false }
      let cells: [String] = row.content.cells
      for column in list.headings.indices {
        var text: String = column < cells.count ? cells[column] : ""
        if let whole = row.whole, whole.column == column {
          text = whole.fields().map(\.text).joined(separator: ", ")
        }
        sizeBytes += text.utf8.count
        batch.append(text)
      }
      return true
    }
    let columns: [Column] = list.headings.map {
      Column($0.title, type: "", kind: $0.alignsRight ? .number : .text)
    }
    self.init(columns: columns, batches: [batch])
    if hasMore { note = "only the first \(ProgressLine.grouped(rowCount))" }
  }

  /// Gives each field a column, and nested fields dotted names.
  private init(documents: [JSON]) {
    var (names, indexes): ([String], [String: Int]) = ([], [:])
    var rows: [[JSON.Member]] = documents.map { Self.fields(of: $0, path: nil) }
    for field in rows.joined() where indexes[field.name] == nil {
      indexes[field.name] = names.count
      names.append(field.name)
    }
    // Both {"a.b": 1} and {"a": {"b": 2}} would claim the column a.b.
    if names.isEmpty || names.count > Self.columnCountMax
      || rows.contains(where: { $0.count > 1 && Set($0.map(\.name)).count < $0.count })
    {
      (names, indexes) = (["value"], ["value": 0])
      rows = documents.map { [JSON.Member("value", $0)] }
    }
    var batch = RowBatch(columnCount: names.count)
    var columns: [Column] = names.map { Column($0, type: "", kind: .number) }
    for row in rows {
      var cells = [String?](repeating: nil, count: names.count)
      for field in row where field.value != .null {
        let (index, value) = (indexes[field.name] ?? 0, ExtendedJSON.relaxed(field.value))
        switch value {
        case .number(let digits): cells[index] = digits
        case .string(let text): (cells[index], columns[index].kind) = (text, .text)
        default:
          if case .string(let digits)? = value["$numberDecimal"] {
            cells[index] = digits
            continue
          }
          cells[index] = ShellScalar.text(of: field.value) ?? value.serialized(spaced: true)
          columns[index].kind = .text
        }
      }
      for cell in cells { batch.append(cell) }
    }
    self.init(columns: columns, batches: [batch])
  }

  private static func fields(of value: JSON, path: String?) -> [JSON.Member] {
    guard case .object(let members) = value, !members.isEmpty, ShellScalar.text(of: value) == nil
    else { return [JSON.Member(path ?? "value", value)] }
    return members.flatMap { member in
      fields(of: member.value, path: path.map { "\($0).\(member.name)" } ?? member.name)
    }
  }

  /// The longest array of objects in a response, such as its hits or buckets.
  private static func longestList(in value: JSON, path: [String]) -> (
    path: [String], elements: [JSON]
  )? {
    switch value {
    case .array(let elements):
      guard case .object = elements.first ?? .object([]) else { return nil }
      return (path, elements)
    case .object(let members):
      return members.compactMap { longestList(in: $0.value, path: path + [$0.name]) }
        .max { $0.elements.count < $1.elements.count }
    default: return nil
    }
  }

  private static func json(_ reply: Reply) -> JSON {
    switch reply {
    case .status(let text), .error(let text), .double(let text), .big(let text): .string(text)
    case .integer(let number): .int(number)
    case .boolean(let flag): .bool(flag)
    case .bulk(let bytes), .verbatim(_, let bytes):
      .string(String(validating: bytes, as: UTF8.self) ?? VisibleText.line(bytes[...]))
    case .null, .nullArray, .nothing: .null
    case .array(let elements), .map(let elements), .set(let elements), .push(let elements):
      .array(elements.map(json))
    }
  }
}
