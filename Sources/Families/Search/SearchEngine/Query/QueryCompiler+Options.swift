import EngineAPI

/// What queries may say besides what they look for.
extension QueryCompiler {
  private static func names(_ text: String) -> Set<String> {
    Set((text + " boost _name").split(separator: " ").map(String.init))
  }

  /// Of queries that name a field first: `{"match": {"title": {"query": "fox"}}}`.
  private static let fieldOptions: [String: Set<String>] = [
    "match": names(
      "query analyzer operator fuzziness prefix_length max_expansions minimum_should_match "
        + "fuzzy_rewrite lenient cutoff_frequency zero_terms_query fuzzy_transpositions "
        + "auto_generate_synonyms_phrase_query"),
    "match_phrase": names("query analyzer slop zero_terms_query"),
    "match_phrase_prefix": names("query analyzer slop max_expansions zero_terms_query"),
    "match_bool_prefix": names(
      "query analyzer operator fuzziness prefix_length max_expansions minimum_should_match "
        + "fuzzy_rewrite fuzzy_transpositions"),
    "term": names("value term case_insensitive"),
    "prefix": names("value prefix rewrite case_insensitive"),
    "wildcard": names("value wildcard rewrite case_insensitive"),
    "regexp": names(
      "value regexp rewrite flags flags_value max_determinized_states case_insensitive"),
    "fuzzy": names(
      "value term fuzzy fuzziness prefix_length max_expansions transpositions rewrite"),
    "range": names(
      "from to include_lower include_upper gt gte lt lte time_zone format relation"),
  ]

  /// Of queries that name their fields among the options.
  private static let options: [String: Set<String>] = [
    "multi_match": names(
      "query fields type analyzer slop fuzziness prefix_length max_expansions operator "
        + "minimum_should_match fuzzy_rewrite tie_breaker lenient cutoff_frequency "
        + "zero_terms_query auto_generate_synonyms_phrase_query fuzzy_transpositions"),
    "exists": names("field"), "ids": names("values type"), "match_all": names(""),
    "constant_score": names("filter"), "dis_max": names("queries tie_breaker"),
    "nested": names("path query score_mode ignore_unmapped inner_hits"),
  ]

  /// - Throws: if a query has an option that there is not: most often one letter is wrong.
  static func checkOptions(_ member: JSON.Member) throws(SearchFault) {
    var (given, known) = (member.value, options[member.name])
    if let own = fieldOptions[member.name] {
      (given, known) = (field(of: member)?.value ?? .null, own)
    }
    guard let known, let wrong = given.members.first(where: { !known.contains($0.name) }) else {
      return
    }
    throw .parsing("[\(member.name)] query does not support [\(wrong.name)]")
  }

  private static func field(of member: JSON.Member) -> JSON.Member? {
    member.value.members.first { $0.name != "boost" && $0.name != "_name" }
  }

  /// The name that hits say a query by; it stands beside the field, or among its options.
  static func label(_ member: JSON.Member) -> String? {
    if let name = member.value["_name"]?.text { return name }
    return fieldOptions[member.name] == nil ? nil : field(of: member)?.value["_name"]?.text
  }
}
