/// A bitset with one bit per document of a segment.
struct DocumentBits: Equatable, Sendable {
  private var words: [UInt64]
  private(set) var count: Int

  /// Creates a bitset of `count` documents with all bits set.
  init(allOf count: Int) {
    words = [UInt64](repeating: .max, count: (count + 63) / 64)
    self.count = count
  }

  init(noneOf count: Int) {
    words = [UInt64](repeating: 0, count: (count + 63) / 64)
    self.count = 0
  }

  init(_ documents: [UInt32], below count: Int) {
    self.init(noneOf: count)
    for document in documents { insert(document) }
  }

  subscript(document: UInt32) -> Bool {
    words[Int(document >> 6)] >> UInt64(document & 63) & 1 == 1
  }

  mutating func remove(_ document: UInt32) {
    guard self[document] else { return }
    words[Int(document >> 6)] &= ~(1 << UInt64(document & 63))
    count -= 1
  }

  mutating func insert(_ document: UInt32) {
    let bit: UInt64 = 1 << UInt64(document & 63)
    let word = words[Int(document >> 6)]
    words[Int(document >> 6)] = word | bit
    count += word & bit == 0 ? 1 : 0
  }

  /// The documents whose bits are set, in ascending order. Do not use it after `init(allOf:)`,
  /// which also sets the padding bits.
  var documents: [UInt32] {
    var documents: [UInt32] = []
    documents.reserveCapacity(count)
    for (index, word) in words.enumerated() {
      var rest = word
      while rest != 0 {
        documents.append(UInt32(index * 64 + rest.trailingZeroBitCount))
        rest &= rest - 1
      }
    }
    return documents
  }
}
