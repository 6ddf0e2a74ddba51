import EngineAPI

/// Builds a record batch incrementally in a buffer that it owns.
///
///     append ─► records ─► finish: header, checksum ─► bytes
///
/// A record consists of its size, attributes (0), timestamp delta, offset delta, key, value, header
/// count and headers. All numbers are zigzag varints; a null key or value has size -1.
///
/// **Source:** Kafka's documentation, 5.3.2 "Record".
struct BatchBuilder: ~Copyable {
  /// The batch header fields that are not derived from the records.
  struct Frame {
    var baseOffset: Int64
    var attributes: BatchAttributes = []
    var producerID: Int64 = -1
    var producerEpoch: Int16 = -1
    var baseSequence: Int32 = -1
    /// Overrides the last offset delta when compaction has removed records at the end of the batch.
    var lastOffsetDelta: Int32?
    var leaderEpoch: Int32 = 0
  }

  private var base: UnsafeMutableRawPointer
  private var capacity: Int
  private(set) var sizeBytes = BatchHeader.headerSizeBytes
  private(set) var recordCount: Int32 = 0
  private var lastOffsetDelta: Int32 = -1
  private var baseTimestamp: Int64?
  private(set) var maxTimestamp: Int64 = -1

  init(capacity: Int = 512) {
    self.capacity = max(capacity, 2 * BatchHeader.headerSizeBytes)
    base = .allocate(byteCount: self.capacity, alignment: 16)
  }

  deinit { base.deallocate() }

  /// The encoded batch. The pointer is valid until the builder is next modified.
  var bytes: UnsafeRawBufferPointer { UnsafeRawBufferPointer(start: base, count: sizeBytes) }

  /// Starts a new batch, reusing the buffer.
  /// - Parameter baseTimestamp: the base for timestamp deltas; nil to use the first record's
  ///   timestamp.
  mutating func removeAll(baseTimestamp: Int64? = nil) {
    sizeBytes = BatchHeader.headerSizeBytes
    recordCount = 0
    lastOffsetDelta = -1
    maxTimestamp = -1
    self.baseTimestamp = baseTimestamp
  }

  mutating func append(_ message: Message, offsetDelta: Int32? = nil) {
    var headers: [UInt8] = []
    Self.append(message.headers, to: &headers)
    headers.withUnsafeBytes { headers in
      Self.withBytes(message.key) { key in
        Self.withBytes(message.value) { value in
          append(
            key: key, value: value, headers: headers, timestamp: message.timestamp,
            offsetDelta: offsetDelta)
        }
      }
    }
  }

  /// - Parameters:
  ///   - headers: the encoded record headers, including their count.
  ///   - offsetDelta: the offset relative to the base offset; nil for the next consecutive offset.
  mutating func append(
    key: UnsafeRawBufferPointer?, value: UnsafeRawBufferPointer?, headers: UnsafeRawBufferPointer,
    timestamp: Int64, offsetDelta: Int32? = nil
  ) {
    let delta = offsetDelta ?? lastOffsetDelta + 1
    let timestampDelta = timestamp &- (baseTimestamp ?? timestamp)
    if baseTimestamp == nil { baseTimestamp = timestamp }
    let keySize = key?.count ?? 0
    let valueSize = value?.count ?? 0
    let size =
      1 + Self.size(timestampDelta) + Self.size(Int64(delta)) + Self.size(Int64(key?.count ?? -1))
      + keySize + Self.size(Int64(value?.count ?? -1)) + valueSize + headers.count
    reserve(size + Varint.sizeBytesMax)
    var pointer = base + sizeBytes
    Self.put(Int64(size), at: &pointer)
    pointer.storeBytes(of: 0, as: UInt8.self)
    pointer += 1
    Self.put(timestampDelta, at: &pointer)
    Self.put(Int64(delta), at: &pointer)
    Self.put(Int64(key?.count ?? -1), at: &pointer)
    if let start = key?.baseAddress {
      pointer.copyMemory(from: start, byteCount: keySize)
      pointer += keySize
    }
    Self.put(Int64(value?.count ?? -1), at: &pointer)
    if let start = value?.baseAddress {
      pointer.copyMemory(from: start, byteCount: valueSize)
      pointer += valueSize
    }
    if let start = headers.baseAddress {
      pointer.copyMemory(from: start, byteCount: headers.count)
      pointer += headers.count
    }
    sizeBytes = pointer - base
    recordCount += 1
    lastOffsetDelta = delta
    maxTimestamp = max(maxTimestamp, timestamp)
  }

