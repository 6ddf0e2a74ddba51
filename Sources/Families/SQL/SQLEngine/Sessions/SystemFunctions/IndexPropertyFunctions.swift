import EngineAPI
import SQLSyntax

/// Functions that report the properties of PostgreSQL's index access methods. Tools use them to
/// read the sort order of index columns. An unknown property is NULL. The maintenance functions of
/// GIN and BRIN are here too.
///
/// **Source:** PostgreSQL 15, manual, "System Catalog Information Functions".
enum IndexPropertyFunctions {
  static let functions: [FunctionDefinition] = [
    function("pg_indexam_has_property(oid, text) bool", .stable) { a, _ in
      let features: [String: IndexMethod.Feature] = [
        "can_order": .order, "can_unique": .unique, "can_multi_col": .multicolumn,
        "can_exclude": .exclusion, "can_include": .include,
      ]
      guard let method = IndexMethod.all.first(where: { $0.id == a[0].objectID }),
        let feature = features[a[1].string.lowercased()]
      else { return .null }
      return .bool(method.features.contains(feature))
    },
    sessionFunction("pg_index_has_property(regclass, text) bool") { a, session in
      let methods = [
        "clusterable": ["btree", "gist"], "backward_scan": ["btree", "hash"],
        "index_scan": ["btree", "hash", "gist", "spgist", "hnsw", "ivfflat"],
        "bitmap_scan": ["btree", "hash", "gist", "spgist", "gin", "brin", "bloom"],
      ][a[1].string.lowercased()]
      guard let index = session.catalog.index(a[0].objectID), let methods else { return nil }
      return .bool(methods.contains(IndexMethod.of(index).name))
    },
    sessionFunction("pg_index_column_has_property(regclass, int4, text) bool") { a, session in
      session.catalog.index(a[0].objectID).flatMap {
        property(a[2].string.lowercased(), ofColumn: Int(a[1].integer) - 1, in: $0)
      }.map { .bool($0) }
    },
    maintenance("gin_clean_pending_list(regclass) int8", of: "gin"),
    maintenance("brin_summarize_new_values(regclass) int4", of: "brin"),
  ]

  /// A function that finishes an index's deferred work and returns its amount. That is always 0,
  /// because a write updates GIN and BRIN indexes at once.
  private static func maintenance(_ signature: String, of method: String) -> FunctionDefinition {
    sessionFunction(signature, .volatile) { a, session throws(EngineError) in
      guard let index = session.catalog.index(a[0].objectID) else {
        guard let relation = session.catalog.relation(a[0].objectID) else { return nil }
        throw .sql(.wrongObjectType, "\"\(relation.name)\" is not an index")
      }
      guard index.method == method else {
        throw .sql(.wrongObjectType, "\"\(index.name)\" is not a \(method.uppercased()) index")
      }
      return .int(0)
    }
  }

  private static func property(_ name: String, ofColumn column: Int, in index: IndexDefinition)
    -> Bool?
  {
    guard (0..<index.keys.count + index.included.count).contains(column) else { return nil }
    let method = IndexMethod.of(index)
    let isOrdered = method.features.contains(.order)
    let key = column < index.keys.count ? index.keys[column] : nil
    switch name {
    case "asc": return key.map { isOrdered && !$0.isDescending }
    case "desc": return key.map { isOrdered && $0.isDescending }
    case "nulls_first": return key.map { isOrdered && $0.nullsFirst }
    case "nulls_last": return key.map { isOrdered && !$0.nullsFirst }
    case "orderable": return key != nil && isOrdered
    case "distance_orderable": return key != nil && method.owner == "vector"
    case "returnable": return method.features.contains(.include)
    case "search_array": return key.map { _ in isOrdered }
    case "search_nulls":
      return key.map { _ in ["btree", "gist", "spgist", "brin"].contains(method.name) }
    default: return nil
    }
  }
}
