import EngineAPI

/// Diagnoses why a search of one index had no hits, using its mapping and its term dictionary.
///
/// It runs only for a view, changes nothing, and reads a bounded number of terms.
struct QueryDiagnosis {
  private static let termCountMax = 2000
  private static let clauseCountMax = 16
  private static let leafKinds: Set<String> = [
    "term", "terms", "match", "match_phrase", "prefix", "wildcard", "fuzzy", "regexp", "range",
  ]

  private typealias Clause = (kind: String, field: String, operand: JSON)

  let search: SearchRecord
  let index: SearchIndex
  let pending: RefreshViewModel.Row

  var reason: String? {
    guard search.indexCount == 1 else { return nil }
    for clause in Self.clauses(in: search.query).prefix(Self.clauseCountMax) {
      if let reason = reason(for: clause) { return reason }
    }
    if pending.waitingCount > 0 {
      return "nothing matched, but \(counted(pending.waitingCount, "document")) will not be "
        + "searchable until the next refresh (POST /\(index.name)/_refresh)"
    }
    if index.visibleCount == 0 { return "index '\(index.name)' has no documents" }
    let optional = Self.optionalClauses(in: search.query).flatMap(Self.clauses).map {
      index.mapping.field($0.field)?.name
    }
    let missing = search.lookups.filter { $0.documentFrequency == 0 }
    let required = missing.filter { !optional.contains($0.field) }
    if required.isEmpty, !missing.isEmpty {
      return "no documents match this combination of clauses in the bool query"
    }
    return required.prefix(Self.clauseCountMax).lazy.compactMap(nearTerm).first
  }

  /// The queries that cannot empty a result by matching nothing: those under `must_not`, and those
  /// under `should` beside a required clause.
  private static func optionalClauses(in query: JSON) -> [JSON] {
    guard let bool = query["bool"] else { return [] }
    func inner(_ names: [String]) -> [JSON] {
      names.compactMap { bool[$0] }.flatMap { $0.isObject ? [$0] : $0.list }
    }
    let required = inner(["must", "filter"])
    let needsShould = required.isEmpty || bool["minimum_should_match"] != nil
    return inner(needsShould ? ["must_not"] : ["must_not", "should"])
      + required.flatMap(optionalClauses)
  }

  /// The leaf queries that decide whether a document matches.
  private static func clauses(in query: JSON) -> [Clause] {
    guard let member = query.members.first else { return [] }
    func inner(_ names: [String]) -> [Clause] {
      names.compactMap { member.value[$0] }.flatMap { $0.isObject ? [$0] : $0.list }
        .flatMap(clauses)
    }
    switch member.name {
    case "bool":
      let isRequired = member.value["must"] != nil || member.value["filter"] != nil
      return inner(isRequired ? ["must", "filter"] : ["should"])
    case "constant_score", "function_score", "script_score": return inner(["filter", "query"])
    case let kind where leafKinds.contains(kind):
      return member.value.members.filter { $0.name != "boost" && !$0.name.hasPrefix("_") }
        .map { (kind, $0.name, $0.value) }
    default: return []
    }
  }

  private func reason(for clause: Clause) -> String? {
    guard let field = index.mapping.field(clause.field) else {
      guard !search.hasRuntimeFields, !clause.field.contains("*") else { return nil }
      let near = NearestName.find(clause.field, among: index.mapping.fields.keys.sorted())
      return "index '\(index.name)' has no field '\(clause.field)'"
        + (near.map { "; did you mean '\($0)'?" } ?? "")
    }
    if let path = field.nestedPath {
      return "'\(field.name)' is inside the nested field '\(path)', so it needs a nested query"
    }
    let value = clause.operand.isObject ? clause.operand["value"] : clause.operand
    guard ["term", "terms"].contains(clause.kind), field.type.isText,
      clause.operand["case_insensitive"] == nil,
      let text = value?.stringValue ?? value?.list.first?.stringValue, text.utf8.count <= 200,
      search.lookups.allSatisfy({ $0.field != field.name || $0.documentFrequency == 0 }),
      let analyzer = try? index.analysis.indexAnalyzer(for: field),
      let tokens = try? analyzer.tokens(in: text, AnalysisMeter(nil, sizeBytesMax: 1 << 18)),
      !tokens.contains(where: { $0.text == text })
    else { return nil }
    let terms = tokens.prefix(8).map { "'\($0.text)'" }.joined(separator: ", ")
    return "a \(clause.kind) query is not analyzed, but the text field '\(field.name)' indexes "
      + "'\(text)' as \(terms.isEmpty ? "no terms" : terms); use match or a keyword field"
  }

  /// An indexed term that differs from a missing one only by case or by a typo.
  private func nearTerm(to lookup: SearchRecord.Lookup) -> String? {
    guard lookup.documentFrequency == 0, let field = index.mapping.field(lookup.field),
      field.type.isText || field.type.isKeyword, lookup.bytes.count <= 200
    else { return nil }
    let text = field.text(ofTerm: lookup.bytes)
    let terms = TermReader(index, field).firstTerms(withPrefix: [], countMax: Self.termCountMax)
      .map(field.text(ofTerm:))
    guard !terms.contains(text) else { return nil }
    let fact = "the term '\(text)' is not in the field '\(field.name)'"
    if let near = terms.first(where: { $0.lowercased() == text.lowercased() }) {
      return "terms are case-sensitive: \(fact), but '\(near)' is"
    }
    guard text.count > 3, let near = NearestName.find(text, among: terms) else { return nil }
    return "\(fact); did you mean '\(near)'?"
  }
}
