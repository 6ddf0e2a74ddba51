import EngineAPI
import SQLSyntax

/// Evaluates a window function over the sorted rows of one partition.
struct WindowPartition {
  private let run: WindowRun
  private let rows: Range<Int>

  init(_ run: WindowRun, _ rows: Range<Int>) {
    self.run = run
    self.rows = rows
  }

  /// Returns the function's value for each row of the partition.
  func values() throws(EngineError) -> [SQLValue] {
    switch run.window.call.function {
    case .aggregate(let definition): return try aggregates(definition)
    case .native(let function):
      var frames = WindowFrames(run, rows)
      var results: [SQLValue] = []
      results.reserveCapacity(rows.count)
      for position in rows {
        if position % ColumnVector.batchRowCountMax == 0 { try run.context.checkInterrupt() }
        results.append(try value(of: function, at: position, &frames))
      }
      return results
    }
  }

  private func value(of function: WindowFunction, at position: Int, _ frames: inout WindowFrames)
    throws(EngineError) -> SQLValue
  {
    let peers = run.peers[position]
    let first = rows.lowerBound
    switch function {
    case .rowNumber: return .int(position - first + 1)
    case .rank: return .int(run.peerStarts[peers] - first + 1)
    case .denseRank: return .int(peers - run.peers[first] + 1)
    case .percentRank:
      return .double(
        rows.count > 1 ? Double(run.peerStarts[peers] - first) / Double(rows.count - 1) : 0)
    case .cumulativeDistribution:
      return .double(Double(run.peerStarts[peers + 1] - first) / Double(rows.count))
    case .ntile: return try ntile(position - first)
    case .lag: return try leadOrLag(position, sign: -1)
    case .lead: return try leadOrLag(position, sign: 1)
    case .firstValue:
      return try frames.frame(at: position).first.map { run.argument(0, $0) } ?? .null
    case .lastValue:
      return try frames.frame(at: position).last.map { run.argument(0, $0) } ?? .null
    case .nthValue:
      guard case .int(let number) = run.argument(1, position) else { return .null }
      guard number > 0 else {
        throw .sql(
          .invalidArgumentForNthValueFunction, "argument of nth_value must be greater than zero")
      }
      let frame = try frames.frame(at: position)
      return number <= frame.count ? run.argument(0, frame[Int(number) - 1]) : .null
    }
  }

  private func ntile(_ position: Int) throws(EngineError) -> SQLValue {
    guard case .int(let count) = run.argument(0, rows.lowerBound) else { return .null }
    guard count > 0 else {
      throw .sql(.invalidArgumentForNtileFunction, "argument of ntile must be greater than zero")
    }
    let buckets = Int(min(count, Int64(Int32.max)))
    let size = rows.count / buckets
    let larger = rows.count % buckets
    let boundary = larger * (size + 1)
    if position < boundary { return .int(position / (size + 1) + 1) }
    return size == 0 ? .int(position + 1) : .int(larger + (position - boundary) / size + 1)
  }

  private func leadOrLag(_ position: Int, sign: Int) throws(EngineError) -> SQLValue {
    var distance = 1
    if run.arguments.count > 1 {
      guard case .int(let number) = run.argument(1, position) else { return .null }
      distance = Int(max(min(number, Int64(Int32.max)), -Int64(Int32.max)))
    }
    let target = position + sign * distance
    return run.argument(rows.contains(target) ? 0 : 2, rows.contains(target) ? target : position)
  }

  // Aggregates.

  private func aggregates(_ definition: AggregateDefinition) throws(EngineError) -> [SQLValue] {
    let frame = run.window.call.frame
    if case .unbounded = frame.start, frame.exclusion == .none { return try growing(definition) }
    if definition.routine == nil,
      let aggregate = MovingAggregates.make(
        run.window.call, run.arguments, removesOutOfOrder: frame.exclusion != .none)
    {
      return try moving(aggregate)
    }
    return try recomputed(definition)
  }

