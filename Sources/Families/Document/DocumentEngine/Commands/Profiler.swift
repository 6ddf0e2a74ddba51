import EngineAPI

/// `db.setProfilingLevel()`: the commands that ran, or those of them that took long.
struct Profiler {
  static let entryCountMax = 1000

  private struct Level {
    var level = 0
    var slowMilliseconds = 100
  }

  private var levels: [String: Level] = [:]
  /// Commands of some database are written down.
  private(set) var isOn = false
  private(set) var entries: [String: [BSONDocument]] = [:]

  /// Changes what is written down of a database.
  /// - Parameter level: 0 for nothing, 1 for what is slow, 2 for all; nil leaves it.
  mutating func set(_ database: String, level: Int?, slowMilliseconds: Int?) -> BSONDocument {
    let old = levels[database] ?? Level()
    levels[database] = Level(
      level: level ?? old.level, slowMilliseconds: slowMilliseconds ?? old.slowMilliseconds)
    isOn = levels.values.contains { $0.level > 0 }
    return [
      "was": .integer(old.level), "slowms": .integer(old.slowMilliseconds), "sampleRate": 1,
    ]
  }

  /// Empties a database's `system.profile`.
  mutating func drop(_ database: String) throws(EngineError) {
    guard levels[database]?.level ?? 0 == 0 else {
      throw .server(
        .illegalOperation, "turn off profiling before dropping system.profile collection")
    }
    entries[database] = nil
  }

  /// Forgets a dropped database.
  mutating func remove(_ database: String) {
    (levels[database], entries[database]) = (nil, nil)
    isOn = levels.values.contains { $0.level > 0 }
  }

  mutating func note(_ command: Command, nanoseconds: UInt64, now: Int64) {
    guard let level = levels[command.database], level.level > 0, command.name != "profile",
      !command.trace.namespace.isEmpty, !command.trace.namespace.hasSuffix("system.profile")
    else { return }
    let milliseconds = Int(nanoseconds / 1_000_000)
    guard level.level == 2 || milliseconds > level.slowMilliseconds else { return }
    let trace = command.trace
    let entry: BSONDocument = [
      "op": .string(Self.operation(command.name)), "ns": .string(trace.namespace),
      "command": .document(command.document), "keysExamined": .integer(trace.keysExamined),
      "docsExamined": .integer(trace.documentsExamined), "nreturned": .integer(trace.returned),
      "planSummary": .string((trace.stages.last ?? "") + (trace.scan.map { " " + $0.name } ?? "")),
      "millis": .integer(milliseconds), "ts": .date(now), "appName": "loupe",
    ]
    var list = entries[command.database] ?? []
    list.append(entry)
    if list.count > Self.entryCountMax { list.removeFirst(Self.entryCountMax / 10) }
    entries[command.database] = list
  }

  private static func operation(_ name: String) -> String {
    switch name {
    case "find": "query"
    case "insert", "update": name
    case "delete": "remove"
    case "getMore": "getmore"
    default: "command"
    }
  }
}
