/// An SSTable's metadata, available without reading its data blocks.
///
/// Stored in its own block (see ``TableFormat``). The fields are varints unless noted: entry,
/// tombstone, range tombstone and block counts; lowest and highest sequence number; lowest and
/// highest timestamp and lowest deletion time (8 bytes each); total key size and total value size;
/// creation time (8 bytes); merge rule (1 byte); filter prefix size, 0 for whole keys; whether
/// ``largest`` is exclusive (1 byte); smallest and largest key, each length-prefixed.
public struct TableProperties: Equatable, Sendable {
  /// The number of entries, not counting range tombstones.
  public var entryCount = 0
  /// The number of point tombstones: delete entries and tombstone cells.
  public var tombstoneCount = 0
  public var rangeTombstoneCount = 0
  public var blockCount = 0
  public var sequenceMin = UInt64.max
  public var sequenceMax: UInt64 = 0
  /// The range of cell timestamps; unused under ``MergeRule/newest``.
  public var timestampMin = Int64.max
  public var timestampMax = Int64.min
  /// The earliest deletion time of a tombstone or expiry time of an entry, in milliseconds since
  /// 1970; `.max` if there is none.
  public var deletionTimeMin = Int64.max
  public var keySizeBytes = 0
  public var valueSizeBytes = 0
  /// The table's creation time, in milliseconds since 1970.
  public var createdAtMilliseconds: Int64 = 0
  public var mergeRule = MergeRule.newest
  /// The length of the key prefix that the Bloom filter hashes; 0 for whole keys.
  public var filterPrefixSizeBytes = 0
  /// The smallest key that the table may contain or delete.
  public var smallest: [UInt8] = []
  /// The upper bound of the keys that the table may contain or delete.
  public var largest: [UInt8] = []
  /// Whether ``largest`` is an exclusive bound, because it is only the end key of a range
  /// tombstone.
  public var isLargestExcluded = false

  public init() {}

  /// Whether `key` is within the table's key range.
  func covers(_ key: UnsafeRawBufferPointer) -> Bool {
    guard smallest.withUnsafeBytes({ compareBytes($0, key) }) <= 0 else { return false }
    let order = largest.withUnsafeBytes { compareBytes(key, $0) }
    return isLargestExcluded ? order < 0 : order <= 0
  }

  /// Whether the table's entire key range sorts before `key`.
  @inline(__always)
  func isBefore(_ key: UnsafeRawBufferPointer) -> Bool {
    let order = largest.withUnsafeBytes { compareBytes($0, key) }
    return isLargestExcluded ? order <= 0 : order < 0
  }

  /// Whether the key ranges of the two tables overlap.
  public func overlaps(_ other: TableProperties) -> Bool {
    !other.smallest.withUnsafeBytes { isBefore($0) }
      && !smallest.withUnsafeBytes { other.isBefore($0) }
  }

  /// Whether the table's key range overlaps `lower ..< upper`. A nil bound is unbounded.
  func overlaps(from lower: [UInt8]?, to upper: [UInt8]?) -> Bool {
    if let lower, lower.withUnsafeBytes({ isBefore($0) }) { return false }
    if let upper, compareBytes(smallest, upper) >= 0 { return false }
    return true
  }

  func write(to buffer: inout RawBuffer) {
    for count in [entryCount, tombstoneCount, rangeTombstoneCount, blockCount] {
      buffer.append(varint: count)
    }
    buffer.append(fixed64: sequenceMin)
    buffer.append(fixed64: sequenceMax)
    for time in [timestampMin, timestampMax, deletionTimeMin] {
      buffer.append(fixed64: UInt64(bitPattern: time))
    }
    buffer.append(varint: keySizeBytes)
    buffer.append(varint: valueSizeBytes)
    buffer.append(fixed64: UInt64(bitPattern: createdAtMilliseconds))
    buffer.append(byte: mergeRule.rawValue)
    buffer.append(varint: filterPrefixSizeBytes)
    buffer.append(byte: isLargestExcluded ? 1 : 0)
    buffer.appendSized(smallest)
    buffer.appendSized(largest)
  }

  /// Decodes the output of ``write(to:)``; nil if it is malformed.
  init?(_ reader: inout ByteReader) {
    guard let entries = reader.size(atMost: .max), let tombstones = reader.size(atMost: entries),
      let ranges = reader.size(atMost: .max), let blocks = reader.size(atMost: .max),
      let sequenceMin = reader.fixed64(), let sequenceMax = reader.fixed64(),
      let timestampMin = reader.fixed64(), let timestampMax = reader.fixed64(),
      let deletionMin = reader.fixed64(), let keySize = reader.size(atMost: .max),
      let valueSize = reader.size(atMost: .max), let created = reader.fixed64(),
      let rule = reader.byte().flatMap(MergeRule.init), let prefix = reader.size(atMost: .max),
      let excluded = reader.byte(), excluded <= 1, let smallest = reader.sizedArray(),
      let largest = reader.sizedArray()
    else { return nil }
    entryCount = entries
    tombstoneCount = tombstones
    rangeTombstoneCount = ranges
    blockCount = blocks
    self.sequenceMin = sequenceMin
    self.sequenceMax = sequenceMax
    self.timestampMin = Int64(bitPattern: timestampMin)
    self.timestampMax = Int64(bitPattern: timestampMax)
    deletionTimeMin = Int64(bitPattern: deletionMin)
    keySizeBytes = keySize
    valueSizeBytes = valueSize
    createdAtMilliseconds = Int64(bitPattern: created)
    mergeRule = rule
    filterPrefixSizeBytes = prefix
    isLargestExcluded = excluded == 1
    self.smallest = smallest
    self.largest = largest
  }
}
