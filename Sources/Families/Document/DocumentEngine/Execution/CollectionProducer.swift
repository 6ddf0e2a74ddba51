import EngineAPI

/// What reading a collection has cost so far: `explain` and the profiler tell it.
final class ReadingCounts {
  var keysExamined = 0
  var documentsExamined = 0
  var returned = 0
}

/// Reads all documents of a collection in their order, and hands on those that pass a test.
final class ScanProducer: DocumentProducer {
  /// The command is asked whether it may go on once for so many documents.
  static let pollInterval = 1024

  private let collection: Collection
  private let context: CommandContext
  private let test: DocumentTest?
  private let counts: ReadingCounts
  private let isForward: Bool
  private var next: Int

  init(
    _ collection: Collection, _ context: CommandContext, _ test: DocumentTest?,
    _ counts: ReadingCounts, isForward: Bool = true
  ) {
    self.collection = collection
    self.context = context
    self.test = test
    self.counts = counts
    self.isForward = isForward
    next = isForward ? 0 : .max
  }

  func run(into stage: any Stage, until isEnough: () -> Bool) throws(EngineError) -> Bool {
    var untilPoll = Self.pollInterval
    var metadata = DocumentMetadata()
    while !isEnough() {
      guard
        let (record, document) = isForward
          ? collection.records.next(from: next) : collection.records.previous(from: next)
      else { return false }
      next = isForward ? record + 1 : record - 1
      counts.documentsExamined += 1
      // A large document counts once for each KiB.
      untilPoll -= 1 + BSONView(.document, document).sizeBytes >> 10
      if untilPoll <= 0 {
        try context.poll(taking: (Self.pollInterval - untilPoll) << 10)
        untilPoll = Self.pollInterval
      }
      if let test, try !test(document) { continue }
      counts.returned += 1
      metadata.record = record
      if try !stage.take(document, metadata) { return false }
    }
    return true
  }
}

/// Reads documents through the keys of an index, in the order of the keys.
final class IndexProducer: DocumentProducer {
  private let collection: Collection
  private let context: CommandContext
  private let tree: KeyTree
  private let definition: IndexDefinition
  private let scan: IndexScan
  private let test: DocumentTest?
  private let counts: ReadingCounts
  private var rangeIndex = 0
  private var cursor: KeyCursor?
  private var end: [UInt8] = []
  /// Records that came already; nil where none can come twice.
  private var seen: Set<Int>?
  private var writer = BSONWriter()
  /// Records whose keys were read ahead, and how many of them have been handed on. Of some the key
  /// has told that they match.
  private var ahead: [(record: Int, isSure: Bool)] = []
  private var takenCount = 0
  /// What keeps the first look at each document from being left out.
  private var firstBytes: UInt8 = 0

  /// What a key has of bytes if it is the one that is asked for: others begin with it. nil if the
  /// query asks for more.
  private let sureSize: Int?

  /// The documents of so many keys are asked for at once: memory answers them together.
  private static let aheadCount = 16

  init(
    _ collection: Collection, _ index: Index, _ scan: IndexScan, _ context: CommandContext,
    _ test: DocumentTest?, _ counts: ReadingCounts
  ) {
    self.collection = collection
    self.context = context
    self.scan = scan
    self.test = test
    self.counts = counts
    tree = index.tree
    definition = index.definition
    sureSize =
      scan.isExact ? scan.ranges[0].lower.withUnsafeBytes { KeyEntry($0, record: 0).size } : nil
    seen =
      index.isMultikey.contains(true)
        || definition.fields.contains {
          $0.kind != .ascending
            && $0.kind != .descending
        } ? [] : nil
  }

  /// Turns to the next stretch of keys.
  private func openRange() -> Bool {
    guard rangeIndex < scan.ranges.count else { return false }
    let place = scan.isForward ? rangeIndex : scan.ranges.count - 1 - rangeIndex
    let range = scan.ranges[place]
    rangeIndex += 1
    end = scan.isForward ? range.upper : range.lower
    cursor =
      scan.isForward
      ? KeyCursor(tree, from: range.lower) : KeyCursor(tree, below: range.upper)
    return true
  }

  /// The next entry within the bounds.
  private func nextEntry() -> KeyEntry? {
    while true {
      if cursor == nil, !openRange() { return nil }
      guard let entry = cursor?.entry else {
        cursor = nil
        continue
      }
      let isInside = end.withUnsafeBytes { end in
        entry.isBefore(KeyEntry(end, record: scan.isForward ? 0 : -1)) == scan.isForward
      }
      guard isInside else {
        cursor = nil
        continue
      }
      return entry
    }
  }

  private func advance() { if scan.isForward { cursor?.next() } else { cursor?.previous() } }

