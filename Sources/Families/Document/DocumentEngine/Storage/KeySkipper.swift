/// Finds where the values in a key of ``KeyEncoder`` end, without decoding them.
struct KeySkipper {
  private let key: [UInt8]
  private var offset = 0
  private var flip: UInt8 = 0

  init(_ key: [UInt8]) { self.key = key }

  /// - Returns: the offset after the next value. It may be beyond the key, whose trailing zeros
  ///   are not stored.
  mutating func skipValue(isDescending: Bool) -> Int {
    flip = isDescending ? 0xFF : 0
    skipBody(order: take())
    return offset
  }

  private var current: UInt8 { offset < key.count ? key[offset] ^ flip : 0 }

  private mutating func take() -> UInt8 {
    defer { offset += 1 }
    return current
  }

  private mutating func skip(through end: UInt8) {
    while offset < key.count, current != end { offset += 1 }
    offset += 1
  }

  private mutating func skipSized(extra: Int) {
    let size = (0..<4).reduce(0) { size, _ in size << 8 | Int(take()) }
    offset += size + extra
  }

  private mutating func skipBody(order: UInt8) {
    switch order {
    case BSONType.double.order:
      let isNegative = current < 0x80
      offset += 8
      guard current == KeyEncoder.isInexact else { return }
      offset += 3
      skip(through: isNegative ? 0xFF : 0)
    case BSONType.string.order, BSONType.javascript.order:
      repeat { skip(through: 0) } while current == 0xFF
    case BSONType.document.order, BSONType.array.order:
      while case let inner = take(), inner != 0 {
        if order == BSONType.document.order { skip(through: 0) }
        skipBody(order: inner)
      }
    case BSONType.objectID.order: offset += 12
    case BSONType.date.order, BSONType.timestamp.order: offset += 8
    case BSONType.bool.order: offset += 1
    case BSONType.binary.order: skipSized(extra: 1)
    case BSONType.dbPointer.order, BSONType.javascriptWithScope.order: skipSized(extra: 0)
    case BSONType.regex.order:
      skip(through: 0)
      skip(through: 0)
    default: break
    }
  }
}
