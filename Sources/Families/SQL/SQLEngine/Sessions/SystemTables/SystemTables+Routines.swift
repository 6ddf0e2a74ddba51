import SQLSyntax

/// Functions, aggregates and languages.
extension SystemTables {
  static let routineTables: [SystemTable] = [
    SystemTable(
      1255, "pg_proc",
      "oid oid, proname name, pronamespace oid, proowner oid, prolang oid, procost float4,"
        + " prorows float4, provariadic oid, prosupport regproc=0, prokind char,"
        + " prosecdef bool, proleakproof bool, proisstrict bool, proretset bool, provolatile char,"
        + " proparallel char, pronargs int2, pronargdefaults int2, prorettype oid,"
        + " proargtypes oidvector, proallargtypes _oid, proargmodes _char, proargnames _text,"
        + " proargdefaults pg_node_tree, protrftypes _oid=null, prosrc text, probin text=null,"
        + " prosqlbody pg_node_tree, proconfig _text, proacl _aclitem"
    ) { reader in
      let ofExtensions = reader.extensions.flatMap { found in
        ExtensionFunction.all.filter { $0.owner == found.name }.map {
          libraryRow($0.id, $0.definition, in: found.schema)
        }
      }
      return reader.inScope(builtinRoutines, numberedFrom: firstBuiltinFunctionID) + ofExtensions
        + reader.routines.map { routineRow($0, reader) }
    },
    SystemTable(
      2600, "pg_aggregate",
      "aggfnoid regproc, aggkind char=n, aggnumdirectargs int2=0, aggtransfn regproc,"
        + " aggfinalfn regproc, aggcombinefn regproc, aggserialfn regproc=0,"
        + " aggdeserialfn regproc=0, aggmtransfn regproc, aggminvtransfn regproc,"
        + " aggmfinalfn regproc, aggfinalextra bool=f, aggmfinalextra bool, aggfinalmodify char,"
        + " aggmfinalmodify char, aggsortop oid, aggtranstype oid, aggtransspace int4,"
        + " aggmtranstype oid, aggmtransspace int4, agginitval text, aggminitval text"
    ) { reader in reader.routines.compactMap { aggregateRow($0, reader) } },
    SystemTable(
      2612, "pg_language",
      "oid oid, lanname name, lanowner oid=10, lanispl bool, lanpltrusted bool,"
        + " lanplcallfoid oid, laninline oid=0, lanvalidator oid=0, lanacl _aclitem=null"
    ) { _ in
      [
        [.int(12), .text("internal"), .bool(false), .bool(false), .int(0)],
        [.int(13), .text("c"), .bool(false), .bool(false), .int(0)],
        [.int(14), .text("sql"), .bool(false), .bool(true), .int(0)],
        [
          .int(13_569), .text("plpgsql"), .bool(true), .bool(true),
          builtinFunction(named: "plpgsql_call_handler"),
        ],
      ]
    },
  ]

  private static let builtinRoutines: [[SQLValue]] = builtinFunctions.enumerated().map {
    libraryRow(firstBuiltinFunctionID + ObjectID($0), $1, in: Catalog.systemSchema)
  }

  private static func libraryRow(
    _ id: ObjectID, _ definition: FunctionDefinition, in schema: ObjectID
  ) -> [SQLValue] {
    let kind: String =
      switch definition.implementation {
      case .aggregate: "a"
      case .window: "w"
      default: "f"
      }
    let list = definition.isVariadic ? definition.arguments.last : nil
    let element = list.map { BuiltinTypes.byID[$0]?.elementID ?? $0 }
    return [
      CatalogReader.id(id), .text(definition.name), CatalogReader.id(schema),
      CatalogReader.ownerID, .int(schema == Catalog.systemSchema ? 12 : 13), .double(1),
      .double(definition.returnsSet ? 1000 : 0), CatalogReader.id(element?.rawValue ?? 0),
      .text(kind), .bool(false), .bool(false), .bool(definition.isStrict),
      .bool(definition.returnsSet), .text(definition.volatility.letter), .text("s"),
      .int(definition.arguments.count), .int(definition.defaults.count),
      CatalogReader.id(definition.result.rawValue),
      CatalogReader.vector(definition.arguments.map { Int($0.rawValue) }, of: .oid), .null, .null,
      definition.argumentNames.isEmpty ? .null : CatalogReader.names(definition.argumentNames),
      .null, .text(definition.name), .null, .null, .null,
    ]
  }

