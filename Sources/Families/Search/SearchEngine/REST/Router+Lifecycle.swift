import EngineAPI
import RegularExpressions

extension Router {
  static let lifecycleRoutes: [(String, Handler)] = [
    ("PUT /_ilm/policy/:name", putPolicy), ("GET /_ilm/policy", policies),
    ("GET /_ilm/policy/:name", policies), ("DELETE /_ilm/policy/:name", deletePolicy),
    ("GET /:index/_ilm/explain", explainLifecycle), ("POST /:index/_ilm/remove", removePolicy),
    ("POST /:index/_ilm/retry", retryLifecycle),
    ("POST /_ilm/start", { (call) throws(SearchError) in try setLifecycleMode(call, isOn: true) }),
    ("POST /_ilm/stop", { (call) throws(SearchError) in try setLifecycleMode(call, isOn: false) }),
    (
      "GET /_ilm/status",
      { (call) in
        Response(
          status: 200,
          ["operation_mode": .string(call.catalog.runsLifecycles ? "RUNNING" : "STOPPED")])
      }
    ),
    (
      "POST /_ilm/move/:index",
      { (_) throws(SearchError) in throw .unsupported("[_ilm/move]") }
    ),
  ]

  private static func putPolicy(_ call: Call) throws(SearchError) -> Response {
    let name = call.arguments["name"] ?? ""
    try call.acceptTimeouts()
    let body = try Options.read(try call.body(), of: .object("put_lifecycle_request")) {
      (options) throws(SearchError) in try options.required("policy")
    }
    let policy = try LifecyclePolicy(name, body)
    let version = call.catalog.entries[LifecyclePolicy.kind]?[name]?["version"]?.int ?? 0
    try call.change(
      .entry(
        kind: LifecyclePolicy.kind, name: name,
        ["version": .int(version + 1), "modified": .int(call.now), "policy": policy.json]))
    return Response(status: 200, acknowledged)
  }

  private static func missingPolicy(_ name: String) -> SearchError {
    SearchError(
      "resource_not_found_exception", "Lifecycle policy not found: \(name)", status: 404)
  }

  private static func policies(_ call: Call) throws(SearchError) -> Response {
    try call.acceptTimeouts()
    let known = call.catalog.entries[LifecyclePolicy.kind] ?? [:]
    let wanted = call.arguments["name"].map { JSON.string($0).names }
    for name in wanted ?? [] where known[name] == nil && Glob(name).isPlain {
      throw missingPolicy(name)
    }
    let globs = (wanted ?? ["*"]).map { Glob($0) }
    let found = known.sorted { $0.key < $1.key }.filter { entry in
      globs.contains { $0.matches(entry.key) }
    }
    return Response(
      status: 200,
      .object(
        found.map { name, entry in
          let modified = Instant(milliseconds: Int64(entry["modified"]?.int ?? 0))
          return .init(
            name,
            [
              "version": entry["version"] ?? 1,
              "modified_date": .string(DateFormat.standard.text(modified)),
              "policy": entry["policy"] ?? .null,
            ])
        }))
  }

  private static func deletePolicy(_ call: Call) throws(SearchError) -> Response {
    try call.acceptTimeouts()
    let name = call.arguments["name"] ?? ""
    guard call.catalog.entries[LifecyclePolicy.kind]?[name] != nil else {
      throw missingPolicy(name)
    }
    let users = call.catalog.indices.values
      .filter { $0.settings["index.lifecycle.name"]?.text == name }.map(\.name).sorted()
    guard users.isEmpty else {
      throw .illegalArgument(
        "Cannot delete policy [\(name)]. It is in use by one or more indices: "
          + "[\(users.joined(separator: ", "))]")
    }
    try call.change(.entry(kind: LifecyclePolicy.kind, name: name, .null))
    return Response(status: 200, acknowledged)
  }

