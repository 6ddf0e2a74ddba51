import DateTime
import EngineAPI

/// The part of a record that a row of `stream.topic` shows.
struct ListedRecord {
  private static let cellSizeBytesMax = 200

  let partition: Int
  let offset: Int64
  private let key: [UInt8]?
  private let value: [UInt8]?
  private let marker: TransactionMarker?

  init(_ record: RecordCursor.View, _ header: BatchHeader, partition: Int) {
    (self.partition, offset) = (partition, record.offset)
    key = record.key.map { Array($0) }
    value = record.value.map { Array($0) }
    marker = header.isControl ? TransactionMarker(record) : nil
  }

  var row: ItemList.Row {
    let contents: [FigureText] =
      marker.map {
        [FigureText(""), FigureText($0.isCommit ? "COMMIT marker" : "ABORT marker", .dim)]
      }
      ?? [Self.cell(key), Self.cell(value)]
    return ItemList.Row(
      RecordKey.text(partition: partition, offset: offset),
      FigureTable.Row(styled: [FigureText("\(partition)"), FigureText("\(offset)")] + contents),
      whole: WholeValue(column: 3) {
        [value, key].compactMap { $0 }.map { ItemField("", String(decoding: $0, as: UTF8.self)) }
      })
  }

  /// `key=value`, or only the value if there is no key.
  var summary: String {
    if let marker { return marker.isCommit ? "COMMIT marker" : "ABORT marker" }
    let texts: [String] = (key == nil ? [value] : [key, value]).map { bytes in
      guard let bytes else { return "NULL" }
      let piece: ArraySlice<UInt8> = Self.firstPiece(of: bytes[...])
      return Self.text(of: piece) + (piece.count < bytes.count ? "…" : "")
    }
    return texts.joined(separator: "=")
  }

  private static func cell(_ bytes: [UInt8]?) -> FigureText {
    guard let bytes else { return FigureText("NULL", .dim) }
    let piece = firstPiece(of: bytes[...])
    return FigureText(text(of: piece) + (piece.count < bytes.count ? "…" : ""))
  }

  /// The bytes that fit into one cell, without splitting a character.
  private static func firstPiece(of bytes: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    var end = bytes.prefix(cellSizeBytesMax).endIndex
    for _ in 0..<3 where end < bytes.endIndex && UTF8.isContinuation(bytes[end]) { end -= 1 }
    return bytes[..<end]
  }

  /// One line of text, with the escapes of the prompt's tables.
  private static func text(of bytes: ArraySlice<UInt8>) -> String {
    let isText = String(validating: bytes, as: UTF8.self) != nil
    var escaped: [UInt8] = []
    for byte in bytes {
      switch byte {
      case 0x09: escaped += "\\t".utf8
      case 0x0A: escaped += "\\n".utf8
      case 0x0D: escaped += "\\r".utf8
      case 0x20..<0x7F: escaped.append(byte)
      case 0x80... where isText: escaped.append(byte)
      default: escaped += "\\x\(Hexadecimal.text(of: byte))".utf8
      }
    }
    return String(decoding: escaped, as: UTF8.self)
  }
}

/// An opened record.
extension ListedRecord {
  /// Lists all fields of a record and of its batch. A long field continues in further rows.
  static func contents(of message: Message, _ header: BatchHeader, in log: PartitionLog) -> ItemList
  {
    var fields = lines("key", message.key) + lines("value", message.value)
    for field in message.headers {
      fields += lines("header", Array("\(field.name)=".utf8) + (field.value ?? Array("null".utf8)))
    }
    let clock = header.attributes.contains(.logAppendTime) ? "LogAppendTime" : "CreateTime"
    fields += [
      ["timestamp", "\(InstantText.text(ofMilliseconds: message.timestamp)) (\(clock))"],
      [
        "batch",
        "base offset \(header.baseOffset), \(counted(Int(header.recordCount), "record")), "
          + "\(header.sizeBytes) B",
      ],
      ["compression", header.attributes.compression?.name ?? "unknown"],
    ]
    if header.hasProducer {
      let sequence = header.baseSequence < 0 ? "" : ", base sequence \(header.baseSequence)"
      fields.append(
        ["producer", "ID \(header.producerID), epoch \(header.producerEpoch)\(sequence)"])
    }
    if header.isTransactional { fields.append(["transaction", transactionState(header, log)]) }
    fields.append(["segment", log.segments[log.segmentNumber(of: message.offset)].fileName])
    let panel = Figure.Panel(
      title: "record", subject: "\(log.name) offset \(message.offset)",
      facts: message.value == nil ? ["tombstone"] : [], body: .stack([]), claim: nil)
    return ItemList(
      panel, headings: [.init("field"), .init("value")],
      rows: fields.enumerated().map { ItemList.Row("\($0)", FigureTable.Row($1)) })
  }

  private static func transactionState(_ header: BatchHeader, _ log: PartitionLog) -> String {
    if header.isControl { return "this marker ends it; consumers do not receive markers" }
    var filter = AbortedFilter(log, from: header.baseOffset)
    if filter.isAborted(header) { return "aborted; read_committed consumers skip this record" }
    return header.baseOffset < log.lastStableOffset
      ? "committed" : "at or after the last stable offset; read_committed consumers wait"
  }

  private static let fieldSizeBytesMax = 64 << 10

  private static func lines(_ name: String, _ bytes: [UInt8]?) -> [[String]] {
    guard let bytes else { return [[name, "NULL"]] }
    var (lines, rest) = ([[String]](), bytes[...])
    repeat {
      let piece = firstPiece(of: rest)
      lines.append([lines.isEmpty ? name : "", text(of: piece)])
      rest = rest[piece.endIndex...]
    } while !rest.isEmpty && rest.startIndex < fieldSizeBytesMax
    return rest.isEmpty ? lines : lines + [["", "… \(counted(rest.count, "more byte"))"]]
  }
}
