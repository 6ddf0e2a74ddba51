/// The types that are stored as canonical text, and the types of bundled extensions.
///
/// **Source:** PostgreSQL 15, src/include/catalog/pg_type.dat.
extension BuiltinTypes {
  static let textBacked: [TypeInfo] = [
    type(142, "xml", "xml", .user, length: -1, array: 143),
    type(194, "pg_node_tree", "pg_node_tree", .internalUse, length: -1, array: 0),
    type(600, "point", "point", .geometric, length: 16, array: 1017),
    type(601, "lseg", "lseg", .geometric, length: 32, array: 1018),
    type(602, "path", "path", .geometric, length: -1, array: 1019),
    type(603, "box", "box", .geometric, length: 32, array: 1020),
    type(604, "polygon", "polygon", .geometric, length: -1, array: 1027),
    type(628, "line", "line", .geometric, length: 24, array: 629),
    type(718, "circle", "circle", .geometric, length: 24, array: 719),
    type(774, "macaddr8", "macaddr8", .user, length: 8, array: 775),
    type(829, "macaddr", "macaddr", .user, length: 6, array: 1040),
    type(1033, "aclitem", "aclitem", .user, length: 12, array: 1034),
    type(2970, "txid_snapshot", "txid_snapshot", .user, length: -1, array: 2949),
    type(5038, "pg_snapshot", "pg_snapshot", .user, length: -1, array: 5039),
    type(3614, "tsvector", "tsvector", .user, length: -1, array: 3643),
    type(3615, "tsquery", "tsquery", .user, length: -1, array: 3645),
    type(3734, "regconfig", "regconfig", .numeric, length: 4, array: 3735),
    type(3769, "regdictionary", "regdictionary", .numeric, length: 4, array: 3770),
  ]

  /// Extension types, which are visible by name only after CREATE EXTENSION. See
  /// ``ExtensionLibrary``.
  static let bundled: [TypeInfo] =
    indexKeys + [
      type(14001, "citext", "citext", .string, length: -1, array: 14002),
      type(14003, "hstore", "hstore", .user, length: -1, array: 14004),
      type(14005, "ltree", "ltree", .user, length: -1, array: 14006),
      type(14007, "lquery", "lquery", .user, length: -1, array: 14008),
      type(14009, "ltxtquery", "ltxtquery", .user, length: -1, array: 14010),
      type(14011, "vector", "vector", .user, length: -1, array: 14012),
      type(14041, "lo", "lo", .numeric, length: 4, array: 14042, kind: .domain(base: .oid)),
      type(14043, "issn", "issn", .user, length: 8, array: 14044),
      type(14045, "issn13", "issn13", .user, length: 8, array: 14046),
      type(14047, "upc", "upc", .user, length: 8, array: 14048),
    ]

  /// The key types of GiST operator classes. As in PostgreSQL, SQL cannot make a value of them.
  private static let indexKeys: [TypeInfo] = [
    ("gbtreekey2", 2), ("gbtreekey4", 4), ("gbtreekey8", 8), ("gbtreekey16", 16),
    ("gbtreekey32", 32), ("gbtreekey_var", -1), ("ghstore", -1), ("gtrgm", -1),
  ].enumerated().map { index, key in
    let id = 14061 + 2 * UInt32(index)
    return type(id, key.0, key.0, .user, length: key.1, array: id + 1)
  }

  static func indexKeyTypes(prefix: String) -> [TypeID] {
    indexKeys.filter { $0.name.hasPrefix(prefix) }.map(\.id)
  }
}
