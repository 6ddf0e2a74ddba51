import EngineAPI

extension QueryCompiler {
  /// Wraps stages to count their rows and database hits for a plan line.
  /// - Parameter line: nil for the most recent one.
  func metered(_ stages: [Stage], as line: Int? = nil) -> [Stage] {
    let line = line ?? plan.count - 1
    // A subquery in an expression has no lines. Its hits count for the enclosing operator.
    guard isProfiling, !isInExpression else { return stages }
    return [
      { next in
        let counted = Flow(
          push: { (frame) throws(EngineError) in
            frame.context.countRow(of: line)
            return try next.push(frame)
          }, finish: next.finish)
        let inner = Flow.through(stages, to: counted)
        return Flow(
          push: { (frame) throws(EngineError) in
            let before = frame.context.enter(line)
            defer { _ = frame.context.enter(before) }
            return try inner.push(frame)
          },
          finish: { (frame) throws(EngineError) in
            let before = frame.context.enter(line)
            defer { _ = frame.context.enter(before) }
            try inner.finish(frame)
          })
      }
    ]
  }
}

extension QueryContext {
  func countRow(of line: Int) {
    while work.count <= line { work.append(StepWork()) }
    work[line].rowCount += 1
  }

  /// Attributes subsequent database hits to `line`.
  /// - Returns: the previous current line, or -1 if there was none.
  func enter(_ line: Int) -> Int {
    let before = currentLine
    let hitCount =
      stepCount - computationCount + transaction.counts.named.reduce(0) { $0 + $1.count }
    if before >= 0 {
      while work.count <= before { work.append(StepWork()) }
      work[before].hitCount += max(0, hitCount - countedHits)
    }
    countedHits = hitCount
    currentLine = line
    return before
  }
}
