/// An append-only byte buffer.
///
/// An `Array` checks capacity and uniqueness for each byte. Here the caller reserves space once,
/// and ``put(_:)`` writes without checks.
struct ByteBuffer: ~Copyable {
  private var start: UnsafeMutablePointer<UInt8>
  private var capacity: Int
  private(set) var count = 0

  init(capacity: Int) {
    self.capacity = max(capacity, 64)
    start = .allocate(capacity: self.capacity)
  }

  deinit { start.deallocate() }

  var bytes: UnsafeRawBufferPointer { UnsafeRawBufferPointer(start: start, count: count) }

  /// Ensures capacity for `more` additional bytes.
  @inline(__always)
  mutating func reserve(_ more: Int) { if capacity &- count < more { grow(by: more) } }

  @inline(never)
  private mutating func grow(by more: Int) {
    capacity = max(2 * capacity, count + more)
    let larger = UnsafeMutablePointer<UInt8>.allocate(capacity: capacity)
    larger.update(from: start, count: count)
    start.deallocate()
    start = larger
  }

  /// Writes one byte. Space must already be reserved.
  @inline(__always)
  mutating func put(_ byte: UInt8) {
    start[count] = byte
    count &+= 1
  }

  /// Writes the first `size` bytes of a word. Space must be reserved for all eight.
  @inline(__always)
  mutating func put(_ word: UInt64, count size: Int) {
    put(word)
    count &-= 8 &- size
  }

  /// Writes eight bytes. Space must already be reserved.
  @inline(__always)
  mutating func put(_ word: UInt64) {
    UnsafeMutableRawPointer(start + count).storeBytes(of: word, as: UInt64.self)
    count &+= 8
  }

  mutating func append(_ byte: UInt8) {
    reserve(1)
    put(byte)
  }

  mutating func append(_ bytes: UnsafeRawBufferPointer) {
    reserve(bytes.count)
    guard let base = bytes.baseAddress else { return }
    UnsafeMutableRawPointer(start + count).copyMemory(from: base, byteCount: bytes.count)
    count &+= bytes.count
  }

  mutating func append(_ text: String) {
    var text = text
    text.withUTF8 { append(UnsafeRawBufferPointer($0)) }
  }

  /// Truncates the buffer to `count` bytes.
  mutating func truncate(to count: Int) { self.count = min(count, self.count) }
}