  /// Compresses the records, unless `type` is `none`.
  mutating func compress(_ type: CompressionType) {
    let records = UnsafeRawBufferPointer(rebasing: bytes[BatchHeader.headerSizeBytes...])
    guard recordCount > 0, let packed = type.compress(records) else { return }
    sizeBytes = BatchHeader.headerSizeBytes
    reserve(packed.count)
    packed.withUnsafeBytes { packed in
      if let start = packed.baseAddress {
        (base + sizeBytes).copyMemory(from: start, byteCount: packed.count)
      }
    }
    sizeBytes += packed.count
  }

  /// Completes the batch by writing its header.
  mutating func finish(_ frame: Frame) {
    base.store(bigEndian: frame.baseOffset, at: 0)
    base.store(bigEndian: Int32(sizeBytes - BatchHeader.framingSizeBytes), at: 8)
    base.store(bigEndian: frame.leaderEpoch, at: 12)
    base.storeBytes(of: BatchHeader.magic, toByteOffset: 16, as: UInt8.self)
    base.store(bigEndian: frame.attributes.rawValue, at: 21)
    base.store(bigEndian: frame.lastOffsetDelta ?? max(0, lastOffsetDelta), at: 23)
    base.store(bigEndian: baseTimestamp ?? -1, at: 27)
    base.store(bigEndian: maxTimestamp, at: 35)
    base.store(bigEndian: frame.producerID, at: 43)
    base.store(bigEndian: frame.producerEpoch, at: 51)
    base.store(bigEndian: frame.baseSequence, at: 53)
    base.store(bigEndian: recordCount, at: 57)
    let body = UnsafeRawBufferPointer(rebasing: bytes[BatchHeader.checksumStart...])
    base.store(bigEndian: CRC32C.checksum(body), at: 17)
  }

  /// Encodes record headers, prefixed with their count.
  static func append(_ headers: [Message.Header], to output: inout [UInt8]) {
    Varint.append(signed: Int64(headers.count), to: &output)
    for header in headers {
      Varint.append(signed: Int64(header.name.utf8.count), to: &output)
      output.append(contentsOf: header.name.utf8)
      Varint.append(signed: Int64(header.value?.count ?? -1), to: &output)
      if let value = header.value { output.append(contentsOf: value) }
    }
  }

  /// The encoding of an empty header list.
  static let noHeaders: [UInt8] = [0]

  private static func withBytes(
    _ bytes: [UInt8]?, _ body: (UnsafeRawBufferPointer?) -> Void
  ) {
    if let bytes { bytes.withUnsafeBytes { body($0) } } else { body(nil) }
  }

  private mutating func reserve(_ more: Int) {
    guard sizeBytes + more > capacity else { return }
    capacity = max(2 * capacity, sizeBytes + more)
    let grown = UnsafeMutableRawPointer.allocate(byteCount: capacity, alignment: 16)
    grown.copyMemory(from: base, byteCount: sizeBytes)
    base.deallocate()
    base = grown
  }

  @inline(__always)
  private static func zigzag(_ number: Int64) -> UInt64 {
    UInt64(bitPattern: number << 1 ^ number >> 63)
  }

  @inline(__always)
  private static func size(_ number: Int64) -> Int {
    max(1, (70 - zigzag(number).leadingZeroBitCount) / 7)
  }

  @inline(__always)
  private static func put(_ number: Int64, at pointer: inout UnsafeMutableRawPointer) {
    var rest = zigzag(number)
    while rest >= 0x80 {
      pointer.storeBytes(of: UInt8(truncatingIfNeeded: rest) | 0x80, as: UInt8.self)
      pointer += 1
      rest >>= 7
    }
    pointer.storeBytes(of: UInt8(truncatingIfNeeded: rest), as: UInt8.self)
    pointer += 1
  }
}
