import Core

/// A range tombstone, which deletes all older entries in `start ..< end`.
///
/// In a write batch and in a table's range deletion block, its value is encoded as:
///
/// | offset | size | field |
/// | --- | --- | --- |
/// | 0 | 8 | timestamp, little-endian; 0 under ``MergeRule/newest`` |
/// | 8 | 8 | deletion time, ms since 1970, little-endian |
/// | 16 | … | end key |
struct RangeTombstone: Equatable, Sendable {
  static let fixedSizeBytes = 16

  var start: [UInt8]
  var end: [UInt8]
  var mark: RangeMark

  var sequence: UInt64 { mark.sequence }

  /// Decodes a range delete entry; fails if the value is malformed or the range is empty.
  init?(start: UnsafeRawBufferPointer, value: UnsafeRawBufferPointer, sequence: UInt64) {
    guard let base = value.baseAddress, value.count >= Self.fixedSizeBytes else { return nil }
    self.start = Array(start)
    end = Array(value[Self.fixedSizeBytes...])
    mark = RangeMark(
      sequence: sequence, timestamp: Int64(bitPattern: loadLittleEndian(base, 0)),
      deletedAtMilliseconds: Int64(bitPattern: loadLittleEndian(base, 8)))
    guard compareBytes(self.start, end) < 0 else { return nil }
  }

  init(start: [UInt8], end: [UInt8], mark: RangeMark) {
    self.start = start
    self.end = end
    self.mark = mark
  }
}

/// A range tombstone's sequence number and timestamps, without its key range.
struct RangeMark: Equatable, Sendable {
  var sequence: UInt64
  var timestamp: Int64
  var deletedAtMilliseconds: Int64

  /// The sequence number or timestamp that decides which entries this tombstone deletes.
  func rank(_ rule: MergeRule) -> UInt64 {
    rule == .newest ? sequence : UInt64(bitPattern: timestamp) ^ 1 << 63
  }
}

/// Range tombstones, split at each other's bounds into non-overlapping fragments (pieces).
///
///     T1 seq 5   [a───────────m)
///     T2 seq 9         [f───────────t)
///     pieces     [a─5──f)[f─9,5─m)[m─9──t)
///
/// Invariants:
/// 1. Pieces are sorted, nonempty and non-overlapping.
/// 2. Each piece has at least one mark, and its marks are in descending sequence number order.
///
/// **Source:** RocksDB's fragmented range tombstones.
struct RangeTombstones: Equatable, Sendable {
  struct Piece: Equatable, Sendable {
    var start: [UInt8]
    var end: [UInt8]
    var marks: [RangeMark]
  }

  private(set) var pieces: [Piece] = []
  /// The number of range tombstones inserted.
  private(set) var count = 0

  var isEmpty: Bool { pieces.isEmpty }

  /// Adds a range tombstone.
  /// - Parameter retention: if given, marks that no reader needs are dropped, so that a repeatedly
  ///   deleted range stays one piece.
  /// - Complexity: O(overlapped pieces), plus the cost of shifting the later ones.
  mutating func insert(_ tombstone: RangeTombstone, keeping retention: RetentionRule? = nil) {
    count += 1
    let first = firstIndex(endingAfter: tombstone.start)
    var last = first
    var changed: [Piece] = []
    func add(_ start: [UInt8], _ end: [UInt8], _ marks: [RangeMark]) {
      guard compareBytes(start, end) < 0 else { return }
      if let before = changed.last, before.end == start, before.marks == marks {
        changed[changed.count - 1].end = end
      } else {
        changed.append(Piece(start: start, end: end, marks: marks))
      }
    }
    var start = tombstone.start
    while last < pieces.count, compareBytes(pieces[last].start, tombstone.end) < 0 {
      let piece = pieces[last]
      let overlapStart = compareBytes(piece.start, start) < 0 ? start : piece.start
      let overlapEnd = compareBytes(piece.end, tombstone.end) < 0 ? piece.end : tombstone.end
      add(piece.start, start, piece.marks)
      add(start, piece.start, [tombstone.mark])
      let marks = Self.marks(piece.marks, adding: tombstone.mark)
      add(overlapStart, overlapEnd, retention.map { $0.retained(marks) } ?? marks)
      add(tombstone.end, piece.end, piece.marks)
      start = overlapEnd
      last += 1
    }
    add(start, tombstone.end, [tombstone.mark])
    pieces.replaceSubrange(first..<last, with: changed)
  }

