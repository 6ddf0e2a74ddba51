/// An operator class, which makes a type indexable by an access method: a row of pg_opclass.
///
/// The classes decide which indexes CREATE INDEX accepts and how it reports them. A pattern class
/// also changes the order of a B+tree, and a GIN class selects an ``InvertedClass``.
///
/// **Source:** PostgreSQL 15, manual, "Operator Classes and Operator Families", and the lists of
/// built-in classes for each method. **Differs:** the OIDs are Loupe's own.
struct OperatorClass: Sendable {
  var id: ObjectID
  var method: String
  var name: String
  var type: TypeID
  var isDefault: Bool
  /// The type of the index entries; ``TypeID/none`` if they have the column's type.
  var storedType: TypeID
  /// The extension that provides it; nil if it is built in.
  var owner: String?

  /// The options that may follow the class's name in an index key.
  var options: [String: StorageOptions.Value] {
    if name.hasSuffix("_minmax_multi_ops") { return ["values_per_range": .integer(8...256)] }
    if name.hasSuffix("_bloom_ops") {
      return [
        "n_distinct_per_range": .real(-1...Double(Int32.max)),
        "false_positive_rate": .real(0.0001...0.25),
      ]
    }
    guard method == "gist" else { return [:] }
    if name == "gist__int_ops" { return ["numranges": .integer(1...252)] }
    let hasSignature = type == .tsvector || (owner != nil && owner != "btree_gist")
    return hasSignature ? ["siglen": .integer(1...2024)] : [:]
  }

  /// The operator family, which groups the classes of types that can be compared with each other.
  var family: String {
    guard owner == nil, ["btree", "hash"].contains(method) else { return name }
    return switch type {
    case .int2, .int4, .int8: "integer_ops"
    case .float4, .float8: "float_ops"
    case .date, .timestamp, .timestamptz: method == "btree" ? "datetime_ops" : name
    case .inet: "network_ops"
    case .text, .name: name.hasSuffix("pattern_ops") ? "text_pattern_ops" : "text_ops"
    default: name
    }
  }

  static let all: [OperatorClass] = {
    var result: [OperatorClass] = []
    for group in groups {
      for item in group.classes.split(separator: " ") {
        let parts = item.split(separator: ">")
        let names = parts[0].split { $0 == ":" || $0 == "!" }.map(String.init)
        guard let type = BuiltinTypes.byName[names[names.count - 1]] else { continue }
        let stored = parts.dropFirst().first.flatMap { BuiltinTypes.byName[String($0)] }
        let pattern = group.pattern.split(separator: "*", omittingEmptySubsequences: false)
        result.append(
          OperatorClass(
            id: ObjectID(10_000 + result.count), method: group.method,
            name: pattern.joined(separator: names[0]), type: type,
            isDefault: group.hasDefaults && !item.contains("!"), storedType: stored ?? .none,
            owner: group.owner))
      }
    }
    return result
  }()

  /// Classes whose names follow one pattern.
  private struct Group {
    var method: String
    var pattern = "*_ops"
    var owner: String?
    var hasDefaults = true
    /// Each is `stem`, or `stem:type` if the type has another name, or `stem!type` if the class is
    /// not the type's default. `>type` may follow to give the stored type.
    var classes: String
  }

  private static let numbersAndTimes =
    "int2 int4 int8 float4 float8 numeric oid date time timetz timestamp timestamptz interval "
    + "uuid macaddr macaddr8 "

  private static let comparable =
    numbersAndTimes + "bool bpchar bytea char name text inet jsonb oidvector pg_lsn tid xid8 "
    + "record array:anyarray enum:anyenum range:anyrange multirange:anymultirange cidr!inet "
    + "varchar!text text_pattern!text varchar_pattern!text bpchar_pattern!bpchar "

  private static let groups: [Group] = [
    Group(method: "btree", classes: comparable + "bit varbit money tsquery tsvector"),
    Group(method: "hash", classes: comparable + "cid xid"),
    Group(
      method: "gist",
      classes: "box circle>box point>box poly:polygon>box inet!inet range:anyrange "
        + "multirange:anymultirange tsquery>int8 tsvector"),
    Group(
      method: "gin",
      classes: "array:anyarray>anyelement jsonb>text jsonb_path!jsonb>int4 tsvector>text"),
    Group(
      method: "spgist",
      classes: "box inet quad_point:point kd_point!point poly:polygon>box range:anyrange text"),
    Group(
      method: "brin", pattern: "*_minmax_ops",
      classes: numbersAndTimes + "bit varbit bpchar bytea char name text pg_lsn tid inet!inet"),
    Group(method: "brin", pattern: "*_inclusion_ops", classes: "box inet range:anyrange"),
    Group(
      method: "brin", pattern: "*_minmax_multi_ops", hasDefaults: false,
      classes: numbersAndTimes + "inet pg_lsn tid"),
    Group(
      method: "brin", pattern: "*_bloom_ops", hasDefaults: false,
      classes: numbersAndTimes + "bpchar bytea char name text inet pg_lsn tid"),
    Group(
      method: "gin", owner: "btree_gin",
      classes: numbersAndTimes
        + "bit varbit bool bpchar varchar text name char bytea cidr inet money enum:anyenum"),
    Group(
      method: "gist", pattern: "gist_*_ops", owner: "btree_gist",
      classes: numbersAndTimes
        + "bit vbit:varbit bool bpchar text bytea cidr inet cash:money enum:anyenum"),
    Group(method: "bloom", owner: "bloom", classes: "int4 text"),
    Group(method: "btree", owner: "citext", classes: "citext citext_pattern!citext"),
    Group(method: "hash", owner: "citext", classes: "citext"),
    Group(method: "btree", owner: "hstore", classes: "btree_hstore:hstore"),
    Group(method: "hash", owner: "hstore", classes: "hash_hstore:hstore"),
    Group(method: "gin", owner: "hstore", classes: "gin_hstore:hstore>text"),
    Group(method: "gist", owner: "hstore", classes: "gist_hstore:hstore>ghstore"),
    Group(method: "gin", owner: "intarray", classes: "gin__int!_int4>int4"),
    Group(method: "gist", owner: "intarray", classes: "gist__int:_int4 gist__intbig!_int4"),
    Group(method: "btree", owner: "ltree", classes: "ltree"),
    Group(method: "btree", owner: "isn", classes: "issn issn13 upc"),
    Group(method: "hash", owner: "isn", classes: "issn issn13 upc"),
    Group(method: "gist", owner: "ltree", classes: "gist_ltree:ltree gist__ltree:_ltree"),
    Group(method: "btree", owner: "vector", classes: "vector"),
    Group(
      method: "hnsw", pattern: "vector_*_ops", owner: "vector",
      classes: "l2!vector ip!vector cosine!vector l1!vector"),
    Group(
      method: "ivfflat", pattern: "vector_*_ops", owner: "vector",
      classes: "l2:vector ip!vector cosine!vector"),
    Group(method: "gin", owner: "pg_trgm", classes: "gin_trgm!text>int4"),
    Group(method: "gist", owner: "pg_trgm", classes: "gist_trgm!text>gtrgm"),
  ]
}
