import EngineAPI

/// Expands paths from start nodes for APOC's `apoc.path.*`, with filters for relationship types,
/// labels, depth and uniqueness.
///
/// **Source:** APOC's documentation, "Expand paths with config".
struct PathExpander {
  enum Uniqueness: String, CaseIterable {
    case none = "NONE"
    case relationshipPath = "RELATIONSHIP_PATH"
    case nodePath = "NODE_PATH"
    case nodeGlobal = "NODE_GLOBAL"
    case relationshipGlobal = "RELATIONSHIP_GLOBAL"
  }

  /// One entry of a relationship filter, such as `KNOWS>`, `<LIKES`, `FRIEND` or `>`.
  private struct LinkRule {
    var type: UInt32?
    var isOutgoing: Bool
    var isIncoming: Bool
  }

  /// Each entry is a set of labels that a node must all have; `*` is the empty set.
  private struct LabelRules {
    var allowed: [[UInt32]] = []
    var forbidden: [[UInt32]] = []
    /// Termination labels: a path ends at such a node and is not expanded further.
    var terminal: [[UInt32]] = []
    /// End-node labels: a path may end at such a node, and expansion continues past it.
    var end: [[UInt32]] = []
  }

  /// The last step of a path. `before` links to the previous step, so paths share their prefixes.
  private struct PathStep {
    var node: UInt32
    var relationship: UInt32
    var before: Int
    var depth: Int
  }

  var uniqueness = Uniqueness.relationshipPath
  /// Whether to return a single null row instead of an empty result.
  private(set) var isOptional = false
  private var isBreadthFirst = true
  private var minLevel = 0
  private var maxLevel = Int.max
  private var limit = Int.max
  /// The filters for each step of a path, repeated cyclically.
  private var links: [[LinkRule]] = []
  private var labels: [LabelRules] = []
  private var hasEndLabels = false
  private var filtersStart = false
  /// If false, the first relationship filter leads to the repeating sequence and is not part of it.
  private var beginsSequenceAtStart = true
  private var endNodes: Set<UInt32> = []
  private var terminalNodes: Set<UInt32> = []
  private var allowedNodes: Set<UInt32> = []
  private var forbiddenNodes: Set<UInt32> = []

  init(_ configuration: GraphValue, of owner: String, _ context: QueryContext) throws(EngineError) {
    try Options.readAPOC(configuration, of: owner, context) { (options) throws(EngineError) in
      try readLimits(options)
      try readFilters(options, context.store)
    }
  }

  private mutating func readLimits(_ options: Options) throws(EngineError) {
    func limit(_ key: String) throws(EngineError) -> Int? {
      try options.integer(key, in: -1 ... .max).flatMap { $0 < 0 ? nil : $0 }
    }
    func nodes(_ key: String) throws(EngineError) -> Set<UInt32> {
      Set(try GraphProcedure.nodes(namedBy: options.value(key) ?? .null).map(\.number))
    }
    minLevel = try limit("minLevel") ?? 0
    maxLevel = try limit("maxLevel") ?? .max
    self.limit = try limit("limit") ?? .max
    isBreadthFirst = try options.boolean("bfs") ?? true
    isOptional = try options.boolean("optional") ?? false
    filtersStart = try options.boolean("filterStartNode") ?? false
    uniqueness = try options.choice("uniqueness", of: Uniqueness.self) ?? uniqueness
    endNodes = try nodes("endNodes")
    terminalNodes = try nodes("terminatorNodes")
    allowedNodes = try nodes("allowlistNodes").union(try nodes("whitelistNodes"))
    forbiddenNodes = try nodes("denylistNodes").union(try nodes("blacklistNodes"))
  }

  private mutating func readFilters(_ options: Options, _ store: GraphStore) throws(EngineError) {
    func steps(_ key: String) throws(EngineError) -> [[Substring]] {
      (try options.text(key) ?? "").split(separator: ",").map { step in
        step.split(separator: "|").map { name in
          let words = name.split(separator: " ")
          return words.isEmpty ? "" : name[words[0].startIndex..<words[words.count - 1].endIndex]
        }
      }
    }
    beginsSequenceAtStart = try options.boolean("beginSequenceAtStart") ?? true
    var (linkSteps, labelSteps) = (try steps("relationshipFilter"), try steps("labelFilter"))
    // A sequence alternates between labels and types, and replaces both filters.
    let sequence = Array(try steps("sequence").enumerated())
    if !sequence.isEmpty {
      let labelOffset = beginsSequenceAtStart ? 0 : 1
      labelSteps = sequence.filter { $0.offset % 2 == labelOffset }.map(\.element)
      linkSteps = sequence.filter { $0.offset % 2 != labelOffset }.map(\.element)
    }
    links = linkSteps.map { step in step.map { Self.rule(of: $0, store) } }
    labels = labelSteps.map { Self.rules(of: $0, store) }
    hasEndLabels = labels.contains { !$0.terminal.isEmpty || !$0.end.isEmpty }
  }

  private static func rule(of text: Substring, _ store: GraphStore) -> LinkRule {
    let (pointsLeft, pointsRight) = (text.contains("<"), text.contains(">"))
    let name = text.filter { !"<>:`".contains($0) }
    return LinkRule(
      type: name.isEmpty ? nil : store.types.number(of: String(name)) ?? .max,
      isOutgoing: pointsRight || !pointsLeft, isIncoming: pointsLeft || !pointsRight)
  }

  private static func rules(of names: [Substring], _ store: GraphStore) -> LabelRules {
    var rules = LabelRules()
    for name in names {
      let mark = name.first.flatMap { "+-/>".contains($0) ? $0 : nil }
      let numbers = name.dropFirst(mark == nil ? 0 : 1).split(separator: ":").filter { $0 != "*" }
        .map { store.labels.number(of: String($0)) ?? .max }
      switch mark {
      case "-": rules.forbidden.append(numbers)
      case "/": rules.terminal.append(numbers)
      case ">": rules.end.append(numbers)
      default: rules.allowed.append(numbers)
      }
    }
    return rules
  }

