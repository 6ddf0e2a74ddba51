import SQLSyntax

/// An operator that is built in or comes with an extension: a row of pg_operator.
struct ListedOperator: Sendable {
  var id: ObjectID
  var definition: OperatorDefinition
  /// The extension that provides it; nil if it is built in.
  var owner: String?

  static let all: [ListedOperator] = {
    let builtin = OperatorTables.all.joined().map {
      ($0, ExtensionLibrary.owner(of: $0.left) ?? ExtensionLibrary.owner(of: $0.right))
    }
    let bundled = ExtensionLibrary.all.flatMap { bundle in
      bundle.operators.map { ($0, Optional(bundle.name)) }
    }
    return (builtin + bundled).enumerated().map {
      ListedOperator(id: ObjectID($0 + 1), definition: $1.0, owner: $1.1)
    }
  }()
}

/// A cast that is built in or comes with an extension: a row of pg_cast.
struct ListedCast {
  var cast: UserCast
  /// The extension that provides it; nil if it is built in.
  var owner: String?

  static var all: [ListedCast] {
    CastTable.all.enumerated().map { index, cast in
      ListedCast(
        cast: UserCast(
          id: ObjectID(index + 1), source: cast.source, target: cast.target, context: cast.context,
          method: .function(0)),
        owner: ExtensionLibrary.owner(of: cast.source) ?? ExtensionLibrary.owner(of: cast.target))
    }
  }
}

extension CatalogReader {
  /// Describes an object that is built in or comes with an extension, and so is not in the catalog.
  /// - Parameter table: the system table that lists it.
  func describeLibraryObject(_ id: ObjectID, in table: ObjectID) -> String? {
    func list(_ types: [TypeID]) -> String {
      types.map { $0 == .none ? "NONE" : session.access.displayName(of: SQLType($0)) }
        .joined(separator: ",")
    }
    switch table {
    case 1247: return BuiltinTypes.byID[TypeID(id)].map { "type " + list([$0.id]) }
    case 1255:
      let found = ExtensionFunction.find(id)?.definition ?? SystemTables.builtinFunction(id)
      return found.map { "function \($0.name)(\(list($0.arguments)))" }
    case 2601: return IndexMethod.all.first { $0.id == id }.map { "access method \($0.name)" }
    case 2605:
      return ListedCast.all.first { $0.cast.id == id }.map {
        "cast from \(list([$0.cast.source])) to \(list([$0.cast.target]))"
      }
    case 2612:
      let rows = self.rows(of: "pg_language", ["oid", "lanname"])
      return rows.first { $0[0].objectID == id }.map { "language \($0[1].string)" }
    case 2616, 2753:
      return OperatorClass.all.first { $0.id == id }.map {
        "operator \(table == 2616 ? "class " + $0.name : "family " + $0.family)"
          + " for access method \($0.method)"
      }
    case 2617:
      return ListedOperator.all.first { $0.id == id }.map(\.definition).map {
        "operator \($0.name)(\(list([$0.left, $0.right])))"
      }
    default: return nil
    }
  }
}

extension SystemTables {
  /// The rows of pg_description for built-in objects.
  static let builtinComments: [(catalog: ObjectID, id: ObjectID, text: String)] =
    [(2612, 13_569, "PL/pgSQL procedural language")]
    + SearchConfiguration.names.enumerated().map { index, name in
      let text = name == "simple" ? "simple configuration" : "configuration for \(name) language"
      return (3602, ObjectID(SearchConfigurationName.firstID + index), text)
    }
}
