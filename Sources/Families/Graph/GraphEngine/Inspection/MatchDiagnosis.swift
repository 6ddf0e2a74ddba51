import EngineAPI

/// Finds out why a MATCH found nothing, or why it did not use an index.
///
/// It runs only for `\why` and changes nothing. In a large graph it checks only labels and types.
struct MatchDiagnosis {
  private static let entityCountMax = 50_000
  private static let patternCountMax = 8

  /// A comparison of a node's property with a constant.
  private typealias Test = (key: String, operation: Comparison.Operator, value: GraphValue)

  /// The clauses of each part of a UNION.
  private let parts: [[Clause]]
  private let parameters: GraphMap
  private let store: GraphStore

  init(_ query: Query, _ parameters: GraphMap, _ store: GraphStore) {
    parts = query.parts.map(\.clauses)
    (self.parameters, self.store) = (parameters, store)
  }

  private static func matches(in clauses: [Clause]) -> [Match] {
    clauses.compactMap { if case .match(let match) = $0 { match } else { nil } }
  }

  private static func nodes(of path: PathPattern) -> [NodePattern] {
    [path.start] + path.hops.map(\.node)
  }

  private static func conditions(on node: NodePattern, in match: Match) -> [Expression] {
    (match.condition?.conjuncts ?? []) + (node.condition?.conjuncts ?? [])
  }

  /// The key of `variable.key`.
  private static func key(of expression: Expression, _ variable: String?) -> String? {
    guard case .property(let owner, let key) = expression.kind,
      case .variable(let name) = owner.kind, name == variable
    else { return nil }
    return key
  }

  private func constant(_ expression: Expression) -> GraphValue? {
    switch expression.kind {
    case .null: GraphValue.null
    case .boolean(let value): .boolean(value)
    case .integer(let value): .integer(value)
    case .float(let value): .float(value)
    case .text(let bytes): .text(bytes)
    case .parameter(let name): parameters[name]
    default: nil
    }
  }

  private func tests(on node: NodePattern, in match: Match) -> [Test] {
    var tests: [Test] = []
    if case .map(let items)? = node.properties?.kind {
      for item in items {
        if let value = constant(item.value) { tests.append((item.name, .equal, value)) }
      }
    }
    for condition in Self.conditions(on: node, in: match) {
      guard case .comparison(let left, let others) = condition.kind, others.count == 1,
        let key = Self.key(of: left, node.variable), let value = constant(others[0].right)
      else { continue }
      tests.append((key, others[0].operation, value))
    }
    return Array(tests.prefix(Self.patternCountMax))
  }

  // MARK: - Empty results

  var emptyReason: String? {
    guard parts.count == 1 else { return nil }
    let paths = Self.matches(in: parts[0]).filter { !$0.isOptional }.flatMap { match in
      match.patterns.map { ($0, match) }
    }
    for (path, match) in paths.prefix(Self.patternCountMax) {
      let nodes = Self.nodes(of: path).prefix(Self.patternCountMax)
      for node in nodes {
        if let reason = reason(for: node, in: match) { return reason }
      }
      for (start, hop) in zip(nodes, path.hops) {
        if let reason = reason(for: hop, from: start, in: match) { return reason }
      }
    }
    return nil
  }

  private static func suggestion(_ name: String, among names: [String]) -> String {
    NearestName.find(name, among: names).map { "; did you mean \($0)?" } ?? ""
  }

  private func hasLabels(_ node: NodePattern, _ number: UInt32) -> Bool {
    store.contains(NodeID(number: number))
      && (node.labels?.required ?? []).allSatisfy { name in
        store.labels.number(of: name).map { store.hasLabel($0, number) } ?? false
      }
  }

  private func value(of key: String, _ number: UInt32) -> GraphValue {
    store.keys.number(of: key).map { store.value(of: $0, NodeID(number: number)) } ?? .null
  }

  private func reason(for node: NodePattern, in match: Match) -> String? {
    let labels = node.labels?.required ?? []
    let used = store.labels.names.filter { store.scan(of: $0)?.count ?? 0 > 0 }
    if let label = labels.first(where: { !used.contains($0) }) {
      return "no nodes have the label \(label)" + Self.suggestion(label, among: used)
    }
    let (tests, scan) = (tests(on: node, in: match), labels.first.flatMap(store.scan))
    guard !tests.isEmpty, scan?.count ?? store.nodeCount <= Self.entityCountMax else { return nil }
    let numbers = (scan.map { Array($0) } ?? store.nodeNumbers.map { UInt32($0) }).filter {
      hasLabels(node, $0)
    }
    let kind = labels.isEmpty ? "node" : labels.map { ":" + $0 }.joined() + " node"
    guard !numbers.isEmpty else { return "there are no \(kind)s" }
    for test in tests {
      let values = numbers.map { value(of: test.key, $0) }.filter { !$0.isNull }
      guard !values.isEmpty else {
        let keys = numbers.flatMap { store.properties(of: NodeID(number: $0)).map(\.key) }
        return "no \(kind)s have the property \(test.key)"
          + Self.suggestion(test.key, among: Set(keys).map { store.keys[$0] }.sorted())
      }
      if values.contains(where: { QueryCompiler.compare(test.operation, $0, test.value) == true }) {
        continue
      }
      return "no \(kind)s have \(test.key) \(test.operation.rawValue) "
        + ValueText.excerpt(of: test.value) + Self.mismatch(test, values)
    }
    return nil
  }

