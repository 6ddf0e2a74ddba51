import EngineAPI

/// Diagnoses why a filter matched nothing, or why it did not use an index.
///
/// It runs only for `\why`, changes nothing, and reads a bounded number of documents.
struct FilterDiagnosis {
  private static let documentCountMax = 10_000
  private static let sizeBytesMax = 4 << 20
  private static let conditionCountMax = 8

  private typealias Term = (path: String, operand: BSONValue)

  let trace: CommandTrace
  let collection: Collection

  /// Returns a message that a collection does not exist, or nil if it does.
  static func absence(of name: String, in database: String, _ catalog: Catalog) -> String? {
    guard catalog.collection(Namespace(database: database, collection: name)) == nil,
      !name.hasPrefix("system."), !["local", "admin", "config"].contains(database)
    else { return nil }
    let fact = "database '\(database)' has no collection '\(name)'"
    let names = catalog.collections(of: database).map(\.namespace.collection)
    if let near = NearestName.find(name, among: names) { return "\(fact); did you mean '\(near)'?" }
    let other = catalog.sorted.first { $0.namespace.collection == name }
    return fact + (other.map { ", but database '\($0.namespace.database)' does" } ?? "")
  }

  /// Returns the filter's conjuncts: the conditions that must all hold.
  private static func terms(of filter: BSONDocument) -> [Term] {
    filter.flatMap { name, operand -> [Term] in
      guard name == "$and" else { return [(name, operand)] }
      return (operand.array ?? []).compactMap(\.document).flatMap(terms)
    }
  }

  // MARK: - Empty results

  var emptyReason: String? {
    guard collection.records.count > 0 else { return "the collection is empty" }
    var (documents, next, sizeBytes) = ([BSONValue](), 0, 0)
    while documents.count < Self.documentCountMax, sizeBytes < Self.sizeBytesMax,
      let (record, start) = collection.records.next(from: next)
    {
      next = record + 1
      sizeBytes += BSONView(.document, start).sizeBytes
      documents.append(.document(BSONDocument(copying: start)))
    }
    let terms = Self.terms(of: trace.filter).filter { !$0.path.hasPrefix("$") }
    for term in terms.prefix(Self.conditionCountMax) {
      guard let reason = reason(for: term, in: documents) else { continue }
      guard documents.count < collection.records.count else { return reason }
      return "in the first \(counted(documents.count, "document")), \(reason)"
    }
    return nil
  }

  /// The values that a condition compares with; empty if it may match a missing field.
  private static func comparedValues(_ operand: BSONValue) -> [BSONValue] {
    var values = [operand]
    if let operators = operand.document, operators.firstName?.hasPrefix("$") == true {
      let single = ["$eq", "$gt", "$gte", "$lt", "$lte", "$regex"].compactMap { operators[$0] }
      values = single.isEmpty ? operators["$in"]?.array ?? [] : single
    }
    let matchesMissing = values.contains {
      $0.isNull || ["minKey", "maxKey"].contains($0.type.name)
    }
    return matchesMissing ? [] : values
  }

