import EngineAPI

/// Validates the queries stored in `percolator` fields.
///
/// **Source:** Elasticsearch, PercolatorFieldMapper.
enum StoredQuery {
  /// The UUID of the temporary in-memory index that holds the documents being percolated.
  static let memoryUUID = "_na_"

  /// Query types that cannot be evaluated against a single document.
  private static let unsupportedKinds: Set<String> = ["has_child", "has_parent", "percolate"]

  /// The compound query types. `parts` lists the keys that hold their inner queries.
  private static let compounds: Set<String> = [
    "bool", "constant_score", "dis_max", "function_score", "boosting", "nested", "script_score",
  ]
  private static let parts = [
    "must", "filter", "should", "must_not", "queries", "query", "positive", "negative",
  ]

  /// The query types whose top-level key is a field name.
  private static let fieldQueryKinds: Set<String> = [
    "match", "match_phrase", "match_phrase_prefix", "match_bool_prefix", "term", "terms", "range",
    "prefix", "wildcard", "regexp", "fuzzy", "intervals", "span_term", "terms_set",
  ]

  /// - Throws: unless all queries in the document can be run.
  static func check(
    _ document: JSON, in index: SearchIndex, _ mapping: Mapping, _ context: SearchContext
  ) throws(SearchError) {
    let view = SearchIndex(index, viewedWith: mapping)
    for query in mapping.queryFields.flatMap({ document.value(at: $0)?.list ?? [] }) {
      do throws(SearchError) {
        _ = try QueryCompiler(view, [], context).compile(query)
        try check(query, view)
      } catch {
        if error.engineError != nil { throw error }
        throw SearchError("mapper_parsing_exception", "failed to parse", cause: error)
      }
    }
  }

  private static func check(_ query: JSON, _ index: SearchIndex) throws(SearchError) {
    guard let member = query.members.first else { return }
    if unsupportedKinds.contains(member.name) { throw unsupported(member.name) }
    if compounds.contains(member.name) {
      for inner in parts.flatMap({ member.value[$0]?.list ?? [] }) { try check(inner, index) }
    }
    guard fieldQueryKinds.contains(member.name),
      let name = member.value.members.first(where: { !["boost", "_name"].contains($0.name) })?.name,
      !name.hasPrefix("_"), index.mapping.field(name) == nil,
      index.settings["index.percolator.map_unmapped_fields_as_text"]?.bool != true
    else { return }
    throw SearchError(
      "query_shard_exception", "No field mapping can be found for the field with name [\(name)]",
      index: index.name)
  }

  static func unsupported(_ kind: String) -> SearchError {
    .illegalArgument("the [\(kind)] query is unsupported inside a percolator query")
  }
}