  private static func routineRow(_ routine: Routine, _ reader: CatalogReader) -> [SQLValue] {
    let language: Int =
      switch routine.language {
      case .internal: 12
      case .sql: 14
      case .plpgsql: 13_569
      }
    let list = routine.parameters.first { $0.mode == .variadic }?.type.id
    let element = list.map { reader.session.access.typeInfo($0)?.elementID ?? .anyElement }
    let settings = routine.configuration.map { name, values in
      let items = Routine.quotesEachValue(name) ? values.map { Deparser.quoted($0) } : values
      return "\(name)=\(items.joined(separator: ", "))"
    }
    let head: [SQLValue] = [
      CatalogReader.id(routine.id), .text(routine.name), CatalogReader.id(routine.schema),
      reader.owner(of: routine.id), .int(language),
      .double(routine.cost ?? (routine.language == .internal ? 1 : 100)),
      .double(routine.rows ?? (routine.returnsSet ? 1000 : 0)),
      CatalogReader.id(element?.rawValue ?? 0), .text(String(routine.kind.displayName.prefix(1))),
      .bool(routine.isSecurityDefiner), .bool(routine.isLeakproof), .bool(routine.isStrict),
      .bool(routine.returnsSet), .text(routine.volatility.letter),
      .text(String(routine.parallel.rawValue.prefix(1))),
    ]
    return head + signature(of: routine, reader) + [
      .text(routine.source), CatalogReader.optional(reader.session.printer.sqlBody(of: routine)),
      settings.isEmpty ? .null : CatalogReader.names(settings), reader.accessList(routine.id),
    ]
  }

  /// The columns from `pronargs` to `proargdefaults`.
  private static func signature(of routine: Routine, _ reader: CatalogReader) -> [SQLValue] {
    let all = routine.parameters
    let inputs = all.filter(\.isInput)
    let defaults = inputs.compactMap { reader.session.printer.defaultText(of: $0, in: routine) }
    let hasModes = all.contains { $0.mode != .input }
    let types = all.map { CatalogReader.id($0.type.id.rawValue) }
    return [
      .int(inputs.count), .int(defaults.count), CatalogReader.id(routine.result.id.rawValue),
      CatalogReader.vector(inputs.map { Int($0.type.id.rawValue) }, of: .oid),
      hasModes ? .array(SQLArray(types, of: .oid)) : .null,
      hasModes ? .array(SQLArray(all.map { .text($0.mode.letter) }, of: .internalChar)) : .null,
      all.allSatisfy(\.name.isEmpty) ? .null : CatalogReader.names(all.map(\.name)),
      defaults.isEmpty ? .null : .text(defaults.joined(separator: ", ")),
    ]
  }

  private static func aggregateRow(_ routine: Routine, _ reader: CatalogReader) -> [SQLValue]? {
    guard case .aggregate(let aggregate) = routine.body else { return nil }
    let inputs = routine.parameters.map(\.type.id)
    let (state, moving) = (aggregate.stateType.id, aggregate.moving?.type.id ?? .none)
    func function(_ name: QualifiedName?, _ types: [TypeID]) -> SQLValue {
      CatalogReader.id(name.flatMap { reader.session.access.routineID($0, closestTo: types) } ?? 0)
    }
    func modifies(_ option: String) -> SQLValue {
      .text(["shareable": "s", "read_write": "w"][aggregate.hints[option] ?? ""] ?? "r")
    }
    func space(_ option: String) -> SQLValue { .int(Int(aggregate.hints[option] ?? "") ?? 0) }
    let order = aggregate.hints["sortop"].flatMap { symbol in
      let operators = OperatorTables.all.flatMap { $0 }
      return operators.firstIndex { $0.name == symbol && $0.left == state && $0.right == state }
        ?? operators.firstIndex { $0.name == symbol }
    }
    return [
      CatalogReader.id(routine.id), function(aggregate.transition, [state] + inputs),
      function(aggregate.final, [state]),
      function(aggregate.helpers["combinefunc"], [state, state]),
      function(aggregate.helpers["msfunc"], [moving] + inputs),
      function(aggregate.helpers["minvfunc"], [moving] + inputs),
      function(aggregate.helpers["mfinalfunc"], [moving]),
      .bool(aggregate.hints["mfinalfunc_extra"] == "true"), modifies("finalfunc_modify"),
      modifies("mfinalfunc_modify"), .int(order.map { $0 + 1 } ?? 0),
      CatalogReader.id(state.rawValue), space("sspace"), CatalogReader.id(moving.rawValue),
      space("msspace"), CatalogReader.optional(aggregate.initial),
      CatalogReader.optional(aggregate.moving?.initial),
    ]
  }
}

extension Routine.Parameter.Mode {
  /// An element of pg_proc.proargmodes.
  fileprivate var letter: String {
    switch self {
    case .input: "i"
    case .output: "o"
    case .inputOutput: "b"
    case .variadic: "v"
    case .table: "t"
    }
  }
}

extension Volatility {
  /// The volatility's code in pg_proc.provolatile.
  var letter: String {
    switch self {
    case .immutable: "i"
    case .stable: "s"
    case .volatile: "v"
    }
  }
}
