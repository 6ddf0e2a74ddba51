import EngineAPI

/// btree_gist: GiST operator classes for scalar types, and the distance operator `<->`.
///
/// **Source:** PostgreSQL 15, manual, "btree_gist".
enum DistanceExtension {
  static let bundle = BundledExtension(
    name: "btree_gist", version: "1.7", comment: "support for indexing common datatypes in GiST",
    operators: operators, types: BuiltinTypes.indexKeyTypes(prefix: "gbtreekey"))

  private static let operators: [OperatorDefinition] =
    ["int2", "int4", "int8", "float4", "float8", "money", "interval"].map { distance($0, $0) }
    + ["time", "timestamp", "timestamptz"].map { distance($0, "interval") } + [
      distance("date", "int4"),
      operation("oid <-> oid = oid") { a, _ in .int(abs(a[0].integer - a[1].integer)) },
    ]

  /// The larger value minus the smaller one.
  private static func distance(_ type: String, _ result: String) -> OperatorDefinition {
    typedOperation("\(type) <-> \(type) = \(result)") { a, types, context throws(EngineError) in
      let id = BuiltinTypes.byName[type] ?? .none
      let minus = OperatorRegistry.overloads(of: "-").first { $0.left == id && $0.right == id }
      let isAscending = ValueOrder.compare(a[0], a[1], as: id) < 0
      return try minus?.body(isAscending ? [a[1], a[0]] : a, types, &context) ?? .null
    }
  }
}
