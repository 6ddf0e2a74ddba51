import EngineAPI

/// The order that `sort` asks for.
struct SortPattern {
  struct Field {
    var path: FieldPath
    var isDescending: Bool
    /// `{$meta: "textScore"}`
    var isTextScore = false
  }

  let fields: [Field]

  /// Reads `{a: 1, b: -1}`.
  init(_ document: BSONDocument) throws(EngineError) {
    guard document.count <= 32 else {
      throw .server(13103, "too many compound keys in the sort pattern")
    }
    var fields: [Field] = []
    for (name, value) in document {
      if let meta = value.document?["$meta"] {
        guard meta.text == "textScore" || meta.text == "randVal" || meta.text == "geoNearDistance"
        else { throw .server(31138, "Illegal $meta sort: \(ExtendedJSONWriter.text(of: value))") }
        fields.append(
          Field(path: try FieldPath(name), isDescending: true, isTextScore: true))
        continue
      }
      guard let number = value.number else {
        throw .server(
          15974,
          "Illegal key in $sort specification: \(name): "
            + ExtendedJSONWriter.text(of: value))
      }
      guard number.double == 1 || number.double == -1 else {
        throw .server(15975, "$sort key ordering must be 1 (for ascending) or -1 (for descending)")
      }
      fields.append(Field(path: try FieldPath(name), isDescending: number.double < 0))
    }
    self.fields = fields
  }

  /// The key of a document: its bytes have the order that is asked for.
  ///
  /// Of an array the least element counts, or the greatest where the order descends.
  func key(
    _ document: UnsafeRawPointer, _ metadata: DocumentMetadata, _ encoder: inout KeyEncoder
  ) {
    encoder.clear()
    for field in fields {
      let start = encoder.bytes.count
      if field.isTextScore {
        encoder.append(.double(metadata.textScore ?? 0))
      } else {
        let (view, isExact) = field.path.view(in: document)
        if isExact, view?.type != .array {
          if let view { encoder.append(view) } else { encoder.append(nil) }
        } else {
          appendExtreme(field, document, &encoder)
        }
      }
      if field.isDescending { encoder.invert(from: start) }
    }
    if fields.last?.isDescending == true { encoder.bytes.append(KeyEncoder.end) }
  }

  private func appendExtreme(
    _ field: Field, _ document: UnsafeRawPointer, _ encoder: inout KeyEncoder
  ) {
    var best: [UInt8]?
    func consider(_ view: BSONView?) {
      var inner = KeyEncoder(collation: encoder.collation)
      if let view { inner.append(view) } else { inner.append(nil) }
      guard let found = best else {
        best = inner.bytes
        return
      }
      if inner.bytes.lexicographicallyPrecedes(found) != field.isDescending,
        inner.bytes != found
      {
        best = inner.bytes
      }
    }
    func go(_ view: BSONView, _ index: Int) {
      if view.type == .array {
        var elements = view.elements
        var isEmpty = true
        while let element = elements.next() {
          isEmpty = false
          if index == field.path.names.count {
            consider(element.view)
          } else {
            if element.view.type == .document { go(element.view, index) } else { consider(nil) }
          }
        }
        if isEmpty {
          consider(index == field.path.names.count ? BSONView(.undefined, view.start) : nil)
        }
      } else if index == field.path.names.count {
        consider(view)
      } else if view.type == .document, let inner = field.path.names[index].find(in: view.start) {
        go(inner, index + 1)
      } else {
        consider(nil)
      }
    }
    go(BSONView(.document, document), 0)
    encoder.bytes += best ?? [BSONType.null.order]
  }
}

/// `$sort`, with the limit that follows it, if there is one: then no more is kept than is needed.
final class SortStage: Stage {
  private struct Item {
    var prefix: UInt64
    var key: [UInt8]
    var number: Int
    var document: BSONDocument
    var metadata: DocumentMetadata

    func isBefore(_ other: Item) -> Bool {
      if prefix != other.prefix { return prefix < other.prefix }
      let order = key.withUnsafeBytes { a in other.key.withUnsafeBytes { BSONOrder.compare(a, $0) }
      }
      return order != 0 ? order < 0 : number < other.number
    }
  }

  private let pattern: SortPattern
  private let limit: Int
  private let context: CommandContext
  private let next: any Stage
  private var encoder: KeyEncoder
  private var items: [Item] = []
  private var count = 0
  private var sizeBytes = 0

  init(_ pattern: SortPattern, limit: Int = .max, _ context: CommandContext, _ next: any Stage) {
    self.pattern = pattern
    self.limit = limit
    self.context = context
    self.next = next
    encoder = KeyEncoder(collation: context.collation)
  }

  func take(_ document: UnsafeRawPointer, _ metadata: DocumentMetadata) throws(EngineError) -> Bool
  {
    pattern.key(document, metadata, &encoder)
    let key = encoder.bytes
    let prefix = key.withUnsafeBytes { KeyEntry($0, record: 0).prefix }
    count += 1
    if limit <= 1000, items.count >= limit * 2 { cut() }
    let item = Item(
      prefix: prefix, key: key, number: count, document: BSONDocument(copying: document),
      metadata: metadata)
    items.append(item)
    sizeBytes += item.document.sizeBytes + key.count + 64
    if sizeBytes > StatementBudget.batchSizeBytes {
      try context.poll(taking: sizeBytes)
      sizeBytes = 0
    }
    return true
  }

  /// Lets go of what can't be among the first ones any more.
  private func cut() {
    items.sort { $0.isBefore($1) }
    items.removeSubrange(limit...)
  }

  func finish() throws(EngineError) {
    items.sort { $0.isBefore($1) }
    for item in items.prefix(limit) {
      let wantsMore = try item.document.withView { (view) throws(EngineError) in
        try next.take(view.start, item.metadata)
      }
      if !wantsMore { break }
    }
    items = []
    try next.finish()
  }
}
