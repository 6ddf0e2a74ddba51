import EngineAPI

/// The lists of `doc.collection`, `doc.index` and `doc.oplog`. They show committed data.
extension DocumentEngine: BrowsableEngine {
  func itemList(of topic: String, arguments: [String]) throws(EngineError) -> ItemList? {
    switch topic {
    case "doc.journal": return try logItemList()
    case "doc.collection":
      return (arguments.isEmpty ? lastTouched : try collection(arguments.first))?.documentList
    case "doc.index" where arguments.isEmpty:
      guard let collection = lastTouched, let newest = collection.indexes.last else { return nil }
      let used = itemRecorder?.lastCollection(withPrefix: collection.indexItemPrefix)
      let index = collection.indexes.first { collection.indexItemPrefix + $0.name == used }
      return collection.entryList(of: index ?? newest)
    case "doc.index":
      let (collection, index) = try index(arguments[0], in: arguments.dropFirst().first)
      return collection.entryList(of: index)
    case "doc.oplog": return operationList
    default: return nil
    }
  }

  private var lastTouched: Collection? {
    let name = itemRecorder?.lastCollection(withPrefix: Collection.itemPrefix)
    let id = name.flatMap { Int($0.dropFirst(Collection.itemPrefix.count)) }
    guard let collection = id.flatMap({ catalog.collection(id: $0) }), !collection.isView else {
      return lastWritten
    }
    return collection
  }

  /// An operation's key is its timestamp, as one number.
  private var operationList: ItemList? {
    guard operations.operationCount > 0,
      let panel = OperationLogViewModel(self, shownCount: 0).listPanel()
    else { return nil }
    return ItemList(
      panel, collection: "oplog",
      headings: [
        .init("time", isOptional: true, meaning: "seconds since 1970, and a counter"),
        .init("op", meaning: "i: insert, u: update, d: delete, c: command, n: no-op"),
        .init("collection"), .init("change"),
      ], count: operations.operationCount, isLog: true,
      scan: { [self] start, isBackward, visit in
        let word = start.flatMap { UInt64($0) } ?? (isBackward ? .max : 0)
        scanOperations(from: word, isBackward: isBackward) { time, operation in
          let cells = operation.withView { view in
            [
              "\(time.seconds):\(time.increment)", view.field("op")?.string ?? "",
              view.field("ns")?.string ?? "", view.field("o").map { ShellText.line($0) } ?? "",
            ]
          }
          let whole = WholeValue(column: 3) {
            operation.withView { view in view.field("o").map { ShellText.fields($0) } ?? [] }
          }
          return visit(ItemList.Row("\(time.word)", .init(cells), whole: whole))
        }
      },
      open: { [self] key in
        guard let word = UInt64(key) else { return nil }
        var list: ItemList?
        scanOperations(from: word, isBackward: false) { time, operation in
          guard time.word == word else { return false }
          let subject = "doc:\(time.seconds):\(time.increment)"
          list = operation.withView { ItemList(document: $0, title: "oplog", subject: subject) }
          return false
        }
        return list
      })
  }

  private func scanOperations(
    from word: UInt64, isBackward: Bool, visit: (BSONTimestamp, BSONDocument) -> Bool
  ) {
    let (indices, size) = (operations.live.indices, OperationLog.blockCountMax)
    var index =
      isBackward
      ? operations.live.partitionPoint { $0.timestamp.word <= word } - 1
      : operations.live.partitionPoint { $0.lastTimestamp.word < word }
    while indices.contains(index) {
      let first = operations.entries[index].timestamp.word
      let last = operations.entries[index].lastTimestamp.word
      let block = Int(min(max(word, first), last) - first) / size
      let end = isBackward ? 0 : Int(last - first) / size
      for block in stride(from: block, through: end, by: isBackward ? -1 : 1) {
        let documents = operations.documents(inBlock: block, ofEntry: index)
        for offset in isBackward ? documents.indices.reversed() : Array(documents.indices) {
          let time = first + UInt64(block * size + offset)
          guard isBackward ? time <= word : time >= word else { continue }
          guard visit(BSONTimestamp(time), documents[offset]) else { return }
        }
      }
      index += isBackward ? -1 : 1
    }
  }
}

extension Collection {
  static func row(_ record: Int, _ document: UnsafeRawPointer) -> FigureTable.Row {
    let text = ShellText.line(BSONView(.document, document))
    return FigureTable.Row(styled: [FigureText("\(record)", .dim), FigureText(text)])
  }

  private static func whole(_ document: UnsafeRawPointer) -> WholeValue {
    WholeValue(column: 1) { ShellText.fields(BSONView(.document, document)) }
  }

