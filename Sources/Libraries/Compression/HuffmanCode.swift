/// Bits from the lowest of each byte on.
struct BitReader {
  private let bytes: ArraySlice<UInt8>
  private var place: Int
  private var held: UInt64 = 0
  private var heldCount = 0
  /// More was read than there is.
  private(set) var isOver = false

  init(_ bytes: ArraySlice<UInt8>) {
    self.bytes = bytes
    place = bytes.startIndex
  }

  /// The next bits, without taking them; zeros behind the end.
  /// - Parameter count: 32 at most.
  mutating func peek(_ count: Int) -> Int {
    while heldCount < count, place < bytes.endIndex {
      held |= UInt64(bytes[place]) << UInt64(heldCount)
      heldCount += 8
      place += 1
    }
    return Int(held & (1 << UInt64(count) - 1))
  }

  mutating func skip(_ count: Int) {
    if count > heldCount { isOver = true }
    held >>= UInt64(count)
    heldCount = max(0, heldCount - count)
  }

  mutating func read(_ count: Int) -> Int {
    defer { skip(count) }
    return peek(count)
  }

  mutating func skipToByte() { skip(heldCount % 8) }

  /// Whole bytes; fewer where there are not so many.
  mutating func readBytes(_ count: Int) -> ArraySlice<UInt8> {
    place -= heldCount / 8
    (held, heldCount) = (0, 0)
    let result = bytes[place...].prefix(count)
    place += result.count
    return result
  }
}

/// A canonical Huffman code: symbols by the lengths of their codes.
struct HuffmanCode {
  /// Shorter codes are looked up at once.
  private static let lookupBits = 10
  private static let lengthMax = 15

  /// Length in the low four bits, symbol above; 0 for longer codes.
  private var lookup = [UInt16](repeating: 0, count: 1 << lookupBits)
  private var counts = [Int](repeating: 0, count: lengthMax + 1)
  private var symbols: [UInt16] = []

  static let fixedLengths =
    HuffmanCode(
      [UInt8](repeating: 8, count: 144) + [UInt8](repeating: 9, count: 112)
        + [UInt8](repeating: 7, count: 24) + [UInt8](repeating: 8, count: 8)) ?? HuffmanCode()
  static let fixedDistances = HuffmanCode([UInt8](repeating: 5, count: 30)) ?? HuffmanCode()

  private init() {}

  /// - Parameter lengths: of each symbol's code; 0 for symbols that do not occur.
  /// - Returns: nil if there can't be so many codes of these lengths.
  init?(_ lengths: [UInt8]) {
    for length in lengths where length > 0 { counts[Int(length)] += 1 }
    var free = 1
    var code = 0
    var next = [Int](repeating: 0, count: Self.lengthMax + 1)
    for length in 1...Self.lengthMax {
      free = free * 2 - counts[length]
      guard free >= 0 else { return nil }
      code = (code + counts[length - 1]) << 1
      next[length] = code
    }
    for length in 1...Self.lengthMax where counts[length] > 0 {
      for symbol in lengths.indices where lengths[symbol] == length {
        symbols.append(UInt16(symbol))
        if length <= Self.lookupBits { note(UInt16(symbol), next[length], length) }
        next[length] += 1
      }
    }
  }

  /// Codes come with their first bit lowest, whatever follows above.
  private mutating func note(_ symbol: UInt16, _ code: Int, _ length: Int) {
    var place = 0
    for bit in 0..<length where code >> bit & 1 == 1 { place |= 1 << (length - 1 - bit) }
    while place < lookup.count {
      lookup[place] = symbol << 4 | UInt16(length)
      place += 1 << length
    }
  }

  /// - Returns: nil if the bits are no code.
  func read(_ bits: inout BitReader) -> Int? {
    let entry = lookup[bits.peek(Self.lookupBits)]
    if entry > 0 {
      bits.skip(Int(entry & 15))
      return Int(entry >> 4)
    }
    var code = 0
    var first = 0
    var index = 0
    let ahead = bits.peek(Self.lengthMax)
    for length in 1...Self.lengthMax {
      code |= ahead >> (length - 1) & 1
      if code - first < counts[length] {
        bits.skip(length)
        return Int(symbols[index + code - first])
      }
      index += counts[length]
      first = (first + counts[length]) << 1
      code <<= 1
    }
    return nil
  }
}
