import EngineAPI
import SQLSyntax

/// The objects and columns that a stored definition references. Empty if an earlier release stored
/// it.
struct DefinitionDependencies {
  var objects: Set<ObjectID> = []
  var columns: Set<ColumnAddress> = []

  var isEmpty: Bool { objects.isEmpty && columns.isEmpty }

  var sortedColumns: [ColumnAddress] {
    columns.sorted { ($0.relation, $0.attribute) < ($1.relation, $1.attribute) }
  }

  var parts: [CatalogPart] {
    objects.sorted().map(CatalogPart.object)
      + sortedColumns.map { .column($0.relation, $0.attribute) }
  }
}
