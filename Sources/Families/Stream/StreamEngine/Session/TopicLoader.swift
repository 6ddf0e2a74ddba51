import DataFormats
import EngineAPI

/// Loads the rows of a file into a topic, each as a record whose value is a JSON object.
///
///     id,name          orders: key "7", value {"id":7,"name":"nut"}
///     7,nut    ──►
///
/// An existing topic is loaded in one transaction, so a `read_committed` consumer sees all rows or
/// none. Sharded brokers have no transactions. The rows of an exported topic become its records
/// again.
final class TopicLoader: DetailedLoader {
  let columns: [TableShape.Column]
  let target: String
  let inferredSettings: [InferredSetting]
  private let topic: String
  private let keyIndex: Int?
  private let isNew: Bool
  private let isTransactional: Bool
  private let isExport: Bool
  private var sentCount = 0

  init(_ table: TableShape, in session: StreamSession) throws(EngineError) {
    guard !session.producer.isInTransaction else {
      throw .invalidTransactionState(
        "a file can't be imported within a transaction", hint: "`commit` or `abort` ends it")
    }
    topic = importedTopicName(table.name)
    isNew = session.engine.broker.topics[topic] == nil
    isTransactional = !isNew && session.engine.ownsPartition == nil
    isExport = exportedTopicColumns.contains(table.columns.map(\.name))
    columns = isExport ? table.columns.map { .init($0.name, .text) } : table.columns
    keyIndex = table.keyIndex
    target = "topic \(topic)"
    let key = InferredSetting(
      table.keyIndex.map { "\(table.columns[$0].name) is the key, because it is unique" }
        ?? "the records have no key", otherwise: table.keyIndex == nil ? "key=COLUMN" : "key=none")
    let exported = InferredSetting("exported records get new partitions, offsets and timestamps")
    inferredSettings = [isExport ? exported : key]
  }

  var setupStatements: [RawStatement] {
    isNew ? [.text("topic create \(topic)")] : isTransactional ? [.text("begin")] : []
  }

  func statements(adding batch: RowBatch) throws(EngineError) -> [RawStatement] {
    sentCount += batch.rowCount
    if isExport { return (0..<batch.rowCount).map { statement(restoring: $0, of: batch) } }
    var words = [Array("produce-rows".utf8), Array(topic.utf8)]
    for row in 0..<batch.rowCount {
      let key = keyIndex.flatMap { batch.cell(row: row, column: $0) }
      words.append(key.map { Array($0) } ?? [])
      words.append(value(ofRow: row, in: batch))
    }
    return [.words(words)]
  }

  /// Produces an exported record, which may be a tombstone or have headers.
  private func statement(restoring row: Int, of batch: RowBatch) -> RawStatement {
    var text = Array("produce \(topic)".utf8)
    func add(_ prefix: String, _ word: ArraySlice<UInt8>?) {
      guard let word else { return }
      text += " \(prefix)'".utf8
      text += word.split(separator: 0x27, omittingEmptySubsequences: false)
        .joined(separator: #"'"'"'"#.utf8)
      text.append(0x27)
    }
    add("key=", batch.cell(row: row, column: 3))
    // In `name=value,name=value`, a part without `=` continues the previous value.
    var headers: [ArraySlice<UInt8>] = []
    let cell = batch.columnCount > 5 ? batch.cell(row: row, column: 5) : nil
    for part in cell?.split(separator: 0x2C, omittingEmptySubsequences: false) ?? [] {
      let previous = part.contains(UInt8(ascii: "=")) ? nil : headers.popLast()
      headers.append(previous.map { $0 + [0x2C] + part } ?? part)
    }
    for header in headers { add("header.", header) }
    add("", batch.cell(row: row, column: 4))
    return .text(text)
  }

  /// An unnamed first column holds the messages of a JSON file.
  private func value(ofRow row: Int, in batch: RowBatch) -> [UInt8] {
    if columns.first?.name == "" { return Array(batch.cell(row: row, column: 0) ?? []) }
    let members = columns.enumerated().map { index, column in
      JSON.Member(column.name, Self.json(batch.cell(row: row, column: index), column.type))
    }
    return Array(JSON.object(members).serialized().utf8)
  }

  private static func json(_ cell: ArraySlice<UInt8>?, _ type: ValueType) -> JSON {
    guard let cell else { return .null }
    let text = String(decoding: cell, as: UTF8.self)
    switch type {
    case .boolean: return .bool(["t", "true"].contains(text.lowercased()))
    case .integer, .decimal, .real, .json:
      // A value that is not valid JSON, such as `NaN`, is kept as a string.
      return (try? JSON(parsing: Array(cell))) ?? .string(text)
    default: return .string(text)
    }
  }

  var finishStatements: [RawStatement] { isTransactional ? [.text("commit")] : [] }

  var remainder: String? {
    guard !isNew, sentCount > 0 else { return nil }
    guard isTransactional else { return "The topic keeps up to \(counted(sentCount, "record"))." }
    return "The import's transaction was aborted. Up to \(counted(sentCount, "record")) of it "
      + "remain in the log, where only a read_committed consumer skips them."
  }

  var rollbackStatements: [RawStatement] {
    isNew ? [.text("topic delete \(topic) if-exists")] : isTransactional ? [.text("abort")] : []
  }
}

extension StreamSession: ImportExportSupport {
  var requiresKeys: Bool { true }

  func bulkLoader(for table: TableShape) throws(EngineError) -> (any BulkLoader)? {
    try TopicLoader(table, in: self)
  }

  /// `\copy orders from FILE` produces the file's lines; `\copy orders to FILE` writes the record
  /// values.
  func fileTransfer(_ text: String) throws(EngineError) -> FileTransfer? {
    let words = text.split(separator: " ").map(String.init)
    guard words.count == 3, ["from", "to"].contains(words[1].lowercased()) else {
      throw .usage("a topic and a file are required", syntax: #"\copy TOPIC from|to FILE"#)
    }
    return words[1].lowercased() == "from"
      ? FileTransfer(
        .intoSession, path: words[2], statement: "kafka-console-producer.sh --topic \(words[0])")
      : FileTransfer(
        .intoFile, path: words[2],
        statement: "kafka-console-consumer.sh --topic \(words[0]) --from-beginning")
  }
}

/// The columns of an exported topic, without and with headers.
package var exportedTopicColumns: [[String]] {
  [false, true].map { LogRows.columns(hasHeaders: $0).map(\.name) }
}

/// Converts a file or table name to a valid topic name.
package func importedTopicName(_ name: String) -> String {
  String(name.map { StreamTopic.isNameLetter($0) ? $0 : "-" })
}
