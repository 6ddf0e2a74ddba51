import EngineAPI

/// Moves indices through their lifecycle phases by issuing ordinary REST requests.
///
/// An index's progress is not stored, but derived from its age, its settings and its rollover time.
/// Completed actions are not repeated.
struct LifecycleRunner {
  let engine: SearchEngine

  /// The lifecycle state of an index.
  struct State {
    var policy: LifecyclePolicy
    /// The time from which the index's age is measured.
    var originationMilliseconds: Int64
    /// The current phase; nil until the index is old enough for the first one.
    var phase: LifecyclePolicy.Phase?
    /// Whether the index is waiting to meet a rollover condition.
    var isAwaitingRollover: Bool
  }

  private var catalog: Catalog { engine.catalog }

  /// - Returns: nil if the index has no policy, or its policy does not exist.
  func state(of index: SearchIndex) -> State? {
    guard let name = index.settings["index.lifecycle.name"]?.text,
      let policy = catalog.lifecyclePolicy(name)
    else { return nil }
    let first = policy.phases.first
    let isComplete = index.settings["index.lifecycle.indexing_complete"]?.bool ?? false
    var beginning = index.creationMilliseconds
    if first?.actions["rollover"] != nil, !isComplete {
      let end = index.rolledOverMilliseconds ?? successor(of: index)?.creationMilliseconds
      guard let end else {
        return State(
          policy: policy, originationMilliseconds: beginning, phase: first, isAwaitingRollover: true
        )
      }
      beginning = end
    }
    if let origin = index.settings["index.lifecycle.origination_date"]?.int, origin >= 0 {
      beginning = Instant.clamped(Int64(origin))
    }
    let age = Double(max(0, engine.now - beginning))
    return State(
      policy: policy, originationMilliseconds: beginning,
      phase: policy.phases.last { $0.ageMinMilliseconds <= age }, isAwaitingRollover: false)
  }

  /// The index that replaced this one in a rollover. Needed for data streams, and for data from
  /// releases that did not record the rollover time.
  private func successor(of index: SearchIndex) -> SearchIndex? {
    if let stream = catalog.dataStream(ofIndex: index.name) {
      let later = stream.indices.drop { $0 != index.name }.dropFirst()
      return later.first.flatMap { catalog.indices[$0] }
    }
    let key = "index.lifecycle.rollover_alias"
    guard let alias = index.settings[key]?.text,
      catalog.writeIndex(ofAlias: alias).map({ $0 !== index }) == true
    else { return nil }
    return catalog.indices.values.filter {
      ($0.settings[key]?.text == alias || $0.aliases[alias] != nil) && $0.name > index.name
    }.min { $0.name < $1.name }
  }

  /// The next time at which an index enters a phase or is old enough to roll over.
  var nextAgeMilliseconds: Int64 {
    var times: [Double] = []
    for index in catalog.indices.values {
      guard let state = state(of: index) else { continue }
      let rolloverAge = state.phase?.actions["rollover"]?["max_age"]?.text.flatMap {
        Duration.milliseconds($0)
      }
      let ages =
        state.isAwaitingRollover
        ? [rolloverAge ?? .infinity] : state.policy.phases.map(\.ageMinMilliseconds)
      times += ages.map { Double(state.originationMilliseconds) + $0 }
    }
    return Int64(
      clampedTo: min(times.filter { $0 > Double(engine.now) }.min() ?? 1e18, 1e18).rounded(.up))
  }

  /// Runs the lifecycle actions that are due.
  func run() throws(EngineError) {
    for name in catalog.indices.keys.sorted() {
      guard let index = catalog.indices[name], !index.isClosed, let state = state(of: index) else {
        continue
      }
      try engine.environment.budget.checkLimits()
      engine.lifecycleFailures[name] = nil
      for (method, address, body) in requests(for: index, state) {
        let request = RESTRequest(method: method, address: address, body: body.bytes)
        let response = try engine.respond(request)
        guard response.status >= 400 else { continue }
        let responseBody = try? JSON(parsing: response.body)
        engine.lifecycleFailures[name] = responseBody?["error"] ?? .null
        break
      }
    }
  }

  func requests(for index: SearchIndex, _ state: State) -> [(String, String, JSON)] {
    let path = "/" + PercentText.encoded(index.name)
    if state.isAwaitingRollover, let conditions = state.phase?.actions["rollover"] {
      let target =
        catalog.dataStream(ofIndex: index.name)?.name
        ?? index.settings["index.lifecycle.rollover_alias"]?.text ?? index.name
      return [
        ("POST", "/\(PercentText.encoded(target))/_rollover", ["conditions": conditions])
      ]
    }
    var requests: [(String, String, JSON)] = []
    for (action, options) in state.phase?.actions.members.map({ ($0.name, $0.value) }) ?? [] {
      switch action {
      case "readonly" where index.settings["index.blocks.write"]?.bool != true:
        requests.append(("PUT", path + "/_settings", ["index.blocks.write": true]))
      case "set_priority" where index.settings["index.priority"]?.text != options["priority"]?.text:
        requests.append(
          ("PUT", path + "/_settings", ["index.priority": options["priority"] ?? .null]))
      case "allocate"
      where options["number_of_replicas"]?.int ?? index.replicaCount != index.replicaCount:
        let count = options["number_of_replicas"] ?? .null
        requests.append(("PUT", path + "/_settings", ["index.number_of_replicas": count]))
      case "forcemerge":
        let most = options["max_num_segments"]?.int ?? 1
        guard index.access != nil || index.readers.count > most else { continue }
        requests.append(("POST", path + "/_forcemerge?max_num_segments=\(most)", .object([])))
      case "delete": requests.append(("DELETE", path, .object([])))
      // The remaining actions control shard allocation, and have no effect on a single node.
      default: continue
      }
    }
    return requests
  }
}
