import EngineAPI

/// SHOW INDEXES and SHOW CONSTRAINTS. An ID is the position in creation order, so it changes when
/// an earlier entry is dropped.
extension Listing {
  private static func entity(_ isRelationship: Bool) -> GraphValue {
    .text(isRelationship ? "RELATIONSHIP" : "NODE")
  }

  private typealias Index = (id: Int, index: IndexDefinition, owner: ConstraintDefinition?)

  static let indexes = Listing(
    "SHOW INDEXES", singular: "INDEX", .filter,
    filters: ["RANGE", "TEXT", "POINT", "FULLTEXT", "VECTOR", "LOOKUP"],
    columns: [
      Column<Index>("id") { .count($0.id) },
      Column("name") { .text($0.index.name) },
      Column("state") { _ in .text("ONLINE") },
      Column("populationPercent") { _ in .float(100) },
      Column("type") { .text($0.index.kind.rawValue.uppercased()) },
      Column("entityType") { entity($0.index.isForRelationships) },
      Column("labelsOrTypes") { .texts($0.index.labels) },
      Column("properties") { .texts($0.index.keys) },
      Column("indexProvider") { .text($0.index.provider) },
      Column("owningConstraint") { $0.index.constraint.map { .text($0) } ?? .null },
      Column("lastRead") { _ in .null },
      Column("readCount") { _ in .null },
      Column("trackedSince", isDefault: false) { _ in .null },
      Column("options", isDefault: false) { $0.index.shownOptions },
      Column("failureMessage", isDefault: false) { _ in .text("") },
      Column("createStatement", isDefault: false) {
        .text($0.owner?.createStatement ?? $0.index.createStatement)
      },
    ]
  ) { (filter, context) throws(EngineError) in
    let (schema, kind) = (context.schema, ValueText.plain(filter).lowercased())
    return schema.indexes.enumerated().filter { kind.isEmpty || $1.kind.rawValue == kind }
      .sorted { $0.element.name < $1.element.name }
      .map { offset, index in
        (offset + 1, index, schema.constraints.first { $0.name.isSameName(as: index.constraint) })
      }
  }

  private typealias Constraint = (id: Int, rule: ConstraintDefinition, index: IndexDefinition?)

  /// The words that select constraints of a kind.
  private static func words(for kind: ConstraintDefinition.Kind) -> [String] {
    switch kind {
    case .isUnique: ["UNIQUE", "UNIQUENESS"]
    case .exists: ["EXIST", "EXISTENCE", "PROPERTY EXIST", "PROPERTY EXISTENCE"]
    case .isKey: ["KEY"]
    case .hasType: ["PROPERTY TYPE"]
    }
  }

  private static func filters(for kind: ConstraintDefinition.Kind, isLink: Bool) -> [String] {
    (isLink ? ["", "REL ", "RELATIONSHIP "] : ["", "NODE "]).flatMap { entity in
      words(for: kind).map { entity + $0 }
    }
  }

  static let constraints = Listing(
    "SHOW CONSTRAINTS", .filter,
    filters: [ConstraintDefinition.Kind.isUnique, .exists, .isKey, .hasType("")].flatMap {
      filters(for: $0, isLink: false) + filters(for: $0, isLink: true)
    },
    columns: [
      Column<Constraint>("id") { .count($0.id) },
      Column("name") { .text($0.rule.name) },
      Column("type") { .text($0.rule.typeName) },
      Column("entityType") { entity($0.rule.isForRelationships) },
      Column("labelsOrTypes") { .texts([$0.rule.label]) },
      Column("properties") { .texts($0.rule.keys) },
      Column("ownedIndex") { $0.index.map { .text($0.name) } ?? .null },
      Column("propertyType") {
        if case .hasType(let type) = $0.rule.kind { .text(type) } else { .null }
      },
      Column("options", isDefault: false) { $0.index?.shownOptions ?? .null },
      Column("createStatement", isDefault: false) { .text($0.rule.createStatement) },
    ]
  ) { (filter, context) throws(EngineError) in
    let (schema, words) = (context.schema, ValueText.plain(filter))
    return schema.constraints.enumerated()
      .filter {
        words.isEmpty || filters(for: $1.kind, isLink: $1.isForRelationships).contains(words)
      }
      .sorted { $0.element.name < $1.element.name }
      .map { offset, rule in
        (
          schema.indexes.count + offset + 1, rule,
          schema.indexes.first { rule.name.isSameName(as: $0.constraint) }
        )
      }
  }
}

extension QueryContext {
  fileprivate var schema: Schema { session?.schema ?? Schema(store) }
}
