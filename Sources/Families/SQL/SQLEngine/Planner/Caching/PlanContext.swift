/// Everything besides its text that decides what a statement or an expression means.
///
/// This is the one rule for all cached plans, of statements, functions and triggers: a plan may run
/// only in a context that equals the one in which it was bound.
struct PlanContext: Hashable {
  var catalogVersion: Int
  /// Identifies the values of the settings, which include the search path and the role.
  fileprivate var settings: Int
  /// The roles that replace the session's in a SECURITY DEFINER function and in a rule.
  fileprivate var definer: ObjectID?
  fileprivate var ruleOwner: ObjectID?
  /// The trigger whose transition tables are visible.
  fileprivate var trigger: ObjectID?

  /// For assertions. Other tables may have changed while the plan waited for its own.
  func fits(_ session: SQLSession) -> Bool {
    var current = session.planContext
    current.catalogVersion = catalogVersion
    return current == self
  }
}

/// Numbers a session's combinations of settings, so that comparing two costs nothing.
struct SettingsNumbers {
  private static let countMax = 256

  private var numbers: [[String: String]: Int] = [:]
  private var next = 0
  /// Nil if the settings have changed since they were last numbered.
  var current: Int?

  fileprivate mutating func number(_ settings: Settings) -> Int {
    // Only running code reads an application's own settings, such as `app.user`.
    let values = settings.values.filter {
      !settings.layers.customKeys.contains($0.key) || SettingDefinition.all[$0.key] != nil
    }
    if numbers.count >= Self.countMax { numbers = [:] }
    let number = numbers[values] ?? next
    (numbers[values], current, next) = (number, number, next + 1)
    return number
  }
}

extension SQLSession {
  var planContext: PlanContext {
    PlanContext(
      catalogVersion: catalogVersion,
      settings: settingsNumbers.current ?? settingsNumbers.number(settings),
      definer: security.definers.last, ruleOwner: security.ruleOwner,
      trigger: routines.transitionTables?.trigger.id)
  }
}
