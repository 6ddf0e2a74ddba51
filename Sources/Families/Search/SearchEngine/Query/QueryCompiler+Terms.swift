import EngineAPI
import RegularExpressions
import TextAnalysis

/// Term-level queries, which match exact values.
extension QueryCompiler {
  func term(_ name: String, _ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    let ignoresCase = try options.flag("case_insensitive") ?? false
    let value = try Self.scalar(options, "value", "term")
    return try term(value, in: name, boost: boost, ignoresCase: ignoresCase)
  }

  /// The required value of a term-level query, under any of its names.
  static func scalar(_ options: Options, _ names: String...) throws(SearchError) -> JSON {
    for name in names {
      if let value = try options.value(name, .text, { $0.text == nil ? nil : $0 }) { return value }
    }
    throw .illegalArgument("value cannot be null")
  }

  func terms(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    let (name, value) = try Self.field(in: options, "terms")
    guard value.text == nil, value != .null else {
      throw .parsing("[terms] query does not support [\(name)]")
    }
    let values = value.isObject ? try lookUp(value) : value.list
    guard !values.contains(.null) else { throw .parsing("No value specified for terms query") }
    let limit = index.settings.int("index.max_terms_count", 65_536)
    guard values.count <= limit else {
      throw queryError(
        .illegalArgument(
          "The number of terms [\(values.count)] used in the Terms Query request has exceeded the "
            + "allowed maximum of [\(limit)]. This maximum can be set by changing the "
            + "[index.max_terms_count] index level setting."))
    }
    let plans = try values.map { (value) throws(SearchError) in
      try term(value, in: name, boost: 1)
    }
    return described(
      .constant(.bool(.init(should: plans, minimum: 1)), score: boost), "TermInSetQuery",
      "\(name):(\(values.compactMap(\.text).sorted().joined(separator: " ")))", boost: boost)
  }

  /// Fetches the terms from a field of another document (a terms lookup).
  private func lookUp(_ json: JSON) throws(SearchError) -> [JSON] {
    try Options.read(json, of: .object("terms_lookup")) { (options) throws(SearchError) in
      try options.hint(.text, "type")
      let (name, id) = (try options.requiredText("index"), try options.requiredText("id"))
      let path = try options.requiredText("path").split(separator: ".").map(String.init)
      let source = try context.source(of: id, in: name, routing: try options.text("routing"))
      return HitWriter.values(source ?? .null, path[...]).filter { $0 != .null }
    }
  }

  func termsSet(_ name: String, _ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    let plans = try (options.array("terms") ?? []).map { (value) throws(SearchError) in
      try term(value, in: name, boost: boost)
    }
    let (required, budget, scope) = (try minimum(options, plans.count), context.budget, scope)
    let enough = filter(0) { (reader) throws(SearchError) in
      let runner = PlanRunner(reader: reader, budget: budget, needsScores: false, scope: scope)
      let ones = try plans.map { (plan) throws(SearchError) in
        try runner.run(.constant(plan, score: 1))
      }
      let counts = Matches.union(ones, documentCount: reader.segment.count)
      return try counts.documents.indices.typedCompactMap { (position) throws(SearchError) in
        let document = counts.documents[position]
        guard reader.live[document], let least = try required(reader.segment, document) else {
          return nil
        }
        return Double(counts.score(at: position)) >= least.rounded(.down) ? document : nil
      }
    }
    return .bool(
      .init(
        must: [.bool(.init(should: plans, minimum: 1))],
        filter: [described(enough, "CoveringQuery", "minimum_should_match(\(name))")]))
  }

  /// The number of terms that a document needs to match a `terms_set` query; nil if it cannot
  /// match.
  private func minimum(_ options: Options, _ termCount: Int) throws(SearchError)
    -> (Segment, UInt32) throws(SearchError) -> Double?
  {
    if let name = try options.text("minimum_should_match_field") {
      guard let field = mapping.field(name) else {
        throw shardError("failed to find minimum_should_match field [\(name)]")
      }
      return { segment, document in
        segment.fields[field.name]?.numbers?[document].first.map(field.double)
      }
    }
    if let json = options.json("minimum_should_match_script") {
      let script = try context.script(json)
      let parameters = ScriptMap([("num_terms", ScriptValue(.int(termCount)))])
      return { [mapping] (segment, document) throws(SearchError) in
        try script.run(DocumentValues.variables(segment, document, mapping), parameters: parameters)
          .number
      }
    }
    guard let count = try MinimumMatch(options)?.count(of: termCount) else {
      throw queryError(
        SearchError("illegal_state_exception", "No minimum should match has been specified"))
    }
    return { _, _ in Double(count) }
  }

