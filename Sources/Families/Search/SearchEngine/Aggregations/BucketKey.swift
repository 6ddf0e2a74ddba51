import EngineAPI

/// A value of a document as aggregations see it. Dates are in milliseconds.
enum BucketKey: Hashable, Comparable {
  case int(Int64)
  case double(Double)
  case term([UInt8])

  var number: Double? {
    switch self {
    case .int(let value): Double(value)
    case .double(let value): value
    case .term: nil
    }
  }

  var integer: Int64? {
    if case .int(let value) = self { value } else { number.map(Int64.init(clampedTo:)) }
  }

  static func < (a: BucketKey, b: BucketKey) -> Bool {
    switch (a, b) {
    case (.int(let x), .int(let y)): x < y
    case (.term(let x), .term(let y)): x.lexicographicallyPrecedes(y)
    default: (a.number ?? .infinity) < (b.number ?? .infinity)
    }
  }

  /// The `key` of a bucket. A numeric key stays numeric regardless of the format.
  func json(_ format: ValueFormat) -> JSON {
    switch self {
    case .int(let value): .int(value)
    case .double(let value): .nonFinite(value)
    case .term: .string(format.text(self))
    }
  }

  /// Uses Elasticsearch's hash functions, so that terms fall into the same partitions.
  func partition(of count: Int) -> Int {
    let hash: Int
    if case .term(let bytes) = self {
      hash = Int(Murmur3.hash(bytes, seed: 31))
    } else {
      // Stafford's variant 9 of MurmurHash3's finalizer.
      var bits = UInt64(bitPattern: integer ?? 0)
      if case .double(let value) = self { bits = UInt64(bitPattern: SortableNumber.bits(value)) }
      bits = (bits ^ bits >> 32) &* 0x4CD6_944C_5CC2_0B6D
      bits = (bits ^ bits >> 29) &* 0xFC12_C5B1_9D32_59E9
      hash = Int(truncatingIfNeeded: bits ^ bits >> 32)
    }
    return (hash % count + count) % count
  }
}

extension JSON {
  /// A double that is written as `"NaN"` or `"Infinity"` if it is not finite.
  static func nonFinite(_ value: Double) -> JSON {
    if value.isFinite { return .double(value) }
    return value.isNaN ? "NaN" : value < 0 ? "-Infinity" : "Infinity"
  }
}
