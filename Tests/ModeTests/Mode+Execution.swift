import EngineAPI
import EngineHost
import TestKit

/// Modes that change how an engine runs a statement.
extension Mode {
  /// Forces a path, which may return unsorted results in another order.
  static func forcing(_ path: ForcedPath, as name: String) -> Mode {
    Mode(name, forcing: path).with { $0.reorders = true }
  }

  /// Runs each statement from the plan cache. A query runs twice, so that its plan has been used.
  static func warm(queries: TextPattern) -> Mode {
    Mode("warm") { statement, plain, run in
      run.effectCount += 1
      if plain.isRead, plain.error == nil, queries.matches(statement.text) {
        _ = run.execute(statement)
      }
      return run.execute(statement)
    }.with { ($0.forcedPath, $0.reorders) = (.cachedPlans, true) }
  }

  /// Starts each session with settings.
  func setting(_ settings: [String]) -> Mode {
    with {
      $0.reorders = true
      $0.execute = { statement, plain, run in
        if run.host.existingSession(named: statement.session) == nil {
          for text in settings {
            if let error = run.execute(.init(text, in: statement.session)).error { throw error }
          }
        }
        return try execute(statement, plain, run)
      }
    }
  }

  /// Indexes the data for each series of queries outside a transaction, and drops those indexes
  /// before any other statement.
  static func indexed(queries: TextPattern, create: String, drop: String) -> Mode {
    Mode("indexes") { statement, plain, run in
      if !plain.isRead || !plain.isSettled || !queries.matches(statement.text) {
        while let text = run.cleanup.popLast() {
          if let error = run.executeAside(text).error { throw error }
        }
      } else if run.cleanup.isEmpty, run.host.unmovableSession == nil {
        if let error = run.executeAside(create).error { throw error }
        run.cleanup = [drop]
        run.effectCount += 1
      }
      run.closeAside()
      return run.execute(statement)
    }.with { $0.reorders = true }
  }

  /// Before each write, another session takes locks. It releases them in stages while the write
  /// waits.
  static func waiting(writes: TextPattern, lock: [String], releases: [String]) -> Mode {
    Mode("waits") { statement, plain, run in
      guard writes.matches(statement.text), !plain.isBlocked, plain.values.count <= 1,
        !run.host.hostedSessions.contains(where: \.isWaiting)
      else { return run.execute(statement) }
      defer { run.closeAside() }
      for text in lock {
        let result = run.executeAside(text)
        guard result.isBlocked || result.error != nil else { continue }
        // The case's own transactions hold the locks.
        run.closeAside()
        return run.execute(statement)
      }
      var result = run.execute(statement)
      let events = releases.flatMap { run.executeAside($0).values }
      guard result.isBlocked else { return result }
      run.effectCount += 1
      result.values = events.compactMap { $0["finished"] }
      result.error = events.compactMap { $0["failed"]?.stringValue }.first.map {
        EngineError($0, .usage, "after a wait")
      }
      return result
    }
  }
}