  /// Evaluates an aggregate over frames that only grow.
  private func growing(_ definition: AggregateDefinition) throws(EngineError) -> [SQLValue] {
    var frames = WindowFrames(run, rows)
    var state = try run.context.accumulator(of: definition, run.window.call.types)
    state.reserve(groupCount: 1)
    var results: [SQLValue] = []
    results.reserveCapacity(rows.count)
    var taken = rows.lowerBound
    var value: SQLValue?
    for position in rows {
      if position % ColumnVector.batchRowCountMax == 0 { try run.context.checkInterrupt() }
      let end = try frames.bounds(at: position).upperBound
      if value == nil || end > taken {
        try step(&state, (taken..<end).map { Int32($0) }, definition)
        taken = max(taken, end)
        value = try finished(&state, definition)
      }
      results.append(value ?? .null)
    }
    return results
  }

  /// Evaluates an aggregate over sliding frames, adding and removing each row once.
  private func moving(_ made: any MovingAggregate) throws(EngineError) -> [SQLValue] {
    var frames = WindowFrames(run, rows)
    var aggregate = made
    var held = rows.lowerBound..<rows.lowerBound
    func passes(_ position: Int) -> Bool { run.filter?.isTrue(at: position) ?? true }
    var results: [SQLValue] = []
    results.reserveCapacity(rows.count)
    for position in rows {
      if position % ColumnVector.batchRowCountMax == 0 { try run.context.checkInterrupt() }
      let frame = try frames.bounds(at: position)
      if frame.lowerBound < held.lowerBound || frame.upperBound < held.upperBound
        || frame.lowerBound >= held.upperBound
      {
        aggregate = made
        held = frame.lowerBound..<frame.lowerBound
      }
      for position in held.upperBound..<frame.upperBound where passes(position) {
        try aggregate.add(position)
      }
      for position in held.lowerBound..<frame.lowerBound where passes(position) {
        try aggregate.remove(position)
      }
      held = frame
      guard let hole = frames.excluded(at: position)?.clamped(to: frame), !hole.isEmpty else {
        results.append(try aggregate.value())
        continue
      }
      let left = hole.filter {
        passes($0) && (run.window.call.frame.exclusion != .ties || $0 != position)
      }
      for position in left { try aggregate.remove(position) }
      results.append(try aggregate.value())
      for position in left { try aggregate.add(position) }
    }
    return results
  }

  /// Recomputes the aggregate for each frame. Used for aggregates that cannot remove a row, such as
  /// floating-point sums, whose rounding depends on the order of addition.
  private func recomputed(_ definition: AggregateDefinition) throws(EngineError) -> [SQLValue] {
    var frames = WindowFrames(run, rows)
    var state = try run.context.accumulator(of: definition, run.window.call.types)
    state.reserve(groupCount: 1)
    var results: [SQLValue] = []
    var last: (frame: WindowFrames.Frame, value: SQLValue)?
    for position in rows {
      let frame = try frames.frame(at: position)
      if let last, last.frame == frame {
        results.append(last.value)
        continue
      }
      try run.context.checkInterrupt()
      state.reset(group: 0)
      try step(&state, frame.positions, definition)
      let value = try finished(&state, definition)
      last = (frame, value)
      results.append(value)
    }
    return results
  }

  private func step(
    _ state: inout any GroupedAccumulator, _ positions: [Int32], _ definition: AggregateDefinition
  ) throws(EngineError) {
    var positions = positions
    if let filter = run.filter { positions.removeAll { !filter.isTrue(at: Int($0)) } }
    guard !positions.isEmpty else { return }
    let groups = [Int32](repeating: 0, count: positions.count)
    try run.context.withEvaluation(for: definition) { (evaluation) throws(EngineError) in
      try state.step(run.arguments, rows: positions, groups: groups, &evaluation)
    }
  }

  private func finished(
    _ state: inout any GroupedAccumulator, _ definition: AggregateDefinition
  ) throws(EngineError) -> SQLValue {
    try run.context.withEvaluation(for: definition) { (evaluation) throws(EngineError) in
      try state.finish(group: 0, &evaluation)
    }
  }
}