  private static func setLifecycleMode(_ call: Call, isOn: Bool) throws(SearchError) -> Response {
    try call.acceptTimeouts()
    try call.change(
      .entry(kind: "lifecycle_mode", name: "stopped", isOn ? .null : .bool(true)))
    return Response(status: 200, acknowledged)
  }

  // Indices.

  private static func explainLifecycle(_ call: Call) throws(SearchError) -> Response {
    try call.acceptLocal()
    let isManagedOnly = try call.url.flag("only_managed") ?? false
    let isErrorsOnly = try call.url.flag("only_errors") ?? false
    var members: [JSON.Member] = []
    for index in try call.namedIndices(or: .init(closed: true)) {
      let own = explanation(of: index, call)
      if isManagedOnly, own["managed"]?.bool == false { continue }
      if isErrorsOnly, own["step"] != "ERROR" { continue }
      members.append(.init(index.name, own))
    }
    return Response(status: 200, ["indices": .object(members)])
  }

  private static func explanation(of index: SearchIndex, _ call: Call) -> JSON {
    guard let name = index.settings["index.lifecycle.name"]?.text else {
      return ["index": .string(index.name), "managed": false]
    }
    var members: [JSON.Member] = [
      .init("index", .string(index.name)), .init("managed", true), .init("policy", .string(name)),
    ]
    guard let state = LifecycleRunner(engine: call.engine).state(of: index) else {
      members.append(
        .init(
          "step_info",
          [
            "type": "illegal_argument_exception",
            "reason": .string("policy [\(name)] does not exist"),
          ]))
      return .object(members)
    }
    let failure = call.engine.lifecycleFailures[index.name]
    let beginning = state.originationMilliseconds
    let reached = beginning + Int64(clampedTo: state.phase?.ageMinMilliseconds ?? 0)
    let action = state.isAwaitingRollover ? "rollover" : "complete"
    let step = state.isAwaitingRollover ? "check-rollover-ready" : "complete"
    members += [
      .init("lifecycle_date_millis", .int(beginning)),
      .init("age", .string(Duration.text(ofMilliseconds: call.now - beginning))),
      .init("phase", .string(state.phase?.name ?? "new")),
      .init("phase_time_millis", .int(reached)), .init("action", .string(action)),
      .init("action_time_millis", .int(reached)),
      .init("step", .string(failure == nil ? step : "ERROR")),
      .init("step_time_millis", .int(reached)),
    ]
    if let failure {
      members.append(.init("failed_step", .string(step)))
      members.append(
        .init("step_info", ["type": failure["type"] ?? "", "reason": failure["reason"] ?? ""]))
    }
    let entry = call.catalog.entries[LifecyclePolicy.kind]?[name]
    members.append(
      .init(
        "phase_execution",
        [
          "policy": .string(name), "phase_definition": state.phase?.json ?? .null,
          "version": entry?["version"] ?? 1, "modified_date_in_millis": entry?["modified"] ?? 0,
        ]))
    return .object(members)
  }

  private static func removePolicy(_ call: Call) throws(SearchError) -> Response {
    for index in try call.namedIndices(or: .init(closed: true)) {
      var settings = index.settings
      for name in settings.values.keys where name.hasPrefix("index.lifecycle.") {
        settings[name] = nil
      }
      try call.edit(index) { () throws(SearchError) in
        try index.change(settings: settings)
      }
    }
    return Response(status: 200, ["has_failures": false, "failed_indexes": []])
  }

  private static func retryLifecycle(_ call: Call) throws(SearchError) -> Response {
    for index in try call.namedIndices(or: .init(closed: true)) {
      let name = index.name
      guard call.engine.lifecycleFailures[name] != nil else {
        throw .illegalArgument(
          "cannot retry an action for an index [\(name)] that has not encountered an error when "
            + "running a Lifecycle Policy")
      }
      call.engine.lifecycleFailures[name] = nil
    }
    call.engine.lifecycleRunMilliseconds = 0
    return Response(status: 200, acknowledged)
  }
}
