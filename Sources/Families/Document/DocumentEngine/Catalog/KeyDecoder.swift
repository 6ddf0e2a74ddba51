/// Decodes the field values from an index key, so that a covered query does not have to fetch the
/// document.
///
/// A key does not record the type of a number, so each entry has a ``KeyEntry/kinds`` byte with two
/// bits (int, double or long) for each of the first four fields. The byte is ``lost`` if the
/// document must be fetched: for missing fields, decimals, strings under a collation, and rare
/// types.
struct KeyDecoder {
  static let lost: UInt8 = 0xFF

  private let bytes: [UInt8]
  private var offset = 0
  private let kinds: UInt8

  static func adding(_ type: BSONType, at index: Int, to kinds: UInt8, _ hasCollation: Bool)
    -> UInt8
  {
    if kinds == lost { return lost }
    let kind: UInt8
    switch type {
    case .int32: kind = 0
    case .double: kind = 1
    case .int64: kind = 2
    case .string where !hasCollation: return kinds
    case .objectID, .bool, .date: return kinds
    default: return lost
    }
    // Only the first four fields have type bits.
    guard index < 4 else { return lost }
    return kinds | kind << UInt8(2 * index)
  }

  /// Returns the field values of a key, or nil if they cannot be recovered from it.
  static func values(_ entry: KeyEntry, _ definition: IndexDefinition) -> [BSONValue]? {
    guard entry.kinds != lost else { return nil }
    var decoder = KeyDecoder(entry)
    var values: [BSONValue] = []
    for (index, field) in definition.fields.enumerated() {
      guard let value = decoder.next(index, isDescending: field.isDescending) else { return nil }
      values.append(value)
    }
    return values
  }

  private init(_ entry: KeyEntry) {
    // Pad the key, because trailing zeros are not stored.
    bytes = entry.bytes + [UInt8](repeating: 0, count: 16)
    kinds = entry.kinds
  }

  private mutating func number(_ flip: UInt8) -> UInt64 {
    var word: UInt64 = 0
    for byte in bytes[offset..<min(offset + 8, bytes.count)] {
      word = word << 8 | UInt64(byte ^ flip)
    }
    offset += 8
    return word
  }

  private mutating func next(_ index: Int, isDescending: Bool) -> BSONValue? {
    let flip: UInt8 = isDescending ? 0xFF : 0
    guard offset < bytes.count else { return nil }
    let order = bytes[offset] ^ flip
    offset += 1
    switch order {
    case BSONType.int32.order:
      let word = number(flip)
      // A number that is not exactly a double is followed by extra digits and cannot be decoded
      // here.
      if offset < bytes.count, bytes[offset] ^ flip == 0xFE { return nil }
      let double = Double(bitPattern: word >> 63 == 1 ? word & ~(1 << 63) : ~word)
      switch kinds >> UInt8(2 * min(index, 3)) & 3 {
      case 0: return Int32(exactly: double).map { .int32($0) }
      // The key for zero does not preserve its sign.
      case 1: return word == 0 || double == 0 ? nil : .double(double)
      default: return Int64(exactly: double).map { .int64($0) }
      }
    case BSONType.string.order:
      var text: [UInt8] = []
      while offset < bytes.count {
        let byte = bytes[offset] ^ flip
        offset += 1
        if byte == 0 {
          guard offset < bytes.count, bytes[offset] ^ flip == 0xFF else { break }
          offset += 1
        }
        text.append(byte)
      }
      return .string(String(decoding: text, as: UTF8.self))
    case BSONType.bool.order:
      offset += 1
      return .bool(bytes[offset - 1] ^ flip == 1)
    case BSONType.date.order: return .date(Int64(bitPattern: number(flip) ^ 1 << 63))
    case BSONType.objectID.order:
      let high = number(flip)
      let low = number(flip)
      offset -= 4
      return .objectID(ObjectID(high: high, low: UInt32(low >> 32)))
    default: return nil
    }
  }
}
