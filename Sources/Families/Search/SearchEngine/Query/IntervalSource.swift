import EngineAPI
import RegularExpressions

/// Stretches of a text in which something stands: what `intervals` and `span_…` queries look for.
indirect enum IntervalSource {
  /// From the first to the last position.
  struct Interval: Equatable {
    var start: Int
    var end: Int
    /// Positions inside that none of its parts takes.
    var gapCount = 0

    var width: Int { end - start + 1 }
  }

  /// Any of some terms.
  case terms(TermTest)
  case term([UInt8])
  case any([IntervalSource])
  case all([IntervalSource], isOrdered: Bool, gapCountMax: Int)
  case filtered(IntervalSource, Relation, IntervalSource)

  enum Relation: String {
    case containing, containedBy = "contained_by", notContaining = "not_containing"
    case notContainedBy = "not_contained_by", overlapping, notOverlapping = "not_overlapping"
    case before, after

    func holds(_ a: Interval, _ others: [Interval]) -> Bool {
      switch self {
      case .containing: others.contains { a.start <= $0.start && a.end >= $0.end }
      case .containedBy: others.contains { a.start >= $0.start && a.end <= $0.end }
      case .notContaining: !Relation.containing.holds(a, others)
      case .notContainedBy: !Relation.containedBy.holds(a, others)
      case .overlapping: others.contains { a.start <= $0.end && a.end >= $0.start }
      case .notOverlapping: !Relation.overlapping.holds(a, others)
      case .before: others.contains { a.end < $0.start }
      case .after: others.contains { a.start > $0.end }
      }
    }
  }

  /// Positions in one document of each term that is there.
  typealias Positions = (IntervalSource) -> [Int]

  func intervals(_ positions: Positions) -> [Interval] {
    switch self {
    case .terms, .term: return positions(self).map { Interval(start: $0, end: $0) }
    case .any(let sources):
      return sources.flatMap { $0.intervals(positions) }
        .sorted { ($0.end, $0.start) < ($1.end, $1.start) }
    case .all(let sources, let isOrdered, let gapCountMax):
      let parts = sources.map { $0.intervals(positions) }
      guard parts.allSatisfy({ !$0.isEmpty }) else { return [] }
      let found = isOrdered ? Self.chains(parts) : Self.orders(parts).flatMap(Self.chains)
      return found.filter { gapCountMax < 0 || $0.gapCount <= gapCountMax }
        .sorted { ($0.end, $0.start) < ($1.end, $1.start) }
    case .filtered(let source, let relation, let other):
      let own = source.intervals(positions)
      let others = other.intervals(positions)
      return own.filter { relation.holds($0, others) }
    }
  }

  /// One interval of each list, each behind the one before, as near as can be.
  private static func chains(_ parts: [[Interval]]) -> [Interval] {
    guard let first = parts.first else { return [] }
    return first.compactMap { start in
      var whole = start
      var taken = start.width - start.gapCount
      for part in parts.dropFirst() {
        guard let next = part.filter({ $0.start > whole.end }).min(by: { $0.end < $1.end }) else {
          return nil
        }
        whole.end = next.end
        taken += next.width - next.gapCount
      }
      whole.gapCount = whole.width - taken
      return whole
    }
  }

  /// All orders of a few lists; of many, the order in which they are given and its reverse.
  private static func orders(_ parts: [[Interval]]) -> [[[Interval]]] {
    guard parts.count <= 6 else { return [parts, parts.reversed()] }
    guard parts.count > 1 else { return [parts] }
    return parts.indices.flatMap { index in
      var rest = parts
      let first = rest.remove(at: index)
      return orders(rest).map { [first] + $0 }
    }
  }
}

extension QueryCompiler {
  func intervals(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    let (name, value) = try field(of: json, "intervals")
    guard let field = mapping.field(name) else { return .nothing }
    return find(try source(value, field), field, boost)
  }

