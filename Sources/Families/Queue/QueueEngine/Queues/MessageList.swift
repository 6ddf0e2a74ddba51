import Storage

/// Messages in sequence order. The middle of a long list is paged out to disk.
///
///     front ───► pages ───► back
///     memory     disk       memory
///     1 2 3      4 … 8000   8001 8002
///
/// Messages are dequeued from the front, which is refilled from the next page when it is empty. A
/// requeued message is reinserted in the front, because all later messages have higher sequence
/// numbers.
///
/// **Source:** RabbitMQ's rabbit_variable_queue; these parts correspond to its q1 to q4 and delta.
struct MessageList {
  /// The memory thresholds for paging.
  struct Limits: Sendable {
    /// The number of in-memory messages per list above which pages are written.
    var countMax = 65_536
    var sizeBytesMax = 32 << 20
    /// The maximum number of messages per page.
    var pageCountMax = 4096
    /// Whether every message survives a restart, persistent or not, as in a quorum queue.
    var keepsAll = false

    static let standard = Limits()
    /// Lower thresholds for `x-queue-mode=lazy`.
    static let lazy = Limits(countMax: 4096, sizeBytesMax: 1 << 20, pageCountMax: 4096)
  }

  private(set) var front = Deque<QueuedMessage>()
  private(set) var pages = Deque<Page>()
  private(set) var back = Deque<QueuedMessage>()
  private(set) var count = 0
  private(set) var sizeBytes = 0
  private(set) var sizeBytesInMemory = 0

  var isEmpty: Bool { count == 0 }

  var countInMemory: Int { front.count + back.count }

  /// Appends a message at the tail.
  mutating func append(_ entry: QueuedMessage) {
    count += 1
    sizeBytes += entry.sizeBytes
    sizeBytesInMemory += entry.sizeBytes
    back.append(entry)
  }

  /// Whether the list exceeds its memory limits and should be paged out.
  @inline(__always)
  func needsPaging(_ limits: Limits) -> Bool {
    (countInMemory >= limits.countMax || sizeBytesInMemory >= limits.sizeBytesMax)
      && (back.count >= limits.pageCountMax || sizeBytesInMemory >= 2 * limits.sizeBytesMax)
  }

  /// Pages out the newest messages. If a write fails, they stay in memory.
  mutating func writePages(_ limits: Limits, to store: PageStore) throws(StorageError) {
    while back.count >= limits.pageCountMax || back.count > 0 && needsPaging(limits) {
      try writePage(limits, to: store)
    }
  }

  private mutating func writePage(_ limits: Limits, to store: PageStore) throws(StorageError) {
    var entries: [QueuedMessage] = []
    for index in 0..<min(back.count, limits.pageCountMax) {
      if let entry = back[index] { entries.append(entry) }
    }
    let page = try store.write(entries, keepsAll: limits.keepsAll)
    for _ in entries { _ = back.popFirst() }
    sizeBytesInMemory -= page.bodySizeBytes
    pages.append(page)
  }

  /// The next message to deliver, loading a page if necessary.
  mutating func first(_ store: PageStore) throws(StorageError) -> QueuedMessage? {
    if front.isEmpty { try refill(store) }
    return front.first
  }

  mutating func popFirst(_ store: PageStore) throws(StorageError) -> QueuedMessage? {
    if front.isEmpty { try refill(store) }
    guard let entry = front.popFirst() else { return nil }
    noteRemoval(of: entry)
    return entry
  }

  private mutating func noteRemoval(of entry: QueuedMessage) {
    count -= 1
    sizeBytes -= entry.sizeBytes
    sizeBytesInMemory -= entry.sizeBytes
  }

  private mutating func refill(_ store: PageStore) throws(StorageError) {
    guard let page = pages.first else {
      if !back.isEmpty { swap(&front, &back) }
      return
    }
    let entries = try store.read(page)
    _ = pages.popFirst()
    store.release(page)
    front = Deque(entries)
    sizeBytesInMemory += page.bodySizeBytes
  }

  /// Reinserts a requeued message at its original position.
  mutating func reinsert(_ entry: QueuedMessage) {
    count += 1
    sizeBytes += entry.sizeBytes
    sizeBytesInMemory += entry.sizeBytes
    if front.isEmpty, pages.isEmpty { swap(&front, &back) }
    front.insert(entry, at: front.partition { $0.sequence < entry.sequence })
  }

