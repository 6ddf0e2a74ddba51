import EngineAPI

/// A cached plan with a placeholder for each term, which later statements of the same shape fill
/// in.
///
///     UPDATE t USING TTL ▢ SET n = n + ▢ WHERE k = ▢ AND c > ▢
///                        ttl           change 0    slot 0    start of slot 1
///
/// Invariants:
/// 1. Every term in the statement is a placeholder, so no value from the first statement leaks into
///    a later one.
/// 2. Placeholders are filled in the order in which the planner evaluates terms, so errors and
///    random values are the same with and without the cache.
struct CachedPlan {
  private typealias Assignment = UpdateStatement.Assignment

  private enum PlaceholderTarget {
    case change(Int, column: Identifier, (Term) -> Assignment.Change)
    case restriction(slot: Int, RelationOperator)
    case limit, timeToLive, timestamp
  }

  private struct Placeholder {
    /// The index of the term's first token.
    let token: Int
    let target: PlaceholderTarget
  }

  private let plan: Plan
  /// The placeholders, in source order.
  private let placeholders: [Placeholder]

  /// - Returns: nil if the statement has a term that cannot be a placeholder.
  init?(_ plan: SelectPlan, of statement: SelectStatement, _ parser: CQLParser) {
    guard let relations = Self.terms(of: statement.relations, plan.table),
      statement.perPartitionLimit == nil
    else { return nil }
    self.init(.select(plan), relations + (statement.limit.map { [($0, .limit)] } ?? []), parser)
  }

  /// - Returns: nil if the statement is conditional, or has a term that cannot be a placeholder.
  init?(_ plan: ModificationPlan, of modification: Modification, _ parser: CQLParser) {
    guard !plan.condition.isPresent, var terms = Self.terms(of: modification, plan.table) else {
      return nil
    }
    if let term = plan.attributes.timeToLive { terms.append((term, .timeToLive)) }
    if let term = plan.attributes.timestamp { terms.append((term, .timestamp)) }
    var bare = plan
    // Each later statement brings its own context, so keep no references to this one.
    bare.context.evaluation.userType = { _, _ in nil }
    bare.context.evaluation.markers = .none
    bare.context.text = []
    for case (_, .change(let index, _, _)) in terms { bare.changes[index].change = .none }
    self.init(.modification(bare), terms, parser)
  }

  private init?(_ plan: Plan, _ terms: [(Term, PlaceholderTarget)], _ start: CQLParser) {
    var (parser, gaps, next) = (start, [Placeholder](), 0)
    for (term, target) in terms.sorted(by: { $0.0.span.start < $1.0.span.start }) {
      guard let token = parser.tokens.firstIndex(where: { $0.start == term.span.start }),
        !parser.hasValue(in: next..<token)
      else { return nil }
      parser.position = token
      guard (try? parser.term()) == term else { return nil }
      gaps.append(Placeholder(token: token, target: target))
      next = parser.position
    }
    guard !parser.hasValue(in: next..<parser.tokens.count) else { return nil }
    (self.plan, self.placeholders) = (plan, gaps)
  }

  private static func terms(of modification: Modification, _ table: TableSchema)
    -> [(Term, PlaceholderTarget)]?
  {
    var terms: [(Term, PlaceholderTarget)] = []
    switch modification {
    case .insert(let insert):
      guard case .values(let columns, let values) = insert.source else { return nil }
      var changeCount = 0
      for (name, term) in zip(columns, values) {
        if let slot = table.slot(of: name.text), table.columns[slot].isPrimaryKey {
          terms.append((term, .restriction(slot: slot, .equal)))
        } else {
          terms.append((term, .change(changeCount, column: name, Assignment.Change.set)))
          changeCount += 1
        }
      }
      return terms
    case .update(let update):
      for (index, assignment) in update.assignments.enumerated() {
        guard let (term, make) = assignment.change.parts else { return nil }
        terms.append((term, .change(index, column: assignment.column, make)))
      }
      return self.terms(of: update.relations, table).map { terms + $0 }
    case .delete(let delete):
      for case .element in delete.targets { return nil }
      return self.terms(of: delete.relations, table)
    }
  }

  private static func terms(of relations: [Relation], _ table: TableSchema) -> [(
    Term, PlaceholderTarget
  )]? {
    var terms: [(Term, PlaceholderTarget)] = []
    for relation in relations {
      guard case .column(let name) = relation.left, case .term(let term) = relation.value,
        relation.comparison == .equal || relation.comparison.isSlice,
        let slot = table.slot(of: name.text)
      else { return nil }
      terms.append((term, .restriction(slot: slot, relation.comparison)))
    }
    return terms
  }

  /// Instantiates the plan with the terms of another statement of the same shape.
  /// - Throws: the errors that planning would throw for these values.
  func instantiated(from start: CQLParser, _ context: StatementContext) throws(EngineError) -> Plan
  {
    var parser = start
    switch plan {
    case .select(var plan):
      for placeholder in placeholders {
        try Self.bind(try parser.term(at: placeholder.token), placeholder.target, &plan, context)
      }
      plan.filter = try plan.restrictions.filter()
      return .select(plan)
    case .modification(var plan):
      plan.context = context
      for placeholder in placeholders {
        try Self.bind(try parser.term(at: placeholder.token), placeholder.target, &plan)
      }
      return .modification(plan)
    }
  }

  private static func bind(
    _ term: Term, _ target: PlaceholderTarget, _ plan: inout SelectPlan, _ context: StatementContext
  ) throws(EngineError) {
    if case .restriction(let slot, let comparison) = target {
      try plan.restrictions.bind(term, for: slot, comparison, context)
    } else {
      plan.limit = try SelectPlan.limit(term, context)
    }
  }

  private static func bind(
    _ term: Term, _ target: PlaceholderTarget, _ plan: inout ModificationPlan
  )
    throws(EngineError)
  {
    switch target {
    case .change(let index, let column, let make):
      plan.changes[index] = try AssignmentReader(table: plan.table, context: plan.context)
        .change(Assignment(column: column, change: make(term)))
    case .restriction(let slot, let comparison):
      try plan.restrictions.bind(term, for: slot, comparison, plan.context)
    case .timeToLive: plan.attributes.timeToLive = term
    case .timestamp: plan.attributes.timestamp = term
    case .limit: preconditionFailure("only a SELECT has a limit")
    }
  }
}

extension UpdateStatement.Assignment.Change {
  /// The change's term, and a function that rebuilds the change from another term; nil if it sets
  /// an element or a field.
  fileprivate var parts: (Term, (Term) -> Self)? {
    switch self {
    case .set(let term): (term, Self.set)
    case .add(let term): (term, Self.add)
    case .subtract(let term): (term, Self.subtract)
    case .prepend(let term): (term, Self.prepend)
    case .setElement, .setField: nil
    }
  }
}

extension CQLParser {
  fileprivate mutating func term(at token: Int) throws(EngineError) -> Term {
    position = token
    return try term()
  }

  /// Whether a token range contains a constant or a bind marker. A named marker starts with a
  /// colon.
  fileprivate func hasValue(in range: Range<Int>) -> Bool {
    tokens[range].contains {
      $0.isValue || $0.kind == .symbol && text[$0.start] == UInt8(ascii: ":")
    }
  }
}