  /// Matches the documents that have an exact value in a field.
  func term(_ value: JSON, in name: String, boost: Float, ignoresCase: Bool = false)
    throws(SearchError) -> Plan
  {
    if name.hasPrefix("_"), let plan = try metadata(name, value, boost) { return plan }
    guard let field = mapping.field(name) else { return .nothing }
    try checkIndexed(field)
    if field.type.isRange || field.type.isDate {
      return try range(RangeBounds(low: value, high: value), in: name, boost: boost)
    }
    if field.type.isNumeric { return try number(value, field, boost) }
    if field.type == .ip {
      let text = value.text ?? ""
      let single = IPAddress.bytes(of: text).map { ($0, $0) }
      guard let (first, last) = text.contains("/") ? IPAddress.range(of: text) : single else {
        throw queryError(.illegalArgument("'\(text)' is not an IP string literal."))
      }
      return described(
        termRange(field, from: first, to: last, boost), "PointRangeQuery",
        "\(field.name):[\(IPAddress.text(of: first)) TO \(IPAddress.text(of: last))]", boost: boost)
    }
    guard field.type.isText || field.type.isKeyword, let text = value.text else {
      throw queryError(
        .illegalArgument(
          "Field [\(name)] of type [\(field.type.rawValue)] does not support term queries"))
    }
    let bytes = Array((field.type.isKeyword ? try normalized(text, field) : text).utf8)
    if ignoresCase {
      let wanted = TermPattern.lowercased(bytes)
      return try multiTerm(
        TermPattern { TermPattern.lowercased($0) == wanted }.labeled("AutomatonQuery", text),
        in: field, boost: boost)
    }
    addHighlightTerm(.term(bytes), in: field.name, boost: boost)
    return scored(bytes, in: field, boost: boost)
  }

  private func number(_ value: JSON, _ field: Field, _ boost: Float) throws(SearchError) -> Plan {
    let number: Int64
    do throws(SearchError) { number = try ValueReader.number(of: value, for: field) } catch {
      // A number outside the type's range, such as 300 for a byte, matches nothing.
      if field.type.isInteger, value.double != nil { return .nothing }
      throw queryError(error)
    }
    if field.type.isInteger, let exact = value.double, exact != exact.rounded() { return .nothing }
    let isRanked = field.type == .boolean && field.isIndexed
    return numbers(
      field, number, number, boost, score: isRanked ? score(ofFlag: number, field, boost) : nil)
  }

  func checkIndexed(_ field: Field) throws(SearchError) {
    guard field.isIndexed || field.hasDocValues && field.type.isNumeric else {
      throw queryError(
        .illegalArgument("Cannot search on field [\(field.name)] since it is not indexed."))
    }
  }

  /// A term query on a metadata field such as `_id` or `_index`, which is not in the mapping.
  private func metadata(_ name: String, _ value: JSON, _ boost: Float) throws(SearchError) -> Plan?
  {
    let text = value.text ?? ""
    switch name {
    case "_id": return identifiers([text], boost)
    case "_index":
      let isMeant = Glob(text).matches(index.name) || index.aliases[text] != nil
      return isMeant ? .all(score: boost) : .nothing
    case "_seq_no": return stored("\(name):\(text)", boost) { $0.sequenceNumber == Int64(text) }
    case "_type": return text == "_doc" ? .all(score: boost) : .nothing
    case "_routing": return stored("\(name):\(text)", boost) { $0.routing == text }
    case "_ignored": return stored("\(name):\(text)", boost) { $0.ignored.contains(text) }
    case "_field_names": return try exists(text, boost: boost)
    default: return nil
    }
  }

  func stored(_ text: String, _ boost: Float, _ isWanted: @escaping (StoredDocument) -> Bool)
    -> Plan
  {
    let plan = filter(boost) { reader in
      reader.segment.stored.indices.filter { reader.segment.stored[$0].map(isWanted) ?? false }
        .map { UInt32($0) }
    }
    return described(plan, "ConstantScoreQuery", text, boost: boost)
  }

  func ids(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    if try options.texts("type")?.contains(where: { $0 != "_doc" }) == true {
      try options.unsupported("type")
    }
    return identifiers(try options.texts("values") ?? [], boost)
  }

  func identifiers(_ ids: [String], _ boost: Float) -> Plan {
    let plan = filter(boost) { reader in
      ids.flatMap(reader.segment.numbers(of:)).sorted().unique
    }
    return described(plan, "TermInSetQuery", "_id:(\(ids.joined(separator: " ")))", boost: boost)
  }

  func exists(_ options: Options, _ boost: Float) throws(SearchError) -> Plan {
    guard let name = try options.text("field"), !name.isEmpty else {
      try options.rejectUnread()
      throw .parsing("[exists] must be provided with a [field]")
    }
    return try exists(name, boost: boost)
  }

  func exists(_ name: String, boost: Float) throws(SearchError) -> Plan {
    switch name {
    case "_routing": return stored("\(name):*", boost) { $0.routing != nil }
    case "_ignored": return stored("\(name):*", boost) { !$0.ignored.isEmpty }
    case "_index", "_id", "_type", "_seq_no", "_version": return .all(score: boost)
    case "_source": throw shardError("The _source field is not searchable")
    default: break
    }
    let names = mapping.names(matching: mapping.objects[name] == nil ? name : name + ".*")
      .map { mapping.field($0)?.name ?? $0 }
    let plan = filter(boost) { reader in
      let lists = names.compactMap { reader.segment.fields[$0]?.documents }
      return Matches.union(lists.map { Matches($0) }, documentCount: reader.segment.count).documents
    }
    return described(
      plan, "ConstantScoreQuery", "ConstantScore(FieldExistsQuery [field=\(name)])", boost: boost)
  }
}

extension Array where Element: Equatable {
  /// The elements with adjacent duplicates removed.
  var unique: [Element] {
    var result: [Element] = []
    result.reserveCapacity(count)
    for element in self where result.last != element { result.append(element) }
    return result
  }
}
