import Core

/// One range delete: all keys of `start ..< end` that are older than it.
///
/// In a write batch, and in a table's block of range deletes, its value is:
///
/// | offset | size | field |
/// | --- | --- | --- |
/// | 0 | 8 | timestamp, little-endian; 0 under ``MergeRule/newest`` |
/// | 8 | 8 | when it was written, ms since 1970, little-endian |
/// | 16 | … | end |
struct RangeTombstone: Equatable, Sendable {
  static let fixedSizeBytes = 16

  var start: [UInt8]
  var end: [UInt8]
  var mark: RangeMark

  var sequence: UInt64 { mark.sequence }

  /// Reads the value of an entry; nil if it is none or the range would be empty.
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

/// What a range delete hides, apart from where.
struct RangeMark: Equatable, Sendable {
  var sequence: UInt64
  var timestamp: Int64
  var deletedAtMilliseconds: Int64

  /// What the ranks of hidden entries are compared with.
  func rank(_ rule: MergeRule) -> UInt64 {
    rule == .newest ? sequence : UInt64(bitPattern: timestamp) ^ 1 << 63
  }
}

/// Range deletes cut at each other's ends into pieces that do not overlap.
///
///     T1 seq 5   [a───────────m)
///     T2 seq 9         [f───────────t)
///     pieces     [a─5──f)[f─9,5─m)[m─9──t)
///
/// Invariants:
/// 1. Pieces ascend, are not empty and do not overlap.
/// 2. A piece has at least one mark; its marks descend by sequence number.
///
/// **Source:** RocksDB's fragmented range tombstones.
struct RangeTombstones: Equatable, Sendable {
  struct Piece: Equatable, Sendable {
    var start: [UInt8]
    var end: [UInt8]
    var marks: [RangeMark]
  }

  private(set) var pieces: [Piece] = []
  /// How many were inserted.
  private(set) var count = 0

  var isEmpty: Bool { pieces.isEmpty }

  /// Adds a range delete.
  /// - Parameter retention: if given, marks that no reader needs any more are left out, so that a
  ///   range that is deleted again and again stays one piece.
  /// - Complexity: O(pieces that it overlaps), besides moving those behind them.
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

  /// Every piece with every mark, as range deletes.
  var all: [RangeTombstone] {
    pieces.flatMap { piece in
      piece.marks.map { RangeTombstone(start: piece.start, end: piece.end, mark: $0) }
    }
  }

  /// The marks over a key; empty if there are none.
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

  /// The highest rank of the marks over a key that a view sees; nil if there are none.
  func rank(
    over key: UnsafeRawBufferPointer, seenFrom sequence: UInt64, _ rule: MergeRule
  ) -> UInt64? {
    if pieces.isEmpty { return nil }
    var highest: UInt64?
    for mark in marks(over: key) where mark.sequence <= sequence {
      highest = max(highest ?? 0, mark.rank(rule))
    }
    return highest
  }

  /// The parts within `lower ..< upper`; nil is no bound.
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

  /// Leaves to each piece the marks that a closure keeps, and joins neighbours that became alike.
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
    let place = marks.firstIndex { $0.sequence <= mark.sequence } ?? marks.count
    if place < marks.count, marks[place] == mark { return marks }
    var marks = marks
    marks.insert(mark, at: place)
    return marks
  }
}
