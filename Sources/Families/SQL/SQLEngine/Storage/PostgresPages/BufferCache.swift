/// The pages of one table or index, as the ``BufferCache`` knows them.
final class BufferFile {
  /// The buffer that holds each page, or -1. It replaces PostgreSQL's buffer hash table.
  fileprivate var buffers: [Int32] = []
  /// Nil during recovery, so that a reopened database starts with an empty cache.
  var cache: BufferCache?
  /// The accesses since the statistics were reset, for `pg_statio_*`.
  var counts = BufferCounts()
  /// For each page, the checkpoint interval of its last change. See ``WALModel``.
  var imageEpochs: [UInt32] = []

  /// - Parameter weight: the number of accesses that this one represents.
  @inline(__always)
  func read(_ block: Int, weight: Int = 1) { cache?.read(block, of: self, weight: weight) }

  /// Marks a page that has just been read as dirty.
  @inline(__always)
  func markDirty(_ block: Int) { cache?.markDirty(block, of: self) }

  fileprivate func assign(_ block: Int, to buffer: Int) {
    if block >= buffers.count { buffers += repeatElement(-1, count: block + 1 - buffers.count) }
    buffers[block] = Int32(buffer)
  }
}

/// Page accesses, as `EXPLAIN (BUFFERS)` reports them.
struct BufferCounts: Equatable, Sendable {
  var hit = 0
  var read = 0
  var dirtied = 0
  var written = 0

  static func + (a: Self, b: Self) -> Self { a.combined(b, +) }
  static func - (a: Self, b: Self) -> Self { a.combined(b, -) }

  private func combined(_ other: Self, _ operation: (Int, Int) -> Int) -> Self {
    Self(
      hit: operation(hit, other.hit), read: operation(read, other.read),
      dirtied: operation(dirtied, other.dirtied), written: operation(written, other.written))
  }

  var named: [(name: String, count: Int)] {
    [("hit", hit), ("read", read), ("dirtied", dirtied), ("written", written)]
  }
}

/// The accesses to shared buffers, and to the local buffers of temporary tables.
struct BufferUsage: Equatable, Sendable {
  var shared = BufferCounts()
  var local = BufferCounts()

  var accessCount: Int { shared.hit + shared.read + local.hit + local.read }

  static func + (a: Self, b: Self) -> Self {
    Self(shared: a.shared + b.shared, local: a.local + b.local)
  }

  static func - (a: Self, b: Self) -> Self {
    Self(shared: a.shared - b.shared, local: a.local - b.local)
  }

  var named: [(name: String, counts: BufferCounts)] { [("shared", shared), ("local", local)] }
}

/// A model of PostgreSQL's buffer cache. It tracks which pages would be cached; the rows themselves
/// are always in memory.
///
///                  hand
///                   ▼
///     usage    3    1    0    5    2       each access adds 1, up to 5
///     after    3    0   new   5    2       the hand subtracts 1 until it finds a 0, and evicts it
///
/// A sequential scan of a table larger than a quarter of the cache reuses a small ring of buffers,
/// so that it does not evict everything else.
///
/// Loupe's own setting `loupe.buffer_policy` replaces the sweep with LRU or MRU. Those policies and
/// small pools use no ring, so that they behave as in a textbook.
///
/// Invariants:
/// 1. A buffer holds a page exactly if that page's entry in its ``BufferFile`` names the buffer.
/// 2. A dirty page is counted as written when it is evicted or checkpointed, and not before.
///
/// **Source:** PostgreSQL 15, `storage/buffer/README`. **Differs:** there are no pins and no
/// background writer, and bulk writes and VACUUM use no ring.
final class BufferCache {
  struct Buffer {
    /// Nil for a free buffer.
    var file: BufferFile?
    var block: Int32 = 0
    var usageCount: UInt8 = 0
    var isDirty = false
  }

  enum Policy: String { case clock, lru, mru }

  /// One use of a page in a small pool.
  struct Access {
    enum Kind: String { case hit, miss, new }

    var kind: Kind
    var frame: Int
    var evicted: Buffer?
    /// The pool afterward.
    var buffers: [Buffer]
  }

  static let settingNames = ["shared_buffers", "loupe.buffer_policy"]
  static let capacityMax = 1 << 18
  private static let smallCapacityMax = 16
  private static let accessCountMax = 40
  /// The defaults of `shared_buffers` and `temp_buffers`.
  static let sharedCapacity = 16_384
  static let localCapacity = 1024
  static let usageCountMax: UInt8 = 5
  static let ringSize = 32

  private(set) var capacity: Int
  private(set) var policy = Policy.clock
  /// Whether accesses need more than the default pool does. This keeps its hits to one test.
  private var isTracked = false
  /// The buffers in the order of their last use, unless the policy is the clock sweep.
  private var recency = RecencyList()
  /// The latest accesses to a small pool, and the numbers of all since it was emptied.
  private(set) var accesses: [Access] = []
  private(set) var accessCounts: [Access.Kind: Int] = [:]
  private var evicted: Buffer?
  /// Grows to ``capacity`` as buffers are needed.
  private(set) var buffers: [Buffer] = []
  private var free: [Int] = []
  private(set) var hand = 0
  private(set) var counts = BufferCounts()
  private(set) var allocationCount = 0
  private(set) var evictionCount = 0
  private(set) var checkpointCount = 0
  private(set) var checkpointWriteCount = 0

