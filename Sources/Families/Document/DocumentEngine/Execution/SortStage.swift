import EngineAPI

/// The `$sort` stage. If a limit follows, it is a top-k sort that keeps only the documents it
/// needs.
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
  /// Once `limit` documents have this key or a smaller one, later documents need a smaller key.
  private var cutoff: [UInt8]?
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
    try pattern.key(document, metadata, &encoder)
    if let cutoff, !encoder.bytes.lexicographicallyPrecedes(cutoff) {
      try context.spend()
      return true
    }
    let key = encoder.bytes
    let prefix = key.withUnsafeBytes { KeyEntry($0, record: 0).prefix }
    count += 1
    if limit <= 1000, items.count >= limit * 2 { truncateToLimit() }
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

  /// Discards the documents that can no longer be among the first `limit`.
  private func truncateToLimit() {
    items.sort { $0.isBefore($1) }
    items.removeSubrange(limit...)
    cutoff = items.last?.key
  }

  func finish() throws(EngineError) {
    items.sort { $0.isBefore($1) }
    try context.check(
      .sort, sizeBytes: items.prefix(limit).reduce(0) { $0 + $1.document.sizeBytes })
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