  /// Removes a message by sequence number, during recovery.
  /// - Returns: nil if the message is not in the list.
  mutating func remove(_ sequence: UInt64, _ store: PageStore) throws(StorageError)
    -> QueuedMessage?
  {
    guard let index = try index(of: sequence, store), let entry = front.remove(at: index) else {
      return nil
    }
    noteRemoval(of: entry)
    return entry
  }

  /// Increments a message's delivery count during recovery, because it may have been delivered
  /// before the crash.
  mutating func noteDelivery(of sequence: UInt64, _ store: PageStore) throws(StorageError) {
    guard let index = try index(of: sequence, store) else { return }
    front[index]?.deliveryCount += 1
  }

  /// Inserts a message in sequence order, loading pages if necessary.
  mutating func insert(_ entry: QueuedMessage, _ store: PageStore) throws(StorageError) {
    try loadThrough(entry.sequence, store)
    reinsert(entry)
  }

  private mutating func index(of sequence: UInt64, _ store: PageStore) throws(StorageError) -> Int?
  {
    try loadThrough(sequence, store)
    let index = front.partition { $0.sequence < sequence }
    return front[index]?.sequence == sequence ? index : nil
  }

  /// Loads all messages up to `sequence` into the front.
  private mutating func loadThrough(_ sequence: UInt64, _ store: PageStore) throws(StorageError) {
    if front.isEmpty { try refill(store) }
    while let last = front.last, last.sequence < sequence {
      if let next = pages.first {
        let entries = try store.read(next)
        _ = pages.popFirst()
        for entry in entries { front.append(entry) }
        sizeBytesInMemory += next.bodySizeBytes
        store.release(next)
      } else if back.isEmpty {
        return
      } else {
        while let entry = back.popFirst() { front.append(entry) }
      }
    }
  }

  /// Appends a page referenced by a checkpoint.
  mutating func append(_ page: Page, _ limits: Limits, _ store: PageStore) throws(StorageError) {
    if pages.isEmpty, front.isEmpty { swap(&front, &back) }
    // Messages that were loaded before the page must stay before it.
    while !back.isEmpty { try writePage(limits, to: store) }
    count += page.count
    sizeBytes += page.bodySizeBytes
    pages.append(page)
  }

  /// Removes all messages and releases their pages.
  mutating func removeAll(_ store: PageStore) {
    for page in pages.elements { store.release(page) }
    self = MessageList()
  }

  /// The in-memory messages before and after the pages.
  var inMemory: (front: [QueuedMessage], back: [QueuedMessage]) { (front.elements, back.elements) }

  /// A run of consecutive messages, in memory or in a page.
  enum Part {
    case memory([QueuedMessage])
    case page(Page)
  }

  /// All messages in order, as runs. No page is read.
  var parts: [Part] {
    [.memory(front.elements)] + pages.elements.map { .page($0) } + [.memory(back.elements)]
  }

  /// The size of the largest page that a view will read.
  private static let previewPageSizeBytesMax = 1 << 20

  /// The first messages, for a view. It changes nothing and reads at most one small page, so it may
  /// return fewer messages than the list has.
  func preview(_ countMax: Int, _ store: PageStore) throws(StorageError) -> [QueuedMessage] {
    let found = front.prefix(countMax)
    guard let page = pages.first else { return found + back.prefix(countMax - found.count) }
    guard found.count < countMax, page.sizeBytes <= Self.previewPageSizeBytesMax else {
      return found
    }
    return found + (try store.read(page, countMax: countMax - found.count))
  }

  /// The first messages, without removing them.
  mutating func prefix(_ countMax: Int, _ store: PageStore) throws(StorageError)
    -> [QueuedMessage]
  {
    if front.isEmpty { try refill(store) }
    var found: [QueuedMessage] = []
    for index in 0..<min(countMax, front.count) {
      if let entry = front[index] { found.append(entry) }
    }
    for page in pages.elements where found.count < countMax {
      found += try store.read(page).prefix(countMax - found.count)
    }
    return found + back.prefix(countMax - found.count)
  }
}
