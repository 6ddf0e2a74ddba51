/// Builds a data block with prefix-compressed keys.
///
/// | size | field |
/// | --- | --- |
/// | … | entries |
/// | 4 × n | restart points: ascending offsets of the entries that store their full key, starting with 0 |
/// | 4 | n |
///
/// An entry:
///
/// | size | field |
/// | --- | --- |
/// | varint | key bytes shared with the previous key; 0 at restart points |
/// | varint | unshared key bytes |
/// | varint | size of the value |
/// | 8 | trailer: sequence number · 256 + kind (``EntryKind``) |
/// | … | unshared key suffix |
/// | … | value |
///
/// Manually managed: the creator must call ``free()``.
struct BlockBuilder {
  private(set) var buffer = RawBuffer(capacity: 8 << 10)
  private var restarts: [UInt32] = []
  private var lastKey = RawBuffer(capacity: 64)
  private let restartInterval: Int
  private var entriesSinceRestart = 0
  private(set) var entryCount = 0

  init(restartInterval: Int) { self.restartInterval = max(1, restartInterval) }

  func free() {
    buffer.free()
    lastKey.free()
  }

  /// The size that the block would have if it were finished now.
  var sizeBytes: Int { buffer.count &+ 4 &* restarts.count &+ 4 }

  var isEmpty: Bool { entryCount == 0 }

  /// The last key added.
  var last: UnsafeRawBufferPointer { lastKey.bytes }

  @inline(__always)
  mutating func add(
    _ key: UnsafeRawPointer, _ keyCount: Int, trailer: UInt64, _ value: UnsafeRawPointer,
    _ valueCount: Int
  ) {
    // A restart point stores its whole key, so that a search can start decoding there.
    var shared = 0
    if entriesSinceRestart == restartInterval || entryCount == 0 {
      restarts.append(UInt32(buffer.count))
      entriesSinceRestart = 0
    } else {
      shared = commonPrefix(key, keyCount)
    }
    let unshared = keyCount &- shared
    buffer.reserve(30 &+ unshared &+ valueCount)
    buffer.append(varint: shared)
    buffer.append(varint: unshared)
    buffer.append(varint: valueCount)
    buffer.append(fixed64: trailer)
    buffer.append(key + shared, unshared)
    buffer.append(value, valueCount)
    lastKey.truncate(to: shared)
    lastKey.append(key + shared, unshared)
    entriesSinceRestart &+= 1
    entryCount &+= 1
  }

  /// Appends the restart array. ``buffer`` holds the finished block until ``removeAll()``.
  mutating func finish() {
    for restart in restarts { buffer.append(fixed32: restart) }
    buffer.append(fixed32: UInt32(restarts.count))
  }

  mutating func removeAll() {
    buffer.removeAll()
    restarts.removeAll(keepingCapacity: true)
    lastKey.removeAll()
    entriesSinceRestart = 0
    entryCount = 0
  }

  /// The number of leading bytes that a key shares with the previous one, compared eight at a time.
  @inline(__always)
  private func commonPrefix(_ key: UnsafeRawPointer, _ keyCount: Int) -> Int {
    let common = min(keyCount, lastKey.count)
    let last = UnsafeRawPointer(lastKey.base)
    var offset = 0
    while offset &+ 8 <= common {
      let difference = loadLittleEndian(key, offset) ^ loadLittleEndian(last, offset)
      if difference != 0 { return offset &+ difference.trailingZeroBitCount / 8 }
      offset &+= 8
    }
    while offset < common,
      key.load(fromByteOffset: offset, as: UInt8.self)
        == last.load(fromByteOffset: offset, as: UInt8.self)
    {
      offset &+= 1
    }
    return offset
  }
}
