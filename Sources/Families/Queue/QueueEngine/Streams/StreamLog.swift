import EngineAPI
import Storage

/// The messages of a stream queue: an append-only log that consumers read without changing it.
///
///     offset    0 1 2 │ 3 4 5 │ 6 7      segments, which retention deletes whole
///     stored    page    │ page    │ tail  pages on disk, and the newest messages in memory
///
/// Invariants:
/// 1. Offsets are consecutive, from ``firstOffset`` up to but excluding ``nextOffset``.
/// 2. There is at least one segment. Only the last one grows.
/// 3. The pages and the tail hold every retained message. The first page can also hold older ones.
///
/// A ``QueuedMessage`` in the log has its offset as its `sequence`, and its append time as its
/// `expiry`.
///
/// **Source:** RabbitMQ 3.10, rabbit_stream_queue and osiris_log.
/// **Differs:** each message is its own chunk, and no offsets are used for tracking records.
final class StreamLog {
  struct Segment: Equatable, Sendable {
    var firstOffset: UInt64
    var count = 0
    /// The total size of the message bodies, plus ``StreamLog/overheadBytes`` per message.
    var sizeBytes = 0
    var newestMilliseconds: Int64 = 0
  }

  /// Consecutive messages on disk.
  private struct Block {
    var nextOffset: UInt64
    var newestMilliseconds: Int64
    var page: Page
  }

  /// RabbitMQ's approximate storage overhead per message: a chunk header and annotations.
  static let overheadBytes = 100
  private static let pageSizeBytes = 256 << 10

  private(set) var segments = Deque([Segment(firstOffset: 0)])
  private var blocks = Deque<Block>()
  private(set) var tail = Deque<QueuedMessage>()
  private var tailSizeBytes = 0
  private(set) var nextOffset: UInt64 = 0
  /// The total size of all segments.
  private(set) var sizeBytes = 0

  var firstOffset: UInt64 { segments.first?.firstOffset ?? 0 }
  var count: Int { Int(nextOffset - firstOffset) }
  var bodySizeBytes: Int { sizeBytes - count * Self.overheadBytes }
  var pages: [Page] { blocks.elements.map(\.page) }

  // MARK: - Writing

  /// - Parameter store: nil to keep all messages in memory.
  func append(_ message: Message, at now: Int64, _ store: PageStore?) {
    let size = message.body.count + Self.overheadBytes
    let last = segments.count - 1
    segments[last]?.count += 1
    segments[last]?.sizeBytes += size
    segments[last]?.newestMilliseconds = now
    sizeBytes += size
    addToTail(QueuedMessage(message: message, sequence: nextOffset, expiry: now))
    nextOffset += 1
    // If the write fails, the messages stay in memory.
    guard tailSizeBytes >= Self.pageSizeBytes,
      let page = try? store?.write(tail.elements, keepsAll: true)
    else { return }
    blocks.append(Block(nextOffset: nextOffset, newestMilliseconds: now, page: page))
    (tail, tailSizeBytes) = (Deque(), 0)
  }

  private func addToTail(_ entry: QueuedMessage) {
    tail.append(entry)
    tailSizeBytes += entry.sizeBytes + Self.overheadBytes
  }

  func startSegment() { segments.append(Segment(firstOffset: nextOffset)) }

  /// Does nothing if there is only one segment.
  func removeFirstSegment(_ store: PageStore) {
    guard segments.count > 1, let segment = segments.popFirst() else { return }
    sizeBytes -= segment.sizeBytes
    while let block = blocks.first, block.nextOffset <= firstOffset {
      _ = blocks.popFirst()
      store.release(block.page)
    }
    while let entry = tail.first, entry.sequence < firstOffset {
      _ = tail.popFirst()
      tailSizeBytes -= entry.sizeBytes + Self.overheadBytes
    }
  }

  /// Deletes all messages, and frees their pages.
  func reset(_ store: PageStore) {
    for page in pages { store.release(page) }
    (segments, blocks, tail) = (Deque([Segment(firstOffset: 0)]), Deque(), Deque())
    (nextOffset, sizeBytes, tailSizeBytes) = (0, 0, 0)
  }

