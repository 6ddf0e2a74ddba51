import EngineAPI

/// Compiles MERGE, which matches a pattern or creates it if there is no match.
extension QueryCompiler {
  func merge(_ merge: Merge, in scope: Scope) throws(EngineError) -> ([Stage], Scope) {
    let pattern = merge.pattern
    try checkMerged(pattern, in: scope)
    let (start, input) = (plan.count, estimatedRows)
    let (found, matchScope, newSlots) = try match([pattern], where: nil, in: scope)
    // When MERGE creates an undirected relationship, it points from left to right.
    var directed = pattern
    for index in directed.hops.indices where directed.hops[index].link.direction == .either {
      directed.hops[index].link.direction = .right
    }
    let (create, createScope) = try create([directed], in: scope)
    // A property may refer to an earlier node of the pattern, which may not exist yet.
    let created = Set(pattern.elementVariables + [pattern.variable].compactMap { $0 })
      .filter { scope[$0] == nil }
    let copies = created.compactMap { name -> (from: Int, to: Int)? in
      guard let source = createScope[name], let target = matchScope[name] else { return nil }
      return (source.slot, target.slot)
    }
    let onMatch = try set(merge.onMatch, in: matchScope)
    let onCreate = try set(merge.onCreate, in: matchScope)
    let checkBefore = try nullCheck(of: pattern, in: scope) { $0.isDisjoint(with: created) }
    let checkAfter = try nullCheck(of: pattern, in: createScope) { !$0.isDisjoint(with: created) }
    addLine("Merge", "", max(input, estimatedRows))
    let last = plan.count - 1
    branches.append(
      PlanBranch(lines: start..<last + 1, operatorLine: last, subplans: [start..<last]))
    let stage: Stage = { next in
      Flow(
        push: { (frame) throws(EngineError) in
          try checkBefore(frame)
          // Collect all matches before making any change.
          var rows = RowStore(slots: newSlots)
          let flow = Flow.through(
            found,
            to: Flow(
              push: { (frame) throws(EngineError) in
                try rows.append(frame)
                return true
              }, finish: { (_) throws(EngineError) in }))
          _ = try flow.push(frame)
          if rows.count == 0 {
            try create(frame)
            try checkAfter(frame)
            for copy in copies { frame.slots[copy.to] = frame.slots[copy.from] }
            try onCreate(frame)
            return try next.push(frame)
          }
          for row in 0..<rows.count {
            rows.load(row, into: frame)
            frame.warnOfConcurrentMerge(of: pattern, into: newSlots)
            try onMatch(frame)
            guard try next.push(frame) else { return false }
          }
          return true
        }, finish: next.finish)
    }
    return (metered([stage]), matchScope)
  }

  private func checkMerged(_ pattern: PathPattern, in scope: Scope) throws(EngineError) {
    for node in [pattern.start] + pattern.hops.map(\.node) {
      guard let name = node.variable, scope[name] != nil else { continue }
      guard !pattern.hops.isEmpty, node.labels == nil, node.properties == nil else {
        throw .syntax("Variable `\(name)` already declared", at: node.span)
      }
    }
    for link in pattern.hops.map(\.link) {
      if let name = link.variable, scope[name] != nil {
        throw .syntax("Variable `\(name)` already declared", at: link.span)
      }
      guard link.length == nil, link.types?.alternatives?.count == 1 else {
        throw .syntax("Exactly one relationship type must be specified for MERGE", at: link.span)
      }
    }
  }

  /// Rejects null and NaN values: they never match, so the pattern would be created every time.
  /// - Parameter isChecked: selects values by the variables that they use.
  private func nullCheck(
    of pattern: PathPattern, in scope: Scope, isChecked: (Set<String>) -> Bool
  ) throws(EngineError) -> Change {
    var values: [(name: String, evaluate: Evaluator)] = []
    let maps =
      [pattern.start.properties]
      + pattern.hops.flatMap { [$0.link.properties, $0.node.properties] }
    for map in maps.compactMap({ $0 }) {
      guard case .map(let items) = map.kind else {
        throw .syntax("Parameter maps cannot be used in MERGE patterns", at: map.span)
      }
      for item in items where isChecked(item.value.freeVariables) {
        values.append((item.name, try compile(item.value, in: scope).evaluate))
      }
    }
    return { (frame) throws(EngineError) in
      for value in values {
        let found = try value.evaluate(frame)
        guard found.isNull || Arithmetic.number(found)?.isNaN == true else { continue }
        let kind = found.isNull ? "null" : "NaN"
        throw EngineError(
          "SemanticError", .usage,
          "Cannot merge the pattern because of \(kind) property value for '\(value.name)'")
      }
    }
  }
}
