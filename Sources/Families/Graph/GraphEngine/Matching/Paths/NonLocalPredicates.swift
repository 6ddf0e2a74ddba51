import EngineAPI

/// A quantified path pattern is matched by itself, one iteration at a time. A predicate in it that
/// uses another variable of the same clause is non-local: that variable may be bound only later.
///
///     (a) ((x)-->(y) WHERE y.v < b.v)+ (b)
///     (a) ((x)-->(y))+ (b) WHERE all(i IN iterations WHERE y[i].v < b.v)
///
/// If the planner binds the variable first, the predicate also prunes each iteration.
extension QueryCompiler {
  /// Moves the non-local predicates of an edge from its pattern to ``PatternGraph/Edge/nonLocal``.
  /// - Parameter names: the variables that the clause introduces.
  func separateNonLocalPredicates(of edge: inout PatternGraph.Edge, _ names: Set<String>)
    throws(EngineError)
  {
    guard let group = edge.pattern.group else { return }
    var (pattern, condition) = (group.pattern, group.condition)
    let others = names.subtracting(pattern.elementVariables)
    var moved: [Expression] = []
    func move(_ condition: inout Expression?) {
      let parts = condition?.conjuncts ?? []
      moved += parts.filter { !$0.freeVariables.isDisjoint(with: others) }
      condition = Expression.conjunction(
        of: parts.filter { $0.freeVariables.isDisjoint(with: others) })
    }
    func move(_ properties: inout Expression?, of variable: inout String?) throws(EngineError) {
      guard let map = properties, !map.freeVariables.isDisjoint(with: others) else { return }
      let name = variable ?? makeHiddenName()
      moved += try propertyConditions(of: map, name)
      (properties, variable) = (nil, name)
    }
    func move(_ node: inout NodePattern) throws(EngineError) {
      move(&node.condition)
      try move(&node.properties, of: &node.variable)
    }
    move(&condition)
    move(&pattern.condition)
    try move(&pattern.start)
    for index in pattern.hops.indices {
      var link = pattern.hops[index].link
      move(&link.condition)
      try move(&link.properties, of: &link.variable)
      pattern.hops[index].link = link
      try move(&pattern.hops[index].node)
    }
    // They may become one chain of ANDs, which is walked recursively.
    guard moved.count <= 1000 else { throw .tooDeep() }
    edge.pattern.group = .path(pattern, where: condition)
    edge.nonLocal = moved
  }

  /// A predicate of one iteration as a predicate on the group variables.
  func forAllIterations(_ predicate: Expression, of edge: PatternGraph.Edge) -> Expression {
    func expression(_ kind: Expression.Kind) -> Expression { Expression(kind, at: predicate.span) }
    func all(_ name: String, in list: Expression.Kind, _ test: Expression) -> Expression {
      expression(.quantified(.all, variable: name, in: expression(list), where: test))
    }
    let (index, used) = (makeHiddenName(), predicate.freeVariables)
    let test = edge.groupVariables.map(\.name).filter(used.contains).reduce(predicate) {
      test, name in
      let element = expression(.index(expression(.variable(name)), expression(.variable(index))))
      return all(name, in: .list([element]), test)
    }
    let length = expression(
      .function("size", [expression(.variable(edge.name))], isDistinct: false))
    let hopCount = expression(.integer(Int64(edge.pattern.group?.pattern.hops.count ?? 1)))
    let count = expression(.binary(.divide, length, hopCount))
    let last = expression(.binary(.subtract, count, expression(.integer(1))))
    return all(
      index, in: .function("range", [expression(.integer(0)), last], isDistinct: false), test)
  }
}

extension PatternGraph {
  /// The variables that are bound when only the given slots of the clause are filled.
  func scope(bound known: Set<Int>) -> Scope {
    scope.keeping { known.contains($0.slot) || !newSlots.contains($0.slot) }
  }
}
