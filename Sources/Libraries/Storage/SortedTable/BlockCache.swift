/// A size-limited cache of data blocks, shared by all SSTables of an LSM tree, with clock eviction.
///
///     table ── slot per block ──► Block ◄── ring ◄── hand: clears reference bits, evicts
///
/// A table finds its cached blocks by index, without hashing. The ring is used only for eviction.
///
/// Invariants:
/// 1. ``sizeBytes`` is the total size of the blocks in the ring, and at most ``sizeBytesMax`` after
///    each insert.
/// 2. Every block in the ring is also in its table's slot, and its `cacheSlot` is its index in the
///    ring.
///
/// **Source:** Corbató, "A Paging Experiment with the Multics System", 1968 (clock).
final class BlockCache {
  typealias TableSlot = UnsafeMutablePointer<Block?>

  private var ring: [(block: Block, home: TableSlot)?] = []
  private var freeSlots: [Int] = []
  private var hand = 0
  let sizeBytesMax: Int
  private(set) var sizeBytes = 0
  private(set) var blockCount = 0
  private(set) var evictionCount = 0

  init(sizeBytesMax: Int) { self.sizeBytesMax = sizeBytesMax }

  /// Caches a block and stores it in its table's slot, evicting other blocks to make space.
  func insert(_ block: Block, tableSlot: TableSlot) {
    guard block.sizeBytes <= sizeBytesMax else { return }
    while sizeBytes + block.sizeBytes > sizeBytesMax { evictOne() }
    tableSlot.pointee = block
    sizeBytes += block.sizeBytes
    blockCount += 1
    if let slot = freeSlots.popLast() {
      ring[slot] = (block, tableSlot)
      block.cacheSlot = slot
    } else {
      block.cacheSlot = ring.count
      ring.append((block, tableSlot))
    }
  }

  /// Removes a block from the cache when its table is released.
  func remove(_ block: Block) {
    guard block.cacheSlot >= 0, let (_, home) = ring[block.cacheSlot] else { return }
    drop(block, home)
  }

  private func evictOne() {
    while true {
      if hand >= ring.count { hand = 0 }
      if let (block, home) = ring[hand] {
        guard block.isReferenced else {
          evictionCount += 1
          drop(block, home)
          return
        }
        block.isReferenced = false
      }
      hand += 1
    }
  }

  private func drop(_ block: Block, _ home: TableSlot) {
    ring[block.cacheSlot] = nil
    freeSlots.append(block.cacheSlot)
    block.cacheSlot = -1
    sizeBytes -= block.sizeBytes
    blockCount -= 1
    home.pointee = nil
  }

  func checkInvariants() -> String? {
    var sum = 0
    for (slot, entry) in ring.enumerated() {
      guard let (block, home) = entry else { continue }
      sum += block.sizeBytes
      if block.cacheSlot != slot { return "a cached block does not know its place" }
      if home.pointee !== block { return "a cached block is not in its table's slot" }
    }
    if sum != sizeBytes { return "the cache counts \(sizeBytes) bytes and holds \(sum)" }
    return sizeBytes <= sizeBytesMax ? nil : "the cache holds more than it may"
  }
}
