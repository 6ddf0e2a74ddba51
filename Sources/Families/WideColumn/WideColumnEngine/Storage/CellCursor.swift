import EngineAPI
import Storage

/// Iterates over the live cells of a table in key order, in both directions. The cells come from
/// the node's own tree, or from the replicas if the node coordinates a statement in a cluster.
final class CellCursor {
  private enum Source {
    case local(LSMIterator)
    case remote(any CellSource)
  }

  private let source: Source
  private let range: KeyRange
  /// The number of range tombstones over the rows that will be read; nil if those are all rows.
  var rangeTombstoneCount: Int?

  init(_ iterator: LSMIterator, _ range: KeyRange) {
    (source, self.range) = (.local(iterator), range)
  }

  init(_ cells: any CellSource, _ range: KeyRange) {
    (source, self.range) = (.remote(cells), range)
  }

  /// Nil if the cells come from the replicas.
  var iterator: LSMIterator? { if case .local(let iterator) = source { iterator } else { nil } }

  /// Nil if the cells come from the node's own tree.
  func fetchedTombstones(in range: KeyRange) -> ArraySlice<Tombstone>? {
    if case .remote(let cells) = source { cells.tombstones(in: range) } else { nil }
  }

  /// The number of tombstones that are known without reading cells.
  func knownTombstoneCount(in range: KeyRange) -> Int {
    switch source {
    case .local(let iterator): iterator.rangeTombstoneCount(from: range.lower, to: range.upper)
    case .remote(let cells): cells.tombstones(in: range).count
    }
  }

  var isValid: Bool {
    switch source {
    case .local(let iterator): iterator.isValid
    case .remote(let cells): cells.isValid
    }
  }

  var key: [UInt8] {
    switch source {
    case .local(let iterator): iterator.key
    case .remote(let cells): cells.key
    }
  }

  /// The current cell, in its storage encoding.
  var cell: [UInt8] {
    switch source {
    case .local(let iterator): iterator.value
    case .remote(let cells): cells.cell
    }
  }

  /// Seeks to the first cell at or after a key.
  func seek(to key: [UInt8]) throws(EngineError) {
    let target = key.lexicographicallyPrecedes(range.lower) ? range.lower : key
    switch source {
    case .local(let iterator): try run { () throws(StorageError) in try iterator.seek(to: target) }
    case .remote(let cells): try cells.seek(to: target)
    }
  }

  /// Seeks to the last cell before a key.
  func seek(before key: [UInt8]) throws(EngineError) {
    let target = range.upper.lexicographicallyPrecedes(key) ? range.upper : key
    switch source {
    case .local(let iterator):
      try run { () throws(StorageError) in
        try iterator.seek(toLastAtOrBefore: target)
        if iterator.isValid, iterator.key == target { try iterator.previous() }
      }
    case .remote(let cells): try cells.seek(before: target)
    }
  }

  func next() throws(EngineError) {
    switch source {
    case .local(let iterator): try run { () throws(StorageError) in try iterator.next() }
    case .remote(let cells): try cells.next()
    }
  }

  func previous() throws(EngineError) {
    switch source {
    case .local(let iterator): try run { () throws(StorageError) in try iterator.previous() }
    case .remote(let cells): try cells.previous()
    }
  }

  private func run(_ move: () throws(StorageError) -> Void) throws(EngineError) {
    do throws(StorageError) { try move() } catch { throw error.engineError }
  }
}
