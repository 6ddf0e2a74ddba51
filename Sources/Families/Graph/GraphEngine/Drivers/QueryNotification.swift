/// A warning about a likely mistake in a query: an unknown label, type or property key, or a
/// Cartesian product.
///
/// **Source:** Neo4j documentation, "Status codes": notifications.
struct QueryNotification: Equatable {
  enum Kind {
    case label, type, key, product
  }

  var kind: Kind
  /// The unknown name, or the variables of the disconnected pattern.
  var name: String
  var span: CypherSpan

  /// All candidate notifications for a query. Whether the names exist is checked against the graph
  /// when the query runs.
  static func all(in query: Query) -> [QueryNotification] {
    var finder = NotificationFinder()
    for part in query.parts { for clause in part.clauses { finder.visit(clause) } }
    return finder.notifications
  }

  func applies(to store: GraphStore) -> Bool {
    switch kind {
    case .label: !store.labels.isKnown(name)
    case .type: !store.types.isKnown(name)
    case .key: !store.keys.isKnown(name)
    case .product: true
    }
  }
}

private struct NotificationFinder {
  var notifications: [QueryNotification] = []
  /// Variables bound to nodes or relationships. Property keys are checked for these, not for maps.
  private var entities: Set<String> = []

  private mutating func add(_ kind: QueryNotification.Kind, _ name: String, _ span: CypherSpan) {
    let isKnown = notifications.contains { $0.kind == kind && $0.name == name }
    if !isKnown { notifications.append(QueryNotification(kind: kind, name: name, span: span)) }
  }

  mutating func visit(_ clause: Clause) {
    switch clause {
    case .match(let match):
      for pattern in match.patterns { visit(pattern) }
      if let condition = match.condition { visit(condition) }
      visitProduct(match)
    case .project(let projection):
      for item in projection.items { visit(item.expression) }
      for item in projection.order { visit(item.expression) }
      if let condition = projection.condition { visit(condition) }
    case .subquery(let call):
      for part in call.query.parts { for clause in part.clauses { visit(clause) } }
    // Updating clauses create the names that they use, so they need no warning.
    default: break
    }
  }

  private mutating func visit(_ pattern: PathPattern) {
    for node in [pattern.start] + pattern.hops.map(\.node) {
      if let variable = node.variable { entities.insert(variable) }
      for label in node.labels?.names ?? [] { add(.label, label, node.span) }
      visit(keysOf: node.properties, node.span)
    }
    for link in pattern.hops.map(\.link) {
      if let variable = link.variable { entities.insert(variable) }
      for type in link.types?.names ?? [] { add(.type, type, link.span) }
      visit(keysOf: link.properties, link.span)
      if let group = link.group { visit(group.pattern) }
    }
  }

  private mutating func visit(keysOf properties: Expression?, _ span: CypherSpan) {
    guard case .map(let items)? = properties?.kind else { return }
    for item in items { add(.key, item.name, span) }
  }

  private mutating func visit(_ expression: Expression) {
    if case .property(let owner, let name) = expression.kind,
      case .variable(let variable) = owner.kind,
      entities.contains(variable)
    {
      add(.key, name, expression.span)
    }
    for part in expression.parts { visit(part) }
  }

  /// Detects a Cartesian product: patterns of one MATCH that share no variable, even transitively.
  private mutating func visitProduct(_ match: Match) {
    let names = match.patterns.map(\.mentionedVariables)
    guard var joined = names.first, names.count > 1 else { return }
    var disconnected = Array(names.dropFirst())
    while let next = disconnected.firstIndex(where: { !$0.isDisjoint(with: joined) }) {
      joined.formUnion(disconnected.remove(at: next))
    }
    guard let other = disconnected.first else { return }
    add(.product, other.sorted().joined(separator: ", "), match.span)
  }
}

extension LabelExpression {
  /// All names that occur in the expression.
  var names: [String] {
    switch self {
    case .name(let name): [name]
    case .and(let a, let b), .or(let a, let b): a.names + b.names
    case .not(let a): a.names
    case .any: []
    }
  }
}

// Codes and messages in Neo4j's wording.
extension QueryNotification {
  private static let advice =
    " in your query is not available in the database, make sure you didn't misspell it or that the "
    + "label is available when you run this statement in your application (the missing "

  private var code: String {
    switch kind {
    case .label: "UnknownLabelWarning"
    case .type: "UnknownRelationshipTypeWarning"
    case .key: "UnknownPropertyKeyWarning"
    case .product: "CartesianProduct"
    }
  }

  private var title: String {
    switch kind {
    case .label: "The provided label is not in the database."
    case .type: "The provided relationship type is not in the database."
    case .key: "The provided property key is not in the database"
    case .product: "This query builds a cartesian product between disconnected patterns."
    }
  }

  private var description: String {
    switch kind {
    case .label: "One of the labels\(Self.advice)label name is: \(name))"
    case .type: "One of the relationship types\(Self.advice)relationship type is: \(name))"
    case .key: "One of the property names\(Self.advice)property name is: \(name))"
    case .product:
      "If a part of a query contains multiple disconnected patterns, this will build a cartesian "
        + "product between all those parts. This may produce a large amount of data and slow down "
        + "query processing. While occasionally intended, it may often be possible to reformulate "
        + "the query that avoids the use of this cross product, perhaps by adding a relationship "
        + "between the different parts or by using OPTIONAL MATCH (identifiers are: (\(name)))"
    }
  }

  /// - Parameter text: the query's source text.
  func notification(in text: [UInt8]) -> GraphValue {
    let before = text.prefix(span.start)
    let line = before.count { $0 == 0x0A } + 1
    let column = before.count - (before.lastIndex(of: 0x0A).map { $0 + 1 } ?? 0) + 1
    let position: [GraphMap.Entry] = [
      .init(name: "offset", value: .integer(Int64(span.start))),
      .init(name: "line", value: .integer(Int64(line))),
      .init(name: "column", value: .integer(Int64(column))),
    ]
    let isSlow = kind == .product
    return .map(
      GraphMap(entries: [
        .init(name: "code", value: .text("Neo.ClientNotification.Statement.\(code)")),
        .init(name: "title", value: .text(title)),
        .init(name: "description", value: .text(description)),
        .init(name: "severity", value: .text(isSlow ? "INFORMATION" : "WARNING")),
        .init(name: "category", value: .text(isSlow ? "PERFORMANCE" : "UNRECOGNIZED")),
        .init(name: "position", value: .map(GraphMap(entries: position))),
      ]))
  }
}