  private func source(_ json: JSON, _ field: Field) throws(SearchFault) -> IntervalSource {
    guard let rule = json.members.first(where: { $0.name != "boost" && $0.name != "_name" }) else {
      throw .parsing("Missing intervals from interval query definition")
    }
    let options = rule.value
    var source: IntervalSource
    func normalized(_ key: String) -> [UInt8] {
      Array((options[key]?.text ?? "").lowercased().utf8)
    }
    switch rule.name {
    case "match":
      let analyzer: Analyzer? =
        if let name = options["analyzer"]?.text { try index.analysis.registry.analyzer(name) } else
        {
          try index.analysis.searchAnalyzer(for: field)
        }
      let terms =
        try analyzer?.tokens(in: options["query"]?.text ?? "", context.budget).map(\.bytes) ?? []
      for term in terms { want(.exactly(term), in: field.name) }
      source =
        terms.count == 1
        ? .term(terms[0])
        : .all(
          terms.map { .term($0) }, isOrdered: options["ordered"]?.bool ?? false,
          gapCountMax: try options.count("max_gaps", -1, from: -1))
    case "all_of":
      source = .all(
        try sources(options, field), isOrdered: options["ordered"]?.bool ?? false,
        gapCountMax: try options.count("max_gaps", -1, from: -1))
    case "any_of": source = .any(try sources(options, field))
    case "prefix":
      let prefix = normalized("prefix")
      source = .terms { $0.starts(with: prefix) }
    case "wildcard":
      let wildcard = Glob(String(decoding: normalized("pattern"), as: UTF8.self), .lucene)
      source = .terms { wildcard.matches($0) }
    case "fuzzy":
      let term = normalized("term")
      let automaton = LevenshteinAutomaton(
        term, within: try Fuzziness(options).distance(for: term))
      source = .terms { automaton.distance(to: $0) != nil }
    default:
      throw .parsing(
        "Unknown interval type [\(rule.name)], expecting one of [match, any_of, all_of, "
          + "prefix, wildcard]")
    }
    for filter in options["filter"]?.members ?? [] {
      guard let relation = IntervalSource.Relation(rawValue: filter.name) else {
        throw .unsupported("the interval filter [\(filter.name)]")
      }
      source = .filtered(source, relation, try self.source(filter.value, field))
    }
    return source
  }

  private func sources(_ json: JSON, _ field: Field) throws(SearchFault) -> [IntervalSource] {
    try (json["intervals"]?.list ?? []).map { (part) throws(SearchFault) in
      try source(part, field)
    }
  }

  private func find(_ source: IntervalSource, _ field: Field, _ boost: Float) -> Plan {
    let name = field.name
    let budget = context.budget
    return .filter(score: boost) { (reader) throws(SearchFault) in
      guard let index = reader.segment.fields[name], index.terms.hasPositions else { return [] }
      let terms = index.terms
      var ranges: [[Int]] = []
      // Which terms are meant is found out once for a segment.
      func resolve(_ source: IntervalSource) throws(SearchFault) {
        switch source {
        case .term(let term): ranges.append(terms.find(term).map { [$0] } ?? [])
        case .terms(let isWanted):
          ranges.append(
            try Array(0..<terms.count).kept { (term) throws(SearchFault) in
              try isWanted(Array(terms[term]))
            })
        case .any(let parts), .all(let parts, _, _): for part in parts { try resolve(part) }
        case .filtered(let inner, _, let other):
          try resolve(inner)
          try resolve(other)
        }
      }
      try resolve(source)
      var place = 0
      return try index.documents.kept { (document) throws(SearchFault) in
        if place % 256 == 0 { try PlanRunner.poll(budget) }
        place += 1
        var next = 0
        let found = source.intervals { _ in
          defer { next += 1 }
          return ranges[next].flatMap { term -> [Int] in
            let postings = terms.postings(of: term)
            let low = postings.partitionPoint { terms.documents[$0] < document }
            guard low < postings.upperBound, terms.documents[low] == document else { return [] }
            return terms.positions(of: low).map { Int($0) }
          }.sorted()
        }
        return !found.isEmpty
      }
    }
  }

  // The same by the names of spans.

  func spanNear(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    try span(["span_near": json], boost)
  }

  func spanOr(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    try span(["span_or": json], boost)
  }

  func spanMulti(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    try span(["span_multi": json], boost)
  }

  private func span(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    var name: String?
    let source = try spanSource(json, &name)
    guard let field = name.flatMap({ mapping.field($0) }) else { return .nothing }
    return find(source, field, boost)
  }

  private func spanSource(_ json: JSON, _ name: inout String?) throws(SearchFault) -> IntervalSource
  {
    guard let member = json.members.first else { throw .parsing("span query malformed") }
    switch member.name {
    case "span_term":
      let (field, value) = try field(of: member.value, "span_term")
      name = field
      return .term(Array(((value["value"] ?? value["term"] ?? value).text ?? "").utf8))
    case "span_near", "span_or":
      var parts: [IntervalSource] = []
      for clause in member.value["clauses"]?.list ?? [] {
        parts.append(try spanSource(clause, &name))
      }
      guard !parts.isEmpty else {
        throw .parsing("\(member.name) must include [clauses]")
      }
      if member.name == "span_or" { return .any(parts) }
      return .all(
        parts, isOrdered: member.value["in_order"]?.bool ?? true,
        gapCountMax: try member.value.count("slop", 0))
    case "span_multi":
      guard let inner = member.value["match"]?.members.first else {
        throw .parsing("[span_multi] must have [match] multi term query clause")
      }
      let (field, value) = try field(of: inner.value, inner.name)
      name = field
      let text = (value["value"] ?? value[inner.name] ?? value).text ?? ""
      switch inner.name {
      case "prefix": return .terms { $0.starts(with: text.utf8) }
      case "wildcard": return .terms { Glob(text, .lucene).matches($0) }
      case "regexp": return .terms(try termTest(regexp: text, value))
      default: throw .unsupported("[span_multi] over [\(inner.name)]")
      }
    default: throw .unsupported("the span query [\(member.name)]")
    }
  }
}
