import EngineAPI

/// Encoding of partition keys and partition bounds.
extension ObjectCodec {
  /// The strategy name for tables that use PostgreSQL's hash. Plain `hash` means the legacy hash.
  static let portableHash = "lookup3"

  static func append(_ partitioning: Partitioning, to bytes: inout [UInt8]) {
    let isPortable = partitioning.strategy == .hash && !partitioning.hasLegacyHash
    // The keys' operator classes follow the strategy, if any key has one.
    var words = [isPortable ? portableHash : partitioning.strategy.rawValue]
    let classes = partitioning.keys.map { $0.operatorClass ?? "" }
    if classes.contains(where: { !$0.isEmpty }) { words += classes }
    bytes.append(text: words.joined(separator: " "))
    bytes.append(list: partitioning.keys) { bytes, key in
      bytes.append(optional: key.attribute) { $0.append(count: $1) }
      append(key.syntax, key.bound, to: &bytes)
    }
  }

  static func append(_ bound: Partitioning.Bound, to bytes: inout [UInt8]) {
    switch bound {
    case .isDefault: bytes.append(0)
    case .list(let values):
      bytes.append(1)
      bytes.append(list: values) { ValueCodec.append($1, to: &$0) }
    case .range(let from, let to):
      bytes.append(2)
      bytes.append(list: from) { append($1, to: &$0) }
      bytes.append(list: to) { append($1, to: &$0) }
    case .hash(let modulus, let remainder):
      bytes.append(3)
      bytes.append(number: Int64(modulus))
      bytes.append(number: Int64(remainder))
    }
  }

  private static func append(_ limit: Partitioning.Limit, to bytes: inout [UInt8]) {
    switch limit {
    case .minimum: bytes.append(0)
    case .value(let value):
      bytes.append(1)
      ValueCodec.append(value, to: &bytes)
    case .maximum: bytes.append(2)
    }
  }
}
