import EngineAPI

/// A single-pass scanner that converts a literal to BSON.
///
///     {name: "Ann", age: 5}  ─►  size │ 02 name 0 │ 4 Ann 0 │ 10 age 0 │ 5 │ 0
///
/// Each read function returns false or nil to fall back to the full parser.
struct DataScanner {
  /// The output buffer, which is reused across scans.
  struct Buffer {
    private static let smallSizeBytes = 4096

    var memory = UnsafeMutableRawPointer.allocate(byteCount: smallSizeBytes, alignment: 8)
    var capacity = smallSizeBytes

    /// Releases the buffer if a large literal grew it beyond `sizeBytesMax`.
    mutating func shrink(to sizeBytesMax: Int) {
      guard capacity > sizeBytesMax else { return }
      memory.deallocate()
      self = Buffer()
    }
  }

  /// Literals that are nested deeper, or have more keys, are left to the full parser.
  private static let depthMax = 100
  private static let nameCountMax = 64
  private static let sizeBytesMax = 1 << 29
  /// Spare buffer capacity, enough for any value other than a string.
  private static let reserveSizeBytes = 64

  let text: UnsafePointer<UInt8>
  let end: Int
  var position: Int
  private(set) var buffer: Buffer
  /// The number of bytes used in the buffer.
  var count: Int
  private var depth = 0
  private(set) var maxDepth = 1

  /// - Parameter start: the buffer offset at which output begins. Earlier bytes are preserved.
  init(
    _ text: UnsafePointer<UInt8>, _ range: Range<Int>, _ buffer: Buffer, startingAt start: Int = 0
  ) {
    self.text = text
    self.buffer = buffer
    position = range.lowerBound
    end = range.upperBound
    count = start
  }

  // MARK: - Writing

  @inline(__always)
  mutating func reserve(_ sizeBytes: Int) {
    if count &+ sizeBytes &+ Self.reserveSizeBytes > buffer.capacity { grow(sizeBytes) }
  }

  @inline(never)
  private mutating func grow(_ sizeBytes: Int) {
    let capacity = max(buffer.capacity * 2, count + sizeBytes + Self.reserveSizeBytes)
    let memory = UnsafeMutableRawPointer.allocate(byteCount: capacity, alignment: 8)
    memory.copyMemory(from: buffer.memory, byteCount: count)
    buffer.memory.deallocate()
    buffer.memory = memory
    buffer.capacity = capacity
  }

  @inline(__always)
  mutating func put(_ byte: UInt8) {
    buffer.memory.storeBytes(of: byte, toByteOffset: count, as: UInt8.self)
    count &+= 1
  }

  @inline(__always)
  mutating func put(_ number: Int32) {
    store(number, at: count)
    count &+= 4
  }

  /// Backpatches a number at a reserved offset.
  @inline(__always)
  mutating func store(_ number: Int32, at offset: Int) {
    buffer.memory.storeBytes(of: number.littleEndian, toByteOffset: offset, as: Int32.self)
  }

  @inline(__always)
  mutating func put(_ bytes: UnsafePointer<UInt8>, _ sizeBytes: Int) {
    (buffer.memory + count).copyMemory(from: bytes, byteCount: sizeBytes)
    count &+= sizeBytes
  }

  private mutating func put(index: Int) {
    if index < 10 { return put(UInt8(truncatingIfNeeded: 48 &+ index)) }
    var (digits, rest, size) = (UInt64(0), index, 0)
    while rest > 0 {
      digits = digits << 8 | UInt64(48 + rest % 10)
      rest /= 10
      size += 1
    }
    // A literal has fewer than 10^8 elements, since each takes at least two bytes of text.
    buffer.memory.storeBytes(of: digits.littleEndian, toByteOffset: count, as: UInt64.self)
    count &+= size
  }

  /// Copies plain ASCII, eight bytes at a time, up to the closing quote, and skips the quote.
  ///
  /// **Source:** Bit Twiddling Hacks, "Determine if a word has a zero byte", and "less than n".
  /// - Returns: false, without advancing, if any other byte precedes the quote.
  @inline(__always)
  mutating func copyPlain(to quote: UInt8) -> Bool {
    let (ones, tops): (UInt64, UInt64) = (0x0101_0101_0101_0101, 0x8080_8080_8080_8080)
    let (quotes, escapes) = (ones &* UInt64(quote), ones &* 0x5C)
    let (first, start) = (position, count)
    while position &+ 8 <= end {
      let word = UInt64(
        littleEndian: UnsafeRawPointer(text + position).loadUnaligned(as: UInt64.self))
      let (toQuote, toEscape) = (word ^ quotes, word ^ escapes)
      let isControl = (word &- ones &* 0x20) & ~word
      let isMark = ((toQuote &- ones) & ~toQuote) | ((toEscape &- ones) & ~toEscape)
      let found = (word | isControl | isMark) & tops
      reserve(0)
      buffer.memory.storeBytes(of: word.littleEndian, toByteOffset: count, as: UInt64.self)
      let plainCount = found == 0 ? 8 : found.trailingZeroBitCount >> 3
      position &+= plainCount
      count &+= plainCount
      guard found != 0 else { continue }
      if text[position] != quote { break }
      position &+= 1
      return true
    }
    reserve(8)
    while position < end, end &- position < 8 {
      let byte = text[position]
      position &+= 1
      if byte == quote { return true }
      guard byte >= 0x20, byte < 0x80, byte != 0x5C else { break }
      put(byte)
    }
    (position, count) = (first, start)
    return false
  }

