/// Ranges, and what indexes compare keys by.
extension SystemTables {
  static let operatorTables: [SystemTable] = [
    SystemTable(
      3541, "pg_range",
      "rngtypid oid, rngsubtype oid, rngmultitypid oid, rngcollation oid=0, rngsubopc oid,"
        + " rngcanonical regproc=0, rngsubdiff regproc=0"
    ) { reader in
      let types = BuiltinTypes.byID.values.sorted { $0.id < $1.id } + reader.types.map(\.info)
      return types.compactMap { info in
        guard case .range(let subtype, let multirange) = info.kind else { return nil }
        return [
          CatalogReader.id(info.id.rawValue), CatalogReader.id(subtype.rawValue),
          CatalogReader.id(multirange.rawValue), .int(operatorClass(of: SQLType(subtype), reader)),
        ]
      }
    },
    SystemTable(
      2616, "pg_opclass",
      "oid oid, opcmethod oid=403, opcname name, opcnamespace oid=11, opcowner oid=10,"
        + " opcfamily oid, opcintype oid, opcdefault bool, opckeytype oid=0"
    ) { _ in
      let usual = operatorClassTypes.map { type -> [SQLValue] in
        let id: SQLValue = .int(firstOperatorClass + Int(type.id.rawValue))
        return [id, .text("\(type.name)_ops"), id, CatalogReader.id(type.id.rawValue), .bool(true)]
      }
      let others = otherOperatorClasses.enumerated().map { place, name -> [SQLValue] in
        let id: SQLValue = .int(firstOperatorClass - 1 - place)
        return [id, .text(name), id, CatalogReader.id(TypeID.text.rawValue), .bool(false)]
      }
      return usual + others
    },
    SystemTable(
      2753, "pg_opfamily",
      "oid oid, opfmethod oid=403, opfname name, opfnamespace oid=11, opfowner oid=10"
    ) { _ in
      operatorClassTypes.map { type in
        [.int(firstOperatorClass + Int(type.id.rawValue)), .text("\(type.name)_ops")]
      }
    },
  ]

  /// A class is numbered by its type: unlike PostgreSQL's, the numbers mean nothing else.
  private static let firstOperatorClass = 10_000

  /// Classes that an index has only if it names them.
  private static let otherOperatorClasses = [
    "text_pattern_ops", "varchar_pattern_ops", "bpchar_pattern_ops", "jsonb_path_ops",
    "gin_trgm_ops", "gist_trgm_ops",
  ]

  /// Types whose values an index can order.
  private static let operatorClassTypes = BuiltinTypes.byID.values.sorted { $0.id < $1.id }
    .filter { type in
      type.id.rawValue < 6000 && ![.pseudo, .geometric, .unknown].contains(type.category)
        && !(type.isArray && type.elementID != nil)
    }

  static func operatorClass(of key: IndexDefinition.Key, _ reader: CatalogReader) -> Int {
    if let place = key.operatorClass.flatMap({ otherOperatorClasses.firstIndex(of: $0) }) {
      return firstOperatorClass - 1 - place
    }
    return operatorClass(of: key.bound.type, reader)
  }

  /// The class by which an index orders keys of a type.
  static func operatorClass(of type: SQLType, _ reader: CatalogReader) -> Int {
    let base = reader.session.access.baseType(of: type).id
    let shown: TypeID = base == .varchar ? .text : base
    return operatorClassTypes.contains { $0.id == shown }
      ? firstOperatorClass + Int(shown.rawValue) : 0
  }
}
