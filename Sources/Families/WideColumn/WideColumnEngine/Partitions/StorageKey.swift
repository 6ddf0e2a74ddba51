import EngineAPI

/// The key layout of a table's cells in its LSM tree.
///
///     10 │ token 8 │ partition key │ 00 │ column 2 │ path            a static column
///     10 │ token 8 │ partition key │ 01 │ clustering … │ 0000        a row marker
///     10 │ token 8 │ partition key │ 01 │ clustering … │ column 2 │ path
///     20 │ index 2 │ value │ token 8 │ partition key │ 01 │ clustering …   an index entry
///
/// The token is big-endian with the sign bit flipped, the partition key is terminated as in
/// `OrderedEncoding`, and each clustering value uses its type's order-preserving encoding (inverted
/// for DESC). Keys therefore sort in CQL's row order.
enum StorageKey {
  static let dataSection: UInt8 = 0x10
  static let indexSection: UInt8 = 0x20
  static let staticKind: UInt8 = 0
  static let rowKind: UInt8 = 1
  /// The length of the key prefix that Bloom filters hash: the section byte and the token.
  static let filterSizeBytes = 9
  /// The column ID reserved for the row marker.
  static let markerID: UInt16 = 0

  /// The key prefix of a partition.
  static func partition(token: Int64, key: [UInt8]) -> [UInt8] {
    var bytes: [UInt8] = []
    bytes.reserveCapacity(key.count + 16)
    bytes.append(dataSection)
    appendPartition(token: token, key: key, to: &bytes)
    return bytes
  }

  static func appendPartition(token: Int64, key: [UInt8], to bytes: inout [UInt8]) {
    OrderedEncoding.append(token, to: &bytes)
    OrderedEncoding.append(key, to: &bytes)
  }

  /// The smallest possible key with the given token.
  static func lowerBound(ofToken token: Int64) -> [UInt8] {
    var bytes = [dataSection]
    OrderedEncoding.append(token, to: &bytes)
    return bytes
  }

  /// The smallest key that sorts after all keys with the given prefix.
  static func successor(of prefix: [UInt8]) -> [UInt8] {
    ByteSearch.upperBound(ofPrefix: prefix) ?? [0xFF]
  }

  static func appendColumn(_ id: UInt16, to bytes: inout [UInt8]) {
    bytes.append(UInt8(id >> 8))
    bytes.append(UInt8(id & 0xFF))
  }

  static func column(_ id: UInt16, in row: [UInt8], path: [UInt8] = []) -> [UInt8] {
    [UInt8](unsafeUninitializedCapacity: row.count + 2 + path.count) { bytes, count in
      let end = bytes.initialize(fromContentsOf: row)
      bytes.initializeElement(at: end, to: UInt8(id >> 8))
      bytes.initializeElement(at: end + 1, to: UInt8(id & 0xFF))
      count = path.isEmpty ? end + 2 : bytes[(end + 2)...].initialize(fromContentsOf: path)
    }
  }

  /// The key prefix of a partition's static columns.
  static func staticRow(in partition: [UInt8]) -> [UInt8] { partition + [staticKind] }

  /// The key prefix of all rows in a partition.
  static func rows(in partition: [UInt8]) -> [UInt8] { partition + [rowKind] }

  /// The key prefix of all entries in an index.
  static func index(_ id: UInt16) -> [UInt8] {
    var bytes = [indexSection]
    appendColumn(id, to: &bytes)
    return bytes
  }
}

