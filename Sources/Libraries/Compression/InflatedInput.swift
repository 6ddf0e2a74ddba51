import Core

/// Bytes that DEFLATE has packed, unpacked while they are read.
///
///     block   last? 1 bit │ kind 2 bits │ stored: length, bytes
///                                       │ coded: literals, (length, distance)…, end
///
/// Memory holds the last 32 KiB, to which distances reach back, and what has not been taken yet.
///
/// **Source:** RFC 1951.
public final class InflatedInput: InputSource {
  private enum Block {
    case none
    case stored(left: Int)
    case coded(lengths: HuffmanCode, distances: HuffmanCode)
  }

  private static let windowSizeBytes = 32 << 10
  private static let pieceSizeBytes = 64 << 10

  private var bits: BitReader
  private var block = Block.none
  private var isLast = false
  private var isDone = false
  private var output: [UInt8] = []
  /// Of `output`, what has been taken.
  private var taken = 0
  private var checksum = CRC32()
  private let expectedChecksum: UInt32?
  /// A few packed bytes may be more than the memory holds.
  private let budget: StatementBudget
  private let damage: EngineError
  public private(set) var failure: EngineError?

  /// - Parameters:
  ///   - checksum: of all that comes out; nil if that is not known.
  ///   - damage: the error for what DEFLATE has not packed so.
  public init(
    _ packed: ArraySlice<UInt8>, checksum: UInt32?, damage: EngineError, _ budget: StatementBudget
  ) {
    (self.damage, self.budget) = (damage, budget)
    bits = BitReader(packed)
    expectedChecksum = checksum
    output.reserveCapacity(Self.windowSizeBytes + 2 * Self.pieceSizeBytes)
  }

  public var sizeBytes: Int? { nil }

  public func waitForInput(milliseconds: Int?) -> Bool { true }

  public func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
    if taken == output.count {
      if output.count > Self.windowSizeBytes {
        output.removeSubrange(..<(output.count - Self.windowSizeBytes))
      }
      taken = output.count
      do throws(EngineError) { try budget.mayGoOn(taking: Self.pieceSizeBytes) } catch {
        failure = error
      }
      while output.count < taken + Self.pieceSizeBytes, !isDone, failure == nil { step() }
      checksum.add(output[taken...])
      if isDone, let expectedChecksum, checksum.value != expectedChecksum { fail() }
    }
    guard failure == nil else { return 0 }
    let piece = output[taken...].prefix(buffer.count)
    buffer.copyBytes(from: piece)
    taken += piece.count
    return piece.count
  }

  private func fail() { failure = damage }

  /// Unpacks a block's head, or a piece of its body.
  private func step() {
    switch block {
    case .none:
      guard !isLast else { return isDone = true }
      isLast = bits.read(1) == 1
      guard beginBlock(bits.read(2)), !bits.isOver else { return fail() }
    case .stored(let left):
      let piece = bits.readBytes(min(left, Self.pieceSizeBytes))
      guard !piece.isEmpty || left == 0 else { return fail() }
      output += piece
      block = left == piece.count ? .none : .stored(left: left - piece.count)
    case .coded(let lengths, let distances):
      guard let isOver = unpack(lengths, distances), !bits.isOver else { return fail() }
      if isOver { block = .none }
    }
  }

  private func beginBlock(_ kind: Int) -> Bool {
    switch kind {
    case 0:
      bits.skipToByte()
      let size = bits.read(16)
      guard bits.read(16) == size ^ 0xFFFF else { return false }
      block = .stored(left: size)
    case 1: block = .coded(lengths: .fixedLengths, distances: .fixedDistances)
    case 2:
      guard let codes = readCodes() else { return false }
      block = .coded(lengths: codes.lengths, distances: codes.distances)
    default: return false
    }
    return true
  }

  private func readCodes() -> (lengths: HuffmanCode, distances: HuffmanCode)? {
    let lengthCount = bits.read(5) + 257
    let distanceCount = bits.read(5) + 1
    var sizes = [UInt8](repeating: 0, count: 19)
    let order = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15]
    for place in order.prefix(bits.read(4) + 4) { sizes[place] = UInt8(bits.read(3)) }
    guard let code = HuffmanCode(sizes) else { return nil }
    var all: [UInt8] = []
    while all.count < lengthCount + distanceCount {
      guard let symbol = code.read(&bits), !bits.isOver else { return nil }
      switch symbol {
      case 16:
        guard let last = all.last else { return nil }
        all += repeatElement(last, count: 3 + bits.read(2))
      case 17: all += repeatElement(0, count: 3 + bits.read(3))
      case 18: all += repeatElement(0, count: 11 + bits.read(7))
      default: all.append(UInt8(symbol))
      }
    }
    guard all.count == lengthCount + distanceCount,
      let lengths = HuffmanCode(Array(all[..<lengthCount])),
      let distances = HuffmanCode(Array(all[lengthCount...]))
    else { return nil }
    return (lengths, distances)
  }

  /// Unpacks until the block is over, or enough is there.
  /// - Returns: whether it is over; nil if a code means nothing.
  private func unpack(_ lengths: HuffmanCode, _ distances: HuffmanCode) -> Bool? {
    let enough = taken + Self.pieceSizeBytes
    while output.count < enough {
      guard let symbol = lengths.read(&bits), !bits.isOver else { return nil }
      if symbol < 256 {
        output.append(UInt8(symbol))
        continue
      }
      if symbol == 256 { return true }
      guard symbol < 286 else { return nil }
      let length = DeflateTables.lengths[symbol - 257]
      let count = length.base + bits.read(length.extraBits)
      guard let place = distances.read(&bits), place < 30 else { return nil }
      let distance = DeflateTables.distances[place]
      let back = distance.base + bits.read(distance.extraBits)
      guard back <= output.count else { return nil }
      let start = output.count - back
      for offset in 0..<count { output.append(output[start + offset]) }
    }
    return false
  }
}

/// What the symbols for lengths and distances stand for.
enum DeflateTables {
  typealias Entry = (base: Int, extraBits: Int)

  /// Symbols from 257.
  static let lengths: [Entry] =
    table(from: 3, extraBits: [0, 0, 0, 0, 0, 0, 0, 0] + repeated(1...5, 4)) + [(258, 0)]
  static let distances: [Entry] = table(from: 1, extraBits: [0, 0, 0, 0] + repeated(1...13, 2))

  private static func repeated(_ range: ClosedRange<Int>, _ count: Int) -> [Int] {
    range.flatMap { Array(repeating: $0, count: count) }
  }

  private static func table(from first: Int, extraBits: [Int]) -> [Entry] {
    var base = first
    return extraBits.map { bits in
      defer { base += 1 << bits }
      return (base, bits)
    }
  }
}
