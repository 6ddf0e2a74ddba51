import Storage

/// Messages in the order of their sequence numbers. The middle of a long list is on the disk.
///
///     front ───► pages ───► back
///     memory     disk       memory
///     1 2 3      4 … 8000   8001 8002
///
/// What is taken comes from the front; when that is empty, the next page takes its place. What
/// comes back finds its old place in the front, as everything behind it has larger numbers.
///
/// **Source:** RabbitMQ's rabbit_variable_queue, whose q1 to q4 and delta these are.
struct MessageList {
  /// How much stays in memory.
  struct Limits: Sendable {
    /// Messages of one list in memory before pages are written.
    var countMax = 65_536
    var sizeBytesMax = 32 << 20
    /// Messages of a page.
    var pageCountMax = 4096
    /// Every message survives a restart, persistent or not, as in a quorum queue.
    var keepsAll = false

    static let standard = Limits()
    /// Pages come early: what `x-queue-mode=lazy` asks for.
    static let lazy = Limits(countMax: 4096, sizeBytesMax: 1 << 20, pageCountMax: 4096)
  }

  private var front = Deque<QueuedMessage>()
  private(set) var pages = Deque<Page>()
  private var back = Deque<QueuedMessage>()
  private(set) var count = 0
  private(set) var sizeBytes = 0
  private(set) var sizeBytesInMemory = 0

  var isEmpty: Bool { count == 0 }

  var countInMemory: Int { front.count + back.count }

  /// Adds a message behind all others.
  mutating func append(_ entry: QueuedMessage) {
    count += 1
    sizeBytes += entry.sizeBytes
    sizeBytesInMemory += entry.sizeBytes
    back.append(entry)
  }

  /// Whether pages are to be written.
  @inline(__always)
  func isLong(_ limits: Limits) -> Bool {
    (countInMemory >= limits.countMax || sizeBytesInMemory >= limits.sizeBytesMax)
      && (back.count >= limits.pageCountMax || sizeBytesInMemory >= 2 * limits.sizeBytesMax)
  }

  /// Writes what came last to pages. If the disk refuses, the messages stay in memory.
  mutating func writePages(_ limits: Limits, to store: PageStore) throws(StorageError) {
    while back.count >= limits.pageCountMax || back.count > 0 && isLong(limits) {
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

  /// The message that is next.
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

  /// Puts a message back to where it was.
  mutating func putBack(_ entry: QueuedMessage) {
    count += 1
    sizeBytes += entry.sizeBytes
    sizeBytesInMemory += entry.sizeBytes
    if front.isEmpty, pages.isEmpty { swap(&front, &back) }
    front.insert(entry, at: front.partition { $0.sequence < entry.sequence })
  }

  /// Takes out a message that need not be the first: what recovery does.
  /// - Returns: nil if it is not there.
  mutating func remove(_ sequence: UInt64, _ store: PageStore) throws(StorageError)
    -> QueuedMessage?
  {
    guard let index = try index(of: sequence, store), let entry = front.remove(at: index) else {
      return nil
    }
    noteRemoval(of: entry)
    return entry
  }

  /// A message was handed out before the power failed: it may have been seen.
  mutating func noteDelivery(of sequence: UInt64, _ store: PageStore) throws(StorageError) {
    guard let index = try index(of: sequence, store) else { return }
    front[index]?.deliveryCount += 1
  }

  /// Puts a message where its number belongs, wherever that is.
  mutating func insert(_ entry: QueuedMessage, _ store: PageStore) throws(StorageError) {
    try reach(entry.sequence, store)
    putBack(entry)
  }

  private mutating func index(of sequence: UInt64, _ store: PageStore) throws(StorageError) -> Int?
  {
    try reach(sequence, store)
    let index = front.partition { $0.sequence < sequence }
    return front[index]?.sequence == sequence ? index : nil
  }

  /// Brings everything up to a number into the front.
  private mutating func reach(_ sequence: UInt64, _ store: PageStore) throws(StorageError) {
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

  /// Takes up a page that a checkpoint names.
  mutating func append(_ page: Page, _ limits: Limits, _ store: PageStore) throws(StorageError) {
    if pages.isEmpty, front.isEmpty { swap(&front, &back) }
    // Messages that were loaded before the page must stay before it.
    while !back.isEmpty { try writePage(limits, to: store) }
    count += page.count
    sizeBytes += page.bodySizeBytes
    pages.append(page)
  }

  /// Lets go of everything.
  mutating func removeAll(_ store: PageStore) {
    for page in pages.elements { store.release(page) }
    self = MessageList()
  }

  /// The messages in memory: before the pages, and behind them.
  var inMemory: (front: [QueuedMessage], back: [QueuedMessage]) { (front.elements, back.elements) }

  /// Some messages that follow each other.
  enum Part {
    case memory([QueuedMessage])
    case page(Page)
  }

  /// All messages in order, without reading any page.
  var parts: [Part] {
    [.memory(front.elements)] + pages.elements.map { .page($0) } + [.memory(back.elements)]
  }

  /// A view does not read a larger page.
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

  /// The first messages, without taking them.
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