  init(capacity: Int) { self.capacity = capacity }

  /// Drops all pages, which breaks the reference cycles with their files.
  func tearDown() {
    for index in buffers.indices { clear(index) }
    (buffers, free, hand, recency) = ([], [], 0, RecencyList())
    (accesses, accessCounts, evicted) = ([], [:], nil)
  }

  var isSmall: Bool { capacity <= Self.smallCapacityMax }

  func usesRing(forScanOf blockCount: Int) -> Bool {
    blockCount > capacity / 4 && !isTracked && capacity > 4 * Self.ringSize
  }

  /// Empties the pool, and gives it the size and policy that ALTER SYSTEM has stored.
  func restart(with catalog: Catalog) {
    counts.written += buffers.count(where: \.isDirty)
    tearDown()
    (capacity, policy) = Self.settings(in: catalog)
    (isTracked, evictionCount) = (isSmall || policy != .clock, 0)
  }

  /// Restarts the pool if its settings have changed.
  func follow(_ catalog: Catalog) {
    if Self.settings(in: catalog) != (capacity, policy) { restart(with: catalog) }
  }

  private static func settings(in catalog: Catalog) -> (capacity: Int, policy: Policy) {
    let size = catalog.serverSetting(settingNames[0])
    return (
      size.flatMap(Self.bufferCount) ?? sharedCapacity,
      catalog.serverSetting(settingNames[1]).flatMap(Policy.init) ?? .clock
    )
  }

  /// - Parameter size: as SHOW prints it, such as `32kB`.
  private static func bufferCount(of size: String) -> Int? {
    let kilobytes = ["kB": 1, "MB": 1 << 10, "GB": 1 << 20][String(size.suffix(2))]
    return Int(size.dropLast(2)).flatMap { count in kilobytes.map { count * $0 / 8 } }
  }

  private func track(_ kind: Access.Kind, of frame: Int) {
    if policy != .clock { recency.moveToEnd(frame) }
    guard isSmall else { return }
    if accesses.count == Self.accessCountMax { accesses.removeFirst() }
    accesses.append(Access(kind: kind, frame: frame, evicted: evicted.take(), buffers: buffers))
    accessCounts[kind, default: 0] += 1
  }

  /// The buffer that the next miss would empty; nil while one is free.
  var nextVictim: Int? {
    guard free.isEmpty, buffers.count == capacity else { return nil }
    guard policy == .clock else { return policy == .lru ? recency.first : recency.last }
    return (0..<capacity).map { (hand + $0) % capacity }
      .min { buffers[$0].usageCount < buffers[$1].usageCount }
  }

  fileprivate func read(_ block: Int, of file: BufferFile, weight: Int) {
    guard block < file.buffers.count, case let index = Int(file.buffers[block]), index >= 0 else {
      counts.read &+= weight
      file.counts.read &+= weight
      return load(block, of: file, into: victim())
    }
    if buffers[index].usageCount < Self.usageCountMax { buffers[index].usageCount &+= 1 }
    counts.hit &+= weight
    file.counts.hit &+= weight
    if isTracked { track(.hit, of: index) }
  }

  fileprivate func markDirty(_ block: Int, of file: BufferFile) {
    guard block < file.buffers.count, case let index = Int(file.buffers[block]), index >= 0,
      !buffers[index].isDirty
    else { return }
    buffers[index].isDirty = true
    counts.dirtied &+= 1
    if !accesses.isEmpty { accesses[accesses.count - 1].buffers = buffers }
  }

  /// Adds a page at the end of a file. PostgreSQL writes it at once, filled with zeros.
  func extend(_ file: BufferFile, with block: Int) {
    guard block >= file.buffers.count || file.buffers[block] < 0 else { return }
    load(block, of: file, into: victim(), as: .new)
    counts.written += 1
  }

  /// Reads consecutive pages of a large table through a ring of buffers.
  /// - Parameter ringCount: the number of buffers in the scan's ring so far.
  func read(_ blocks: Range<Int>, of file: BufferFile, ringCount: inout Int) {
    var missCount = blocks.count
    for block in blocks.clamped(to: file.buffers.indices) where file.buffers[block] >= 0 {
      let index = Int(file.buffers[block])
      if buffers[index].usageCount == 0 { buffers[index].usageCount = 1 }
      missCount &-= 1
    }
    let change = BufferCounts(hit: blocks.count - missCount, read: missCount)
    (counts, file.counts) = (counts + change, file.counts + change)
    allocationCount += missCount
    // Each page would replace an earlier one of the scan. Only the ring's first filling changes
    // what else is cached, so the later pages are not loaded.
    guard ringCount < Self.ringSize else { return }
    for block in blocks where ringCount < Self.ringSize {
      guard block >= file.buffers.count || file.buffers[block] < 0 else { continue }
      ringCount += 1
      load(block, of: file, into: victim())
      allocationCount -= 1
    }
  }

