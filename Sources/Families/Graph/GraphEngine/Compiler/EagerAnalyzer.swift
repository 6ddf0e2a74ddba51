/// Statically computes the read and write sets of expressions, patterns and clauses, using the
/// known types of their variables.
struct EagerAnalyzer {
  /// The variables in scope and their types. A variable that is missing here may have any type.
  var scope: Scope
  /// Whether any variable can hold a node or a relationship at this point.
  var mayHoldEntities: Bool
  /// Whether a parameter can hold a node or a relationship, as in a query passed to a procedure.
  var parametersHoldEntities: Bool

  /// The analyzer for a nested construct that binds its own variables or matches entities itself.
  private var nested: EagerAnalyzer {
    EagerAnalyzer(
      scope: Scope(), mayHoldEntities: true, parametersHoldEntities: parametersHoldEntities)
  }

  // MARK: - Expressions

  /// The read set of an expression. Iterative, because a long sum is a deep tree.
  func reads(_ expression: Expression?) -> ReadWriteSet {
    guard let expression else { return .none }
    var touch = ReadWriteSet.none
    var open = [(expression: expression, hasOwnNames: false)]
    while let (next, hasOwnNames) = open.popLast() {
      touch.formUnion((hasOwnNames ? nested : self).shallowReads(next))
      let bindsName =
        switch next.kind {
        case .comprehension, .quantified, .reduce: true
        default: hasOwnNames
        }
      for part in next.parts { open.append((part, bindsName)) }
    }
    return touch
  }

  private func reads(_ expressions: [Expression?]) -> ReadWriteSet {
    expressions.reduce(into: .none) { $0.formUnion(reads($1)) }
  }

  /// The read set of one expression node, excluding its subexpressions.
  private func shallowReads(_ expression: Expression) -> ReadWriteSet {
    switch expression.kind {
    case .pattern(let pattern): return nested.reads(pattern)
    case .patternComprehension(let comprehension):
      return nested.reads(comprehension.pattern)
        .union(nested.reads([comprehension.condition, comprehension.result]))
    case .subquery(_, let query): return nested.footprint(of: query).reads
    case .property(let owner, let name):
      return mayBeEntity(owner) ? ReadWriteSet(keys: .some([name])) : .none
    case .index(let owner, let subscriptIndex):
      guard mayBeEntity(owner) else { return .none }
      switch subscriptIndex.kind {
      case .integer: return .none
      case .text(let name):
        return ReadWriteSet(keys: .some([String(decoding: name, as: UTF8.self)]))
      default: return ReadWriteSet(keys: .all)
      }
    case .hasLabels(_, let labels): return ReadWriteSet(nodes: labels.touched)
    case .mapProjection(_, let fields):
      return ReadWriteSet(
        keys: fields.reduce(into: .none) { names, field in
          switch field {
          case .property(let name): names.formUnion(.some([name]))
          case .allProperties: names = .all
          case .value, .variable: break
          }
        })
    case .function(let name, _, _):
      return GraphFunction.all[name.lowercased()]?.readsGraph == true ? .all : .none
    default: return .none
    }
  }

  private func mayBeEntity(_ expression: Expression) -> Bool {
    switch expression.kind {
    case .variable(let name):
      return mayHoldEntities && (scope[name]?.type.mayBe(.node, .relationship) ?? true)
    case .parameter: return parametersHoldEntities
    case .null, .boolean, .integer, .float, .text, .list, .map, .mapProjection: return false
    default: return mayHoldEntities
    }
  }

  /// The read set of copying all properties from a value.
  private func readsContent(of value: Expression?) -> ReadWriteSet {
    guard let value else { return .none }
    return mayBeEntity(value) ? reads(value).union(ReadWriteSet(keys: .all)) : reads(value)
  }

  // MARK: - Patterns

  /// The read set of matching a pattern.
  private func reads(_ pattern: PathPattern) -> ReadWriteSet {
    var touch = reads(pattern.condition)
    // A node that must have a relationship is found through it, so only isolated node patterns scan
    // all nodes.
    let isAlone = pattern.hops.allSatisfy { $0.link.length?.min == 0 }
    for node in [pattern.start] + pattern.hops.map(\.node) {
      if let labels = node.labels {
        touch.nodes.formUnion(labels.touched)
      } else if isAlone, isNew(node) {
        touch.nodes.formUnion(.all)
      }
      touch.formUnion(comparesProperties(node.properties))
      touch.formUnion(reads(node.condition))
    }
    for link in pattern.hops.map(\.link) {
      touch.formUnion(comparesProperties(link.properties))
      touch.formUnion(reads(link.condition))
      if let group = link.group {
        touch.formUnion(nested.reads(group.pattern))
        touch.formUnion(nested.reads(group.condition))
      } else {
        touch.links.formUnion(link.types?.touched ?? .all)
      }
    }
    return touch
  }

