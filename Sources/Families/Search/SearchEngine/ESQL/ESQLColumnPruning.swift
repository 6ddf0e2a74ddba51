/// Determines which source columns a query uses, so that the others need not be read.
enum ESQLColumnPruning {
  /// - Returns: nil if the query needs all columns.
  static func columns(of commands: ArraySlice<ESQLCommand>) -> Set<String>? {
    var names: Set<String> = []
    for command in commands {
      switch command {
      case .filter(let node), .dissect(let node, _), .grok(let node, _): add(node, to: &names)
      case .evaluate(let definitions): for definition in definitions { add(definition, to: &names) }
      case .sort(let orders): for order in orders { add(order.node, to: &names) }
      case .rename(let renames): names.formUnion(renames.map(\.old))
      case .expand(let name, _): names.insert(name)
      case .drop(let patterns):
        // A wildcard pattern needs all columns, because it must match the ones that it drops.
        if patterns.contains(where: { $0.pattern.contains("*") }) { return nil }
        names.formUnion(patterns.map(\.pattern))
      case .select(let shown): return names.union(shown)
      case .keep(let patterns):
        names.formUnion(patterns.map(\.pattern))
        return patterns.contains { $0.pattern.contains("*") } ? nil : names
      case .aggregate(let aggregates, let keys):
        for definition in aggregates + keys { add(definition, to: &names) }
        return names
      default: break
      }
    }
    return nil
  }

  private static func add(_ definition: ESQLCommand.Definition, to names: inout Set<String>) {
    add(definition.node, to: &names)
    if let condition = definition.condition { add(condition, to: &names) }
  }

  private static func add(_ node: ESQLNode, to names: inout Set<String>) {
    switch node.kind {
    case .column(let name): names.insert(name)
    case .call(_, let arguments): for argument in arguments { add(argument, to: &names) }
    default: break
    }
  }
}
