import EngineAPI
import SQLSyntax

/// Where the frames of a partition's rows are, asked for in the order of the rows.
///
/// A bound moves forward only, and mostly by a row or two: so a bound that has to be searched for
/// is searched for from where it was.
struct WindowFrames {
  /// The rows of a frame: up to three stretches, as rows can be excluded from its middle.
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

    var places: [Int32] {
      [before, middle, after].flatMap { $0.map { Int32($0) } }
    }
  }

  private let run: WindowRun
  private let rows: Range<Int>
  private let definition: WindowCall.Frame
  /// Rows whose key is not NULL: NULLs, at either end, are no part of any offset's range.
  private let known: Range<Int>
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
      known = rows
      return
    }
    let first = rows.first { !keys.isNull(at: $0) } ?? rows.upperBound
    known = first..<max(first, (rows.last { !keys.isNull(at: $0) } ?? first - 1) + 1)
  }

  /// The frame of a row without what EXCLUDE takes out; empty ones end where they begin.
  mutating func bounds(at place: Int) throws(EngineError) -> Range<Int> {
    lastStart = try bound(definition.start, isStart: true, place)
    lastEnd = try bound(definition.end, isStart: false, place)
    let start = max(rows.lowerBound, min(lastStart, rows.upperBound))
    return start..<max(start, min(lastEnd, rows.upperBound))
  }

  mutating func frame(at place: Int) throws(EngineError) -> Frame {
    let range = try bounds(at: place)
    guard let hole = excluded(at: place) else {
      return Frame(before: range, middle: 0..<0, after: 0..<0)
    }
    let keepsRow = definition.exclusion == .ties && range.contains(place)
    return Frame(
      before: range.clamped(to: rows.lowerBound..<hole.lowerBound),
      middle: keepsRow ? place..<place + 1 : 0..<0,
      after: range.clamped(to: hole.upperBound..<rows.upperBound))
  }

  /// The rows that EXCLUDE takes out, for TIES the row itself among them; nil for none.
  func excluded(at place: Int) -> Range<Int>? {
    switch definition.exclusion {
    case .none: nil
    case .currentRow: place..<place + 1
    case .group, .ties: peers(of: place)
    }
  }

  private func peers(of place: Int) -> Range<Int> {
    run.peerStarts[run.peers[place]]..<run.peerStarts[run.peers[place] + 1]
  }

  /// The place at which the frame begins, or the one after its end.
  private func bound(_ bound: WindowCall.Frame.Bound, isStart: Bool, _ place: Int)
    throws(EngineError) -> Int
  {
    switch bound {
    case .unbounded: return isStart ? rows.lowerBound : rows.upperBound
    case .currentRow:
      if definition.mode == .rows { return isStart ? place : place + 1 }
      return isStart ? peers(of: place).lowerBound : peers(of: place).upperBound
    case .offset(_, let isPreceding, let range):
      let offset = try run.offset(isStart: isStart, place)
      if definition.mode == .range {
        return try rangeBound(offset, isPreceding, range, isStart: isStart, place)
      }
      guard case .int(let wide) = offset else { return place }
      let distance = Int(min(wide, Int64(Int32.max))) * (isPreceding ? -1 : 1)
      if definition.mode == .rows { return isStart ? place + distance : place + distance + 1 }
      return groupBound(run.peers[place] + distance + (isStart ? 0 : 1))
    }
  }

  /// Where a peer group begins; the partition's end for one beyond its last.
  private func groupBound(_ number: Int) -> Int {
    if number <= run.peers[rows.lowerBound] { return rows.lowerBound }
    return number > run.peers[rows.upperBound - 1] ? rows.upperBound : run.peerStarts[number]
  }

  private func rangeBound(
    _ offset: SQLValue, _ isPreceding: Bool, _ range: WindowCall.Frame.RangeOffset?,
    isStart: Bool, _ place: Int
  ) throws(EngineError) -> Int {
    guard let range, let term = run.keyOrder.terms.first else { return place }
    let keys = run.orderColumns[0]
    let base = keys[place]
    if base.isNull { return isStart ? peers(of: place).lowerBound : peers(of: place).upperBound }
    let test = FrameRange(key: range.key)
    func isBeyond(_ other: Int) throws(EngineError) -> Bool {
      let isWithin = try test.contains(
        keys[other], base: base, offset: offset,
        subtracts: isPreceding != term.isDescending, isLess: isStart == term.isDescending,
        &run.context.session.evaluation)
      return isWithin == isStart
    }
    var low = known.lowerBound
    var high = known.upperBound
    let hint = max(low, min(isStart ? lastStart : lastEnd, high))
    if hint > low, try isBeyond(hint - 1) {
      high = hint - 1
    } else {
      low = hint
      // Twice as far each time: a bound that moves far is found as fast as by halving.
      var step = 1
      while low < high, try !isBeyond(min(low + step, high) - 1) {
        low = min(low + step, high)
        step *= 2
      }
      high = min(low + step, high)
    }
    while low < high {
      let middle = (low + high) / 2
      if try isBeyond(middle) { high = middle } else { low = middle + 1 }
    }
    return low
  }
}