  /// Describes how the stored values differ from the queried one, if they differ in type or case.
  private static func mismatch(_ test: Test, _ values: [GraphValue]) -> String {
    guard !test.value.isNull else { return "; a comparison with null is never true (use IS NULL)" }
    func kind(_ value: GraphValue) -> String {
      value.typeName == "Float" ? "Integer" : value.typeName
    }
    if let first = values.first, !values.contains(where: { kind($0) == kind(test.value) }) {
      return "; the property has type \(first.typeName), not \(test.value.typeName)"
    }
    guard test.operation == .equal, case .text = test.value else { return "" }
    let lowered = ValueText.plain(test.value).lowercased()
    return values.first { ValueText.plain($0).lowercased() == lowered }.map {
      "; strings are case-sensitive, and one node has \(ValueText.excerpt(of: $0))"
    } ?? ""
  }

  private func reason(for hop: PathPattern.Hop, from start: NodePattern, in match: Match)
    -> String?
  {
    guard hop.link.group == nil, hop.link.length?.min ?? 1 > 0 else { return nil }
    let types = hop.link.types?.alternatives
    let used = store.countOfType.indices.filter { store.countOfType[$0] > 0 }
      .map { store.types[UInt32($0)] }
    if let types, let first = types.first, !types.contains(where: used.contains) {
      return "no relationships have the type \(types.joined(separator: " or "))"
        + Self.suggestion(first, among: used)
    }
    guard hop.link.length == nil, hop.link.direction != .either,
      store.relationshipCount <= Self.entityCountMax
    else { return nil }
    let ends = [start, hop.node].map { node -> (UInt32) -> Bool in
      let tests = tests(on: node, in: match)
      return { number in
        hasLabels(node, number)
          && tests.allSatisfy {
            QueryCompiler.compare($0.operation, value(of: $0.key, number), $0.value) == true
          }
      }
    }
    let (source, target) = hop.link.direction == .right ? (ends[0], ends[1]) : (ends[1], ends[0])
    var reversedCount = 0
    for number in store.relationshipNumbers {
      let link = store.relationships[number]
      guard types?.contains(store.types[link.type]) ?? true else { continue }
      if source(link.start), target(link.end) { return nil }
      if source(link.end), target(link.start) { reversedCount += 1 }
    }
    guard reversedCount > 0 else { return nil }
    let name = types.map { ":\($0.joined(separator: "|")) " } ?? ""
    return "no \(name)relationships between these nodes point in the pattern's direction; "
      + "reversing the arrow would match \(reversedCount)"
  }

  // MARK: - Unused indexes

  /// Why a scan did not use an index on a property that the query filters by.
  func indexReason(for scan: PlanLine) -> String? {
    // The details read `(p:Person)` or `(p)`.
    let variable = String(scan.details.dropFirst().prefix { $0 != ":" && $0 != ")" })
    for clauses in parts.flatMap(Self.withSubqueries) {
      let later = Self.projectedConditions(on: variable, in: clauses)
      for match in Self.matches(in: clauses) + Self.merges(in: clauses) {
        for node in match.patterns.flatMap(Self.nodes)
        where node.variable == variable || node.variable == nil && node.properties != nil {
          let labels = node.labels?.required ?? []
          // Another part of a UNION may use the same variable for other nodes.
          guard
            parts.count == 1 || labels.isEmpty && !scan.details.contains(":")
              || labels.contains(where: { scan.details.hasSuffix(":\($0))") })
          else { continue }
          if let reason = indexReason(node, match, later) { return reason }
        }
      }
    }
    return nil
  }

  /// The labels and properties of the nodes that the query tests or sorts by.
  var searchedProperties: [(label: String, key: String)] {
    var found: [(label: String, key: String)] = []
    for clauses in parts.flatMap(Self.withSubqueries) {
      let order = clauses.flatMap { clause -> [Expression] in
        guard case .project(let projection) = clause, projection.limit != nil else { return [] }
        return projection.order.prefix(1).map(\.expression)
      }
      for match in Self.matches(in: clauses) + Self.merges(in: clauses) {
        for node in match.patterns.flatMap(Self.nodes) {
          let later = node.variable.map { Self.projectedConditions(on: $0, in: clauses) } ?? []
          for label in node.labels?.required ?? [] {
            for key in Self.testedKeys(of: node, match, later + order)
            where !found.contains(where: { $0 == (label, key) }) {
              found.append((label, key))
            }
          }
        }
      }
    }
    return found
  }

