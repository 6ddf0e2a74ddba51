import EngineAPI

/// The binary form of types that are stored as text but sent as a structure.
///
/// | type | bytes |
/// | --- | --- |
/// | hstore | 4 count; keys and values, each after its size |
/// | tsvector | 4 count; per word: lexeme, 0, 2 count, 2 per position (top 2 bits: weight) |
/// | tsquery | 4 count; nodes in prefix order, right operand first |
/// | tsquery word | 1, weights, whether it is a prefix, lexeme, 0 |
/// | tsquery operator | 2, then 1 for NOT, 2 for AND, 3 for OR, or 4 and a distance of 2 bytes |
/// | snapshot | 4 count, 8 xmin, 8 xmax, 8 per running transaction |
extension BinaryForm {
  static func append(_ store: HstoreText, to bytes: inout [UInt8]) {
    bytes.append(bigEndian: Int32(truncatingIfNeeded: store.pairs.count))
    for pair in store.pairs {
      for text in [pair.key, pair.value] {
        bytes.append(bigEndian: Int32(truncatingIfNeeded: text?.count ?? -1))
        bytes += text ?? []
      }
    }
  }

  static func append(_ vector: TextVector, to bytes: inout [UInt8]) {
    bytes.append(bigEndian: Int32(truncatingIfNeeded: vector.words.count))
    for word in vector.words {
      bytes += word.lexeme + [0]
      bytes.append(bigEndian: UInt16(truncatingIfNeeded: word.positions.count))
      for position in word.positions {
        bytes.append(bigEndian: UInt16(truncatingIfNeeded: position.weight << 14 | position.number))
      }
    }
  }

  static func append(_ query: TextQuery, to bytes: inout [UInt8]) {
    bytes.append(bigEndian: Int32(truncatingIfNeeded: query.nodeCount))
    var pending = query.root.map { [$0] } ?? []
    while let node = pending.popLast() {
      switch node {
      case .word(let word):
        bytes += [1, UInt8(truncatingIfNeeded: word.weights), word.isPrefix ? 1 : 0]
        bytes += word.lexeme + [0]
      case .not(let operand):
        bytes += [2, 1]
        pending.append(operand)
      case .and(let left, let right):
        bytes += [2, 2]
        pending += [left, right]
      case .or(let left, let right):
        bytes += [2, 3]
        pending += [left, right]
      case .phrase(let left, let right, let distance):
        bytes += [2, 4]
        bytes.append(bigEndian: UInt16(truncatingIfNeeded: distance))
        pending += [left, right]
      }
    }
  }

  static func append(_ snapshot: SnapshotText, to bytes: inout [UInt8]) {
    bytes.append(bigEndian: Int32(truncatingIfNeeded: snapshot.running.count))
    for id in [snapshot.xmin, snapshot.xmax] + snapshot.running { bytes.append(bigEndian: id) }
  }
}
