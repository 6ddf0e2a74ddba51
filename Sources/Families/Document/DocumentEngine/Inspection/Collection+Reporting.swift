import EngineAPI

/// Reports documents and index entries to an ``ItemRecorder``. A document's key is its record
/// number. The documents are always reported last, so that views follow their collection.
extension Collection {
  static let itemPrefix = "documents:"

  var itemCollection: String { Self.itemPrefix + "\(id)" }
  var indexItemPrefix: String { "index:\(id):" }

  /// Reports a document that a query found, and its entry in the index that the query used.
  /// - Parameter record: nil if the query found nothing.
  @inline(never)
  func reportRead(_ record: Int?, index slot: Int?, to recorder: ItemRecorder) {
    if record == nil { work.lookups += 1 } else { work.read += 1 }
    if let slot, slot < indexes.count {
      let index = indexes[slot]
      recorder.noteUse(of: indexItemPrefix + index.name)
      if let record, let document = records.document(record) {
        let keys = Self.keys(of: document, in: index)
        // The query need not have read all of the entries of an array.
        if keys.count == 1 {
          keys.forEach { key, _ in recorder.noteRead(itemID(KeyEntry(key, record: record), index)) }
        }
      }
    }
    guard let record else { return recorder.noteUse(of: itemCollection) }
    recorder.noteRead(ItemID(itemCollection, "\(record)"))
  }

  /// Reports a write before the document is stored.
  /// - Parameter new: nil for a removal.
  @inline(never)
  func reportWrite(_ new: UnsafeRawPointer?, at record: Int, to recorder: ItemRecorder) {
    // A multikey index has one entry for each element of an array.
    work.written += indexes.reduce(1) { most, index in
      max(most, new.map { Self.keys(of: $0, in: index).count } ?? 0)
    }
    guard recorder.acceptsWrites else { return recorder.noteUnrecordedWrites() }
    let old = records.document(record)
    for index in indexes {
      if let old, let new, index.keys.areSame(old, new) { continue }
      for case (let document?, let isAdded) in [(old, false), (new, true)] {
        Self.keys(of: document, in: index).forEach { key, kinds in
          let entry = KeyEntry(key, kinds: kinds, record: record)
          report(entry, index, of: document, isAdded: isAdded, to: recorder)
        }
      }
    }
    report(record, from: old, to: new, recorder)
  }

  /// Reports the entries of an index that has been built or is about to be dropped.
  @inline(never)
  func reportEntries(of index: Index, areAdded: Bool, to recorder: ItemRecorder) {
    recorder.noteUse(of: indexItemPrefix + index.name)
    var cursor = KeyCursor(index.tree, from: [0])
    while let entry = cursor.entry {
      guard recorder.acceptsWrites else {
        recorder.noteUnrecordedWrites()
        break
      }
      report(entry, index, of: records.document(entry.record), isAdded: areAdded, to: recorder)
      cursor.next()
    }
    recorder.noteUse(of: itemCollection)
  }

  @inline(never)
  func reportDrop(to recorder: ItemRecorder) {
    var next = 0
    while let (record, _) = records.next(from: next) {
      guard recorder.acceptsWrites else { return recorder.noteUnrecordedWrites() }
      reportWrite(nil, at: record, to: recorder)
      next = record + 1
    }
  }

  /// Reports a rollback to another version of the collection. It does not stop when the recorder
  /// is full, because it must cancel the marks that the recorder already has.
  @inline(never)
  func reportReplacement(by other: Collection, to recorder: ItemRecorder) {
    for (source, target, isAdded) in [(self, other, false), (other, self, true)] {
      for index in source.indexes {
        let tree = target.index(named: index.name).map { target.indexes[$0].tree } ?? KeyTree()
        guard tree.root !== index.tree.root else { continue }
        var (cursor, peer) = (KeyCursor(index.tree, from: [0]), KeyCursor(tree, from: [0]))
        while let entry = cursor.entry {
          while peer.entry?.isBefore(entry) == true { peer.next() }
          if peer.entry != entry {
            let document = source.records.document(entry.record)
            report(entry, index, of: document, isAdded: isAdded, to: recorder)
          }
          cursor.next()
        }
      }
      var next = 0
      while let (record, _) = source.records.next(from: next) {
        next = record + 1
        let (old, new) = (records.document(record), other.records.document(record))
        if isAdded ? old == nil : old != new && Self.fingerprint(old) != Self.fingerprint(new) {
          report(record, from: old, to: new, recorder)
        }
      }
    }
  }

