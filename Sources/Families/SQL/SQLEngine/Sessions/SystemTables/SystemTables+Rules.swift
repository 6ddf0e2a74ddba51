import SQLSyntax

/// Triggers, rules, policies, partitions and privileges.
extension SystemTables {
  static let ruleTables: [SystemTable] = [
    SystemTable(
      2620, "pg_trigger",
      "oid oid, tgrelid oid, tgparentid oid, tgname name, tgfoid oid, tgtype int2, tgenabled char,"
        + " tgisinternal bool, tgconstrrelid oid, tgconstrindid oid, tgconstraint oid,"
        + " tgdeferrable bool, tginitdeferred bool, tgnargs int2, tgattr int2vector, tgargs bytea,"
        + " tgqual pg_node_tree, tgoldtable name, tgnewtable name"
    ) { reader in
      reader.relations.flatMap { relation in
        relation.triggers.filter { $0.rule == nil }.map { triggerRow($0, relation) }
      }
    },
    SystemTable(
      2618, "pg_rewrite",
      "oid oid, rulename name, ev_class oid, ev_type char, ev_enabled char, is_instead bool,"
        + " ev_qual pg_node_tree=null, ev_action pg_node_tree=null"
    ) { reader in
      reader.relations.flatMap { relation -> [[SQLValue]] in
        let isView = relation.kind == .view || relation.kind == .materializedView
        let own: [[SQLValue]] =
          isView
          ? [
            [
              CatalogReader.id(relation.id), .text("_RETURN"), CatalogReader.id(relation.id),
              .text("1"), .text("O"), .bool(true),
            ]
          ] : []
        return own
          + relation.triggers.filter { $0.rule != nil }.map { rule in
            [
              CatalogReader.id(rule.id), .text(rule.name), CatalogReader.id(relation.id),
              .text(rule.operations.first?.ruleLetter ?? ""), .text(rule.state.letter),
              .bool(rule.timing != .after),
            ]
          }
      }
    },
    SystemTable(
      12_050, "pg_rules", isView: true,
      "schemaname name, tablename name, rulename name, definition text"
    ) { reader in
      reader.relations.flatMap { relation in
        relation.triggers.filter { $0.rule != nil }.map { rule in
          [
            reader.schemaName(relation.schema), .text(relation.name), .text(rule.name),
            .text(reader.session.printer.ruleDefinition(of: rule, in: relation)),
          ]
        }
      }
    },
    SystemTable(
      2611, "pg_inherits", "inhrelid oid, inhparent oid, inhseqno int4, inhdetachpending bool"
    ) { reader in
      reader.relations.flatMap { relation in
        relation.parents.enumerated().map { position, parent in
          [
            CatalogReader.id(relation.id), CatalogReader.id(parent), .int(position + 1),
            .bool(false),
          ]
        }
      }
        + reader.indexes.compactMap { index in
          index.parent.map {
            [CatalogReader.id(index.id), CatalogReader.id($0), .int(1), .bool(false)]
          }
        }
    },
    SystemTable(
      3350, "pg_partitioned_table",
      "partrelid oid, partstrat char, partnatts int2, partdefid oid, partattrs int2vector,"
        + " partclass oidvector, partcollation oidvector,"
        + " partexprs pg_node_tree"
    ) { reader in reader.relations.compactMap { partitioningRow(reader, $0) } },
    SystemTable(
      3256, "pg_policy",
      "oid oid, polname name, polrelid oid, polcmd char, polpermissive bool, polroles _oid,"
        + " polqual pg_node_tree, polwithcheck pg_node_tree"
    ) { reader in
      reader.session.names.entries(of: .policy).map(Policy.init).map { policy in
        [
          CatalogReader.id(policy.id), .text(policy.name), CatalogReader.id(policy.table),
          .text(policy.command.letter), .bool(!policy.isRestrictive),
          .array(SQLArray(policy.roles.map { CatalogReader.id($0) }, of: .oid)),
          StoredExpression.value(.policyFilter, of: policy.id, if: policy.filter != nil),
          StoredExpression.value(.policyCheck, of: policy.id, if: policy.check != nil),
        ]
      }
    },
    SystemTable(
      12_051, "pg_policies", isView: true,
      "schemaname name, tablename name, policyname name, permissive text, roles _name, cmd text,"
        + " qual text, with_check text"
    ) { reader in
      reader.session.names.entries(of: .policy).map(Policy.init).compactMap { policy in
        guard let relation = reader.catalog.relation(policy.table) else { return nil }
        let roles = policy.roles.map { id -> SQLValue in
          .text(id == Role.publicID ? "public" : reader.session.roles.role(id)?.name ?? "")
        }
        return [
          reader.schemaName(relation.schema), .text(relation.name), .text(policy.name),
          .text(policy.isRestrictive ? "RESTRICTIVE" : "PERMISSIVE"),
          .array(SQLArray(roles, of: .name)), .text(policy.command.rawValue.uppercased()),
          text(policy.filter, policy, reader), text(policy.check, policy, reader),
        ]
      }
    },
    SystemTable(
      826, "pg_default_acl",
      "oid oid, defaclrole oid, defaclnamespace oid, defaclobjtype char, defaclacl _aclitem"
    ) { reader in
      reader.session.names.entries(of: .defaultPrivileges).map(DefaultPrivileges.init).map {
        [
          CatalogReader.id($0.id), CatalogReader.id($0.owner), CatalogReader.id($0.schema),
          .text($0.kindLetter),
          CatalogReader.accessList(of: reader.session.privileges.accessItems($0.effectiveGrants)),
        ]
      }
    },
    SystemTable(
      12_052, "pg_available_extensions", isView: true,
      "name name, default_version text, installed_version text, comment text"
    ) { reader in
      ExtensionLibrary.all.map { found in
        let isThere =
          reader.catalog.find(.extension, found.name, in: reader.session.databaseID) != nil
        return [
          .text(found.name), .text(found.version), isThere ? .text(found.version) : .null,
          .text(found.comment),
        ]
      } + [[.text("plpgsql"), .text("1.0"), .text("1.0"), .text("PL/pgSQL procedural language")]]
    },
  ]