  /// An empty collection has a list too, so that its view can show the documents just removed.
  fileprivate var documentList: ItemList? {
    let body: [Figure] = records.count == 0 ? [.text("The collection is empty.")] : []
    guard let panel = CollectionViewModel(self).listPanel(body) else { return nil }
    return ItemList(
      panel, collection: itemCollection, headings: [.record, .init("document")],
      count: records.count,
      scan: { [self] start, isBackward, visit in
        var next = start.flatMap { Int($0) } ?? (isBackward ? .max : 0)
        while let (record, document) =
          isBackward ? records.previous(from: next) : records.next(from: next),
          visit(ItemList.Row("\(record)", Self.row(record, document), whole: Self.whole(document)))
        {
          next = record + (isBackward ? -1 : 1)
        }
      }, open: { [self] key in Int(key).flatMap { lineList(of: $0, title: "collection") } })
  }

  fileprivate func entryList(of index: Index) -> ItemList? {
    guard let panel = IndexViewModel(self, index).listPanel() else { return nil }
    let fields = index.definition.fields.map(\.path).joined(separator: ", ")
    return ItemList(
      panel, collection: indexItemPrefix + index.name,
      headings: [
        .init(fields, meaning: "the index key; in hexadecimal if it is derived from the values"),
        .record, .init("_id", isOptional: true, meaning: "the _id of the document"),
      ], count: index.tree.count,
      scan: { [self] start, isBackward, visit in
        let (key, record) = start.flatMap(KeyEntry.parse) ?? (isBackward ? [0xFF] : [0], 0)
        var cursor =
          isBackward
          ? KeyCursor(index.tree, below: key, record: record.saturatingAdd(1))
          : KeyCursor(index.tree, from: key, record: record)
        while let entry = cursor.entry,
          visit(ItemList.Row(entry.itemKey, index.row(entry, records.document(entry.record))))
        {
          if isBackward { cursor.previous() } else { cursor.next() }
        }
      },
      open: { [self] key in KeyEntry.parse(key).flatMap { lineList(of: $0.record, title: "index") }
      }
    )
  }

  private func lineList(of record: Int, title: String) -> ItemList? {
    records.document(record).map {
      ItemList(
        document: BSONView(.document, $0), title: title, subject: "doc:\(name) record \(record)")
    }
  }
}

extension Index {
  func row(_ entry: KeyEntry, _ document: UnsafeRawPointer?) -> FigureTable.Row {
    let view = document.map { BSONView(.document, $0) }
    let parts: [String] =
      values(of: entry, view)?.map { ShellText.line($0) }
      ?? KeyDecoder.texts(of: entry, definition) { ShellText.line($0) }
    let text: String = parts.joined(separator: ", ")
    return FigureTable.Row(styled: [
      FigureText(String(text.prefix(ShellText.lengthMax))), FigureText("\(entry.record)", .dim),
      FigureText(view?.field("_id").map { ShellText.line($0, lengthMax: 40) } ?? ""),
    ])
  }

  /// The values of a key. Any that it does not preserve, such as decimals, are looked up.
  private func values(of entry: KeyEntry, _ document: BSONView?) -> [BSONValue]? {
    if let values = KeyDecoder.values(entry, definition) { return values }
    guard definition.isPlain, let document else { return nil }
    let whole = BSONDocument(copying: document.start)
    var values: [BSONValue] = []
    for (position, field) in definition.fields.enumerated() {
      let value = whole.value(at: field.path)
      guard storesValue(of: position) || value.map({ $0.type != .array }) == true else {
        return nil
      }
      values.append(value ?? .null)
    }
    return values
  }
}

extension KeyEntry {
  /// The record number and the key's bytes: `7:2b0c`.
  var itemKey: String { "\(record):" + Hexadecimal.text(of: bytes) }

  fileprivate static func parse(_ itemKey: String) -> (key: [UInt8], record: Int)? {
    let parts = itemKey.split(separator: ":", omittingEmptySubsequences: false)
    guard parts.count == 2, let record = Int(parts[0]),
      let key = Hexadecimal.bytes(of: parts[1].utf8)
    else { return nil }
    return (key.isEmpty ? [0] : key, record)
  }
}

extension FigureTable.Heading {
  fileprivate static var record: Self {
    Self("record", alignsRight: true, meaning: "the number by which indexes refer to the document")
  }
}

extension ItemList {
  /// A list of the lines of one document.
  fileprivate init(document: BSONView, title: String, subject: String) {
    let panel = Figure.Panel(
      title: title, subject: subject, facts: ["\(document.sizeBytes) B"], body: .stack([]),
      claim: nil)
    let rows = ShellText.lines(document).enumerated().map { Row("\($0 + 1)", .init([$1])) }
    self.init(panel, headings: [.init("document")], rows: rows)
  }
}

extension ViewModel {
  /// The view's panel with another body, to be drawn above a list.
  fileprivate func listPanel(_ body: [Figure] = []) -> Figure.Panel? {
    guard case .panel(var panel) = figure() else { return nil }
    panel.body = .stack(body)
    return panel
  }
}
