/// Packs bytes with DEFLATE, piece by piece.
///
/// Each piece is a block with the fixed codes; repetitions are found by the last place of the same
/// three bytes. That halves what a worksheet takes, at the cost of reading it once.
///
/// **Source:** RFC 1951, 3.2.6.
public struct DeflatedBytes {
  private static let hashBits = 14
  private static let lengthMax = 258
  private static let distanceMax = 32 << 10

  private var held: UInt64 = 0
  private var heldCount = 0
  /// What is packed; whoever takes it empties it.
  public var output: [UInt8] = []

  public init() {}

  /// Packs the next piece.
  public mutating func add(_ piece: [UInt8]) {
    write(0b010, 3)
    var places = [Int32](repeating: -1, count: 1 << Self.hashBits)
    var place = 0
    while place < piece.count {
      let match = Self.match(piece, place, &places)
      guard let match else {
        writeSymbol(Int(piece[place]))
        place += 1
        continue
      }
      write(length: match.length)
      write(distance: match.distance)
      place += match.length
    }
    writeSymbol(256)
  }

  /// Writes the last block, which is empty, and what is left of the last byte.
  public mutating func finish() {
    write(0b011, 3)
    writeSymbol(256)
    write(0, (8 - heldCount % 8) % 8)
  }

  private static func match(_ piece: [UInt8], _ place: Int, _ places: inout [Int32])
    -> (length: Int, distance: Int)?
  {
    guard place + 2 < piece.count else { return nil }
    let word = UInt32(piece[place]) | UInt32(piece[place + 1]) << 8 | UInt32(piece[place + 2]) << 16
    let slot = Int((word &* 0x9E37_79B1) >> UInt32(32 - hashBits))
    let earlier = Int(places[slot])
    places[slot] = Int32(place)
    guard earlier >= 0, place - earlier <= distanceMax else { return nil }
    var length = 0
    let end = min(piece.count - place, lengthMax)
    while length < end, piece[earlier + length] == piece[place + length] { length += 1 }
    return length >= 3 ? (length, place - earlier) : nil
  }

  private mutating func write(length: Int) {
    let index = DeflateTables.lengths.lastIndex { $0.base <= length } ?? 0
    writeSymbol(257 + index)
    let entry = DeflateTables.lengths[index]
    write(length - entry.base, entry.extraBits)
  }

  private mutating func write(distance: Int) {
    let index = DeflateTables.distances.lastIndex { $0.base <= distance } ?? 0
    writeCode(index, 5)
    let entry = DeflateTables.distances[index]
    write(distance - entry.base, entry.extraBits)
  }

  private mutating func writeSymbol(_ symbol: Int) {
    switch symbol {
    case ..<144: writeCode(0x30 + symbol, 8)
    case ..<256: writeCode(0x190 + symbol - 144, 9)
    case ..<280: writeCode(symbol - 256, 7)
    default: writeCode(0xC0 + symbol - 280, 8)
    }
  }

  /// Codes begin with their highest bit.
  private mutating func writeCode(_ code: Int, _ count: Int) {
    var reversed = 0
    for bit in 0..<count where code >> bit & 1 == 1 { reversed |= 1 << (count - 1 - bit) }
    write(reversed, count)
  }

  private mutating func write(_ bits: Int, _ count: Int) {
    held |= UInt64(bits) << UInt64(heldCount)
    heldCount += count
    while heldCount >= 8 {
      output.append(UInt8(truncatingIfNeeded: held))
      held >>= 8
      heldCount -= 8
    }
  }
}
