import SQLSyntax

/// Which of INSERT, UPDATE and DELETE a relation accepts, determined without locking it.
///
/// **Source:** PostgreSQL 15, manual, "CREATE VIEW", "Updatable Views".
struct Updatability {
  typealias Kinds = Set<Trigger.Operation>

  private static let all: Kinds = [.insert, .update, .delete]

  /// The operations allowed on any column: all for a table, or those handled by rules and triggers.
  private var direct: Kinds = []
  /// The operations that an automatically updatable view passes to its base relation.
  private var passed: Kinds = []
  /// The operations passed to the base relation, for each view column.
  private var passedByColumn: [Kinds] = []

  var kinds: Kinds { direct.union(passed) }

  func isUpdatable(column: Int) -> Bool {
    kinds(ofColumn: column).isSuperset(of: [.update, .delete])
  }

  private func kinds(ofColumn column: Int) -> Kinds {
    direct.union(passedByColumn.indices.contains(column) ? passedByColumn[column] : [])
  }

  init(of relation: Relation, _ catalog: Catalog, countsTriggers: Bool = false) {
    var levels: [(view: Relation, core: SelectCore, reference: TableReference)] = []
    var current = relation
    // CREATE OR REPLACE VIEW can make a cycle.
    while current.kind == .view, !levels.contains(where: { $0.view.id == current.id }),
      let level = try? WriteTarget.Level(of: current, .update, catalog),
      let id = current.view?.names.relations[NameTable.key(level.reference.name)],
      let below = catalog.relation(id)
    {
      levels.append((current, level.core, level.reference))
      current = below
    }
    direct = Self.directKinds(of: current, countsTriggers)
    for (view, core, reference) in levels.reversed() {
      let columns = Self.attributes(of: core, over: reference, view).map { attribute in
        attribute.map(kinds(ofColumn:)) ?? []
      }
      passed = columns.reduce(kinds.intersection([.delete])) { $0.union($1) }
      passedByColumn = columns
      direct = Self.directKinds(of: view, countsTriggers)
    }
  }

  private static func directKinds(of relation: Relation, _ countsTriggers: Bool) -> Kinds {
    if ["r", "p"].contains(relation.kindLetter) { return all }
    return insteadKinds(of: relation, areRules: true)
      .union(countsTriggers ? insteadKinds(of: relation, areRules: false) : [])
  }

  /// The operations handled by a view's unconditional INSTEAD rules or INSTEAD OF triggers.
  static func insteadKinds(of view: Relation, areRules: Bool) -> Kinds {
    let triggers = view.triggers.filter {
      $0.timing == .insteadOf && $0.condition == nil && ($0.rule != nil) == areRules
    }
    return Set(triggers.flatMap(\.operations))
  }

  /// The base relation's attribute for each view column; nil for a computed column.
  private static func attributes(
    of core: SelectCore, over reference: TableReference, _ view: Relation
  ) -> [Int?] {
    guard let names = view.view?.names, let id = names.relations[NameTable.key(reference.name)]
    else { return [] }
    var columns = names.columns[id] ?? []
    for (index, alias) in zip(columns.indices, reference.alias?.columns ?? []) {
      columns[index].name = alias.text
    }
    return core.items.flatMap { item -> [Int?] in
      switch item.expression.kind {
      case .star: columns.map(\.attribute)
      case .column(let column): [columns.first { $0.name == column.column.text }?.attribute]
      default: [nil]
      }
    }
  }
}
