import EngineAPI
import SQLSyntax

/// A line of a plugin's output.
struct DecodedLine {
  var lsn: UInt64
  var transaction: TransactionID
  var text: [UInt8]
}

/// Formats decoded transactions as the output plugin's text.
struct DecodedText {
  let plugin: OutputPlugin
  let options: DecodingOptions
  let history: TableHistory
  let session: SQLSession
  /// The database that the slot belongs to.
  let database: ObjectID

  func lines(of transaction: LogDecoder.Transaction, _ context: inout EvaluationContext)
    throws(EngineError) -> [DecodedLine]
  {
    func line(_ lsn: UInt64, _ text: String) -> DecodedLine {
      DecodedLine(lsn: lsn, transaction: transaction.id, text: Array(text.utf8))
    }
    var lines: [DecodedLine] = []
    for item in transaction.items {
      try context.budget.check(taking: 0)
      for text in try texts(of: item, &context) { lines.append(line(item.lsn, text)) }
    }
    guard plugin == .test, !(options.skipsEmpty && lines.isEmpty) else { return lines }
    let number = options.includesXIDs ? " \(transaction.id)" : ""
    var end = "COMMIT" + number
    if options.includesTimestamps {
      let time = DateTimeText.printed(transaction.time, as: .timestamptz, context.settings)
      end += " (at \(String(decoding: time, as: UTF8.self)))"
    }
    return [line(transaction.firstLSN, "BEGIN" + number)] + lines
      + [line(transaction.endLSN, end)]
  }

  private func texts(of item: LogDecoder.Item, _ context: inout EvaluationContext)
    throws(EngineError) -> [String]
  {
    switch item.change {
    case .rows(let change):
      guard let table = table(ofHeap: change.heap, at: item.lsn) else { return [] }
      var texts: [String] = []
      for row in try DecodedRow.all(of: change, table) {
        texts.append(
          try plugin == .test ? plainText(row, table, &context) : jsonText(row, table, &context))
      }
      return texts
    case .truncated(let heaps, let restartsSequences, let cascades):
      let tables = heaps.compactMap { table(ofHeap: $0, at: item.lsn) }
      guard plugin == .test else {
        return tables.map {
          "{\"table\": \(name(of: $0, isJSON: true)), \"operation\": \"truncate\"}"
        }
      }
      if tables.isEmpty { return [] }
      var flags = restartsSequences ? " restart_seqs" : ""
      if cascades { flags += " cascade" }
      let names = tables.map { name(of: $0) }.joined(separator: ", ")
      return ["table \(names): TRUNCATE:" + (flags.isEmpty ? " (no-flags)" : flags)]
    }
  }

  // MARK: - Tables

  /// - Returns: nil if the table's changes are filtered out.
  private func table(ofHeap heap: ObjectID, at lsn: UInt64) -> TableOutline? {
    guard let table = history.table(ofHeap: heap, at: lsn),
      case .schema(let schema)? = session.database.catalog.objects[table.schema],
      schema.database == database, !schema.isHidden
    else { return nil }
    guard let wanted = options.table else { return table }
    var line = table
    while line.id != wanted, line.isPartition, let parent = line.parents.first,
      let relation = session.database.catalog.relation(parent)
    {
      line = TableOutline(relation)
    }
    return line.id == wanted ? table : nil
  }

  private func name(of table: TableOutline, isJSON: Bool = false) -> String {
    let schema = session.database.catalog.schemaName(table.schema)
    if isJSON { return JSON.string("\(schema).\(table.name)").serialized() }
    return Deparser.quoted(schema) + "." + Deparser.quoted(table.name)
  }

  // MARK: - Rows

  /// Formats a row change as test_decoding does.
  private func plainText(
    _ row: DecodedRow, _ table: TableOutline, _ context: inout EvaluationContext
  ) throws(EngineError) -> String {
    func columns(_ values: [SQLValue?], only key: [Int]? = nil) throws(EngineError) -> String {
      var text = ""
      for (index, column) in table.columns.enumerated() where !column.isDropped {
        if let key, !key.contains(index) { continue }
        let value = index < values.count ? values[index] : .null
        if key != nil, value?.isNull == true { continue }
        text += " \(Deparser.quoted(column.name))[\(typeName(column.type))]:"
        text +=
          try value.map { value throws(EngineError) in
            try plainText(value, column.type, &context)
          } ?? "unchanged-toast-datum"
      }
      return text
    }
    let head = "table \(name(of: table)): \(row.operation.rawValue.uppercased()):"
    switch row.operation {
    case .insert: return head + (try columns(row.new ?? []))
    case .delete:
      guard !table.key.isEmpty else { return head + " (no-tuple-data)" }
      return head + (try columns(row.old, only: table.key))
    case .update:
      let omitted = row.unchangedToastColumns(TupleLayout(table.relation, session))
      let values = (row.new ?? []).enumerated().map { omitted.contains($0) ? nil : $1 }
      let new = try columns(values)
      // The old key is logged if it is toasted, so that the consumer can find the row.
      guard row.changesKey(of: table) || table.key.contains(where: omitted.contains) else {
        return head + new
      }
      return head + " old-key:" + (try columns(row.old, only: table.key)) + " new-tuple:" + new
    }
  }

  private func typeName(_ type: SQLType) -> String {
    session.access.displayName(of: SQLType(type.id))
  }

  private func plainText(
    _ value: SQLValue, _ type: SQLType, _ context: inout EvaluationContext
  ) throws(EngineError) -> String {
    if value.isNull { return "null" }
    if case .bool(let flag) = value { return flag ? "true" : "false" }
    let text = String(
      decoding: try TextForm.printed(value, as: type, &context), as: UTF8.self)
    switch type.id {
    case .int2, .int4, .int8, .oid, .float4, .float8, .numeric: return text
    case .bit, .varbit: return "B'\(text)'"
    default: return QuotedText.quoted(text, with: UInt8(ascii: "'"))
    }
  }

  private func jsonText(
    _ row: DecodedRow, _ table: TableOutline, _ context: inout EvaluationContext
  ) throws(EngineError) -> String {
    func object(_ values: [SQLValue?], only key: [Int]? = nil) throws(EngineError) -> String {
      var members: [String] = []
      for (index, column) in table.columns.enumerated() where !column.isDropped {
        if let key, !key.contains(index) { continue }
        guard let value = index < values.count ? values[index] : .null else { continue }
        let node = try JSONConversion.node(value, column.type, &context)
        members.append(
          JSON.string(column.name).serialized() + ": "
            + String(decoding: JSONText.printed(node), as: UTF8.self))
      }
      return "{" + members.joined(separator: ", ") + "}"
    }
    var text = "{\"table\": \(name(of: table, isJSON: true))"
    text += ", \"operation\": \"\(row.operation.rawValue)\""
    if let new = row.new {
      text += ", \"key\": " + (try object(new, only: table.key))
      if row.operation == .update, row.changesKey(of: table) {
        text += ", \"old\": " + (try object(row.old, only: table.key))
      }
      text += ", \"row\": " + (try object(new))
    } else {
      text += ", \"key\": " + (try object(row.old, only: table.key))
    }
    return text + "}"
  }
}
