import SQLSyntax

/// The information_schema constraint views. The standard treats NOT NULL as a check constraint and
/// has no exclusion constraints.
extension InformationSchema {
  static let constraintViews: [SystemTable] = [
    view(
      12_103, "table_constraints",
      """
      constraint_*, table_*, constraint_type varchar, is_deferrable varchar, \
      initially_deferred varchar, enforced varchar=YES, nulls_distinct varchar
      """
    ) { reader in
      reader.tables.filter { reader.sees($0, countsSelect: false) }.flatMap(reader.constraintRows)
    },
    view(
      12_104, "key_column_usage",
      """
      constraint_*, table_*, column_name, ordinal_position int4, position_in_unique_constraint int4
      """
    ) { reader in reader.constraints.flatMap(reader.keyRows) },
    view(
      12_105, "referential_constraints",
      """
      constraint_*, unique_constraint_*, match_option varchar, update_rule varchar, \
      delete_rule varchar
      """
    ) { reader in reader.constraints.compactMap(reader.referenceRow) },
    view(12_106, "check_constraints", "constraint_*, check_clause varchar") { reader in
      reader.checks.map { $0.name + [reader.clause(ofCheck: $0.id)] }
        + reader.tables.filter { reader.owns($0.id) }.flatMap { table in
          reader.notNullChecks(of: table).map { $0.name + [.text("\($0.column) IS NOT NULL")] }
        }
    },
    view(12_114, "check_constraint_routine_usage", "constraint_*, specific_*") { reader in
      reader.allChecks.flatMap { check in
        reader.ownedRoutines(among: check.condition.namedObjects()).map {
          check.name + reader.specificName(of: $0)
        }
      }
    },
    view(12_115, "constraint_column_usage", "table_*, column_name, constraint_*") { reader in
      reader.constraints.flatMap { table, constraint -> [[SQLValue]] in
        guard let used = reader.use(by: constraint, of: table) else { return [] }
        return used.columns.map {
          joinedRow(
            reader.name(of: used.table), [.text(used.table.columns[$0].name)],
            reader.name(constraint.name, in: table.schema))
        }
      }
    },
    view(12_116, "constraint_table_usage", "table_*, constraint_*") { reader in
      reader.constraints.compactMap { table, constraint in
        if case .check = constraint.kind { return nil }
        return reader.use(by: constraint, of: table).map {
          reader.name(of: $0.table) + reader.name(constraint.name, in: table.schema)
        }
      }
    },
    view(
      12_117, "domain_constraints",
      "constraint_*, domain_*, is_deferrable varchar=NO, initially_deferred varchar=NO"
    ) { reader in
      reader.objects.domainChecks.filter { reader.sees($0.type.id, by: [.usage]) }.map {
        reader.name($0.check.name, in: $0.type.schema) + reader.name(of: $0.type)
      }
    },
  ]
}

extension InformationReader {
  /// A CHECK constraint of a table or a domain.
  fileprivate struct Check {
    var id: ObjectID
    var holder: ObjectID
    var name: [SQLValue]
    var condition: BoundExpression
  }

  fileprivate var constraints: [(Relation, Constraint)] {
    tables.flatMap { table in table.constraints.map { (table, $0) } }
  }

  fileprivate var allChecks: [Check] {
    let ofTables = constraints.compactMap { table, constraint -> Check? in
      guard case .check(_, let bound) = constraint.kind else { return nil }
      return Check(
        id: constraint.id, holder: table.id, name: name(constraint.name, in: table.schema),
        condition: bound)
    }
    return ofTables
      + objects.domainChecks.map { type, position, check in
        Check(
          id: CatalogReader.checkID(type, position), holder: type.id,
          name: name(check.name, in: type.schema), condition: check.bound)
      }
  }

  /// The check constraints that the current role owns. An inherited check is listed once.
  fileprivate var checks: [Check] {
    var seen: Set<String> = []
    return allChecks.filter { check in
      owns(check.holder) && seen.insert("\(check.name) \(clause(ofCheck: check.id))").inserted
    }
  }

