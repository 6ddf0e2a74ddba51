import EngineAPI

extension QueryCompiler {
  /// Counts what stages do, for the newest line of the plan.
  func metered(_ stages: [Stage]) -> [Stage] {
    guard isProfiling, !plan.isEmpty, !stages.isEmpty else { return stages }
    let line = plan.count - 1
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

  /// From here on, looks into the store are those of another line.
  /// - Returns: whose they were; -1 for nobody.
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