  private func report(
    _ record: Int, from old: UnsafeRawPointer?, to new: UnsafeRawPointer?, _ recorder: ItemRecorder
  ) {
    recorder.noteWrite(
      ItemID(itemCollection, "\(record)"), before: Self.fingerprint(old),
      after: Self.fingerprint(new), removedCells: old.map { Self.row(record, $0).cells } ?? [])
    guard new != nil, let view = old.map({ BSONView(.document, $0) }),
      view.sizeBytes <= ItemRecorder.comparedSizeBytesMax
    else { return }
    recorder.noteOldFields(of: ItemID(itemCollection, "\(record)"), ShellText.fields(view))
  }

  private func report(
    _ entry: KeyEntry, _ index: Index, of document: UnsafeRawPointer?, isAdded: Bool,
    to recorder: ItemRecorder
  ) {
    recorder.noteWrite(
      itemID(entry, index), before: isAdded ? nil : 1, after: isAdded ? 1 : nil,
      removedCells: index.row(entry, document).cells)
  }

  private func itemID(_ entry: KeyEntry, _ index: Index) -> ItemID {
    ItemID(indexItemPrefix + index.name, entry.itemKey)
  }

  private static func fingerprint(_ document: UnsafeRawPointer?) -> UInt64? {
    document.map { StableHash.hash(BSONView(.document, $0).bytes) }
  }

  private static func keys(of document: UnsafeRawPointer, in index: Index) -> KeyList {
    var list = KeyList()
    // The index has already accepted the document.
    try? index.keys.make(document, into: &list)
    return list
  }
}

extension Catalog {
  /// Reports that the collections have been reloaded from disk.
  @inline(never)
  func reportReplacement(by other: Catalog, to recorder: ItemRecorder) {
    for old in sorted {
      let new = other.collection(id: old.id)
      old.reportReplacement(by: new ?? old.emptied, to: recorder)
    }
    for new in other.sorted where collection(id: new.id) == nil {
      new.emptied.reportReplacement(by: new, to: recorder)
    }
  }
}

extension Collection {
  fileprivate var emptied: Collection { Collection(id: id, namespace, uuid: uuid, options: [:]) }
}

/// Reports the documents that another producer finds.
final class ReportingProducer: DocumentProducer {
  private let producer: any DocumentProducer
  private let collection: Collection
  private let context: CommandContext
  private let indexSlot: Int?
  private let counts: ExecutionCounts

  init(
    _ producer: any DocumentProducer, _ collection: Collection, _ path: AccessPath,
    _ context: CommandContext, _ counts: ExecutionCounts
  ) {
    self.counts = counts
    (self.producer, self.collection, self.context) = (producer, collection, context)
    switch path {
    case .identity: indexSlot = 0
    case .index(let scan): indexSlot = scan.index
    default: indexSlot = nil
    }
  }

  func run(into stage: any Stage, until isEnough: () -> Bool) throws(EngineError) -> Bool {
    // A cursor may outlive the recorder of its first batch.
    guard let recorder = context.engine?.itemRecorder else {
      return try producer.run(into: stage, until: isEnough)
    }
    let base = collection.work.read - max(counts.keysExamined, counts.documentsExamined)
    defer {
      collection.reportRead(nil, index: indexSlot, to: recorder)
      let examined = max(counts.keysExamined, counts.documentsExamined)
      collection.work.read = max(collection.work.read, base + examined)
    }
    let reporting = MapStage(stage) { [self] (document, metadata, next) throws(EngineError) in
      if recorder.acceptsReads {
        collection.reportRead(metadata.record, index: indexSlot, to: recorder)
      }
      return try next.take(document, metadata)
    }
    return try producer.run(into: reporting, until: isEnough)
  }
}

/// The queries, examined documents and writes of an engine, counted from the first call.
package func documentWork(of engine: any Engine) -> (lookups: Int, read: Int, written: Int) {
  guard let engine = engine as? DocumentEngine else { return (0, 0, 0) }
  engine.itemRecorder = ItemRecorder()
  let own = engine.catalog.sorted.filter { !["local", "config"].contains($0.namespace.database) }
  return own.map(\.work).reduce((0, 0, 0)) { ($0.0 + $1.0, $0.1 + $1.1, $0.2 + $1.2) }
}
