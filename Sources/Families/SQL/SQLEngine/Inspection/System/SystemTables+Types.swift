import SQLSyntax

/// Types, functions, operators.
extension SystemTables {
  static let typeTables: [SystemTable] = [
    typeTable,
    SystemTable(
      3501, "pg_enum", "oid oid, enumtypid oid, enumsortorder float4, enumlabel name"
    ) { reader in
      reader.types.flatMap { type in
        type.labels.enumerated().map { index, label in
          [
            CatalogReader.id(type.id), CatalogReader.id(type.id), .double(Double(index + 1)),
            .text(label.name),
          ]
        }
      }
    },
    SystemTable(
      1255, "pg_proc",
      "oid oid, proname name, pronamespace oid, proowner oid, prolang oid, procost float4,"
        + " prorows float4=0, provariadic oid=0, prosupport regproc=0, prokind char,"
        + " prosecdef bool, proleakproof bool, proisstrict bool, proretset bool, provolatile char,"
        + " proparallel char=u,"
        + " pronargs int2, pronargdefaults int2, prorettype oid, proargtypes oidvector,"
        + " proallargtypes _oid=null, proargmodes _char=null, proargnames _text,"
        + " proargdefaults text=null, protrftypes _oid=null, prosrc text, probin text=null,"
        + " prosqlbody text=null, proconfig _text=null, proacl _text=null"
    ) { reader in
      reader.inScope(builtinRoutines) + reader.routines.map { routineRow($0) }
    },
    SystemTable(
      2617, "pg_operator",
      "oid oid, oprname name, oprnamespace oid, oprowner oid, oprkind char,"
        + " oprcanmerge bool=f, oprcanhash bool=f, oprleft oid, oprright oid, oprresult oid,"
        + " oprcom oid=0, oprnegate oid=0, oprcode regproc=0, oprrest regproc=0, oprjoin regproc=0"
    ) { _ in
      OperatorTables.all.flatMap { $0 }.enumerated().map { index, definition in
        [
          .int(index + 1), .text(definition.name), CatalogReader.id(Catalog.systemSchema),
          CatalogReader.ownerID, .text(definition.left == .none ? "l" : "b"),
          CatalogReader.id(definition.left.rawValue),
          CatalogReader.id(definition.right.rawValue),
          CatalogReader.id(definition.result.rawValue),
        ]
      }
    },
    SystemTable(
      2605, "pg_cast",
      "oid oid, castsource oid, casttarget oid, castfunc oid, castcontext char, castmethod char"
    ) { reader in
      CastTable.all.enumerated().map { index, cast in
        castRow(
          UserCast(
            id: ObjectID(index + 1), source: cast.source, target: cast.target,
            context: cast.context, method: .function(0)))
      } + reader.session.casts.all.map(castRow)
    },
    SystemTable(
      2612, "pg_language",
      "oid oid, lanname name, lanowner oid, lanispl bool=t, lanpltrusted bool,"
        + " lanplcallfoid oid=0, laninline oid=0, lanvalidator oid=0, lanacl _text=null"
    ) { _ in
      [
        [.int(12), .text("internal"), CatalogReader.ownerID, .bool(false)],
        [.int(14), .text("sql"), CatalogReader.ownerID, .bool(true)],
        [.int(13_569), .text("plpgsql"), CatalogReader.ownerID, .bool(true)],
      ]
    },
  ]

  private static func castRow(_ cast: UserCast) -> [SQLValue] {
    var function: ObjectID = 0
    let letter: String
    switch cast.method {
    case .function(let id): (function, letter) = (id, "f")
    case .throughText: letter = "i"
    case .relabel: letter = "b"
    }
    return [
      CatalogReader.id(cast.id), CatalogReader.id(cast.source.rawValue),
      CatalogReader.id(cast.target.rawValue), CatalogReader.id(function), .text(cast.letter),
      .text(letter),
    ]
  }

  /// The functions of the library, numbered in the order of their names: unlike PostgreSQL's, the
  /// numbers mean nothing.
  static let builtinFunctions: [FunctionDefinition] = FunctionRegistry.names.flatMap {
    FunctionRegistry.overloads(of: $0)
  }

  private static let builtinRoutines: [[SQLValue]] = builtinFunctions.enumerated().map {
    index, definition in
    let kind: String =
      switch definition.implementation {
      case .aggregate: "a"
      case .window: "w"
      default: "f"
      }
    return [
      .int(index + 1), .text(definition.name), CatalogReader.id(Catalog.systemSchema),
      CatalogReader.ownerID, .int(12), .double(1), .text(kind), .bool(false), .bool(false),
      .bool(definition.isStrict), .bool(definition.returnsSet),
      .text(definition.volatility.letter), .int(definition.arguments.count),
      .int(definition.defaults.count), CatalogReader.id(definition.result.rawValue),
      CatalogReader.vector(definition.arguments.map { Int($0.rawValue) }, of: .oid),
      definition.argumentNames.isEmpty ? .null : CatalogReader.names(definition.argumentNames),
      .text(definition.name),
    ]
  }

  private static func routineRow(_ routine: Routine) -> [SQLValue] {
    let inputs = routine.parameters.filter(\.isInput)
    return [
      CatalogReader.id(routine.id), .text(routine.name), CatalogReader.id(routine.schema),
      CatalogReader.ownerID, .int(routine.language == .sql ? 14 : 13_569),
      .double(100),
      .text(routine.kind == .procedure ? "p" : "f"), .bool(routine.isSecurityDefiner),
      .bool(routine.isLeakproof), .bool(routine.isStrict), .bool(routine.returnsSet),
      .text(routine.volatility.letter), .int(inputs.count),
      .int(inputs.filter { $0.defaultValue != nil }.count),
      CatalogReader.id(routine.result.id.rawValue),
      CatalogReader.vector(inputs.map { Int($0.type.id.rawValue) }, of: .oid),
      routine.parameters.allSatisfy(\.name.isEmpty)
        ? .null : CatalogReader.names(routine.parameters.map(\.name)),
      .text(routine.source),
    ]
  }
}

extension Volatility {
  /// pg_proc.provolatile.
  var letter: String {
    switch self {
    case .immutable: "i"
    case .stable: "s"
    case .volatile: "v"
    }
  }
}
