import EngineAPI

extension WriteAheadLog {
  /// Lists all records that the log retains, under their decimal LSNs; nil if there are none.
  /// Opening a record shows its bytes, unless it may contain a password (see ``SecretText``).
  /// - Parameters:
  ///   - view: the log's view, which supplies the title, facts, claim and keys.
  ///   - columns: the headings of the cells that `describe` returns.
  ///   - hasSecret: whether a payload has a secret that ``SecretText`` cannot find by its name.
  public func itemList(
    of view: any ViewModel, columns: [FigureTable.Heading] = [.init("record")],
    hasSecret: @escaping ([UInt8]) -> Bool = { _ in false },
    describe: @escaping (LSN, [UInt8]) -> [String]
  ) throws(EngineError) -> ItemList? {
    let browser = try reporting { () throws(StorageError) in try LogBrowser(self) }
    let count = index.recordCount
    guard count > 0, let panel = view.figure().logPanelWithoutRecords else { return nil }
    let items = LogItems(
      browser: browser, panel: panel, columnCount: columns.count, hasSecret: hasSecret,
      describe: describe)
    return ItemList(
      panel, collection: LogItems.collection,
      headings: [.lsn] + columns + [.recordLength, .onDisk],
      count: count, isLog: true, scan: items.scan, open: items.open)
  }
}

private func reporting<Result>(_ work: () throws(StorageError) -> Result) throws(EngineError)
  -> Result
{
  do throws(StorageError) { return try work() } catch { throw error.engineError }
}

/// The rows of a log's list, and the bytes of each record.
private struct LogItems {
  typealias LSN = WriteAheadLog.LSN

  /// The space keeps this name apart from those of tables, keys and topics.
  static let collection = "log records"
  private static let cellLengthMax = 200
  private static let cachedRecordCountMax = 1000
  /// With this many, a row of a hex dump fits the narrowest pane.
  private static let bytesPerRow = 8

  let browser: LogBrowser
  let panel: Figure.Panel
  let columnCount: Int
  let hasSecret: ([UInt8]) -> Bool
  let describe: (LSN, [UInt8]) -> [String]

  private var log: WriteAheadLog { browser.log }

  func scan(from key: String?, isBackward: Bool, _ visit: (ItemList.Row) -> Bool)
    throws(EngineError)
  {
    let start = key.flatMap(Self.lsn) ?? (isBackward ? .max : 0)
    try reporting { () throws(StorageError) in
      try browser.scan(from: start, isBackward: isBackward) { (frame) throws(StorageError) in
        visit(try row(frame))
      }
    }
  }

  func open(_ key: String) throws(EngineError) -> ItemList? {
    try reporting { () throws(StorageError) -> ItemList? in
      guard let lsn = Self.lsn(key), let frame = try browser.frame(at: lsn) else { return nil }
      var panel = panel
      panel.subject += " " + WriteAheadLog.text(ofLSN: lsn)
      panel.facts = [ByteText.size(frame.sizeBytes), lsn < log.durableLSN ? "durable" : "unsynced"]
      panel.consequence = ""
      // The header is withheld too, because its checksum would confirm a guessed password.
      guard try !isWithheld(frame) else {
        panel.body = .text("The bytes are not shown, because they may contain a password.")
        return ItemList(panel)
      }
      panel.body = .page(try header(of: frame))
      return hexDump(of: frame, under: panel)
    }
  }

  /// Parses a key, or an LSN as views print it.
  private static func lsn(_ key: String) -> LSN? {
    let halves = key.split(separator: "/", omittingEmptySubsequences: false)
    guard halves.count == 2 else { return LSN(key) }
    guard let high = UInt32(halves[0], radix: 16), let low = UInt32(halves[1], radix: 16)
    else { return nil }
    return LSN(high) << 32 | LSN(low)
  }

