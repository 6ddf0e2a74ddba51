import EngineAPI

/// Brings indices through the phases of their policies, by requests like those that people send.
///
/// Nothing is noted of how far an index has come: that follows from its age, its settings, and when
/// another one took its place. What has been done already is not done again.
struct LifecycleRunner {
  let engine: SearchEngine

  /// Where an index stands.
  struct State {
    var policy: LifecyclePolicy
    /// From here on its age counts.
    var beginningMilliseconds: Int64
    /// Nil until the index is old enough for the first phase.
    var phase: LifecyclePolicy.Phase?
    /// It waits to be large or old enough for the next one.
    var isFilling: Bool
  }

  private var catalog: Catalog { engine.catalog }

  /// - Returns: nil for an index without a policy, or with one that is not there.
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
          policy: policy, beginningMilliseconds: beginning, phase: first, isFilling: true)
      }
      beginning = end
    }
    if let origin = index.settings["index.lifecycle.origination_date"]?.int, origin >= 0 {
      beginning = Instant.nearest(Int64(origin))
    }
    let age = Double(max(0, engine.now - beginning))
    return State(
      policy: policy, beginningMilliseconds: beginning,
      phase: policy.phases.last { $0.ageMinMilliseconds <= age }, isFilling: false)
  }

  /// The index that took what comes from another one: for data streams, and for folders of releases
  /// that did not note the time.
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
        state.isFilling ? [rolloverAge ?? .infinity] : state.policy.phases.map(\.ageMinMilliseconds)
      times += ages.map { Double(state.beginningMilliseconds) + $0 }
    }
    return Int64(
      clampedTo: min(times.filter { $0 > Double(engine.now) }.min() ?? 1e18, 1e18).rounded(.up))
  }

  /// Does what is due.
  func run() throws(EngineError) {
    for name in catalog.indices.keys.sorted() {
      guard let index = catalog.indices[name], !index.isClosed, let state = state(of: index) else {
        continue
      }
      try engine.environment.budget.checkLimits()
      engine.lifecycleFailures[name] = nil
      for (method, address, body) in requests(for: index, state) {
        let request = RESTRequest(method: method, address: address, body: body.bytes)
        let response = try engine.answer(request)
        guard response.status >= 400 else { continue }
        let answer = try? JSON(parsing: response.body)
        engine.lifecycleFailures[name] = answer?["error"] ?? .null
        break
      }
    }
  }

  func requests(for index: SearchIndex, _ state: State) -> [(String, String, JSON)] {
    let path = "/" + PercentText.encoded(index.name)
    if state.isFilling, let conditions = state.phase?.actions["rollover"] {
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
      // What is left says on which nodes an index is, and there is one.
      default: continue
      }
    }
    return requests
  }
}
