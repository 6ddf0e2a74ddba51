import EngineAPI

/// The labels from which a ``LuceneQuery`` is built. A search compiles without them.
extension QueryCompiler {
  /// Queries that have no terms to show. Their label repeats the request.
  private static let opaqueKinds: Set<String> = [
    "geo_shape", "geo_distance", "geo_bounding_box", "knn", "has_child", "has_parent", "script",
    "percolate", "distance_feature", "rank_feature",
  ]

  func described(_ plan: Plan, _ type: String, _ text: @autoclosure () -> String, boost: Float = 1)
    -> Plan
  {
    describedForm == nil ? plan : .labeled(plan, .init(type: type, text: text(), boost: boost))
  }

  /// Labels a whole clause, if its parts do not describe it.
  func described(_ plan: Plan, kind: String, _ body: JSON, field: String? = nil) -> Plan {
    guard describedForm != nil else { return plan }
    if Self.opaqueKinds.contains(kind) {
      return described(plan, AggregationProfile.camelCase(kind) + "Query", kind + body.serialized())
    }
    guard case .nothing = plan, let field else { return plan }
    if mapping.field(field) == nil {
      return .labeled(plan, LuceneQuery.noDocuments("unmapped fields [\(field)]"))
    }
    let reason = "Matching no documents because no terms present"
    return kind.hasPrefix("match") ? .labeled(plan, LuceneQuery.noDocuments(reason)) : plan
  }

  static func text(_ term: [UInt8]) -> String { String(decoding: term, as: UTF8.self) }

  /// A phrase, with `?` for a removed stop word and parentheses around alternatives.
  static func text(_ slots: [ScoredPhrase.Slot], in field: String, slop: Int) -> String {
    var words: [String] = []
    for slot in slots {
      words += repeatElement("?", count: min(max(0, slot.offset - words.count), clauseCountMax))
      let terms = slot.terms.map(text).joined(separator: " ")
      words.append(slot.terms.count == 1 ? terms : "(\(terms))")
    }
    return "\(field):\"\(words.joined(separator: " "))\"" + (slop > 0 ? "~\(slop)" : "")
  }

  /// An inclusive range of stored numbers. Dates are milliseconds since 1970, as in Lucene.
  static func text(from low: Int64, to high: Int64, in field: Field) -> String {
    func text(_ stored: Int64) -> String {
      if field.type == .boolean { return stored > 0 ? "T" : "F" }
      if field.type.isInteger || field.type.isDate { return "\(stored)" }
      let number = field.double(of: stored)
      return stored == .min ? "-Infinity" : stored == .max ? "Infinity" : "\(number)"
    }
    if field.type == .boolean, low == high { return "\(field.name):\(text(low))" }
    return "\(field.name):[\(text(low)) TO \(text(high))]"
  }

  static func text(_ bounds: RangeBounds, in field: String) -> String {
    "\(field):" + (bounds.includesLow ? "[" : "{") + (bounds.low?.text ?? "*") + " TO "
      + (bounds.high?.text ?? "*") + (bounds.includesHigh ? "]" : "}")
  }

  static func text(_ group: TermGroup) -> String {
    let terms = group.terms.map { "\(group.field):\(text($0))" }
    return terms.count == 1 ? terms[0] : "spanOr([\(terms.joined(separator: ", "))])"
  }

  static func text(_ span: SpanQuery) -> String {
    func list(_ parts: [SpanQuery]) -> String { "[\(parts.map(text).joined(separator: ", "))]" }
    return switch span {
    case .terms(let group): text(group)
    case .any(let parts): "spanOr(\(list(parts)))"
    case .near(let parts, let slop, let isOrdered):
      "spanNear(\(list(parts)), \(slop), \(isOrdered))"
    case .gap(let width): "SpanGap(\(width))"
    case .first(let inner, let end): "spanFirst(\(text(inner)), \(end))"
    case .not(let inner, let excluded, let before, let after):
      "spanNot(\(text(inner)), \(text(excluded)), \(before), \(after))"
    case .containing(let big, let little): "SpanContaining(\(text(big)), \(text(little)))"
    case .within(let big, let little): "SpanWithin(\(text(big)), \(text(little)))"
    }
  }
}