  mutating func insert(_ others: RangeTombstones) {
    for tombstone in others.all { insert(tombstone) }
  }

  /// One range tombstone for each mark of each piece.
  var all: [RangeTombstone] {
    pieces.flatMap { piece in
      piece.marks.map { RangeTombstone(start: piece.start, end: piece.end, mark: $0) }
    }
  }

  /// The number of pieces that overlap `lower ..< upper`.
  func pieceCount(from lower: [UInt8], to upper: [UInt8]) -> Int {
    func countBefore(_ isBefore: (Piece) -> Bool) -> Int {
      var (low, high) = (0, pieces.count)
      while low < high {
        let middle = (low + high) / 2
        if isBefore(pieces[middle]) { low = middle + 1 } else { high = middle }
      }
      return low
    }
    let end = countBefore { compareBytes($0.start, upper) < 0 }
    return max(0, end - countBefore { compareBytes($0.end, lower) <= 0 })
  }

  /// The marks that cover `key`; empty if there are none.
  func marks(over key: UnsafeRawBufferPointer) -> [RangeMark] {
    var low = 0
    var high = pieces.count
    while low < high {
      let middle = (low + high) / 2
      let isBefore = pieces[middle].end.withUnsafeBytes { compareBytes($0, key) <= 0 }
      if isBefore { low = middle + 1 } else { high = middle }
    }
    guard low < pieces.count else { return [] }
    let isInside = pieces[low].start.withUnsafeBytes { compareBytes($0, key) <= 0 }
    return isInside ? pieces[low].marks : []
  }

  /// The highest rank among the marks that cover `key` and are visible at `sequence`; nil if there
  /// are none.
  func rank(
    over key: UnsafeRawBufferPointer, visibleAt sequence: UInt64, _ rule: MergeRule
  ) -> UInt64? {
    if pieces.isEmpty { return nil }
    var highest: UInt64?
    for mark in marks(over: key) where mark.sequence <= sequence {
      highest = max(highest ?? 0, mark.rank(rule))
    }
    return highest
  }

  /// The tombstones clipped to `lower ..< upper`, where nil means unbounded.
  func clipped(from lower: [UInt8]?, to upper: [UInt8]?) -> RangeTombstones {
    var result = RangeTombstones()
    for var piece in pieces {
      if let lower, compareBytes(piece.start, lower) < 0 { piece.start = lower }
      if let upper, compareBytes(piece.end, upper) > 0 { piece.end = upper }
      guard compareBytes(piece.start, piece.end) < 0 else { continue }
      result.pieces.append(piece)
      result.count += piece.marks.count
    }
    return result
  }

  /// Keeps only the marks that `keep` returns for each piece, and merges adjacent pieces with equal
  /// marks.
  mutating func reduce(_ keep: (Piece) -> [RangeMark]) {
    var kept: [Piece] = []
    for var piece in pieces {
      piece.marks = keep(piece)
      guard !piece.marks.isEmpty else { continue }
      if let last = kept.last, last.end == piece.start, last.marks == piece.marks {
        kept[kept.count - 1].end = piece.end
      } else {
        kept.append(piece)
      }
    }
    pieces = kept
    count = kept.reduce(0) { $0 + $1.marks.count }
  }

  func checkInvariants() -> String? {
    for (index, piece) in pieces.enumerated() {
      if compareBytes(piece.start, piece.end) >= 0 { return "a range delete's piece is empty" }
      if index > 0, compareBytes(pieces[index - 1].end, piece.start) > 0 {
        return "pieces of range deletes overlap"
      }
      if piece.marks.isEmpty { return "a range delete's piece has no mark" }
      if zip(piece.marks, piece.marks.dropFirst()).contains(where: { $0.sequence < $1.sequence }) {
        return "marks of a range delete do not descend"
      }
    }
    return nil
  }

  private func firstIndex(endingAfter key: [UInt8]) -> Int {
    pieces.partitionPoint { compareBytes($0.end, key) <= 0 }
  }

  private static func marks(_ marks: [RangeMark], adding mark: RangeMark) -> [RangeMark] {
    let index = marks.firstIndex { $0.sequence <= mark.sequence } ?? marks.count
    if index < marks.count, marks[index] == mark { return marks }
    var marks = marks
    marks.insert(mark, at: index)
    return marks
  }
}
