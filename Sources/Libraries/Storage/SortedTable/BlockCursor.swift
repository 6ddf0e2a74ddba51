/// An iterator over the entries of one data block. Every decoded size is bounds-checked.
///
/// Manually managed: the creator must call ``free()``. Positioning methods return false if the
/// block is corrupt.
struct BlockCursor {
  private(set) var block: Block?
  private var base: UnsafeRawPointer
  private var entriesEnd = 0
  /// The offset of the current entry; `entriesEnd` if the cursor is past the last entry.
  private(set) var offset = 0
  private var nextOffset = 0
  private(set) var key: UnsafeMutableRawPointer
  private var keyCapacity = 256
  private(set) var keyCount = 0
  private(set) var trailer: UInt64 = 0
  private var valueOffset = 0
  private(set) var valueCount = 0

  init() {
    key = .allocate(byteCount: keyCapacity, alignment: 16)
    base = UnsafeRawPointer(key)
  }

  func free() { key.deallocate() }

  var isValid: Bool { @inline(__always) get { offset < entriesEnd } }
  var value: UnsafeRawPointer { @inline(__always) get { base + valueOffset } }

  /// Positions the cursor before the first entry of a block.
  mutating func open(_ newBlock: Block) {
    block = newBlock
    base = UnsafeRawPointer(newBlock.base)
    entriesEnd = newBlock.entriesEnd
    offset = entriesEnd
    nextOffset = 0
    keyCount = 0
  }

  mutating func close() {
    block = nil
    entriesEnd = 0
    offset = 0
  }

  @inline(__always)
  mutating func next() -> Bool {
    offset = nextOffset
    if offset >= entriesEnd { return offset == entriesEnd }
    return decode()
  }

  mutating func first() -> Bool {
    nextOffset = 0
    keyCount = 0
    return next()
  }

  mutating func last() -> Bool {
    guard let block, jump(toRestart: block.restartCount - 1) else { return false }
    while nextOffset < entriesEnd {
      guard next() else { return false }
    }
    return true
  }

  /// Moves to the previous entry. From the first entry, the cursor becomes invalid.
  mutating func previous() -> Bool {
    guard let block else { return false }
    let target = offset
    guard target > 0 else {
      offset = entriesEnd
      nextOffset = entriesEnd
      return true
    }
    // Prefix compression decodes only forward, so scan from the last restart point before here.
    var restart = block.restartCount - 1
    while restart > 0, block.restart(restart) >= target { restart -= 1 }
    guard jump(toRestart: restart) else { return false }
    while nextOffset < target {
      guard next() else { return false }
    }
    return nextOffset == target
  }

  /// Seeks to the first entry at or after `target`, or past the last entry if there is none.
  mutating func seek(_ target: MemtableTarget) -> Bool {
    guard let block else { return false }
    // Binary search for the last restart point before the target, then scan forward from it.
    var low = 0
    var high = block.restartCount - 1
    while low < high {
      let middle = (low &+ high &+ 1) >> 1
      guard let isBefore = isRestart(block.restart(middle), before: target) else { return false }
      if isBefore { low = middle } else { high = middle &- 1 }
    }
    guard jump(toRestart: low) else { return false }
    while isValid {
      let order = compareBytes(UnsafeRawPointer(key), keyCount, target.key, target.keyCount)
      if order > 0 || order == 0 && trailer <= target.trailer { return true }
      guard next() else { return false }
    }
    return true
  }

  private mutating func jump(toRestart index: Int) -> Bool {
    guard let block else { return false }
    nextOffset = block.restart(index)
    keyCount = 0
    return next()
  }

  /// Whether the entry at a restart point sorts before `target`; nil if the entry is corrupt.
  @inline(__always)
  private func isRestart(_ start: Int, before target: MemtableTarget) -> Bool? {
    var position = start
    guard let shared = varint(&position), shared == 0, let unshared = varint(&position),
      varint(&position) != nil, unshared <= entriesEnd &- position &- 8
    else { return nil }
    let order = compareBytes(base + position + 8, unshared, target.key, target.keyCount)
    return order != 0 ? order < 0 : loadLittleEndian(base, position) > target.trailer
  }

  /// Decodes the entry at ``offset``. ``key`` still holds the previous key, so only the unshared
  /// suffix is copied.
  @inline(__always)
  private mutating func decode() -> Bool {
    var position = offset
    guard let shared = varint(&position), let unshared = varint(&position),
      let valueSize = varint(&position),
      shared <= keyCount, unshared <= EntryLimits.keySizeBytesMax,
      unshared &+ valueSize <= entriesEnd &- position &- 8
    else { return false }
    trailer = loadLittleEndian(base, position)
    position &+= 8
    if shared &+ unshared > keyCapacity { growKey(to: shared &+ unshared) }
    (key + shared).copyMemory(from: base + position, byteCount: unshared)
    keyCount = shared &+ unshared
    valueOffset = position &+ unshared
    valueCount = valueSize
    nextOffset = valueOffset &+ valueSize
    return true
  }

  private mutating func growKey(to size: Int) {
    let larger = UnsafeMutableRawPointer.allocate(byteCount: 2 * size, alignment: 16)
    larger.copyMemory(from: key, byteCount: keyCount)
    key.deallocate()
    key = larger
    keyCapacity = 2 * size
  }

  /// Decodes a varint of at most 2^35; nil if it is truncated or too large.
  @inline(__always)
  private func varint(_ position: inout Int) -> Int? {
    guard position < entriesEnd else { return nil }
    let first = base.load(fromByteOffset: position, as: UInt8.self)
    position &+= 1
    if first < 0x80 { return Int(first) }
    return longVarint(first, &position)
  }

  private func longVarint(_ first: UInt8, _ position: inout Int) -> Int? {
    var value = Int(first & 0x7F)
    var shift = 7
    while position < entriesEnd, shift < 35 {
      let byte = base.load(fromByteOffset: position, as: UInt8.self)
      position &+= 1
      value |= Int(byte & 0x7F) << shift
      if byte < 0x80 { return value }
      shift += 7
    }
    return nil
  }
}