  fileprivate func clause(ofCheck id: ObjectID) -> SQLValue {
    var context = session.evaluation
    guard
      case .text(let text)? = try? session.access.evaluate(
        .constraintDefinition(id, .catalog), &context)
    else { return .null }
    return .text(Array(text.dropFirst("CHECK ".utf8.count)))
  }

  fileprivate func notNullChecks(of table: Relation) -> [(name: [SQLValue], column: String)] {
    table.liveColumns.filter(\.column.isNotNull).map { index, column in
      let numbers = [table.schema, table.id].map { "\(session.oids.oid(of: $0))_" }.joined()
      return (name("\(numbers)\(index + 1)_not_null", in: table.schema), column.name)
    }
  }

  fileprivate func constraintRows(_ table: Relation) -> [[SQLValue]] {
    let declared = table.constraints.compactMap { constraint -> [SQLValue]? in
      if case .exclude = constraint.kind { return nil }
      var nullsDistinct = SQLValue.null
      if case .unique(let index) = constraint.kind {
        nullsDistinct = CatalogReader.yesNo(catalog.index(index)?.isNullsDistinct == true)
      }
      return joinedRow(
        name(constraint.name, in: table.schema), name(of: table),
        [
          .text(constraint.sqlName), CatalogReader.yesNo(constraint.isDeferrable),
          CatalogReader.yesNo(constraint.isInitiallyDeferred), nullsDistinct,
        ])
    }
    return declared
      + notNullChecks(of: table).map {
        joinedRow(
          $0.name, name(of: table), [.text("CHECK"), CatalogReader.no, CatalogReader.no, .null])
      }
  }

  fileprivate func keyRows(_ table: Relation, _ constraint: Constraint) -> [[SQLValue]] {
    var positions: [Int?] = constraint.columns.map { _ in nil }
    switch constraint.kind {
    case .check, .exclude: return []
    case .primaryKey, .unique: break
    case .foreignKey(let key):
      let keys = catalog.index(key.targetIndex)?.attributes ?? []
      positions = key.targetColumns.map { keys.firstIndex(of: $0).map { $0 + 1 } }
    }
    return constraint.columns.enumerated().filter { sees(column: $0.element, of: table) }.map {
      joinedRow(
        name(constraint.name, in: table.schema), name(of: table),
        [
          .text(table.columns[$0.element].name), .int($0.offset + 1),
          TypeMeasures.value(positions[$0.offset]),
        ])
    }
  }

  fileprivate func referenceRow(_ table: Relation, _ constraint: Constraint) -> [SQLValue]? {
    guard case .foreignKey(let key) = constraint.kind, sees(table, countsSelect: false),
      let target = catalog.relation(key.target)
    else { return nil }
    let unique = target.constraints.first { $0.index == key.targetIndex }
    return joinedRow(
      name(constraint.name, in: table.schema),
      unique.map { name($0.name, in: target.schema) } ?? Self.noName,
      [
        .text(key.isFull ? "FULL" : "NONE"), .text(key.onUpdate.keywords),
        .text(key.onDelete.keywords),
      ])
  }

  /// The columns that a constraint uses, if the role owns their table. For a foreign key, these are
  /// the referenced columns.
  fileprivate func use(by constraint: Constraint, of table: Relation)
    -> (table: Relation, columns: [Int])?
  {
    switch constraint.kind {
    case .exclude: nil
    case .check, .primaryKey, .unique: owns(table.id) ? (table, constraint.columns) : nil
    case .foreignKey(let key):
      owns(key.target) ? catalog.relation(key.target).map { ($0, key.targetColumns) } : nil
    }
  }
}

extension Constraint {
  /// The constraint type as written in SQL.
  var sqlName: String {
    switch kind {
    case .check: "CHECK"
    case .primaryKey: "PRIMARY KEY"
    case .unique: "UNIQUE"
    case .foreignKey: "FOREIGN KEY"
    case .exclude: "EXCLUDE"
    }
  }
}
