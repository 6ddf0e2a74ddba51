/// Computes the size that PostgreSQL's pglz compression would give a value. Nothing is stored
/// compressed.
///
/// pglz is an LZ77 variant. A literal takes one byte, and a match within the last 4,095 bytes takes
/// two or three. Every eight items share a control byte.
///
/// **Source:** PostgreSQL 15, the description in `pg_lzcompress.c`. **Differs:** the size of a
/// value longer than ``sampleSizeBytesMax`` is extrapolated from its beginning.
enum PGLZ {
  static let sampleSizeBytesMax = 16 << 10
  private static let inputSizeBytesMin = 32
  private static let windowSizeBytes = 4095
  private static let matchLengths = 3...273
  /// Compression gives up if this much output contains no match.
  private static let firstMatchSizeBytesMax = 1024

  /// - Parameter sizeBytes: the size of the value whose content `bytes` represents.
  /// - Returns: nil unless compression saves at least a quarter.
  static func compressedSizeBytes(of bytes: [UInt8], representing sizeBytes: Int) -> Int? {
    guard sizeBytes >= inputSizeBytesMin, !bytes.isEmpty else { return nil }
    let count = min(bytes.count, sampleSizeBytesMax)
    let output = bytes.withUnsafeBufferPointer { outputSizeBytes(.init(rebasing: $0[..<count])) }
    guard let output, output < count * 3 / 4 else { return nil }
    return output * sizeBytes / count
  }

  private static func outputSizeBytes(_ input: UnsafeBufferPointer<UInt8>) -> Int? {
    let bucketCount = [128, 256, 512, 1024].first { input.count < $0 }.map { 4 * $0 } ?? 8192
    func bucket(_ position: Int) -> Int {
      hash(input, position) & (bucketCount - 1)
    }
    var newest = [Int16](repeating: -1, count: bucketCount)
    var older = [Int16](repeating: -1, count: input.count)
    var (position, itemCount, sizeBytes, hasMatched) = (0, 0, 0, false)
    while position < input.count {
      if !hasMatched, sizeBytes + itemCount / 8 >= firstMatchSizeBytesMax { return nil }
      let length = longestMatch(input, at: position, from: newest[bucket(position)], older)
      let isMatch = length >= matchLengths.lowerBound
      sizeBytes += isMatch ? (length > 17 ? 3 : 2) : 1
      itemCount += 1
      hasMatched = hasMatched || isMatch
      for _ in 0..<(isMatch ? length : 1) {
        let bucket = bucket(position)
        older[position] = newest[bucket]
        newest[bucket] = Int16(truncatingIfNeeded: position)
        position += 1
      }
    }
    return sizeBytes + (itemCount + 7) / 8
  }

  /// Tries earlier positions with the same hash, and settles for a shorter match with each one.
  private static func longestMatch(
    _ input: UnsafeBufferPointer<UInt8>, at position: Int, from first: Int16, _ older: [Int16]
  ) -> Int {
    let limit = min(matchLengths.upperBound, input.count - position)
    var (candidate, best, goodLength) = (Int(first), 0, 128)
    while candidate >= 0, position - candidate < windowSizeBytes {
      var length = 0
      while length < limit, input[candidate + length] == input[position + length] { length += 1 }
      best = max(best, length)
      if best >= goodLength { break }
      goodLength -= goodLength / 10
      candidate = Int(older[candidate])
    }
    return best
  }

  @inline(__always)
  private static func hash(_ input: UnsafeBufferPointer<UInt8>, _ position: Int) -> Int {
    guard position + 4 <= input.count else { return Int(Int8(bitPattern: input[position])) }
    var hash = 0
    for index in position..<(position + 4) {
      hash = hash << 2 ^ Int(Int8(bitPattern: input[index]))
    }
    return hash
  }
}
