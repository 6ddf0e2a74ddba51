import EngineAPI

/// Tuning settings that are accepted without effect. The reply says so in its `note` field.
enum IneffectiveSettings {
  /// The commands that take such settings.
  static let commandNames = [
    "create", "createIndexes", "setParameter", "compact", "planCacheClear", "logRotate",
  ]

  static func noting(_ handler: @escaping CommandTable.Handler) -> CommandTable.Handler {
    { (command) throws(EngineError) in
      let reply = try handler(command)
      guard reply["note"] == nil, let note = note(about: command) else { return reply }
      return reply.setting("note", .string(note))
    }
  }

  private static func note(about command: Command) -> String? {
    let (names, reason): ([String], String)
    switch command.name {
    case "compact": (names, reason) = (["compact"], "whose documents are in memory")
    case "planCacheClear": (names, reason) = (["planCacheClear"], "which has no plan cache")
    case "logRotate": (names, reason) = (["logRotate"], "which has no server log")
    case "setParameter":
      names = Administration.ignoredParameters.filter { command[$0] != nil }
      reason = "which has no server log, and whose transactions do not wait for locks"
    default:
      let owners = [command.document] + (command["indexes"]?.array ?? []).compactMap(\.document)
      names = ["storageEngine", "indexOptionDefaults"].filter { name in
        owners.contains { $0[name] != nil }
      }
      reason = "which does not use WiredTiger"
    }
    guard !names.isEmpty else { return nil }
    let verb = names.count == 1 ? "has" : "have"
    return "\(names.joined(separator: ", ")) \(verb) no effect in Loupe, \(reason)"
  }
}