  private func row(_ frame: LogFrame) throws(StorageError) -> ItemList.Row {
    let cells = [WriteAheadLog.text(ofLSN: frame.lsn)] + (try cells(of: frame))
    let record = (cells + ["\(frame.sizeBytes)"], frame.lsn < log.durableLSN)
    let file = LogFormat.fileName(prefix: log.prefix, base: frame.segmentBase)
    let whole = WholeValue(column: cells.count - 1) {
      let payload: [UInt8] = (try? browser.payload(of: frame)) ?? []
      return [ItemField("", String(decoding: payload.map { max($0, 0x20) }, as: UTF8.self))]
    }
    return ItemList.Row("\(frame.lsn)", Figure.logRow(record, in: file), whole: whole)
  }

  private func cells(of frame: LogFrame) throws(StorageError) -> [String] {
    if let cells = log.index.largeRecordCells[frame.lsn] { return cells }
    let texts =
      try browser.payload(of: frame).map { describe(frame.lsn, $0) }
      ?? Array(repeating: "", count: columnCount - 1) + ["(damaged: the checksum is wrong)"]
    let cells = texts.map { text in
      text.dropFirst(Self.cellLengthMax).isEmpty ? text : text.prefix(Self.cellLengthMax - 1) + "…"
    }
    if frame.sizeBytes >= WriteAheadLog.largeRecordSizeBytes {
      if log.index.largeRecordCells.count >= Self.cachedRecordCountMax {
        log.index.largeRecordCells = [:]
      }
      log.index.largeRecordCells[frame.lsn] = cells
    }
    return cells
  }

  /// A damaged record is withheld, because it cannot be checked for secrets.
  private func isWithheld(_ frame: LogFrame) throws(StorageError) -> Bool {
    if let last = log.index.lastOpened, last.lsn == frame.lsn { return last.isWithheld }
    let isWithheld = try browser.payload(of: frame).map { SecretText.isIn($0) || hasSecret($0) }
    log.index.lastOpened = (frame.lsn, isWithheld ?? true)
    return isWithheld ?? true
  }

  private func header(of frame: LogFrame) throws(StorageError) -> BytePage {
    let bytes = try browser.bytes(0..<LogFormat.recordHeaderSize, of: frame)
    let meanings = [
      "CRC32C " + Hexadecimal.text(of: frame.header.checksum), "payload: \(frame.header.size) B",
      "unsynced before: \(frame.header.unsyncedSize) B",
    ]
    return BytePage(
      meanings.enumerated().map { number, meaning in
        BytePage.Field(at: 4 * number, Array(bytes.dropFirst(4 * number).prefix(4)), meaning)
      })
  }

  /// Lists a payload's bytes, under their decimal offsets in the record.
  private func hexDump(of frame: LogFrame, under panel: Figure.Panel) -> ItemList {
    let (first, step) = (LogFormat.recordHeaderSize, Self.bytesPerRow)
    let count = (frame.header.size + step - 1) / step
    let scan: ItemList.Scan = { (key, isBackward, visit) throws(EngineError) in
      let start = key.flatMap { Int($0) }.map { (max($0, first) - first) / step }
      var number = min(start ?? (isBackward ? count : 0), count - 1)
      while (0..<count).contains(number) {
        let offset = first + number * step
        let bytes = try reporting { () throws(StorageError) in
          try browser.bytes(offset..<min(offset + step, frame.sizeBytes), of: frame)
        }
        guard visit(Self.row(of: bytes, at: offset)) else { return }
        number += isBackward ? -1 : 1
      }
    }
    let headings: [FigureTable.Heading] = [
      .init("offset", meaning: "the position in the record, in hexadecimal"), .init("payload"),
      .init("ASCII", meaning: "the same bytes as text, with a dot for each unprintable one"),
    ]
    return ItemList(
      panel, collection: "\(Self.collection) \(frame.lsn)", headings: headings, count: count,
      scan: scan)
  }

  private static func row(of bytes: [UInt8], at offset: Int) -> ItemList.Row {
    let digits = bytes.map { Hexadecimal.text(of: $0) }.joined(separator: " ")
    let printable = bytes.map { (0x20..<0x7F).contains($0) ? $0 : UInt8(ascii: ".") }
    let texts = [
      FigureText(zeroPadded(offset, width: 4, radix: 16), .dim), FigureText(digits),
      FigureText(String(decoding: printable, as: UTF8.self)),
    ]
    return ItemList.Row("\(offset)", FigureTable.Row(styled: texts))
  }
}
