import EngineAPI

extension QueryCompiler {
  /// Wraps stages to count their rows and database hits for a plan line, unless others do.
  /// - Parameter line: nil for the most recent one.
  func metered(_ stages: [Stage], as line: Int? = nil) -> [Stage] {
    let line = line ?? plan.count - 1
    guard isProfiling, line >= 0, !stages.isEmpty, meteredLines.insert(line).inserted else {
      return stages
    }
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
    if before >= 0 {
      while work.count <= before { work.append(StepWork()) }
      work[before].hitCount += stepCount - countedSteps
    }
    countedSteps = stepCount
    currentLine = line
    return before
  }
}
