/// The information_schema views of dependencies between objects. A row is visible to the owner of
/// the referenced object.
extension InformationSchema {
  static let usageViews: [SystemTable] = [
    view(12_150, "column_column_usage", "table_*, column_name, dependent_column") { reader in
      reader.ownedColumns.filter(\.column.isGenerated).flatMap { table, column in
        (column.defaultValue?.bound.columns ?? []).sorted().map {
          reader.name(of: table) + [.text(table.columns[$0].name), .text(column.name)]
        }
      }
    },
    view(12_151, "column_domain_usage", "domain_*, table_*, column_name") { reader in
      reader.columns.compactMap { table, column in
        guard let type = reader.session.access.userType(column.type.id), type.info.isDomain,
          reader.owns(type.id)
        else { return nil }
        return joinedRow(reader.name(of: type), reader.name(of: table), [.text(column.name)])
      }
    },
    view(12_152, "column_udt_usage", "udt_*, table_*, column_name") { reader in
      reader.columns.compactMap { table, column in
        let type = reader.underlying(column.type).id
        guard reader.owns(type.rawValue) else { return nil }
        return joinedRow(reader.name(of: type), reader.name(of: table), [.text(column.name)])
      }
    },
    view(12_153, "domain_udt_usage", "udt_*, domain_*") { reader in
      reader.domains.filter { reader.owns($0.base.id.rawValue) }.map {
        reader.name(of: $0.base.id) + reader.name(of: $0.type)
      }
    },
    view(12_154, "view_table_usage", "view_*, table_*") { reader in
      reader.views.flatMap { view, query in
        reader.ownedRelations(among: query.dependencies, [.table, .view]).map {
          reader.name(of: view) + reader.name(of: $0)
        }
      }
    },
    view(12_155, "view_column_usage", "view_*, table_*, column_name") { reader in
      reader.views.flatMap { view, query in
        reader.ownedColumnNames(query.columns).map { reader.name(of: view) + $0 }
      }
    },
    view(12_156, "view_routine_usage", "table_*, specific_*") { reader in
      reader.views.flatMap { view, query in
        reader.ownedRoutines(among: query.dependencies).map {
          reader.name(of: view) + reader.specificName(of: $0)
        }
      }
    },
    view(12_157, "routine_routine_usage", "specific_*, routine_*") { reader in
      reader.objects.routines.filter { reader.owns($0.id) }.flatMap { routine in
        reader.ownedRoutines(among: routine.referencedObjects).filter { $0.kind != .aggregate }.map
        {
          reader.specificName(of: routine) + reader.specificName(of: $0)
        }
      }
    },
    view(12_158, "routine_table_usage", "specific_*, routine_*, table_*") {
      $0.routineUsage(of: [.table, .view])
    },
    view(12_159, "routine_sequence_usage", "specific_*, routine_*, sequence_*") {
      $0.routineUsage(of: [.sequence])
    },
    view(12_160, "routine_column_usage", "specific_*, routine_*, table_*, column_name") { reader in
      reader.objects.routines.flatMap { routine in
        reader.ownedColumnNames(reader.columns(readBy: routine)).map {
          joinedRow(reader.specificName(of: routine), reader.name(of: routine), $0)
        }
      }
    },
  ]
}

extension InformationReader {
  fileprivate var columns: [(table: Relation, column: RelationColumn)] {
    tables.flatMap { table in table.liveColumns.map { (table, $0.column) } }
  }

  fileprivate var ownedColumns: [(table: Relation, column: RelationColumn)] {
    columns.filter { owns($0.table.id) }
  }

  fileprivate var views: [(Relation, Relation.View)] {
    tables.compactMap { table in table.view.map { (table, $0) } }
  }

  fileprivate func ownedRelations(among ids: some Sequence<ObjectID>, _ kinds: [Relation.Kind])
    -> [Relation]
  {
    ids.sorted().compactMap(catalog.relation).filter { kinds.contains($0.kind) && owns($0.id) }
  }

  /// The values of `table_*` and `column_name`.
  fileprivate func ownedColumnNames(_ columns: Set<ColumnAddress>) -> [[SQLValue]] {
    ownedRelations(among: Set(columns.map(\.relation)), [.table, .view]).flatMap { table in
      table.liveColumns.filter {
        columns.contains(ColumnAddress(relation: table.id, attribute: $0.index))
      }.map { name(of: table) + [.text($0.column.name)] }
    }
  }

  fileprivate func routineUsage(of kinds: [Relation.Kind]) -> [[SQLValue]] {
    objects.routines.flatMap { routine in
      ownedRelations(among: routine.referencedObjects, kinds).map {
        joinedRow(specificName(of: routine), name(of: routine), name(of: $0))
      }
    }
  }

  /// Only a body that is written as SQL, rather than as a string, has dependencies.
  fileprivate func columns(readBy routine: Routine) -> Set<ColumnAddress> {
    guard !routine.referencedObjects.isEmpty, case .statements(let statements) = routine.body else {
      return []
    }
    let inputs = routine.parameters.filter(\.isInput)
    let scope = ParameterScope(
      routine: routine.name, names: inputs.map(\.name), types: inputs.map(\.type))
    var found: Set<ColumnAddress> = []
    for statement in statements where statement.isPlanned {
      let binder = Binder(session: session, parameterTypes: inputs.map(\.type))
      binder.variables = scope
      guard let bound = try? binder.bindStatement(statement) else { continue }
      found.formUnion(binder.planColumns.namedColumns(in: bound.plan))
    }
    return found
  }
}
