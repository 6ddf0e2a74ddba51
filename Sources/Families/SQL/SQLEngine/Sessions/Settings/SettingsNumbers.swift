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
