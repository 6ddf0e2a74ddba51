import EngineAPI

/// A message between ``RingNode``s. Section numbers refer to the Dynamo paper.
package enum RingMessage: Equatable, Sendable {
  /// A write (§4.5). In a sloppy quorum, `hintedFor` names the intended replica (§4.6).
  case put(number: Int, key: Int, Cell, hintedFor: Int?)
  case putResponse(number: Int)
  case get(number: Int, key: Int)
  case getResponse(number: Int, Cell?)
  /// Delivers a write that the replica missed (§4.6).
  case hintedHandoff(hint: Int, key: Int, Cell)
  case hintedHandoffResponse(hint: Int)
  /// Anti-entropy: the hashes of adjacent ranges, starting at the given one (§4.7).
  case merkleHashes(MerkleRange, [UInt64])
  /// Anti-entropy: all cells of a range whose hashes differ.
  case syncRange(MerkleRange, [KeyedCell], wantsResponse: Bool)

  package struct KeyedCell: Equatable, Sendable {
    var key: Int
    var cell: Cell
  }

  var summary: String {
    switch self {
    case .put(_, let key, let cell, let replica):
      "store k\(key) = \(cell)" + (replica.map { ", hint for n\($0 + 1)" } ?? "")
    case .putResponse: "stored"
    case .get(_, let key): "read k\(key)"
    case .getResponse(_, let cell): cell.map { "\($0)" } ?? "nothing"
    case .hintedHandoff(_, let key, let cell): "deliver hint k\(key) = \(cell)"
    case .hintedHandoffResponse: "thanks"
    case .merkleHashes(let range, let hashes):
      "\(counted(hashes.count, "hash", "hashes")) of level \(range.level)"
    case .syncRange(_, let cells, _): "\(counted(cells.count, "cell")) of a range that differs"
    }
  }
}

extension Cell: CustomStringConvertible {
  package var description: String {
    switch self {
    case .newest(let value, let time, _): "v\(value) at \(Ticks.text(time))"
    case .siblings(let siblings):
      siblings.map { "v\($0.value){\($0.version.labels.joined(separator: ", "))}" }
        .joined(separator: " and ")
    case .counter(let added, let taken): "\(added.reduce(0, +) - taken.reduce(0, +))"
    case .set(let elements): counted(elements.count, "write")
    }
  }
}
