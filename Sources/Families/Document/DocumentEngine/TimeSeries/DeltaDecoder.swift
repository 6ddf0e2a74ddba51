import EngineAPI

/// Decodes the delta-encoded values of one field of a ``BSONColumn``.
///
/// Each type maps to an integer. Dates, timestamps and ObjectIds use delta-of-delta encoding. A
/// double is scaled by a power of ten, or stored as its raw bits.
struct DeltaDecoder {
  /// The factor of doubles for the control bytes 0x90 to 0xD0. 0x80 uses their bits.
  private static let scales: [Double] = [1, 10, 100, 1e4, 1e8]
  /// The ObjectId bytes that form its integer, least significant first: counter and time,
  /// interleaved.
  private static let objectIDPositions = [11, 3, 10, 2, 9, 1, 0]

  private(set) var value: BSONValue?
  private var number: UInt128 = 0
  private var delta: UInt128 = 0
  private var scale: Double?
  /// The slot that a run repeats.
  private var lastSlot: UInt128? = 0

  init(_ value: BSONValue?) {
    self.value = value
    let bytes = value.map(Self.payload) ?? []
    switch value {
    // A string of more than 16 bytes counts as 0.
    case .string? where bytes.count > 21, .javascript? where bytes.count > 21: number = 0
    case .string?, .javascript?: number = Self.integer(bytes.dropFirst(4).dropLast().reversed())
    case .binary?: number = Self.integer(bytes.dropFirst(5))
    case .objectID?: number = Self.integer(Self.objectIDPositions.map { bytes[$0] })
    default: number = Self.integer(bytes)
    }
  }

  private static func payload(_ value: BSONValue) -> [UInt8] {
    Array(BSONDocument([("", value)]).bytes.dropFirst(6).dropLast())
  }

  private static func integer(_ littleEndian: some Sequence<UInt8>) -> UInt128 {
    littleEndian.prefix(16).enumerated().reduce(0) { $0 | UInt128($1.element) << (8 * $1.offset) }
  }

  /// The values of one block; nil for a row without the field.
  mutating func decode(control: UInt8, _ words: [UInt64]) throws(EngineError) -> [BSONValue?] {
    scale = control < 0x90 ? nil : Self.scales[Int(control >> 4) - 9]
    if case .double(let double)? = value {
      guard
        let whole = scale.map({ Int64(exactly: (double * $0).rounded()) })
          ?? Int64(bitPattern: double.bitPattern)
      else { throw BSONColumn.corruptionError }
      number = UInt128(truncatingIfNeeded: whole)
    }
    var values: [BSONValue?] = []
    for word in words {
      guard let slots = Simple8b.values(in: word, after: lastSlot) else {
        throw BSONColumn.corruptionError
      }
      for slot in slots {
        lastSlot = slot
        if let slot { try advance(by: slot >> 1 ^ (0 &- (slot & 1))) }
        values.append(slot == nil ? nil : value)
      }
    }
    return values
  }

  private mutating func advance(by difference: UInt128) throws(EngineError) {
    guard let old = value else { return }
    delta = [.date, .timestamp, .objectID].contains(old.type) ? delta &+ difference : difference
    guard delta != 0 else { return }
    number &+= delta
    let digits = (0..<16).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
    var bytes = Self.payload(old)
    switch old.type {
    case .double where scale != nil:
      value = .double(Double(Int64(truncatingIfNeeded: number)) / (scale ?? 1))
      return
    case .double, .int32, .int64, .decimal128, .bool, .date, .timestamp:
      bytes = Array(digits.prefix(bytes.count))
    case .string, .javascript:
      let text = digits.reversed().drop { $0 == 0 }
      bytes = [UInt8(text.count + 1), 0, 0, 0] + text + [0]
    case .binary where bytes.count <= 21:
      bytes = Array(bytes.prefix(5)) + digits.prefix(bytes.count - 5)
    case .objectID:
      for (digit, position) in zip(digits, Self.objectIDPositions) { bytes[position] = digit }
    default: throw BSONColumn.corruptionError
    }
    value = try BSONColumn.value(ofElement: [old.type.rawValue, 0] + bytes)
  }
}