  private static func text(
    _ condition: PolicyCondition?, _ policy: Policy, _ reader: CatalogReader
  ) -> SQLValue {
    CatalogReader.optional(reader.session.printer.text(of: condition, on: policy.table))
  }

  private static func triggerRow(_ trigger: Trigger, _ relation: Relation) -> [SQLValue] {
    [
      CatalogReader.id(trigger.id), CatalogReader.id(relation.id),
      CatalogReader.id(trigger.parent ?? 0), .text(trigger.name),
      CatalogReader.id(trigger.routine), .int(trigger.bits), .text(trigger.state.letter),
      .bool(false), CatalogReader.id(trigger.referencedTable ?? 0), .int(0),
      CatalogReader.id(trigger.isConstraint ? trigger.id : 0),
      .bool(trigger.isDeferrable), .bool(trigger.isInitiallyDeferred),
      .int(trigger.arguments.count), CatalogReader.vector(trigger.columns.map { $0 + 1 }),
      .text(trigger.arguments.flatMap { $0.utf8 + [0] }),
      StoredExpression.value(
        .triggerCondition, of: relation.id, Int(trigger.id), if: trigger.condition != nil),
      CatalogReader.optional(trigger.oldTable), CatalogReader.optional(trigger.newTable),
    ]
  }

  private static func partitioningRow(_ reader: CatalogReader, _ relation: Relation)
    -> [SQLValue]?
  {
    guard let partitioning = relation.partitioning else { return nil }
    let children = reader.catalog.children(of: relation.id).compactMap(reader.catalog.relation)
    let fallback = children.first {
      if case .isDefault? = $0.partitionBound { true } else { false }
    }
    let classes = partitioning.keys.map {
      reader.session.operatorClasses.operatorClass(of: $0, in: partitioning)
    }
    let hasExpressions = partitioning.keys.contains { $0.attribute == nil }
    return [
      CatalogReader.id(relation.id), .text(String(partitioning.strategy.rawValue.prefix(1))),
      .int(partitioning.keys.count), CatalogReader.id(fallback?.id ?? 0),
      CatalogReader.vector(partitioning.keys.map { ($0.attribute ?? -1) + 1 }),
      CatalogReader.vector(classes.map { Int($0?.id ?? 0) }, of: .oid),
      CatalogReader.vector(
        partitioning.keys.map { Int(reader.session.collations.id(of: $0.bound.type)) }, of: .oid),
      StoredExpression.value(.partitionKeys, of: relation.id, if: hasExpressions),
    ]
  }
}

extension Trigger.State {
  /// The firing mode's code in pg_trigger.tgenabled.
  var letter: String {
    switch self {
    case .enabled: "O"
    case .disabled: "D"
    case .replica: "R"
    case .always: "A"
    }
  }
}

extension Trigger.Operation {
  /// The event's code in pg_rewrite.ev_type.
  fileprivate var ruleLetter: String {
    switch self {
    case .update: "2"
    case .insert: "3"
    case .delete: "4"
    case .truncate: ""
    }
  }
}

extension Trigger {
  /// The bit mask stored in pg_trigger.tgtype.
  ///
  /// **Source:** PostgreSQL 15, src/include/catalog/pg_trigger.h.
  fileprivate var bits: Int {
    var bits = isForEachRow ? 1 : 0
    if timing == .before { bits |= 2 }
    for operation in operations {
      switch operation {
      case .insert: bits |= 4
      case .delete: bits |= 8
      case .update: bits |= 16
      case .truncate: bits |= 32
      }
    }
    if timing == .insteadOf { bits |= 64 }
    return bits
  }
}

extension PolicyStatement.Command {
  /// The command's code in pg_policy.polcmd.
  fileprivate var letter: String {
    switch self {
    case .all: "*"
    case .select: "r"
    case .insert: "a"
    case .update: "w"
    case .delete: "d"
    }
  }
}
