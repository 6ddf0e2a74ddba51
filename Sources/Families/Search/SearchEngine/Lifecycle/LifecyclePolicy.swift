import EngineAPI

/// What is to happen to indices as they grow old.
///
///     hot ── rollover ──► warm ── min_age ──► cold ── min_age ──► delete
///
/// Ages count from the rollover, or from the index's beginning if the policy has none.
struct LifecyclePolicy {
  static let kind = "lifecycle"

  struct Phase {
    var name: String
    var ageMinMilliseconds: Double
    var actions: JSON
    var json: JSON
  }

  /// In the order in which indices go through them.
  private static let phaseNames = ["hot", "warm", "cold", "delete"]

  private static let actionNames = [
    "hot": ["set_priority", "unfollow", "rollover", "readonly", "shrink", "forcemerge"],
    "warm": [
      "set_priority", "unfollow", "readonly", "allocate", "migrate", "shrink", "forcemerge",
    ],
    "cold": [
      "set_priority", "unfollow", "readonly", "allocate", "migrate", "freeze",
      "searchable_snapshot",
    ],
    "delete": ["wait_for_snapshot", "delete"],
  ]

  /// They need what one process has not.
  private static let missingActions = ["searchable_snapshot", "wait_for_snapshot"]

  let name: String
  let phases: [Phase]

  /// - Parameter json: as requests write it: `{"phases": …}`.
  init(_ name: String, _ json: JSON) throws(SearchFault) {
    self.name = name
    guard let members = json["phases"], members.isObject else {
      throw .illegalArgument("Required [phases]")
    }
    if let unknown = members.members.first(where: { !Self.phaseNames.contains($0.name) }) {
      throw .illegalArgument("Timeseries lifecycle does not support phase [\(unknown.name)]")
    }
    phases = try Self.phaseNames.gathered { (name) throws(SearchFault) -> Phase? in
      try members[name].map { (json) throws(SearchFault) in try Self.phase(name, json) }
    }
  }

  private static func phase(_ name: String, _ json: JSON) throws(SearchFault) -> Phase {
    let age = try Duration.milliseconds(json["min_age"]?.text ?? "0ms", of: "min_age")
    let actions = json["actions"] ?? .object([])
    for action in actions.members {
      guard actionNames[name]?.contains(action.name) == true else {
        throw .illegalArgument("invalid action [\(action.name)] defined in phase [\(name)]")
      }
      if missingActions.contains(action.name) {
        throw .unsupported("the action [\(action.name)] of a policy")
      }
      if action.name == "rollover" {
        guard !action.value.members.isEmpty else {
          throw .illegalArgument("At least one rollover condition must be set.")
        }
        try RolloverConditions.check(action.value)
      }
      if action.name == "forcemerge" {
        _ = try action.value.count("max_num_segments", 0, from: 1)
      }
    }
    var whole = json
    whole.set("min_age", .string(json["min_age"]?.text ?? "0ms"))
    whole.set("actions", actions)
    return Phase(name: name, ageMinMilliseconds: age, actions: actions, json: whole)
  }

  var json: JSON { ["phases": .object(phases.map { .init($0.name, $0.json) })] }
}

extension Catalog {
  func lifecyclePolicy(_ name: String) -> LifecyclePolicy? {
    entries[LifecyclePolicy.kind]?[name].flatMap { entry in
      try? LifecyclePolicy(name, entry["policy"] ?? .null)
    }
  }
}