  private func reason(for term: Term, in documents: [BSONValue]) -> String? {
    let (wanted, path) = (Self.comparedValues(term.operand), term.path)
    let names = path.split(separator: ".").map(String.init)
    guard let first = wanted.first, !names.contains(where: { Int($0) != nil }) else { return nil }
    var values = documents
    for (depth, name) in names.enumerated() {
      let parents = values.compactMap(\.document)
      values = parents.compactMap { $0[name] }.flatMap { [$0] + ($0.array ?? []) }
      guard values.isEmpty else { continue }
      let near = NearestName.find(name, among: Set(parents.flatMap(\.names)).sorted())
      let guess = near.map { (names[..<depth] + [$0] + names[(depth + 1)...]) }
      return "no documents have the field '\(path)'"
        + (guess.map { "; did you mean '\($0.joined(separator: "."))'?" } ?? "")
    }
    func kind(_ value: BSONValue) -> String {
      value.isNumber ? "number" : value.type == .regex ? "string" : value.type.name
    }
    let kinds = Set(values.map(kind))
    if kinds.isDisjoint(with: wanted.map(kind)) {
      return "'\(path)' holds values of type \(kinds.sorted().joined(separator: " and ")), but "
        + "the filter compares it with a value of type \(kind(first))"
    }
    guard trace.collation == nil, let text = (term.operand.document?["$eq"] ?? term.operand).text
    else { return nil }
    let (texts, lowered) = (values.compactMap(\.text), text.lowercased())
    guard !texts.contains(text), let near = texts.first(where: { $0.lowercased() == lowered })
    else { return nil }
    return "'\(path)' has the value '\(Excerpt.of(near))', not '\(Excerpt.of(text))', "
      + "and string comparison is case-sensitive"
  }

  // MARK: - Unused indexes

  var indexReason: String? {
    let terms = Self.terms(of: trace.filter)
    if let path = trace.scan?.fields.first?.path, trace.keysExamined > trace.returned + 1,
      terms.contains(where: { $0.path == path && Self.isUnanchored($0.operand) })
    {
      return "the regular expression on '\(path)' is not a case-sensitive prefix match such as "
        + "/^abc/, so it cannot narrow the index scan"
    }
    guard case .scan? = trace.plan?.path else { return nil }
    if trace.isHinted { return "the hint forced a collection scan" }
    if trace.isNaturalOrder { return "sorting by $natural forces a collection scan" }
    for index in collection.indexes where index.definition.isPlain {
      guard let reason = obstacle(to: index, terms) else { continue }
      return "index \(index.name) was not used, because \(reason)"
    }
    return nil
  }

  private static func isUnanchored(_ operand: BSONValue) -> Bool {
    let inner = operand.document?["$regex"]
    var (source, flags) = (inner?.text, operand.document?["$options"]?.text ?? "")
    if case .regex(let pattern, let options) = inner ?? operand {
      (source, flags) = (pattern, flags + options)
    }
    guard let source else { return false }
    return flags.contains("i") || !(source.hasPrefix("^") || source.hasPrefix("\\A"))
  }

  private func obstacle(to stored: Index, _ terms: [Term]) -> String? {
    let index = stored.definition
    guard let first = index.fields.first?.path else { return nil }
    let own = QueryTerm.all(in: trace.parsedFilter?.conjuncts ?? []).filter { $0.path == first }
    guard !own.isEmpty else {
      if index.fields.contains(where: { field in terms.contains { $0.path == field.path } }) {
        return "the filter has no condition on its first field, '\(first)'"
      }
      for (name, operand) in terms {
        if name == "$expr", ExtendedJSONWriter.text(of: operand).contains("\"$\(first)\"") {
          return "the filter uses '\(first)' only inside $expr"
        }
        let branches = name == "$or" ? operand.array?.compactMap(\.document) ?? [] : []
        if branches.contains(where: { $0[first] != nil }) {
          return "every branch of $or needs a usable index"
        }
      }
      return nil
    }
    if index.isHidden { return "it is hidden" }
    let builder = FieldBounds(
      isMultikey: stored.isMultikey(0) || index.fields[0].hasPositionalComponent)
    let bounds = own.compactMap { builder.bounds(of: $0.filter) }
    if bounds.isEmpty {
      return "the planner cannot derive index bounds from the condition on '\(first)'"
    }
    if index.isSparse, bounds.allSatisfy({ $0.intervals.contains(where: \.hasNull) }) {
      return "it is sparse, and the bounds on '\(first)' include the key of a missing field"
    }
    if index.collation != trace.collation, index.partialFilter == nil {
      return "its collation differs from the query's"
    }
    guard index.partialFilter != nil else { return nil }
    return "it is a partial index, and the planner cannot show that the query implies its filter"
  }
}