  /// The clauses, and those of each subquery in them.
  private static func withSubqueries(_ clauses: [Clause]) -> [[Clause]] {
    func queries(in expression: Expression) -> [Query] {
      if case .subquery(_, let query) = expression.kind { return [query] }
      return expression.parts.flatMap(queries)
    }
    let inner = clauses.flatMap { clause -> [Query] in
      switch clause {
      case .subquery(let call): [call.query]
      case .match(let match): match.condition.map(queries) ?? []
      case .project(let projection): projection.items.map(\.expression).flatMap(queries)
      default: []
      }
    }
    return [clauses] + inner.flatMap(\.parts).map(\.clauses).flatMap(withSubqueries)
  }

  /// The search that each MERGE begins with.
  private static func merges(in clauses: [Clause]) -> [Match] {
    clauses.compactMap { clause in
      guard case .merge(let merge) = clause else { return nil }
      return Match(isOptional: false, patterns: [merge.pattern], span: merge.span)
    }
  }

  /// Explains an existing index that was not used, or why a new one would not be used either.
  private func indexReason(_ node: NodePattern, _ match: Match, _ later: [Expression]) -> String? {
    let labels = node.labels?.required ?? []
    let indexes = store.indexes.filter {
      !$0.definition.isForRelationships
        && (labels.isEmpty || $0.definition.labels.contains(where: labels.contains))
    }
    for index in indexes.filter(\.holdsValues).map(\.definition) {
      guard let reason = obstacle(to: index, node, match, later) else { continue }
      return "index \(index.name) was not used, because \(reason)"
    }
    let keys = Self.testedKeys(of: node, match, later)
    let reasons = keys.map {
      obstacle(to: IndexDefinition(name: "", labels: labels, keys: [$0]), node, match, later)
    }
    guard !labels.isEmpty, let reason = reasons.first ?? nil,
      reasons.allSatisfy({ $0 != nil && $0 != Self.plannerChoice })
    else { return nil }
    let search = indexes.map(\.definition).first {
      $0.kind == .fulltext && $0.keys.contains(keys[0])
    }
    return "an index would not avoid the scan, because \(reason)"
      + (search.map { "; query the full-text index \($0.name) with db.index.fulltext.queryNodes" }
        ?? "")
  }

  /// The node's properties that the pattern or a condition mentions.
  private static func testedKeys(of node: NodePattern, _ match: Match, _ later: [Expression])
    -> [String]
  {
    func keys(in expression: Expression) -> [String] {
      key(of: expression, node.variable).map { [$0] } ?? expression.parts.flatMap(keys)
    }
    let inline = if case .map(let items)? = node.properties?.kind { items } else { [MapItem]() }
    return inline.map(\.name) + (conditions(on: node, in: match) + later).flatMap(keys)
  }

  private static let plannerChoice = "the planner chose a scan for this condition"

  /// The conditions of `WITH … WHERE`, up to the clause that gives the variable a new value.
  private static func projectedConditions(on variable: String, in clauses: [Clause]) -> [Expression]
  {
    var conditions: [Expression] = []
    for case .project(let projection) in clauses {
      if projection.items.contains(where: { $0.isAliased && $0.name == variable }) { break }
      conditions += projection.condition?.conjuncts ?? []
    }
    return conditions
  }

  private func obstacle(
    to index: IndexDefinition, _ node: NodePattern, _ match: Match, _ later: [Expression]
  ) -> String? {
    func isIndexed(_ expression: Expression) -> Bool {
      Self.key(of: expression, node.variable).map(index.keys.contains) ?? false
    }
    func mentions(_ expression: Expression) -> Bool {
      isIndexed(expression) || expression.parts.contains(where: mentions)
    }
    let conditions = (Self.conditions(on: node, in: match) + later).filter(mentions)
    let condition = conditions.first { !$0.parts.contains(where: isIndexed) } ?? conditions.first
    let tested = Self.testedKeys(of: node, match, later)
    guard index.keys.contains(where: tested.contains) else { return nil }
    guard node.labels?.required.isEmpty == false else {
      let verb = node.labels == nil ? "specify" : "require"
      return "the pattern does not \(verb) the label \(index.labels.joined())"
    }
    if index.keys.count > 1, !index.keys.allSatisfy(tested.contains) {
      return "a composite index needs a condition on each of its properties"
    }
    guard let condition else { return nil }
    switch condition.kind {
    case .not: return "the condition is negated"
    case .isNull(_, false): return "an index has no entries for missing properties"
    case .binary(let operation, _, _) where operation == .or || operation == .xor:
      return "the condition is inside an \(operation.rawValue)"
    case _ where !condition.parts.contains(where: isIndexed):
      if case .function(let name, _, _)? = condition.parts.first(where: mentions)?.kind {
        return "the filter applies \(name)() to the property"
      }
      return "the filter uses the property inside an expression"
    case .binary(let operation, _, _) where [.contains, .endsWith, .matches].contains(operation):
      let subject = index.kind == .range ? "a range index" : "Loupe's \(index.kind.rawValue) index"
      return "\(subject) supports prefix searches (STARTS WITH), but not \(operation.rawValue)"
    case .comparison(_, let others) where others.first?.operation == .unequal:
      return "an index seek does not support <>"
    default: return Self.plannerChoice
    }
  }
}
