/// The settings that take effect on a server with a ``ServerDelegate``. A flag is 1 or 0.
package enum ReplicationSetting: String, Sendable {
  case minReplicasToWrite = "min-replicas-to-write"
  case minReplicasMaxLag = "min-replicas-max-lag"
  case backlogSize = "repl-backlog-size"
  case pingPeriod = "repl-ping-replica-period"
  case timeout = "repl-timeout"
  case priority = "replica-priority"
  case servesStaleData = "replica-serve-stale-data"
  case nodeTimeout = "cluster-node-timeout"
  case requiresFullCoverage = "cluster-require-full-coverage"
  case allowsReadsWhenDown = "cluster-allow-reads-when-down"
  case forbidsFailover = "cluster-replica-no-failover"
  case validityFactor = "cluster-replica-validity-factor"

  /// Also accepts the older names with `slave`.
  init?(name: String) {
    let parts = name.split(separator: "-").map {
      $0 == "slave" ? "replica" : $0 == "slaves" ? "replicas" : String($0)
    }
    self.init(rawValue: parts.joined(separator: "-"))
  }

  /// Whether a setting concerns replication, so that it must be honored or refused.
  static func concernsReplication(_ name: String) -> Bool {
    ["repl-", "replica", "slave", "cluster-"].contains { name.hasPrefix($0) }
  }

  private var defaultValue: String {
    switch self {
    case .minReplicasToWrite: "0"
    case .minReplicasMaxLag, .pingPeriod, .validityFactor: "10"
    case .backlogSize: "1048576"
    case .timeout: "60"
    case .priority: "100"
    case .nodeTimeout: "15000"
    case .servesStaleData, .requiresFullCoverage: "yes"
    case .allowsReadsWhenDown, .forbidsFailover: "no"
    }
  }

  private var range: ClosedRange<Int> {
    switch self {
    case .backlogSize, .pingPeriod, .timeout: 1...Int(Int32.max)
    case .nodeTimeout: 100...3_600_000
    case .validityFactor: 0...1000
    default: 0...Int(Int32.max)
    }
  }

  func text(in settings: Settings) -> String { settings.inert[rawValue] ?? defaultValue }

  func value(in settings: Settings) -> Int {
    let text = text(in: settings)
    return Int(text) ?? (text == "yes" ? 1 : 0)
  }

  /// - Returns: a validation error, or nil if the setting was changed.
  func set(_ settings: inout Settings, to word: Word) -> String? {
    var text = word.text.lowercased()
    if Int(defaultValue) == nil {
      guard text == "yes" || text == "no" else { return "argument must be 'yes' or 'no'" }
    } else {
      let number = self == .backlogSize ? MemorySize.bytes(word) : word.integer.map { Int($0) }
      guard let number else { return "argument couldn't be parsed into an integer" }
      guard range.contains(number) else {
        return "argument must be between \(range.lowerBound) and \(range.upperBound) inclusive"
      }
      text = String(number)
    }
    settings.inert[rawValue] = text == defaultValue ? nil : text
    return nil
  }
}
