import Core

/// What the nodes of a ring tell each other.
enum RingMessage: Equatable, Sendable {
  /// - hintedFor: the replica that the receiver stands in for.
  case store(number: Int, key: Int, Cell, hintedFor: Int?)
  case stored(number: Int)
  case fetch(number: Int, key: Int)
  case fetched(number: Int, Cell?)
  /// What a replica missed while it was away.
  case handOver(hint: Int, key: Int, Cell)
  case takenOver(hint: Int)
  /// Hashes of neighbouring ranges, from the one at a place on.
  case compare(HashTreePlace, [UInt64])
  /// All cells of a range.
  case exchange(HashTreePlace, [KeyedCell], wantsAnswer: Bool)

  struct KeyedCell: Equatable, Sendable {
    var key: Int
    var cell: Cell
  }

  var words: String {
    switch self {
    case .store(_, let key, let cell, let replica):
      "store k\(key) = \(cell)" + (replica.map { ", to keep for n\($0 + 1)" } ?? "")
    case .stored: "stored"
    case .fetch(_, let key): "what is k\(key)?"
    case .fetched(_, let cell): cell.map { "\($0)" } ?? "nothing"
    case .handOver(_, let key, let cell): "you missed k\(key) = \(cell)"
    case .takenOver: "thanks"
    case .compare(let place, let hashes):
      "\(counted(hashes.count, "hash", "hashes")) of level \(place.level)"
    case .exchange(_, let cells, _): "\(counted(cells.count, "cell")) of a range that differs"
    }
  }
}

extension Cell: CustomStringConvertible {
  var description: String {
    switch self {
    case .newest(let value, let time, _): "v\(value) of \(Ticks.text(time))"
    case .siblings(let siblings):
      siblings.map { "v\($0.value)\($0.version)" }.joined(separator: " and ")
    case .counter(let added, let taken): "\(added.reduce(0, +) - taken.reduce(0, +))"
    case .set(let elements): counted(elements.count, "write")
    }
  }
}
