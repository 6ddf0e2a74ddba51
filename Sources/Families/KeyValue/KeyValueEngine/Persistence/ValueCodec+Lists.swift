import EngineAPI

/// List encoding: the element count as a varint, then each element (size, bytes).
extension ValueCodec {
  func encodeList(_ entry: Entry, into output: inout [UInt8]) {
    let list = QuickList(payload: entry.payload)
    Varint.append(UInt64(list.count), to: &output)
    var node = list.header.pointee.first
    while let pack = node?.pack {
      // An element takes no more room here than in its listpack.
      output.append(atMost: pack.sizeBytes) { writer in pack.forEach { writer.put(sized: $0) } }
      node = node?.next
    }
  }

  func decodeList(_ bytes: Word, at offset: inout Int) -> Decoded? {
    guard let count = Self.count(bytes, at: &offset) else { return nil }
    let list = QuickList(heap: heap)
    for _ in 0..<count {
      guard let element = Self.word(bytes, at: &offset) else {
        list.free(heap)
        return nil
      }
      list.append(element, limit: .standard, heap: heap)
    }
    #if DEBUG
      list.checkInvariants()
    #endif
    return Decoded(kind: .quickList, payload: list.payload)
  }

  /// Reads an element count, which must be between 1 and the number of remaining bytes.
  static func count(_ bytes: Word, at offset: inout Int) -> Int? {
    guard let count = Varint.read(bytes, at: &offset), count > 0,
      count <= UInt64(bytes.count - offset)
    else { return nil }
    return Int(count)
  }
}
