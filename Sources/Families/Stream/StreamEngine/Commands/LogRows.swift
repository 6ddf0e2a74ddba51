import DateTime
import EngineAPI

/// Presents records as table rows.
final class LogRows: RowSource {
  let columns: [Column]
  let tag: String? = nil
  let notices: [Notice]
  private let feed: RecordFeed
  private let hasHeaders: Bool

  /// - Parameter showsHeaders: shows the headers column even if the first records have no headers.
  init(
    _ feed: RecordFeed, showsHeaders: Bool = false, notices: [Notice] = []
  ) throws(EngineError) {
    self.feed = feed
    self.notices = notices
    let first = try feed.peek()
    hasHeaders = showsHeaders || first.contains { !$0.message.headers.isEmpty }
    columns = Self.columns(hasHeaders: hasHeaders)
  }

  static func columns(hasHeaders: Bool) -> [Column] {
    let headers = hasHeaders ? [Column("headers", type: "string", kind: .text)] : []
    return [
      Column("partition", type: "int32", kind: .number),
      Column("offset", type: "int64", kind: .number),
      Column("timestamp", type: "timestamp", kind: .text),
      Column("key", type: "bytes", kind: .text), Column("value", type: "bytes", kind: .text),
    ] + headers
  }

  var isStreaming: Bool { feed.isOpen }

  func nextBatch() throws(EngineError) -> RowBatch? {
    let polled = try feed.next()
    guard !polled.isEmpty else { return nil }
    var batch = RowBatch(columnCount: columns.count)
    for item in polled {
      let message = item.message
      batch.append(String(item.partition.partition))
      batch.append(String(message.offset))
      batch.append(InstantText.text(ofMilliseconds: message.timestamp))
      batch.append(message.key)
      batch.append(message.value)
      if hasHeaders { batch.append(Self.text(message.headers)) }
    }
    return batch
  }

  /// Formats headers as `name=value,name=value`; nil if there are none.
  static func text(_ headers: [Message.Header]) -> String? {
    guard !headers.isEmpty else { return nil }
    return headers.map { header in
      "\(header.name)=\(header.value.map { String(decoding: $0, as: UTF8.self) } ?? "null")"
    }.joined(separator: ",")
  }
}

/// Presents lines of text in the output format of an external tool.
final class LineRows: RowSource {
  /// A format can make a line far longer than its record, and readers poll between batches.
  private static let batchSizeBytesMax = 1 << 20

  let columns = [Column("line", type: "text", kind: .line)]
  let tag: String? = nil
  let notices: [Notice]
  private let feed: RecordFeed?
  private let line: (StreamEngine.PolledRecord) throws(EngineError) -> [UInt8]
  private var lines: [String]
  /// Records already read from the feed that did not fit into the last batch.
  private var pending: ArraySlice<StreamEngine.PolledRecord> = []

  /// Formats each record as one line.
  /// - Parameter line: formats a record as bytes, without a trailing newline.
  init(
    _ feed: RecordFeed, notices: [Notice] = [],
    _ line: @escaping (StreamEngine.PolledRecord) throws(EngineError) -> [UInt8]
  ) {
    self.feed = feed
    self.line = line
    self.notices = notices
    lines = []
  }

  init(_ lines: [String], notices: [Notice] = []) {
    self.lines = lines
    self.notices = notices
    feed = nil
    line = { _ in [] }
  }

  var isStreaming: Bool { feed?.isOpen ?? false }

  func nextBatch() throws(EngineError) -> RowBatch? {
    var batch = RowBatch(columnCount: 1)
    if let feed {
      if pending.isEmpty { pending = try feed.next()[...] }
      var sizeBytes = 0
      while sizeBytes < Self.batchSizeBytesMax, let polled = pending.popFirst() {
        let bytes = try line(polled)
        sizeBytes += bytes.count
        batch.append(bytes)
      }
    } else {
      for line in lines { batch.append(line) }
      lines = []
    }
    return batch.rowCount == 0 ? nil : batch
  }
}