  // MARK: - Node filters

  /// Whether a path may end at a node, and whether it may be expanded past it.
  private typealias FilterResult = (ends: Bool, continues: Bool)

  private func evaluate(_ node: UInt32, at depth: Int, _ store: GraphStore) -> FilterResult {
    let (byID, byLabel) = (evaluateID(node, at: depth), evaluateLabels(node, at: depth, store))
    return (
      byID.ends && byLabel.ends && depth >= minLevel,
      byID.continues && byLabel.continues && depth < maxLevel
    )
  }

  private func evaluateID(_ node: UInt32, at depth: Int) -> FilterResult {
    let endsAnywhere = endNodes.isEmpty && terminalNodes.isEmpty
    guard depth > 0 || filtersStart else { return (endsAnywhere, true) }
    let isEnd = endNodes.contains(node) || terminalNodes.contains(node)
    guard !forbiddenNodes.contains(node),
      allowedNodes.isEmpty || isEnd || allowedNodes.contains(node)
    else { return (false, false) }
    return (endsAnywhere || isEnd, depth < minLevel || !terminalNodes.contains(node))
  }

  private func evaluateLabels(_ node: UInt32, at depth: Int, _ store: GraphStore) -> FilterResult {
    guard !labels.isEmpty, depth > 0 || filtersStart && beginsSequenceAtStart else {
      return (!hasEndLabels, true)
    }
    let rules = labels[(beginsSequenceAtStart ? depth : depth - 1) % labels.count]
    let own = store.labelSets[Int(store.labelSetOfNode[Int(node)])]
    func matches(_ sets: [[UInt32]]) -> Bool { sets.contains { $0.allSatisfy(own.contains) } }
    if matches(rules.forbidden) { return (false, false) }
    if matches(rules.terminal) { return (true, depth < minLevel) }
    if matches(rules.end) { return (true, true) }
    return rules.allowed.isEmpty || matches(rules.allowed) ? (!hasEndLabels, true) : (false, false)
  }

  // MARK: - Expansion

  /// Calls `body` with each path until it returns false.
  func expand(
    from starts: GraphValue, _ frame: Frame, _ body: (GraphPath) throws(EngineError) -> Bool
  ) throws(EngineError) {
    let store = frame.store
    var steps: [PathStep] = []
    var waiting: [Int] = []
    var (next, count) = (0, 0)
    var seen: Set<UInt32> = []
    for start in try GraphProcedure.nodes(namedBy: starts) where store.contains(start) {
      if uniqueness == .nodeGlobal, !seen.insert(start.number).inserted { continue }
      waiting.append(steps.count)
      steps.append(PathStep(node: start.number, relationship: 0, before: -1, depth: 0))
    }
    while next < waiting.count, count < limit {
      let index = isBreadthFirst ? waiting[next] : waiting.removeLast()
      if isBreadthFirst { next += 1 }
      try frame.context.step()
      let step = steps[index]
      let verdict = evaluate(step.node, at: step.depth, store)
      if verdict.ends {
        count += 1
        guard try body(path(to: index, steps)) else { return }
      }
      guard verdict.continues else { continue }
      var found: [Int] = []
      for link in self.links(of: step, store) {
        guard satisfiesUniqueness(link, at: index, steps, &seen) else { continue }
        found.append(steps.count)
        steps.append(
          PathStep(
            node: link.neighbor, relationship: link.relationship, before: index,
            depth: step.depth + 1))
        if steps.count & 0x3FF == 0 { try frame.context.poll(taking: 1024 * 32) }
      }
      waiting += isBreadthFirst ? found : found.reversed()
    }
  }

  private func links(of pathStep: PathStep, _ store: GraphStore) -> [AdjacencyList.Link] {
    let leadCount = beginsSequenceAtStart || links.count < 2 ? 0 : 1
    let step =
      pathStep.depth < leadCount
      ? 0 : leadCount + (pathStep.depth - leadCount) % max(1, links.count - leadCount)
    let rules = links.isEmpty ? [] : links[step]
    let node = Int(pathStep.node)
    func takes(_ link: AdjacencyList.Link, out: Bool) -> Bool {
      rules.isEmpty
        || rules.contains {
          (out ? $0.isOutgoing : $0.isIncoming) && ($0.type == nil || $0.type == link.type)
        }
    }
    return store.outgoing[node].links.filter { takes($0, out: true) }
      + store.incoming[node].links.filter {
        $0.neighbor != pathStep.node && takes($0, out: false)
      }
  }

  private func satisfiesUniqueness(
    _ link: AdjacencyList.Link, at index: Int, _ steps: [PathStep], _ seen: inout Set<UInt32>
  ) -> Bool {
    switch uniqueness {
    case .none: return true
    case .nodeGlobal: return seen.insert(link.neighbor).inserted
    case .relationshipGlobal: return seen.insert(link.relationship).inserted
    case .nodePath, .relationshipPath:
      var index = index
      while index >= 0 {
        let step = steps[index]
        if uniqueness == .nodePath, step.node == link.neighbor { return false }
        if step.before >= 0, step.relationship == link.relationship { return false }
        index = step.before
      }
      return true
    }
  }

  private func path(to index: Int, _ steps: [PathStep]) -> GraphPath {
    var numbers: [UInt32] = []
    var step = steps[index]
    while step.before >= 0 {
      numbers += [step.node, step.relationship]
      step = steps[step.before]
    }
    return GraphPath(numbers: (numbers + [step.node]).reversed())
  }
}