  /// - Returns: false if there are no more keys.
  private func readAhead() -> Bool {
    ahead.removeAll(keepingCapacity: true)
    takenCount = 0
    while ahead.count < Self.aheadCount, let entry = nextEntry() {
      ahead.append((entry.record, entry.size == sureSize))
      advance()
    }
    if ahead.count > 1 {
      for entry in ahead {
        firstBytes ^= collection.records.document(entry.record)?.load(as: UInt8.self) ?? 0
      }
    }
    return !ahead.isEmpty
  }

  func run(into stage: any Stage, until isEnough: () -> Bool) throws(EngineError) -> Bool {
    if scan.isCovered { return try runCovered(into: stage, until: isEnough) }
    var untilPoll = ScanProducer.pollInterval
    var metadata = DocumentMetadata()
    while !isEnough() {
      if takenCount == ahead.count, !readAhead() { return false }
      let (record, isSure) = ahead[takenCount]
      takenCount += 1
      counts.keysExamined += 1
      untilPoll -= 1
      if untilPoll == 0 {
        try context.poll()
        untilPoll = ScanProducer.pollInterval
      }
      metadata.record = record
      if seen != nil, seen?.insert(record).inserted == false { continue }
      if try !takeDocument(stage, metadata, isSure: isSure) { return false }
    }
    return true
  }

  /// Hands on the document of a record if it passes the test.
  /// - Returns: false if no further one is wanted.
  @inline(__always)
  private func takeDocument(
    _ stage: any Stage, _ metadata: DocumentMetadata, isSure: Bool = false
  ) throws(EngineError) -> Bool {
    guard let document = collection.records.document(metadata.record) else { return true }
    counts.documentsExamined += 1
    let sizeBytes = BSONView(.document, document).sizeBytes
    if sizeBytes > 1 << 10 { try context.spend(bytes: sizeBytes) }
    if !isSure, let test, try !test(document) { return true }
    counts.returned += 1
    return try stage.take(document, metadata)
  }

  /// The same where the keys have all that is asked for, but for some that can't tell their values.
  private func runCovered(into stage: any Stage, until isEnough: () -> Bool) throws(EngineError)
    -> Bool
  {
    var untilPoll = ScanProducer.pollInterval
    var metadata = DocumentMetadata()
    while !isEnough() {
      guard let entry = nextEntry() else { return false }
      counts.keysExamined += 1
      untilPoll -= 1
      if untilPoll == 0 {
        try context.poll()
        untilPoll = ScanProducer.pollInterval
      }
      metadata.record = entry.record
      let values = KeyDecoder.values(entry, definition)
      advance()
      if seen != nil, seen?.insert(metadata.record).inserted == false { continue }
      guard let values else {
        if try !takeDocument(stage, metadata) { return false }
        continue
      }
      counts.returned += 1
      if try !takeCovered(values, stage, metadata) { return false }
    }
    return true
  }

  /// Makes a document of the values of a key.
  private func takeCovered(
    _ values: [BSONValue], _ stage: any Stage, _ metadata: DocumentMetadata
  ) throws(EngineError) -> Bool {
    writer.clear()
    for (field, value) in zip(definition.fields, values) { writer.append(field.path, value) }
    return try writer.finish { (document) throws(EngineError) in
      if let test, try !test(document) { return true }
      return try stage.take(document, metadata)
    }
  }
}

/// Several ways into one collection, one after the other; a document comes once.
final class UnionProducer: DocumentProducer {
  /// Stands between a way in and the next stage.
  private final class Sieve: Stage {
    var seen: Set<Int> = []
    var next: (any Stage)?

    func take(_ document: UnsafeRawPointer, _ metadata: DocumentMetadata) throws(EngineError)
      -> Bool
    {
      guard seen.insert(metadata.record).inserted, let next else { return true }
      return try next.take(document, metadata)
    }

    func finish() throws(EngineError) {}
  }

  private let producers: [any DocumentProducer]
  private var index = 0
  private let sieve = Sieve()

  init(_ producers: [any DocumentProducer]) { self.producers = producers }

  func run(into stage: any Stage, until isEnough: () -> Bool) throws(EngineError) -> Bool {
    sieve.next = stage
    while index < producers.count {
      if try producers[index].run(into: sieve, until: isEnough) { return true }
      index += 1
    }
    return false
  }
}

/// Documents by their record numbers.
final class RecordProducer: DocumentProducer {
  private let collection: Collection
  private let records: [(record: Int, metadata: DocumentMetadata)]
  private var next = 0

  init(_ collection: Collection, _ records: [(record: Int, metadata: DocumentMetadata)]) {
    self.collection = collection
    self.records = records
  }

  func run(into stage: any Stage, until isEnough: () -> Bool) throws(EngineError) -> Bool {
    while next < records.count {
      if isEnough() { return true }
      let (record, metadata) = records[next]
      next += 1
      guard let document = collection.records.document(record) else { continue }
      if try !stage.take(document, metadata) { return false }
    }
    return false
  }
}
