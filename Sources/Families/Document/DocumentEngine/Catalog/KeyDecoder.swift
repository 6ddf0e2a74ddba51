import EngineAPI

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

/// Decoding for views, which need no exact types.
extension KeyDecoder {
  /// Describes each field of a key. As in MongoDB, a missing field is null, and an empty array is
  /// undefined. The description ends at the first value that cannot be decoded.
  static func texts(
    of entry: KeyEntry, _ definition: IndexDefinition, _ text: (BSONValue) -> String
  ) -> [String] {
    if let values = values(entry, definition) { return values.map(text) }
    guard !definition.fields.contains(where: \.isGeo) else {
      return ["0x" + Hexadecimal.text(of: entry.bytes.prefix(12))]
    }
    var decoder = KeyDecoder(entry)
    var texts: [String] = []
    // A text key starts with a term and its score, and a wildcard key with a path and its value.
    let isPair: Bool = definition.fields.contains { $0.kind == .text || $0.kind == .wildcard }
    for index in 0..<(isPair ? 2 : definition.fields.count) {
      let flip: UInt8 = !isPair && definition.fields[index].isDescending ? 0xFF : 0
      let order: UInt8 = decoder.bytes[min(decoder.offset, decoder.bytes.count - 1)] ^ flip
      let isCollated: Bool =
        order == BSONType.string.order && definition.collation != nil && !(isPair && index == 0)
      guard let value = decoder.approximateNext(order, flip) else {
        let kind: String =
          order == BSONType.document.order ? "{…}" : order == BSONType.array.order ? "[…]" : "…"
        return texts + [kind]
      }
      texts.append(isCollated ? "(collation key)" : text(value))
    }
    return texts
  }

  private mutating func approximateNext(_ order: UInt8, _ flip: UInt8) -> BSONValue? {
    let constants: [BSONValue] = [.null, .undefined, .minKey, .maxKey]
    if let constant = constants.first(where: { $0.type.order == order }) {
      offset += 1
      return constant
    }
    guard order == BSONType.int32.order else { return next(0, isDescending: flip != 0) }
    offset += 1
    let word: UInt64 = number(flip)
    let double: Double =
      word == 0 ? .nan : Double(bitPattern: word >> 63 == 1 ? word & ~(1 << 63) : ~word)
    guard offset < bytes.count, bytes[offset] ^ flip == KeyEncoder.isInexact else {
      return Int64(exactly: double).map { .int64($0) } ?? .double(double)
    }
    // The marker and an exponent of two bytes precede the exact digits.
    let sign: UInt8 = double < 0 ? ~flip : flip
    let digits: [UInt8] = bytes.dropFirst(offset + 3).map { $0 ^ sign }.prefix { $0 != 0 }
    offset += 3 + digits.count + 1
    let padded: String = String(decoding: digits, as: UTF8.self) + String(repeating: "0", count: 19)
    let length: Int = Int64(exactly: double).map { String($0.magnitude).count } ?? 0
    guard length > 15, length >= digits.count, let magnitude = Int64(padded.prefix(length))
    else { return .double(double) }
    return .int64(double < 0 ? -magnitude : magnitude)
  }
}
