/// Bytes that are written one behind the other.
///
/// An array asks at each byte whether it has room and is nobody else's. This asks for room once for
/// all that ``put(_:)`` writes then.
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

  /// Makes room for so many more bytes.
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

  /// Writes a byte that there is room for.
  @inline(__always)
  mutating func put(_ byte: UInt8) {
    start[count] = byte
    count &+= 1
  }

  /// Writes the first bytes of a word; there must be room for all eight.
  @inline(__always)
  mutating func put(_ word: UInt64, count size: Int) {
    put(word)
    count &-= 8 &- size
  }

  /// Writes eight bytes that there is room for.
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

  /// Takes back what was written behind a place.
  mutating func shorten(to count: Int) { self.count = min(count, self.count) }
}
