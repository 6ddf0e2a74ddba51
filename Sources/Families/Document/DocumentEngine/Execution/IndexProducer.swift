import EngineAPI

/// Reads documents through one index scan, or through several in turn for an `$or`. Each document
/// is produced once, unless a write between two batches moves its key ahead of the scan.
final class IndexProducer: DocumentProducer {
  /// The number of keys whose documents are prefetched together.
  private static let prefetchCount = 16

  private let collection: Collection
  private let context: CommandContext
  private let test: DocumentTest?
  private let counts: ExecutionCounts
  /// The scans that have not started yet, each with its index as of planning time.
  private var waiting: ArraySlice<(scan: IndexScan, index: Index)>
  private var scan: IndexScan
  private var index: Index
  /// One reader, or one for each part of a merge.
  private var readers: [IndexReader] = []
  /// The scan and the index of each reader.
  private var parts: [(scan: IndexScan, index: Index)] = []
  /// For a merge, each reader's current key, or nil once that reader is exhausted.
  private var heads: [(entry: KeyEntry, sortKey: [UInt8])?] = []
  /// The reader whose key a merge produced last. It advances only when another key is needed.
  private var lastHead: Int?
  private var keyTest: DocumentTest?
  /// The keys that were read ahead. A nil entry is a key outside the bounds.
  private var ahead: [KeyEntry?] = []
  private var takenCount = 0
  private var hasStarted = false
  private var batchNumber = 0
  /// The records already produced, for deduplication. Nil if duplicates are impossible.
  private var seen: Set<Int>?
  private var skipCount: Int
  /// Keeps the prefetching loads from being optimized away.
  private var firstBytes: UInt8 = 0

  init(
    _ collection: Collection, _ scans: [IndexScan], _ context: CommandContext,
    _ test: DocumentTest?, _ counts: ExecutionCounts
  ) {
    self.collection = collection
    self.context = context
    self.test = test
    self.counts = counts
    (scan, index) = (scans[0], collection.indexes[scans[0].index])
    waiting = scans.dropFirst().map { ($0, collection.indexes[$0.index]) }[...]
    skipCount = scan.skip
    if scans.count > 1 || index.isMultikey || !index.definition.hasOrderedKeys { seen = [] }
    guard scans.count > 1, scan.order == .index else {
      open()
      return
    }
    // Ordered branches are merged. Only the document's test applies to all of them.
    (parts, waiting) = ([(scan, index)] + waiting, [])
    scan.order = .merge(prefixCount: 0)
    readers = parts.map { IndexReader($0.index.tree, $0.scan) }
  }

  var examinesLastKey: Bool { scan.isCountScan || readers[0].examinesLastKey }

  private func open() {
    parts = scan.parts.map { ($0, index) }
    readers = parts.map { IndexReader(index.tree, $0.scan) }
    keyTest = scan.keyFilter.map { FilterCompiler(context).compile($0) }
  }

  func run(into stage: any Stage, until isEnough: () -> Bool) throws(EngineError) -> Bool {
    if batchNumber != context.batchNumber { restorePosition() }
    var untilPoll = ScanProducer.pollInterval
    while !isEnough() {
      if takenCount == ahead.count, try !readAhead() {
        // MongoDB's COUNT_SCAN also counts the step that finds the end.
        if scan.isCountScan { counts.keysExamined += 1 }
        return false
      }
      let entry = ahead[takenCount]
      takenCount += 1
      if scan.order == .none || scan.order == .index { counts.keysExamined += 1 }
      untilPoll -= 1
      if untilPoll == 0 {
        try context.poll()
        untilPoll = ScanProducer.pollInterval
      }
      if let entry, try !take(entry, into: stage) { return false }
    }
    return true
  }

  // MARK: - Yielding

  /// Finds the scan's position in the current index, between two batches of a cursor.
  private func restorePosition() {
    batchNumber = context.batchNumber
    waiting = waiting.map { ($0.scan, current($0.index)) }[...]
    let new = parts.map { (scan: $0.scan, index: current($0.index)) }
    guard zip(new, parts).contains(where: { $0.index.tree.root !== $1.index.tree.root }),
      scan.distinctPosition == nil
    else { return }
    if hasStarted {
      guard scan.order != .keys, takenCount > 0, let last = ahead[takenCount - 1] else { return }
      // The entries point into the old trees, which `parts` keeps alive until the end.
      let positions: [KeyEntry?] = heads.isEmpty ? [last] : heads.map { $0?.entry }
      for case (let reader, let entry?) in positions.enumerated() {
        readers[reader] = IndexReader(new[reader].index.tree, new[reader].scan)
        readers[reader].seek(to: entry, isInclusive: reader != lastHead ?? 0)
      }
    } else {
      readers = new.map { IndexReader($0.index.tree, $0.scan) }
    }
    (heads, lastHead, ahead, takenCount) = ([], nil, [], 0)
    (parts, index) = (new, new[0].index)
  }

