/// Consecutive MATCH clauses are planned as one pattern, so that the plan can start in any of them.
///
///     MATCH (s)-->(b) MATCH (b)-->(p:Part {code: 7})      starts at the index on Part(code)
///
/// A relationship may still match once in each clause; see ``RelationshipPattern/clauseNumber``.
///
/// **Source:** Neo4j plans the MATCH clauses between two projections as one query graph.
/// **Differs:** clauses with hints, path selectors, quantified paths or subqueries stay apart.
extension Match {
  /// The planner compares all start nodes only up to this number.
  private static var nodeCountMax: Int { MatchPlanner.comparedNodeCountMax }

  /// Merges the next clause into this one.
  /// - Parameter scope: the variables of the clauses before this one.
  /// - Returns: nil if they must stay apart. `filter` is a clause without patterns for the next
  ///   one's conditions that may fail, which must not see the rows that this clause rejects.
  func merged(with next: Match, in scope: Scope) -> (match: Match, filter: Match?)? {
    guard isMergeable, next.isMergeable, nodeCount + next.nodeCount <= Self.nodeCountMax else {
      return nil
    }
    // A name must keep its meaning: undefined if only the next clause defines it, and bound if it
    // is an earlier relationship.
    let (names, nextNames) = (declaredNames, next.declaredNames)
    let outer = predicates.flatMap(\.freeVariables).filter { !names.contains($0) }
    guard outer.allSatisfy({ scope[$0] != nil }), nextNames.isDisjoint(with: namesOtherThanNodes),
      names.isDisjoint(with: next.namesOtherThanNodes)
    else { return nil }
    let conditions = next.condition?.conjuncts ?? []
    let late = conditions.filter(\.mayFail)
    // A late condition could not use an index.
    guard !next.inlinePredicates.contains(where: \.mayFail), !late.contains(where: \.maySeek) else {
      return nil
    }
    let number = (patterns.flatMap(\.hops).map(\.link.clauseNumber).max() ?? 0) + 1
    var merged = self
    for var pattern in next.patterns {
      for index in pattern.hops.indices { pattern.hops[index].link.clauseNumber = number }
      merged.patterns.append(pattern)
    }
    merged.condition = Self.all([condition].compactMap { $0 } + conditions.filter { !$0.mayFail })
    let filter = Match(isOptional: false, patterns: [], condition: Self.all(late), span: next.span)
    return (merged, late.isEmpty ? nil : filter)
  }

  private static func all(_ conditions: [Expression]) -> Expression? {
    conditions.dropFirst().reduce(conditions.first) { all, next in
      all.map { Expression(.binary(.and, $0, next), at: $0.span) }
    }
  }

  private var isMergeable: Bool {
    !isOptional && hints.isEmpty && !patterns.isEmpty
      && patterns.allSatisfy { $0.selector == .all && $0.hops.allSatisfy { $0.link.group == nil } }
      && predicates.allSatisfy(\.isRepeatable)
  }

  private var nodeCount: Int { patterns.reduce(0) { $0 + 1 + $1.hops.count } }

  private var declaredNames: Set<String> {
    Set(patterns.flatMap(\.elementVariables) + patterns.compactMap(\.variable))
  }

  private var namesOtherThanNodes: [String] {
    patterns.flatMap(\.hops).compactMap(\.link.variable) + patterns.compactMap(\.variable)
  }

  private var predicates: [Expression] { inlinePredicates + [condition].compactMap { $0 } }

  /// The property maps and conditions inside the patterns.
  private var inlinePredicates: [Expression] {
    var found: [Expression?] = []
    for pattern in patterns {
      found += [pattern.condition, pattern.start.properties, pattern.start.condition]
      for hop in pattern.hops {
        found += [hop.link.properties, hop.link.condition, hop.node.properties, hop.node.condition]
      }
    }
    return found.compactMap { $0 }
  }
}

extension Expression {
  /// Whether a condition or a property map could raise an error for some rows only.
  fileprivate var mayFail: Bool {
    switch kind {
    case .not(let operand): operand.mayFail
    case .binary(.and, _, _), .binary(.or, _, _), .binary(.xor, _, _):
      parts.contains(where: \.mayFail)
    case .binary(.isIn, let value, let list):
      if case .list = list.kind {
        !([value] + list.parts).allSatisfy(\.isPlainValue)
      } else {
        !value.isPlainValue || !list.freeVariables.isEmpty
      }
    case .comparison, .isNull, .hasLabels, .map, .binary(.startsWith, _, _),
      .binary(.endsWith, _, _),
      .binary(.contains, _, _):
      !parts.allSatisfy(\.isPlainValue)
    default: true
    }
  }

  /// A constant, a variable, or its property or ID.
  private var isPlainValue: Bool {
    if case .variable = kind { return true }
    return isKey || freeVariables.isEmpty
  }

  private var isKey: Bool {
    guard case .function(let name, let arguments, _) = kind else { return variableProperty != nil }
    guard case .variable? = arguments.first?.kind else { return false }
    return ["id", "elementid"].contains(name.lowercased())
  }

  /// Whether a condition compares a property or an ID with something.
  fileprivate var maySeek: Bool {
    if case .binary(.or, _, _) = kind { return parts.allSatisfy(\.maySeek) }
    switch kind {
    case .comparison, .binary(.isIn, _, _), .binary(.startsWith, _, _):
      return parts.contains(where: \.isKey)
    default: return false
    }
  }
}
