import EngineAPI

/// Queries for documents that are like others.
extension QueryCompiler {
  func moreLikeThis(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    guard let like = json["like"] ?? json["ids"] ?? json["like_text"] else {
      throw .parsing("more_like_this requires 'like' to be specified")
    }
    let names = try weighted(json["fields"]?.list.compactMap(\.text) ?? ["*"]).map(\.name)
      .filter { mapping.field($0).map { $0.type.isText || $0.type.isKeyword } ?? false }
    let leastFrequency = try json.count("min_term_freq", 2)
    let leastDocuments = try json.count("min_doc_freq", 5)
    let countMax = try json.count("max_query_terms", 25, from: 1)
    var counts: [String: [[UInt8]: Int]] = [:]
    var known: [String] = []
    for item in like.list {
      let source = try likedSource(item, &known)
      for name in names {
        guard let field = mapping.field(name) else { continue }
        let texts =
          source.stringValue.map { [$0] }
          ?? source.value(at: field.name)?.list.compactMap(\.text) ?? []
        let analyzer = try index.analysis.searchAnalyzer(for: field)
        for text in texts {
          for term in try analyzer?.tokens(in: text, context.budget).map(\.bytes) ?? [
            Array(text.utf8)
          ] {
            counts[name, default: [:]][term, default: 0] += 1
          }
        }
      }
    }
    var candidates: [(plan: Plan, weight: Float, term: [UInt8])] = []
    for name in names {
      guard let field = mapping.field(name) else { continue }
      let all = extent(of: field).documentCount
      for (term, count) in counts[name] ?? [:] where count >= leastFrequency {
        let frequency = frequency(of: term, in: field.name)
        guard frequency >= max(1, leastDocuments) else { continue }
        let rarity = LengthWeights.rarity(documentCount: all, frequency: frequency)
        candidates.append((scored(term, in: field, boost: boost), Float(count) * rarity, term))
      }
    }
    candidates.sort {
      $0.weight == $1.weight
        ? $0.term.lexicographicallyPrecedes($1.term) : $0.weight > $1.weight
    }
    let plans = candidates.prefix(countMax).map(\.plan)
    guard !plans.isEmpty else { return .nothing }
    let minimum = MinimumMatch.count(json["minimum_should_match"]?.text ?? "30%", of: plans.count)
    let same =
      json["include"]?.bool == true
      ? [] : [try ids(["values": .array(known.map { .string($0) })], 0)]
    return .bool(.init(should: plans, not: same, minimum: max(1, minimum)))
  }

  /// A text, or a document that is there or given.
  private func likedSource(_ item: JSON, _ known: inout [String]) throws(SearchFault) -> JSON {
    if item.stringValue != nil { return item }
    if let document = item["doc"] { return document }
    let name = item["_index"]?.text ?? index.name
    guard let id = item["_id"]?.text,
      let stored = try context.catalog.indices[name]?.document(id, at: item),
      let source = try? JSON(parsing: stored.source)
    else { return .null }
    if name == index.name { known.append(id) }
    return source
  }
}