  private func isNew(_ node: NodePattern) -> Bool {
    node.variable.map { scope[$0] == nil } ?? true
  }

  private func comparesProperties(_ map: Expression?) -> ReadWriteSet {
    guard let map else { return .none }
    guard case .map(let items) = map.kind else { return .all }
    return reads(map).union(ReadWriteSet(keys: .some(Set(items.map(\.name)))))
  }

  /// The reads and writes of creating a pattern.
  private func creation(of pattern: PathPattern) -> Footprint {
    var footprint = Footprint()
    for node in [pattern.start] + pattern.hops.map(\.node) {
      footprint.reads.formUnion(readsContent(of: node.properties))
      if isNew(node) { footprint.writes.nodes.formUnion(node.labels?.touched ?? .some([""])) }
    }
    for link in pattern.hops.map(\.link) {
      footprint.reads.formUnion(readsContent(of: link.properties))
      footprint.writes.links.formUnion(link.types?.touched ?? .all)
    }
    return footprint
  }

  // MARK: - Clauses

  func footprint(of query: Query) -> Footprint {
    query.parts.flatMap(\.clauses).reduce(into: Footprint()) { $0.formUnion(footprint(of: $1)) }
  }

  func footprint(of clause: Clause) -> Footprint {
    switch clause {
    case .match(let match):
      return Footprint(
        reads: match.patterns.reduce(into: reads(match.condition)) { $0.formUnion(reads($1)) })
    case .unwind(let list, _, _): return Footprint(reads: reads(list))
    case .project(let projection):
      return Footprint(
        reads: reads(
          projection.items.map(\.expression) + projection.order.map(\.expression)
            + [projection.condition]))
    case .loadCSV(let load): return Footprint(reads: reads(load.address))
    case .create(let patterns):
      return patterns.reduce(into: Footprint()) { $0.formUnion(creation(of: $1)) }
    case .merge(let merge):
      var footprint = creation(of: merge.pattern)
      footprint.reads.formUnion(reads(merge.pattern))
      footprint.formUnion(change(merge.onCreate + merge.onMatch))
      return footprint
    case .set(let items): return change(items)
    case .remove(let items): return change(items.map(\.assignment))
    case .delete: return .all
    case .forEach(let variable, let list, let clauses):
      var inner = self
      inner.scope.remove(variable)
      return clauses.reduce(into: Footprint(reads: reads(list))) {
        $0.formUnion(inner.footprint(of: $1))
      }
    case .call(let call):
      guard let procedure = GraphProcedure.all[call.name], !procedure.isWriting else { return .all }
      let own = reads((call.arguments ?? []) + [call.condition])
      return Footprint(reads: procedure.readsGraph ? .all : own)
    case .subquery(let call): return nested.footprint(of: call.query)
    }
  }

  /// Writes also count as reads, because the order of two writes decides the final value.
  private func change(_ items: [SetItem]) -> Footprint {
    var footprint = Footprint()
    for item in items {
      switch item {
      case .property(let owner, let name, let value):
        footprint.writes.keys.formUnion(.some([name]))
        footprint.reads.formUnion(reads([owner, value]))
      case .dynamicProperty(let owner, let name, let value):
        footprint.writes.keys = .all
        footprint.reads.formUnion(reads([owner, name, value]))
      case .properties(_, let map, let keepsOthers, _):
        if keepsOthers, case .map(let entries) = map.kind {
          footprint.writes.keys.formUnion(.some(Set(entries.map(\.name))))
        } else {
          footprint.writes.keys = .all
        }
        footprint.reads.formUnion(readsContent(of: map))
      case .labels(_, let labels, _):
        footprint.writes.nodes.formUnion(labels.literalNames.map { .some(Set($0)) } ?? .all)
        footprint.reads.formUnion(reads(labels))
      }
    }
    footprint.reads.formUnion(footprint.writes)
    return footprint
  }
}

extension LabelExpression {
  /// The labels or relationship types that affect whether this expression matches.
  fileprivate var touched: NameSet {
    // A negation such as `!A` can match an entity that has none of the listed names.
    required.isEmpty && alternatives == nil ? .all : .some(Set(names))
  }
}
