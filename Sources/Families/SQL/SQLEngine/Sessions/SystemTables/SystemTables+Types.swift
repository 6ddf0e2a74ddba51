import SQLSyntax

/// Types, operators and casts.
extension SystemTables {
  static let typeTables: [SystemTable] = [
    typeTable,
    SystemTable(
      3501, "pg_enum", "oid oid, enumtypid oid, enumsortorder float4, enumlabel name"
    ) { reader in
      reader.types.flatMap { type in
        type.labels.enumerated().map { index, label in
          [
            CatalogReader.id(CatalogReader.defaultID(type.id, index)), CatalogReader.id(type.id),
            .double(Double(index + 1)),
            .text(label.name),
          ]
        }
      }
    },
    SystemTable(
      2617, "pg_operator",
      "oid oid, oprname name, oprnamespace oid, oprowner oid, oprkind char,"
        + " oprcanmerge bool=f, oprcanhash bool=f, oprleft oid, oprright oid, oprresult oid,"
        + " oprcom oid=0, oprnegate oid=0, oprcode regproc=0, oprrest regproc=0, oprjoin regproc=0"
    ) { reader in
      ListedOperator.all.compactMap { listed -> [SQLValue]? in
        guard let schema = reader.session.installedExtensions.schema(ofMembersOf: listed.owner)
        else {
          return nil
        }
        let definition = listed.definition
        return [
          CatalogReader.id(listed.id), .text(definition.name), CatalogReader.id(schema),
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
      ListedCast.all.filter {
        reader.session.installedExtensions.schema(ofMembersOf: $0.owner) != nil
      }
      .map { castRow($0.cast) } + reader.session.casts.all.map(castRow)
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
      CatalogReader.id(cast.target.rawValue), CatalogReader.id(function), .text(cast.contextCode),
      .text(letter),
    ]
  }

  /// The built-in functions, in name order. Their OIDs follow this order and do not match
  /// PostgreSQL's.
  static let builtinFunctions: [FunctionDefinition] = FunctionRegistry.names.flatMap {
    FunctionRegistry.overloads(of: $0)
  }
}
