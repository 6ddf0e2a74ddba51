import EngineAPI

/// An enrich policy, which adds fields from other documents that match on a field's value.
///
///     users: {email, name} ─ _execute ─► .enrich-users ─► {"user": {"email", "name"}}
struct EnrichPolicy {
  static let kind = "enrich"

  let name: String
  /// The policy definition: `{"indices": …, "match_field": …, "enrich_fields": […]}`.
  let json: JSON

  var indexName: String { ".enrich-" + name }
  var matchField: String { json["match_field"]?.text ?? "" }

  init(_ name: String, _ json: JSON) {
    self.name = name
    self.json = json
  }

  /// - Parameter body: the request body, `{"match": {…}}`.
  init(_ name: String, body: JSON) throws(SearchError) {
    guard let member = body.members.first else {
      throw .illegalArgument("at least one policy type must be defined")
    }
    guard member.name == "match" else {
      guard ["geo_match", "range"].contains(member.name) else {
        throw .illegalArgument(
          "unsupported policy type [\(member.name)], supported types are [match, geo_match, range]")
      }
      throw .unsupported("the policy type [\(member.name)]")
    }
    if let other = body.members.dropFirst().first {
      throw .illegalArgument("a policy has only one type, but found [\(other.name)]")
    }
    try Options.read(member.value, of: .object("policy")) { (options) throws(SearchError) in
      _ = (try options.requiredTexts("indices"), try options.requiredText("match_field"))
      _ = (try options.requiredTexts("enrich_fields"), try options.object("query"))
    }
    self.init(name, member.value)
  }

  /// Builds the enrich index by copying the required fields from the source indices.
  func execute(_ call: Call) throws(SearchError) {
    let indices = json["indices"]?.names ?? []
    _ = try call.searchedIndices(indices.joined(separator: ","))
    if call.catalog.indices[indexName] != nil { try call.change(.deleted(indexName)) }
    try IndexMaker(call).make(
      indexName,
      .init(stored: [
        "settings": ["index": ["hidden": true]],
        "mappings": [
          "dynamic": false, "properties": .object([.init(matchField, ["type": "keyword"])]),
        ],
      ]))
    let fields = [JSON.string(matchField)] + (json["enrich_fields"]?.list ?? [])
    let request: JSON = [
      "source": [
        "index": .array(indices.map { .string($0) }), "_source": .array(fields),
        "query": json["query"] ?? ["match_all": .object([])],
      ], "dest": ["index": .string(indexName)],
    ]
    let copy = Call(
      call.engine,
      RESTRequest(
        method: "POST", address: "/_reindex?refresh=true", body: Array(request.serialized().utf8)),
      [:])
    // Log the documents copied so far even if the copy fails, because they are not rolled back.
    defer { for change in copy.changes { call.record(change) } }
    let status = try ByQueryAction(copy, ByQueryRequest(.reindex, copy)).run()
    guard let cause = status.failures.first?["cause"] else { return }
    throw SearchError(cause["type"]?.text ?? "", cause["reason"]?.text ?? "", status: status.code)
  }

  /// The enrich documents whose match field equals `text`.
  func values(for text: String, _ catalog: Catalog, countMax: Int) throws(SearchError) -> [JSON] {
    guard let index = catalog.indices[indexName] else {
      throw .illegalArgument("no enrich index exists for policy with name [\(name)]")
    }
    var found: [JSON] = []
    for reader in index.readers where found.count < countMax {
      guard let terms = reader.segment.fields[matchField]?.terms,
        let term = terms.find(Array(text.utf8))
      else { continue }
      for posting in terms.postings(of: term).prefix(countMax - found.count) {
        let document = reader.segment.stored[Int(terms.documents[posting])]
        if let json = document.flatMap({ try? JSON(parsing: $0.source) }) { found.append(json) }
      }
    }
    return found
  }
}

extension Processor {
  static let enrichFactories: [String: Factory] = [
    "enrich": enrich
  ]

  private static func enrich(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let name = try options.requiredText("policy_name")
    let field = try options.requiredText("field")
    let target = try options.requiredText("target_field")
    try options.unsupported("shape_relation")
    let ignoresMissing = try options.flag("ignore_missing") ?? false
    let overrides = try options.flag("override") ?? true
    let countMax = try options.int("max_matches") ?? 1
    guard 1...128 ~= countMax else {
      throw options.invalidValue("max_matches", "should be between 1 and 128")
    }
    return { (document, pipelines) throws(SearchError) in
      if ignoresMissing, !document.has(field) { return }
      let value = try document.value(at: try document.rendered(field))
      let catalog = pipelines.call.catalog
      guard let policy = catalog.entries[EnrichPolicy.kind]?[name] else {
        throw .illegalArgument("policy [\(name)] does not exist")
      }
      if !overrides, document.has(target) { return }
      let found = try EnrichPolicy(name, policy).values(
        for: value.text ?? "", catalog, countMax: countMax)
      guard let first = found.first else { return }
      try document.set(try document.rendered(target), countMax == 1 ? first : .array(found))
    }
  }
}
