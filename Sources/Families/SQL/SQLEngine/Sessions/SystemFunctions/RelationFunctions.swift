import EngineAPI
import SQLSyntax

/// Functions that report a relation's size, partitions, and updatability.
///
/// **Source:** PostgreSQL 15, manual, "System Administration Functions".
enum RelationFunctions {
  static let functions: [FunctionDefinition] = sizes + partitions + updatability + properties

  private static func size(
    _ name: String, _ measure: @escaping @Sendable (RelationSizes, ObjectID) -> Int?
  ) -> FunctionDefinition {
    sessionFunction("\(name)(regclass) int8", .volatile) { a, session in
      measure(RelationSizes(session: session), a[0].objectID).map { .int($0) }
    }
  }

  private static let sizes: [FunctionDefinition] = [
    size("pg_relation_size") { $0.size(of: $1) }, size("pg_table_size") { $0.tableSize(of: $1) },
    size("pg_indexes_size") { $0.indexesSize(of: $1) },
    size("pg_total_relation_size") { $0.totalSize(of: $1) },
    sessionFunction("pg_relation_size(regclass, text) int8", .volatile) {
      a, session throws(EngineError) in
      guard let fork = RelationSizes.Fork(rawValue: a[1].string) else {
        throw .sql(
          .invalidParameterValue, "invalid fork name",
          hint: "Valid fork names are \"main\", \"fsm\", \"vm\", and \"init\".")
      }
      return RelationSizes(session: session).size(of: a[0].objectID, fork: fork).map { .int($0) }
    },
  ]

  private static let partitions: [FunctionDefinition] = [
    sessionFunction("pg_get_partition_constraintdef(oid) text") { a, session in
      CatalogReader.optional(
        session.catalog.relation(a[0].objectID).flatMap {
          PartitionConstraint.text(of: $0, session)
        })
    },
    sessionFunction("pg_partition_root(regclass) regclass") { a, session in
      guard var root = session.catalog.relation(a[0].objectID),
        root.isPartition || root.isPartitioned
      else { return nil }
      while root.isPartition, let parent = root.parents.first.flatMap(session.catalog.relation) {
        root = parent
      }
      return CatalogReader.id(root.id)
    },
    systemSetFunction(
      "pg_partition_tree(regclass) setof record",
      outputs: [
        .init(name: "relid", type: .regclass), .init(name: "parentrelid", type: .regclass),
        .init(name: "isleaf", type: .bool), .init(name: "level", type: .int4),
      ], .volatile
    ) { a, session, _ in
      ListProducer(partitionTree(a[0].objectID, session.catalog))
    },
  ]

  /// Lists a partition tree in breadth-first order.
  private static func partitionTree(_ root: ObjectID, _ catalog: Catalog) -> [[SQLValue]] {
    var rows: [[SQLValue]] = []
    var tables = [root].compactMap(catalog.relation).filter { $0.isPartition || $0.isPartitioned }
    var level = 0
    while !tables.isEmpty {
      rows += tables.map { table in
        [
          CatalogReader.id(table.id), table.parents.first.map(CatalogReader.id) ?? .null,
          .bool(!table.isPartitioned), .int(level),
        ]
      }
      tables = tables.flatMap { catalog.children(of: $0.id) }.compactMap(catalog.relation)
      level += 1
    }
    return rows
  }

  private static let updatability: [FunctionDefinition] = [
    sessionFunction("pg_relation_is_updatable(regclass, bool) int4") { a, session in
      let bits: [Trigger.Operation: Int] = [.update: 4, .insert: 8, .delete: 16]
      let kinds = session.catalog.relation(a[0].objectID).map {
        Updatability(of: $0, session.catalog, countsTriggers: a[1].boolean).kinds
      }
      return .int((kinds ?? []).compactMap { bits[$0] }.reduce(0, +))
    },
    sessionFunction("pg_column_is_updatable(regclass, int2, bool) bool") { a, session in
      guard a[1].integer > 0, let relation = session.catalog.relation(a[0].objectID) else {
        return .bool(false)
      }
      return .bool(
        Updatability(of: relation, session.catalog, countsTriggers: a[2].boolean)
          .isUpdatable(column: Int(a[1].integer) - 1))
    },
  ]

  private static let properties: [FunctionDefinition] = [
    sessionFunction("pg_relation_filenode(regclass) oid") { a, session in
      let object = session.catalog.objects[a[0].objectID]
      if case .relation(let relation)? = object, relation.isPartitioned { return nil }
      return object?.storageID.map { CatalogReader.id(session.fileNode(of: $0)) }
    },
    // The rows are in no such file, so there is no path to report.
    sessionFunction("pg_relation_filepath(regclass) text") { _, _ in nil },
    sessionFunction("pg_sequence_last_value(regclass) int8", .volatile) {
      a, session throws(EngineError) in
      guard let relation = session.catalog.relation(a[0].objectID) else { return nil }
      guard relation.kind == .sequence else {
        throw .sql(.wrongObjectType, "\"\(relation.name)\" is not a sequence")
      }
      try session.privileges.require(.select, .usage, on: .relation(relation))
      try session.gateway?.fetchSequence(relation)
      return session.database.visibleState(of: relation).flatMap {
        $0.isCalled ? .int($0.last) : nil
      }
    },
    sessionFunction("row_security_active(oid) bool") { a, session in
      .bool(hasRowSecurity(a[0].objectID, session))
    },
    sessionFunction("row_security_active(text) bool") { a, session throws(EngineError) in
      guard let id = try session.access.relationID(named: a[0].string) else {
        throw .undefinedTable(a[0].string, at: .none)
      }
      return .bool(hasRowSecurity(id, session))
    },
  ]

  static func hasRowSecurity(_ table: ObjectID, _ session: SQLSession) -> Bool {
    let role = session.roles.current
    guard let rules = session.privileges.accessRules(of: table), rules.hasRowSecurity,
      !role.has(.bypassrls), !role.has(.superuser)
    else { return false }
    return rules.isRowSecurityForced || !session.roles.rolesHeld(by: role.id).contains(rules.owner)
  }
}
