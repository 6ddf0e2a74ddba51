import EngineAPI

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
