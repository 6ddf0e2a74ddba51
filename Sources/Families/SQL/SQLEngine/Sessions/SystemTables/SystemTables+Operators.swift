/// Ranges, access methods and operator classes.
extension SystemTables {
  static let operatorTables: [SystemTable] = [
    SystemTable(
      3541, "pg_range",
      "rngtypid oid, rngsubtype oid, rngmultitypid oid, rngcollation oid, rngsubopc oid,"
        + " rngcanonical regproc, rngsubdiff regproc"
    ) { reader in
      let types = BuiltinTypes.byID.values.sorted { $0.id < $1.id } + reader.types.map(\.info)
      return types.compactMap { info in
        guard case .range(let subtype, let multirange) = info.kind else { return nil }
        let options = reader.session.access.userType(info.id)?.range
        let collation = reader.session.collations.id(
          of: SQLType(subtype).collated(options?.collation))
        let difference = options == nil ? info.name + "_subdiff" : options?.differenceFunction
        return [
          CatalogReader.id(info.id.rawValue), CatalogReader.id(subtype.rawValue),
          CatalogReader.id(multirange.rawValue), CatalogReader.id(collation),
          .int(operatorClass(of: SQLType(subtype), reader)),
          builtinFunction(named: options == nil ? info.name + "_canonical" : nil),
          options?.differenceRoutine.map { CatalogReader.id($0) }
            ?? builtinFunction(named: difference),
        ]
      }
    },
    SystemTable(2601, "pg_am", "oid oid, amname name, amhandler regproc, amtype char") { reader in
      [[.int(2), .text("heap"), builtinFunction(named: "heap_tableam_handler"), .text("t")]]
        + IndexMethod.all.filter {
          reader.session.installedExtensions.schema(ofMembersOf: $0.owner) != nil
        }
        .map {
          [CatalogReader.id($0.id), .text($0.name), builtinFunction(named: $0.handler), .text("i")]
        }
    },
    SystemTable(
      2616, "pg_opclass",
      "oid oid, opcmethod oid, opcname name, opcnamespace oid, opcowner oid=10,"
        + " opcfamily oid, opcintype oid, opcdefault bool, opckeytype oid"
    ) { reader in
      OperatorClass.all.compactMap { found in
        row(of: found, named: found.name, reader).map {
          $0 + [
            CatalogReader.id(familyID(of: found)), CatalogReader.id(found.type.rawValue),
            .bool(found.isDefault), CatalogReader.id(found.storedType.rawValue),
          ]
        }
      }
    },
    SystemTable(
      2753, "pg_opfamily", "oid oid, opfmethod oid, opfname name, opfnamespace oid, opfowner oid=10"
    ) { reader in
      OperatorClass.all.filter { familyID(of: $0) == $0.id }.compactMap {
        row(of: $0, named: $0.family, reader)
      }
    },
  ]

  /// The leading columns of an operator class or family row; nil if its extension is not installed.
  private static func row(of found: OperatorClass, named name: String, _ reader: CatalogReader)
    -> [SQLValue]?
  {
    guard let schema = reader.session.installedExtensions.schema(ofMembersOf: found.owner),
      let method = IndexMethod.all.first(where: { $0.name == found.method })
    else { return nil }
    return [
      CatalogReader.id(found.id), CatalogReader.id(method.id), .text(name),
      CatalogReader.id(schema),
    ]
  }

  /// An operator family shares the OID of its first operator class.
  private static func familyID(of found: OperatorClass) -> ObjectID {
    familyIDs["\(found.method) \(found.family)"] ?? found.id
  }

  private static let familyIDs = Dictionary(
    OperatorClass.all.map { ("\($0.method) \($0.family)", $0.id) }, uniquingKeysWith: min)

  /// The B-tree operator class for a type; 0 if there is none.
  static func operatorClass(of type: SQLType, _ reader: CatalogReader) -> Int {
    Int(reader.session.operatorClasses.defaultClass(of: type, method: "btree")?.id ?? 0)
  }
}
