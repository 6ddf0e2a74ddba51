import Collations

/// Decodes index keys back into values, for index-only scans.
///
/// This works only for types whose encoding is lossless, which excludes numerics (1.0 and 1.00 have
/// the same key) and blank-padded text, among others.
enum KeyDecoding {
  static func canDecode(_ type: TypeID) -> Bool {
    switch type {
    case .bool, .int2, .int4, .int8, .oid, .date, .time, .timestamp, .timestamptz, .text, .varchar,
      .name:
      true
    default: false
    }
  }

  /// The column values of an entry's key, one for each term of the order.
  static func values(of key: TreeKey, _ order: KeyOrder) -> [SQLValue] {
    var bytes = key.bytes[...]
    return order.terms.map { take($0, from: &bytes) }
  }

  static func take(_ term: KeyOrder.Term, from bytes: inout ArraySlice<UInt8>) -> SQLValue {
    guard let mark = bytes.popFirst(), mark == 1 else { return .null }
    let flip: UInt8 = term.isDescending ? 0xFF : 0
    switch term.type {
    case .bool: return .bool((bytes.popFirst() ?? 0) ^ flip != 0)
    case .text, .varchar, .name: return .text(takeText(from: &bytes, flip))
    case .uuid:
      return .uuid(UUIDValue(high: takeWord(from: &bytes, flip), low: takeWord(from: &bytes, flip)))
    default: return .int(Int64(bitPattern: takeWord(from: &bytes, flip) ^ (1 << 63)))
    }
  }

  private static func takeWord(from bytes: inout ArraySlice<UInt8>, _ flip: UInt8) -> UInt64 {
    var word: UInt64 = 0
    for byte in bytes.prefix(8) { word = word << 8 | UInt64(byte ^ flip) }
    bytes = bytes.dropFirst(8)
    return word
  }

  /// A zero byte is escaped as 00 ff, and 00 01 terminates the text.
  private static func takeText(from bytes: inout ArraySlice<UInt8>, _ flip: UInt8) -> [UInt8] {
    var text: [UInt8] = []
    while let raw = bytes.popFirst() {
      let byte = raw ^ flip
      if byte == 0, (bytes.popFirst() ?? 1) ^ flip == 1 { break }
      text.append(byte)
    }
    return text
  }
}

extension IndexDefinition {
  /// The sort order of the index entries.
  var order: KeyOrder {
    KeyOrder(
      terms: keys.map { key in
        KeyOrder.Term(
          type: key.storedType.comparedAs, isDescending: key.isDescending,
          nullsFirst: key.nullsFirst)
      })
  }
}

extension IndexDefinition.Key {
  /// The type by which the entries are sorted. A pattern class compares bytes in any deterministic
  /// collation.
  var storedType: SQLType {
    hasPatternClass && bound.type.collation?.rules.isDeterministic == true
      ? bound.type.collated(nil) : bound.type
  }

  /// Whether the key has `text_pattern_ops` or one of its relatives.
  var hasPatternClass: Bool { operatorClass?.hasSuffix("_pattern_ops") == true }
}
