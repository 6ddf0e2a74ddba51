import Core

/// Snappy as Kafka's clients write it: blocks in a frame of Java's making, or one block alone.
///
///     frame   82 S N A P P Y 00 │ version 4 │ oldest reader 4 │ size 4, block │ size 4, block │ …
///     block   size before packing (varint) │ literal │ copy │ …
///
/// The two lowest bits of an element's first byte say what it is; its length begins above them.
///
/// **Source:** google/snappy, format_description.txt; xerial/snappy-java, SnappyOutputStream.
enum Snappy {
  private static let magic: [UInt8] = [0x82] + Array("SNAPPY".utf8) + [0]
  private static let head = magic + [0, 0, 0, 1, 0, 0, 0, 1]
  private static let blockSizeBytes = 32 << 10
  private static let copyLengthMax = 64
  private static let tableBits = 12

  // Unpacking.

  /// - Returns: nil if this is no such frame or block.
  static func unpacked(_ source: UnsafeRawBufferPointer) -> [UInt8]? {
    var output: [UInt8] = []
    guard source.starts(with: magic) else {
      return append(source, to: &output) ? output : nil
    }
    var offset = head.count
    while source.count - offset >= 4 {
      let size = Int(
        UInt32(bigEndian: source.loadUnaligned(fromByteOffset: offset, as: UInt32.self)))
      offset += 4
      guard size <= source.count - offset,
        append(UnsafeRawBufferPointer(rebasing: source[offset..<offset + size]), to: &output)
      else { return nil }
      offset += size
    }
    return offset == source.count ? output : nil
  }

  private static func append(_ block: UnsafeRawBufferPointer, to output: inout [UInt8]) -> Bool {
    var place = 0
    guard let size = Varint.read(block, at: &place),
      size <= UInt64(max(0, CompressionType.unpackedSizeBytesMax - output.count))
    else { return false }
    let start = output.count
    let end = start + Int(size)
    while place < block.count {
      let tag = Int(block[place])
      place += 1
      if tag & 3 == 0 {
        guard let count = literalLength(tag >> 2, block, &place), count <= block.count - place,
          count <= end - output.count
        else { return false }
        output.append(contentsOf: block[place..<place + count])
        place += count
        continue
      }
      guard let (length, distance) = copy(tag, block, &place), distance > 0,
        distance <= output.count - start, length <= end - output.count
      else { return false }
      let from = output.count - distance
      for index in 0..<length { output.append(output[from + index]) }
    }
    return output.count == end
  }

  /// Up to 60 it stands in the first byte, above that in one to four more.
  private static func literalLength(
    _ code: Int, _ block: UnsafeRawBufferPointer, _ place: inout Int
  ) -> Int? {
    code < 60 ? code + 1 : number(code - 59, block, &place).map { $0 + 1 }
  }

  private static func copy(_ tag: Int, _ block: UnsafeRawBufferPointer, _ place: inout Int)
    -> (length: Int, distance: Int)?
  {
    guard let low = number([0, 1, 2, 4][tag & 3], block, &place) else { return nil }
    return tag & 3 == 1 ? ((tag >> 2) & 7 + 4, (tag >> 5) << 8 | low) : (tag >> 2 + 1, low)
  }

  /// Lowest byte first.
  private static func number(
    _ sizeBytes: Int, _ block: UnsafeRawBufferPointer, _ place: inout Int
  ) -> Int? {
    guard sizeBytes <= block.count - place else { return nil }
    defer { place += sizeBytes }
    return (0..<sizeBytes).reduce(0) { $0 | Int(block[place + $1]) << (8 * $1) }
  }

  // Packing.

  static func packed(_ source: UnsafeRawBufferPointer) -> [UInt8] {
    var output = head
    for start in stride(from: 0, to: source.count, by: blockSizeBytes) {
      let end = min(start + blockSizeBytes, source.count)
      let block = packedBlock(UnsafeRawBufferPointer(rebasing: source[start..<end]))
      output.append(bigEndian: UInt32(block.count))
      output += block
    }
    return output
  }

  private static func packedBlock(_ source: UnsafeRawBufferPointer) -> [UInt8] {
    var output: [UInt8] = []
    Varint.append(UInt64(source.count), to: &output)
    var places = [Int32](repeating: -1, count: 1 << tableBits)
    var (place, anchor) = (0, 0)
    while place + 4 <= source.count {
      let word = source.loadUnaligned(fromByteOffset: place, as: UInt32.self)
      let slot = Int((word &* 0x9E37_79B1) >> UInt32(32 - tableBits))
      let earlier = Int(places[slot])
      places[slot] = Int32(place)
      guard earlier >= 0, source.loadUnaligned(fromByteOffset: earlier, as: UInt32.self) == word
      else {
        place += 1
        continue
      }
      appendLiteral(source[anchor..<place], to: &output)
      var length = 4
      while length < copyLengthMax, place + length < source.count,
        source[earlier + length] == source[place + length]
      {
        length += 1
      }
      output.append(UInt8((length - 1) << 2 | 2))
      output.append(littleEndian: UInt16(place - earlier))
      place += length
      anchor = place
    }
    appendLiteral(source[anchor...], to: &output)
    return output
  }

  private static func appendLiteral(
    _ bytes: Slice<UnsafeRawBufferPointer>, to output: inout [UInt8]
  ) {
    guard !bytes.isEmpty else { return }
    let code = bytes.count - 1
    if code < 60 {
      output.append(UInt8(code << 2))
    } else {
      output.append(61 << 2)
      output.append(littleEndian: UInt16(code))
    }
    output.append(contentsOf: bytes)
  }
}
