import EngineAPI
import SQLSyntax

extension PlanningContext {
  /// The indexes from which a query gets the same rows as from the table.
  func searchableIndexes(of table: Relation) -> [IndexDefinition] {
    table.indexes.compactMap(catalog.index).filter { isValid($0) && isImmutable($0) }
  }

  func isValid(_ index: IndexDefinition) -> Bool { database.state(of: index) == .valid }

  /// Whether a row's entry is independent of the time and of settings such as the time zone.
  func isImmutable(_ index: IndexDefinition) -> Bool {
    index.predicate == nil && index.keys.allSatisfy { $0.attribute != nil }
      || !index.expressions.contains(where: InlinedVolatility(session: self).isMutable)
  }
}