  /// A free buffer, or else the one that the policy evicts.
  private func victim() -> Int {
    if let index = free.popLast() { return index }
    if buffers.count < capacity {
      buffers.append(Buffer())
      return buffers.count - 1
    }
    let index = policy == .clock ? sweep() : nextVictim ?? 0
    if buffers[index].isDirty { counts.written += 1 }
    evictionCount += 1
    if isSmall { evicted = buffers[index] }
    clear(index)
    return index
  }

  /// Moves the hand past the first buffer whose usage count it finds at zero, and returns that one.
  private func sweep() -> Int {
    while buffers[hand].usageCount > 0 {
      buffers[hand].usageCount -= 1
      hand = (hand + 1) % capacity
    }
    defer { hand = (hand + 1) % capacity }
    return hand
  }

  private func load(
    _ block: Int, of file: BufferFile, into index: Int, as kind: Access.Kind = .miss
  ) {
    file.assign(block, to: index)
    buffers[index] = Buffer(file: file, block: Int32(block), usageCount: 1)
    allocationCount += 1
    if isTracked { track(kind, of: index) }
  }

  private func clear(_ index: Int) {
    buffers[index].file?.buffers[Int(buffers[index].block)] = -1
    buffers[index] = Buffer()
  }

  /// Frees the buffers of a dropped or truncated file, without writing them.
  func discard(_ file: BufferFile, from firstBlock: Int = 0) {
    for index in file.buffers.dropFirst(firstBlock).reversed() where index >= 0 {
      clear(Int(index))
      free.append(Int(index))
    }
  }

  /// Writes all dirty pages.
  func checkpoint() {
    checkpointCount += 1
    for index in buffers.indices where buffers[index].isDirty {
      buffers[index].isDirty = false
      checkpointWriteCount += 1
    }
  }
}

extension BufferCache {
  /// The whole state as a value, in which storage IDs stand for the files.
  struct Saved: Sendable {
    fileprivate struct Page: Sendable {
      var storage: ObjectID?
      var block: Int32
      var usageCount: UInt8
      var isDirty: Bool
    }

    fileprivate var pages: [Page]
    fileprivate var accesses: [(kind: Access.Kind, frame: Int, evicted: Page?, pages: [Page])]
    fileprivate var accessCounts: [Access.Kind: Int]
    fileprivate var free: [Int]
    fileprivate var recency: RecencyList
    fileprivate var hand: Int
    fileprivate var capacity: Int
    fileprivate var counts: BufferCounts
    fileprivate var fileCounts: [ObjectID: BufferCounts]
    fileprivate var totals: (allocations: Int, evictions: Int, checkpoints: Int, writes: Int)
  }

  /// - Parameter files: those that use this cache, by storage ID.
  func saved(with files: [ObjectID: BufferFile]) -> Saved {
    var ids: [ObjectIdentifier: ObjectID] = [:]
    for (id, file) in files { ids[ObjectIdentifier(file)] = id }
    func page(_ buffer: Buffer) -> Saved.Page {
      Saved.Page(
        storage: buffer.file.flatMap { ids[ObjectIdentifier($0)] }, block: buffer.block,
        usageCount: buffer.usageCount, isDirty: buffer.isDirty)
    }
    return Saved(
      pages: buffers.map(page),
      accesses: accesses.map { ($0.kind, $0.frame, $0.evicted.map(page), $0.buffers.map(page)) },
      accessCounts: accessCounts, free: free, recency: recency, hand: hand, capacity: capacity,
      counts: counts, fileCounts: files.mapValues(\.counts),
      totals: (allocationCount, evictionCount, checkpointCount, checkpointWriteCount))
  }

  /// Replaces the state. The buffers of a file that no longer exists become free.
  func restore(_ saved: Saved, with files: [ObjectID: BufferFile]) {
    guard saved.capacity == capacity else { return }
    func buffer(_ page: Saved.Page) -> Buffer {
      guard let file = page.storage.flatMap({ files[$0] }) else { return Buffer() }
      return Buffer(
        file: file, block: page.block, usageCount: page.usageCount, isDirty: page.isDirty)
    }
    tearDown()
    (buffers, recency, hand) = (saved.pages.map(buffer), saved.recency, saved.hand)
    let wasFree = Set(saved.free)
    free = saved.free + buffers.indices.filter { buffers[$0].file == nil && !wasFree.contains($0) }
    for (index, buffer) in buffers.enumerated() {
      buffer.file?.assign(Int(buffer.block), to: index)
    }
    accesses = saved.accesses.map {
      Access(
        kind: $0.kind, frame: $0.frame, evicted: $0.evicted.map(buffer),
        buffers: $0.pages.map(buffer))
    }
    (accessCounts, counts) = (saved.accessCounts, saved.counts)
    (allocationCount, evictionCount, checkpointCount, checkpointWriteCount) = saved.totals
    for (id, file) in files { file.counts = saved.fileCounts[id] ?? BufferCounts() }
  }
}