  // MARK: - Reading

  @inline(__always)
  mutating func skipWhitespace() {
    while position < end {
      let byte = text[position]
      guard byte == 0x20 || byte == 0x0A || byte == 0x0D || byte == 0x09 else { return }
      position &+= 1
    }
  }

  @inline(__always)
  mutating func skip(_ byte: UInt8) -> Bool {
    guard position < end, text[position] == byte else { return false }
    position &+= 1
    return true
  }

  /// Reads an array or object, starting at its opening bracket.
  mutating func readContainer() -> Bool {
    let isArray = text[position] == UInt8(ascii: "[")
    let close = UInt8(ascii: isArray ? "]" : "}")
    guard depth < Self.depthMax else { return false }
    depth += 1
    maxDepth = max(maxDepth, depth)
    position += 1
    reserve(0)
    let start = count
    count += 4
    var seen: UInt64 = 0
    var index = 0
    while true {
      skipWhitespace()
      if skip(close) { break }
      guard position < end else { return false }
      reserve(0)
      let typeOffset = count
      // A placeholder for the type byte. It also terminates the document for the duplicate key
      // check.
      put(UInt8(0))
      if isArray {
        put(index: index)
        put(UInt8(0))
      } else {
        guard index < Self.nameCountMax, readName(in: start, &seen) else { return false }
        skipWhitespace()
        guard skip(UInt8(ascii: ":")) else { return false }
        skipWhitespace()
      }
      guard position < end, count < Self.sizeBytesMax, let type = readValue() else { return false }
      buffer.memory.storeBytes(of: type.rawValue, toByteOffset: typeOffset, as: UInt8.self)
      index += 1
      skipWhitespace()
      if skip(UInt8(ascii: ",")) { continue }
      guard skip(close) else { return false }
      break
    }
    reserve(0)
    put(UInt8(0))
    store(Int32(truncatingIfNeeded: count - start), at: start)
    depth -= 1
    return true
  }

  private mutating func readName(in start: Int, _ seen: inout UInt64) -> Bool {
    let nameStart = count
    let quote = text[position]
    if quote == UInt8(ascii: "\"") || quote == UInt8(ascii: "'") {
      position += 1
      guard copyPlain(to: quote) || copyUnicodeName(to: quote) else { return false }
    } else {
      let first = position
      while position < end, Self.isNamePart(text[position]) { position &+= 1 }
      guard position > first else { return false }
      reserve(position - first)
      put(text + first, position - first)
    }
    let size = count - nameStart
    let name = UnsafeRawBufferPointer(start: buffer.memory + nameStart, count: size)
    var hash = size &* 31
    if size > 0 {
      // JavaScript orders numeric keys first, and names that start with `#` are private.
      if ASCII.isDigit(name[0]) || name[0] == UInt8(ascii: "#") { return false }
      hash ^= Int(name[0]) &* 7 ^ Int(name[size - 1]) &* 13 ^ Int(name[size / 2])
    }
    if size == 9, name.elementsEqual("__proto__".utf8) { return false }
    let bit = UInt64(1) << UInt64(truncatingIfNeeded: hash & 63)
    if seen & bit != 0, isDuplicate(name, in: start) { return false }
    seen |= bit
    reserve(0)
    put(UInt8(0))
    return true
  }

  /// Copies a key that contains non-ASCII characters.
  private mutating func copyUnicodeName(to quote: UInt8) -> Bool {
    let first = position
    while position < end, text[position] != quote {
      if text[position] < 0x20 || text[position] == UInt8(ascii: "\\") { return false }
      position &+= 1
    }
    guard position < end, isUnicode(first..<position) else { return false }
    reserve(position - first)
    put(text + first, position - first)
    position += 1
    return true
  }

  /// Accepts only ASCII; non-ASCII identifiers are left to the full parser.
  @inline(__always)
  static func isNamePart(_ byte: UInt8) -> Bool {
    ASCII.isLetter(byte) || ASCII.isDigit(byte) || byte == UInt8(ascii: "_")
      || byte == UInt8(ascii: "$")
  }

  func isUnicode(_ range: Range<Int>) -> Bool {
    let bytes = UnsafeBufferPointer(start: text + range.lowerBound, count: range.count)
    return String(validating: bytes, as: UTF8.self) != nil
  }

  /// Whether the object that starts at buffer offset `start` already has this key.
  private func isDuplicate(_ name: UnsafeRawBufferPointer, in start: Int) -> Bool {
    var elements = BSONElements(UnsafeRawPointer(buffer.memory + start))
    while let element = elements.next() {
      if element.nameCount == name.count, BSONOrder.compare(element.nameBytes, name) == 0 {
        return true
      }
    }
    return false
  }
}
