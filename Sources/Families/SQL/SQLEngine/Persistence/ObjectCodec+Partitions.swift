import EngineAPI

/// Encoding of partition keys and partition bounds.
extension ObjectCodec {
  /// The strategy name for tables that use PostgreSQL's hash. Plain `hash` means the legacy hash.
  fileprivate static let portableHash = "lookup3"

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

extension ObjectReader {
  mutating func partitioning() throws(RecordError) -> Partitioning {
    let words = try bytes.text().split(separator: " ", omittingEmptySubsequences: false)
    let word = String(words.first ?? "")
    guard
      let strategy = word == ObjectCodec.portableHash
        ? .hash : Partitioning.Strategy(rawValue: word)
    else {
      throw bytes.makeError("unknown partitioning strategy")
    }
    var keys = try list { (reader) throws(RecordError) in
      Partitioning.Key(
        attribute: try reader.bytes.optional { (bytes) throws(RecordError) in
          Int(try bytes.number(UInt16.self))
        },
        syntax: try reader.syntax(), bound: try reader.bound())
    }
    for (index, name) in zip(keys.indices, words.dropFirst()) where !name.isEmpty {
      keys[index].operatorClass = String(name)
    }
    return Partitioning(strategy: strategy, keys: keys, hasLegacyHash: word == "hash")
  }

  mutating func partitionBound() throws(RecordError) -> Partitioning.Bound {
    switch try bytes.byte() {
    case 0: return .isDefault
    case 1:
      return .list(try bytes.list { (bytes) throws(RecordError) in try bytes.value() })
    case 2:
      return .range(
        from: try list { (reader) throws(RecordError) in try reader.limit() },
        to: try list { (reader) throws(RecordError) in try reader.limit() })
    default:
      return .hash(
        modulus: Int(try bytes.number(Int64.self)), remainder: Int(try bytes.number(Int64.self)))
    }
  }

  private mutating func limit() throws(RecordError) -> Partitioning.Limit {
    switch try bytes.byte() {
    case 0: return .minimum
    case 1: return .value(try bytes.value())
    default: return .maximum
    }
  }
}