/// A half-open range of keys: `lower ..< upper`.
package struct KeyRange: Equatable, Sendable {
  package var lower: [UInt8]
  package var upper: [UInt8]

  package init(_ lower: [UInt8], _ upper: [UInt8]) {
    self.lower = lower
    self.upper = upper
  }

  /// The range of all keys with the given prefix.
  package init(prefix: [UInt8]) {
    lower = prefix
    upper = StorageKey.successor(of: prefix)
  }

  package var isEmpty: Bool { !lower.lexicographicallyPrecedes(upper) }

  func contains(_ key: [UInt8]) -> Bool {
    !key.lexicographicallyPrecedes(lower) && key.lexicographicallyPrecedes(upper)
  }

  func overlaps(_ other: KeyRange) -> Bool {
    lower.lexicographicallyPrecedes(other.upper) && other.lower.lexicographicallyPrecedes(upper)
  }

  /// Sorts ranges and merges those that overlap.
  static func merged(_ ranges: [KeyRange]) -> [KeyRange] {
    var result: [KeyRange] = []
    for range in ranges.filter({ !$0.isEmpty }).sorted(by: precedes) {
      if let last = result.last, !last.upper.lexicographicallyPrecedes(range.lower) {
        if last.upper.lexicographicallyPrecedes(range.upper) {
          result[result.count - 1].upper = range.upper
        }
      } else {
        result.append(range)
      }
    }
    return result
  }

  private static func precedes(_ a: KeyRange, _ b: KeyRange) -> Bool {
    a.lower.lexicographicallyPrecedes(b.lower)
  }

  /// The intersection of two lists of ranges.
  package static func intersection(_ a: [KeyRange], _ b: [KeyRange]) -> [KeyRange] {
    var result: [KeyRange] = []
    for first in a {
      for second in b {
        let lower =
          first.lower.lexicographicallyPrecedes(second.lower) ? second.lower : first.lower
        let upper =
          first.upper.lexicographicallyPrecedes(second.upper) ? first.upper : second.upper
        let range = KeyRange(lower, upper)
        if !range.isEmpty { result.append(range) }
      }
    }
    return merged(result)
  }
}

/// A partition key as column values, serialized bytes and a token.
struct PartitionKey: Equatable, Sendable {
  /// One value for each partition key column.
  var values: [[UInt8]]
  /// The serialized key. It is hashed to the token, and distinguishes partitions with the same
  /// token.
  var bytes: [UInt8]
  var token: Int64

  init(values: [[UInt8]]) {
    self.values = values
    bytes = Murmur3.partitionKey(of: values)
    token = Murmur3.token(of: bytes)
  }

  /// Creates a key from a statement's values.
  /// - Throws: `InvalidRequestException` if the key is too long.
  init(checked values: [[UInt8]]) throws(EngineError) {
    // Each component of a composite key adds a 2-byte length and a zero byte.
    let size = values.count == 1 ? values[0].count : values.reduce(0) { $0 + $1.count + 3 }
    guard size <= Int(UInt16.max) else { throw .keyTooLong(size) }
    self.init(values: values)
  }

  /// Decodes the partition key from a stored key.
  /// - Parameter offset: the offset of the token; advanced past the partition key.
  init?(stored key: [UInt8], columnCount: Int, at offset: inout Int) {
    guard let token = OrderedEncoding.readSigned(key[...], at: &offset),
      let bytes = OrderedEncoding.readBytes(key[...], at: &offset),
      let values = Self.split(bytes, columnCount: columnCount)
    else { return nil }
    self.values = values
    self.bytes = bytes
    self.token = token
  }

  /// The prefix of all stored keys in the partition.
  var prefix: [UInt8] { StorageKey.partition(token: token, key: bytes) }

  private static func split(_ bytes: [UInt8], columnCount: Int) -> [[UInt8]]? {
    guard columnCount > 1 else { return [bytes] }
    var values: [[UInt8]] = []
    var offset = 0
    while values.count < columnCount {
      guard offset + 2 <= bytes.count else { return nil }
      let size = Int(bytes[offset]) << 8 | Int(bytes[offset + 1])
      guard offset + 2 + size + 1 <= bytes.count else { return nil }
      values.append(Array(bytes[offset + 2..<offset + 2 + size]))
      offset += size + 3
    }
    return offset == bytes.count ? values : nil
  }
}

/// Validation of clustering column values.
enum ClusteringKey {
  /// - Throws: `InvalidRequestException` if the value is too long for a key component.
  static func check(_ value: [UInt8]) throws(EngineError) {
    guard value.count <= Int(UInt16.max) else { throw .keyTooLong(value.count) }
  }
}
