import EngineAPI

/// An index lifecycle management (ILM) policy: the actions to apply to an index as it ages.
///
///     hot ── rollover ──► warm ── min_age ──► cold ── min_age ──► delete
///
/// Age is measured from the rollover, or from index creation if the policy has no rollover.
struct LifecyclePolicy {
  static let kind = "lifecycle"

  struct Phase {
    var name: String
    var ageMinMilliseconds: Double
    var actions: JSON
    var json: JSON
  }

  /// The phase names, in the order in which an index passes through them.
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

  /// Unsupported actions, which need a snapshot repository.
  private static let unsupportedActions = ["searchable_snapshot", "wait_for_snapshot"]

  let name: String
  let phases: [Phase]

  /// - Parameter json: the policy in request format, `{"phases": …}`.
  init(_ name: String, _ json: JSON) throws(SearchError) {
    self.name = name
    let members = try Options.read(json, of: .object("lifecycle_policy")) {
      (options) throws(SearchError) in
      try options.hint(.object, "_meta")
      return try options.required("phases")
    }
    guard members.isObject else { throw .illegalArgument("Required [phases]") }
    if let unknown = members.members.first(where: { !Self.phaseNames.contains($0.name) }) {
      throw .illegalArgument("Timeseries lifecycle does not support phase [\(unknown.name)]")
    }
    phases = try Self.phaseNames.typedCompactMap { (name) throws(SearchError) -> Phase? in
      try members[name].map { (json) throws(SearchError) in try Self.phase(name, json) }
    }
  }

  private static func phase(_ name: String, _ json: JSON) throws(SearchError) -> Phase {
    let (text, actions) = try Options.read(json, of: .object("phase")) {
      (options) throws(SearchError) in
      (try options.text("min_age") ?? "0ms", try options.object("actions") ?? .object([]))
    }
    let age = try Duration.milliseconds(text, of: "min_age")
    for action in actions.members {
      guard actionNames[name]?.contains(action.name) == true else {
        throw .illegalArgument("invalid action [\(action.name)] defined in phase [\(name)]")
      }
      if unsupportedActions.contains(action.name) {
        throw .unsupported("the action [\(action.name)] of a policy")
      }
      if action.name == "rollover" {
        guard !action.value.members.isEmpty else {
          throw .illegalArgument("At least one rollover condition must be set.")
        }
        _ = try RolloverConditions(action.value)
      } else {
        try Options.read(action.value, of: .object(action.name)) { (options) throws(SearchError) in
          try check(action: action.name, options)
        }
      }
    }
    var whole = json
    whole.set("min_age", .string(text))
    whole.set("actions", actions)
    return Phase(name: name, ageMinMilliseconds: age, actions: actions, json: whole)
  }

  /// The actions that move shards have no effect on one node.
  private static func check(action: String, _ options: Options) throws(SearchError) {
    switch action {
    case "forcemerge":
      _ = try options.int("max_num_segments", from: 1)
      try options.hint(.text, "index_codec")
    case "set_priority": _ = try options.int("priority", from: 0)
    case "allocate":
      _ = try options.int("number_of_replicas", from: 0)
      try options.hint(.object, "include", "exclude", "require")
    case "shrink": try options.hint(.int, "number_of_shards")
    case "migrate": try options.hint(.flag, "enabled")
    case "delete": try options.hint(.flag, "delete_searchable_snapshot")
    default: break
    }
  }

  var json: JSON { ["phases": .object(phases.map { .init($0.name, $0.json) })] }
}

extension Catalog {
  func lifecyclePolicy(_ name: String) -> LifecyclePolicy? {
    entries[LifecyclePolicy.kind]?[name].flatMap { entry in
      try? Options.readingStored { () throws(SearchError) in
        try LifecyclePolicy(name, entry["policy"] ?? .null)
      }
    }
  }
}
