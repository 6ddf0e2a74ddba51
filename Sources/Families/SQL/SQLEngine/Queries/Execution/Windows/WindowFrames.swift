import EngineAPI
import SQLSyntax

/// Computes the window frame of each row in a partition. Rows must be requested in order.
///
/// Frame bounds only move forward, usually by a row or two, so the search for a bound starts at its
/// previous position.
struct WindowFrames {
  /// The rows of a frame, as up to three ranges, because EXCLUDE can remove rows from the middle.
  struct Frame: Equatable {
    var before: Range<Int>
    var middle: Range<Int>
    var after: Range<Int>

    var first: Int? {
      before.isEmpty ? middle.isEmpty ? after.first : middle.first : before.first
    }
    var last: Int? { after.isEmpty ? middle.isEmpty ? before.last : middle.last : after.last }
    var count: Int { before.count + middle.count + after.count }

    subscript(index: Int) -> Int {
      if index < before.count { return before.lowerBound + index }
      let rest = index - before.count
      return rest < middle.count
        ? middle.lowerBound + rest : after.lowerBound + rest - middle.count
    }

    var positions: [Int32] {
      [before, middle, after].flatMap { $0.map { Int32($0) } }
    }
  }

  private let run: WindowRun
  private let rows: Range<Int>
  private let definition: WindowCall.Frame
  /// The rows with a non-NULL key. NULLs sort at one end and are never within a RANGE offset.
  private let nonNullRows: Range<Int>
  private var lastStart: Int
  private var lastEnd: Int

  init(_ run: WindowRun, _ rows: Range<Int>) {
    self.run = run
    self.rows = rows
    definition = run.window.call.frame
    lastStart = rows.lowerBound
    lastEnd = rows.lowerBound
    guard definition.mode == .range, let keys = run.orderColumns.first,
      keys.hasNulls || keys.isMixed
    else {
      nonNullRows = rows
      return
    }
    let first = rows.first { !keys.isNull(at: $0) } ?? rows.upperBound
    nonNullRows = first..<max(first, (rows.last { !keys.isNull(at: $0) } ?? first - 1) + 1)
  }

  /// Returns a row's frame before EXCLUDE is applied. An empty frame is an empty range at its
  /// start.
  mutating func bounds(at position: Int) throws(EngineError) -> Range<Int> {
    lastStart = try bound(definition.start, isStart: true, position)
    lastEnd = try bound(definition.end, isStart: false, position)
    let start = max(rows.lowerBound, min(lastStart, rows.upperBound))
    return start..<max(start, min(lastEnd, rows.upperBound))
  }

  mutating func frame(at position: Int) throws(EngineError) -> Frame {
    let range = try bounds(at: position)
    guard let hole = excluded(at: position) else {
      return Frame(before: range, middle: 0..<0, after: 0..<0)
    }
    let keepsRow = definition.exclusion == .ties && range.contains(position)
    return Frame(
      before: range.clamped(to: rows.lowerBound..<hole.lowerBound),
      middle: keepsRow ? position..<position + 1 : 0..<0,
      after: range.clamped(to: hole.upperBound..<rows.upperBound))
  }

  /// The rows that EXCLUDE removes, or nil if there are none. For TIES, the range includes the
  /// current row.
  func excluded(at position: Int) -> Range<Int>? {
    switch definition.exclusion {
    case .none: nil
    case .currentRow: position..<position + 1
    case .group, .ties: peers(of: position)
    }
  }

  private func peers(of position: Int) -> Range<Int> {
    run.peerStarts[run.peers[position]]..<run.peerStarts[run.peers[position] + 1]
  }

  /// Returns the position of the frame's first row, or the position after its last row.
  private func bound(_ bound: WindowCall.Frame.Bound, isStart: Bool, _ position: Int)
    throws(EngineError) -> Int
  {
    switch bound {
    case .unbounded: return isStart ? rows.lowerBound : rows.upperBound
    case .currentRow:
      if definition.mode == .rows { return isStart ? position : position + 1 }
      return isStart ? peers(of: position).lowerBound : peers(of: position).upperBound
    case .offset(_, let isPreceding, let range):
      let offset = try run.offset(isStart: isStart, position)
      if definition.mode == .range {
        return try rangeBound(offset, isPreceding, range, isStart: isStart, position)
      }
      guard case .int(let wide) = offset else { return position }
      let distance = Int(min(wide, Int64(Int32.max))) * (isPreceding ? -1 : 1)
      if definition.mode == .rows { return isStart ? position + distance : position + distance + 1 }
      return groupBound(run.peers[position] + distance + (isStart ? 0 : 1))
    }
  }

  /// Returns the start of a peer group, or the end of the partition if `number` is past the last
  /// group.
  private func groupBound(_ number: Int) -> Int {
    if number <= run.peers[rows.lowerBound] { return rows.lowerBound }
    return number > run.peers[rows.upperBound - 1] ? rows.upperBound : run.peerStarts[number]
  }

  private func rangeBound(
    _ offset: SQLValue, _ isPreceding: Bool, _ range: WindowCall.Frame.RangeOffset?,
    isStart: Bool, _ position: Int
  ) throws(EngineError) -> Int {
    guard let range, let term = run.keyOrder.terms.first else { return position }
    let keys = run.orderColumns[0]
    let base = keys[position]
    if base.isNull {
      return isStart ? peers(of: position).lowerBound : peers(of: position).upperBound
    }
    let test = FrameRange(key: range.key)
    func isBeyond(_ other: Int) throws(EngineError) -> Bool {
      let isWithin = try test.contains(
        keys[other], base: base, offset: offset,
        subtracts: isPreceding != term.isDescending, isLess: isStart == term.isDescending,
        &run.context.session.evaluation)
      return isWithin == isStart
    }
    // A binary search would be wrong: adding a month can map a later key to an earlier time.
    let end = nonNullRows.upperBound
    var bound = max(nonNullRows.lowerBound, min(isStart ? lastStart : lastEnd, end))
    while bound < end, try !isBeyond(bound) { bound += 1 }
    return bound
  }
}