  // MARK: - Reading

  /// Reads a batch of messages from a retained offset: the rest of a page, or part of the tail.
  func read(from offset: UInt64, _ store: PageStore) throws(StorageError) -> [QueuedMessage] {
    if let block = blocks[blocks.partition { $0.nextOffset <= offset }] {
      return try store.read(block.page).filter { $0.sequence >= offset }
    }
    let start = tail.partition { $0.sequence < offset }
    return (start..<min(tail.count, start + 256)).compactMap { tail[$0] }
  }

  /// Returns up to `countMax` of the oldest messages.
  func prefix(_ countMax: Int, _ store: PageStore) throws(StorageError) -> [QueuedMessage] {
    var found: [QueuedMessage] = []
    while found.count < min(count, countMax) {
      let more = try read(from: firstOffset + UInt64(found.count), store)
      guard !more.isEmpty else { break }
      found += more.prefix(countMax - found.count)
    }
    return found
  }

  /// Returns up to `countMax` of the newest messages, from the in-memory tail only.
  func suffix(_ countMax: Int) -> [QueuedMessage] {
    (max(0, tail.count - countMax)..<tail.count).compactMap { tail[$0] }
  }

  /// All stored messages, without reading a page. See invariant 3.
  var parts: [MessageList.Part] { pages.map { .page($0) } + [.memory(tail.elements)] }

  /// The offset of the first message that was appended at or after a time.
  func offset(at time: Int64, _ store: PageStore) throws(StorageError) -> UInt64 {
    let found: QueuedMessage?
    if let block = blocks[blocks.partition { $0.newestMilliseconds < time }] {
      found = try store.read(block.page).first { $0.expiry >= time }
    } else {
      found = tail[tail.partition { $0.expiry < time }]
    }
    return max(firstOffset, found?.sequence ?? nextOffset)
  }

  // MARK: - Checkpoints and Raft snapshots

  /// Encodes the segment list, the page list and the in-memory messages.
  func encode(to bytes: inout [UInt8]) {
    bytes.append(list: segments.elements) { bytes, segment in
      bytes.append(number: segment.firstOffset)
      bytes.append(number: segment.count)
      bytes.append(number: segment.sizeBytes)
      bytes.append(number: segment.newestMilliseconds)
    }
    bytes.append(list: blocks.elements) { bytes, block in
      bytes.append(number: block.nextOffset)
      bytes.append(number: block.newestMilliseconds)
      bytes.append(number: block.page.file)
      bytes.append(extentOf: block.page)
    }
    bytes.append(list: tail.elements) { TransientStateWriter.append($1, to: &$0) }
  }

  /// Moves all messages into memory, for a replica that has no pages.
  func loadPages(_ store: PageStore) throws(StorageError) {
    let entries = try prefix(count, store)
    for page in pages { store.release(page) }
    (blocks, tail, tailSizeBytes) = (Deque(), Deque(), 0)
    for entry in entries { addToTail(entry) }
  }

  /// Restores an empty log from the output of ``encode(to:)``.
  func decode(_ reader: inout RecordReader, _ store: PageStore) throws(RecordError) {
    let stored = try reader.list { (reader) throws(RecordError) in
      Segment(
        firstOffset: try reader.number(), count: try reader.number(),
        sizeBytes: try reader.number(), newestMilliseconds: try reader.number())
    }
    guard let first = stored.first else { throw reader.makeError("a stream has no segment") }
    segments = Deque(stored)
    nextOffset = stored.reduce(first.firstOffset) { $0 &+ UInt64(clamping: $1.count) }
    sizeBytes = stored.reduce(0) { $0 &+ $1.sizeBytes }
    for _ in 0..<(try reader.count()) {
      let (end, time, file): (UInt64, Int64, UInt64) = (
        try reader.number(), try reader.number(), try reader.number()
      )
      let block = Block(nextOffset: end, newestMilliseconds: time, page: try reader.page(in: file))
      store.adopt(block.page)
      blocks.append(block)
    }
    for entry in try reader.list(TransientStateReader.entry) { addToTail(entry) }
  }
}
