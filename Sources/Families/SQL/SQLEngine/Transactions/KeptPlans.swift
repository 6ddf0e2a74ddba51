import EngineAPI
import SQLSyntax

/// The plans that a statement has made. A rerun uses them again, because a new plan could return
/// the rows in another order than the ``StatementJournal`` has them.
struct KeptPlans {
  fileprivate var entries: [(catalogVersion: Int, plan: AnyObject)] = []
  fileprivate var next = 0

  mutating func rewind() { next = 0 }
}

extension SQLSession {
  /// Returns the plan that an earlier run made at this point, or else makes one.
  func keptPlan<Plan: AnyObject>(
    where matches: (Plan) -> Bool, _ make: () throws(EngineError) -> Plan
  ) throws(EngineError) -> Plan {
    guard let run else { return try make() }
    if run.plans.next < run.plans.entries.count {
      let entry = run.plans.entries[run.plans.next]
      if run.journal.hasEntries, entry.catalogVersion == catalogVersion,
        let plan = entry.plan as? Plan, matches(plan)
      {
        run.plans.next += 1
        return plan
      }
      run.plans.entries.removeSubrange(run.plans.next...)
    }
    let plan = try make()
    run.plans.entries.append((catalogVersion, plan))
    run.plans.next = run.plans.entries.count
    return plan
  }

  /// Plans a routine's dynamic statement.
  func keptPlan(_ statement: Statement, _ types: [SQLType]) throws(EngineError) -> PreparedPlan {
    try keptPlan(where: { $0.statement == statement }) { () throws(EngineError) in
      try PreparedPlan(statement, self, scope: nil, parameterTypes: types)
    }
  }
}