  /// An index as it is now. One that was dropped or has become multikey no longer fits the plan,
  /// so the scan keeps its old version.
  private func current(_ old: Index) -> Index {
    collection.indexes.first {
      $0.definition.hasSameEntries(as: old.definition) && $0.arrayDepths == old.arrayDepths
    } ?? old
  }

  // MARK: - Keys

  /// Refills the read-ahead buffer. Returns false if there are no more keys.
  private func readAhead() throws(EngineError) -> Bool {
    ahead.removeAll(keepingCapacity: true)
    (takenCount, hasStarted) = (0, true)
    switch scan.order {
    case .keys: ahead = try sortedKeys()
    case .merge: if let entry = try mergedKey() { ahead.append(entry) }
    case .none, .index:
      readKeys()
      while ahead.isEmpty, let next = waiting.popFirst() {
        (scan, index) = next
        open()
        readKeys()
      }
    }
    return !ahead.isEmpty
  }

  private func readKeys() {
    while ahead.count < Self.prefetchCount, let step = readers[0].next() {
      if case .inside(let entry) = step { ahead.append(entry) } else { ahead.append(nil) }
    }
    guard ahead.count > 1, !scan.isCovered, keyTest == nil, skipCount == 0 else { return }
    for case let entry? in ahead {
      firstBytes ^= collection.records.document(entry.record)?.load(as: UInt8.self) ?? 0
    }
  }

  /// Returns a reader's next key within the bounds, and its sort key.
  private func nextKey(of reader: Int) throws(EngineError) -> (entry: KeyEntry, sortKey: [UInt8])? {
    while let step = readers[reader].next() {
      counts.keysExamined += 1
      try context.spend(bytes: 100)
      if case .inside(let entry) = step { return (entry, parts[reader].scan.sortKey(of: entry)) }
    }
    return nil
  }

  private func sortedKeys() throws(EngineError) -> [KeyEntry?] {
    var keys: [(entry: KeyEntry, sortKey: [UInt8])] = []
    while let key = try nextKey(of: 0) { keys.append(key) }
    return keys.sorted { $0.sortKey.lexicographicallyPrecedes($1.sortKey) }.map(\.entry)
  }

  private func mergedKey() throws(EngineError) -> KeyEntry? {
    if let lastHead { heads[lastHead] = try nextKey(of: lastHead) }
    for reader in heads.count..<readers.count { heads.append(try nextKey(of: reader)) }
    var least: (entry: KeyEntry, sortKey: [UInt8])?
    for case (let reader, let head?) in heads.enumerated()
    where least.map({ head.sortKey.lexicographicallyPrecedes($0.sortKey) }) ?? true {
      (least, lastHead) = (head, reader)
    }
    return least?.entry
  }

  // MARK: - Documents

  /// - Returns: false if the stage needs no more documents.
  @inline(__always)
  private func take(_ entry: KeyEntry, into stage: any Stage) throws(EngineError) -> Bool {
    // The field values decoded from the key, or nil if the document must be fetched instead.
    var values: BSONDocument?
    if keyTest != nil || scan.isCovered && !scan.isCounting {
      values = try document(of: entry)
      if let keyTest, let values,
        try !values.withView({ (view) throws(EngineError) in try keyTest(view.start) })
      {
        return true
      }
    } else if scan.isCounting {
      values = BSONDocument()
    }
    if seen != nil, seen?.insert(entry.record).inserted == false { return true }
    counts.keysReturned += 1
    if skipCount > 0 {
      skipCount -= 1
      return true
    }
    let metadata = DocumentMetadata(record: entry.record)
    if scan.isCovered, let values {
      counts.returned += 1
      return try values.withView { (view) throws(EngineError) in
        try stage.take(view.start, metadata)
      }
    }
    guard let document = collection.records.document(entry.record) else { return true }
    counts.documentsExamined += 1
    let sizeBytes = BSONView(.document, document).sizeBytes
    if sizeBytes > 1 << 10 { try context.spend(bytes: sizeBytes) }
    if let test, try !test(document) { return true }
    counts.returned += 1
    return try stage.take(document, metadata)
  }

  /// Builds a document from the field values stored in an index key.
  private func document(of entry: KeyEntry) throws(EngineError) -> BSONDocument? {
    guard let values = KeyDecoder.values(entry, index.definition) else { return nil }
    var document = BSONDocument()
    for (position, field) in index.definition.fields.enumerated()
    where index.storesValue(of: position) {
      if field.names.count == 1 {
        document.append(field.path, values[position])
      } else {
        document = try Unwinding.set(field.path, values[position], in: document)
      }
    }
    return document
  }
}
