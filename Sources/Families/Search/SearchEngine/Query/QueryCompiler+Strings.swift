import EngineAPI

/// Queries that are written as a person types them.
extension QueryCompiler {
  /// Where words without a field are looked for, and how.
  private struct StringContext {
    var fields: [(name: String, weight: Float)]
    var options: TextQuery
    var phraseSlop: Int
    var sums: Float
  }

  func queryString(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    guard let text = json["query"]?.text else {
      throw .parsing("[query_string] must be provided with a [query]")
    }
    if case .string? = json["fields"] {
      throw .parsing("[query_string] query does not support [fields]")
    }
    let named = json["fields"]?.list.compactMap(\.text) ?? []
    if !named.isEmpty, json["default_field"] != nil {
      throw .illegalArgument(
        "cannot use [fields] parameter in conjunction with [default_field]")
    }
    var options = json
    options.set("operator", json["default_operator"] ?? "or")
    var textual = try TextQuery(options, .words)
    textual.minimum = nil
    let own = json["default_field"]?.text.map { [$0] } ?? named
    let names =
      own.isEmpty ? index.settings["index.query.default_field"]?.names ?? ["*"] : own
    if names.contains("*"), json["lenient"] == nil { textual.isLenient = true }
    let context = StringContext(
      fields: try weighted(names), options: textual, phraseSlop: try json.count("phrase_slop", 0),
      sums: json["type"]?.text == "most_fields" ? 1 : Float(json["tie_breaker"]?.double ?? 0))
    let node = try QueryStringParser.parse(text, needsAll: textual.needsAll)
    let plan = try compile(node, context, boost)
    guard let minimum = json["minimum_should_match"]?.text, case .bool(var inner) = plan else {
      return plan
    }
    inner.minimum = MinimumMatch.count(minimum, of: inner.should.count)
    return .bool(inner)
  }

  private func compile(_ node: QueryStringParser.Node, _ context: StringContext, _ boost: Float)
    throws(SearchFault) -> Plan
  {
    switch node {
    case .all: return .all(score: boost)
    case .exists(let name): return try exists(["field": .string(name)], boost)
    case .boosted(let inner, let factor): return try compile(inner, context, boost * factor)
    case .group(let clauses): return try group(clauses, context, boost)
    case .words(let field, let text):
      return try each(field, context, boost) { (name, boost) throws(SearchFault) in
        try self.text(.string(text), in: name, context.options, boost: boost)
      }
    case .phrase(let field, let text, let slop):
      var options = context.options
      options.kind = .phrase
      options.slop = slop == 0 ? context.phraseSlop : slop
      return try each(field, context, boost) { (name, boost) throws(SearchFault) in
        try self.text(.string(text), in: name, options, boost: boost)
      }
    case .prefix(let field, let text):
      return try patterns(field, context, boost) { (name, boost) throws(SearchFault) in
        try self.prefix(self.folded(text, name), in: name, boost: boost)
      }
    case .wildcard(let field, let text):
      return try patterns(field, context, boost) { (name, boost) throws(SearchFault) in
        try self.wildcard(self.folded(text, name), in: name, boost: boost)
      }
    case .regexp(let field, let text):
      return try patterns(field, context, boost) { (name, boost) throws(SearchFault) in
        try self.regexp(text, in: name, boost: boost)
      }
    case .fuzzy(let field, let text, let distance):
      let fuzziness = try Fuzziness(["fuzziness": .string(distance.isEmpty ? "AUTO" : distance)])
      return try patterns(field, context, boost) { (name, boost) throws(SearchFault) in
        guard let field = self.mapping.field(name) else { return .nothing }
        return try self.fuzzy(
          Array(self.folded(text, name).utf8), in: field, fuzziness, boost: boost)
      }
    case .range(let field, let low, let high, let includesLow, let includesHigh):
      var bounds: [JSON.Member] = []
      if let low { bounds.append(.init(includesLow ? "gte" : "gt", .string(low))) }
      if let high { bounds.append(.init(includesHigh ? "lte" : "lt", .string(high))) }
      return try each(field, context, boost) { (name, boost) throws(SearchFault) in
        try self.range(name, .object(bounds), boost)
      }
    }
  }

  private func folded(_ text: String, _ name: String) -> String {
    mapping.field(name)?.type.isText == true ? text.lowercased() : text
  }

  private func group(
    _ clauses: [QueryStringParser.Clause], _ context: StringContext, _ boost: Float
  ) throws(SearchFault) -> Plan {
    var plan = Plan.BooleanPlan()
    for clause in clauses {
      let inner = try compile(clause.node, context, boost)
      switch clause.role {
      case .must: plan.must.append(inner)
      case .should: plan.should.append(inner)
      case .not: plan.not.append(inner)
      }
    }
    if clauses.isEmpty { return .nothing }
    if clauses.count == 1, let only = plan.must.first ?? plan.should.first { return only }
    return .bool(plan)
  }

  /// Looks into a field, or into all that are looked into anyway.
  private func each(
    _ field: String?, _ context: StringContext, _ boost: Float,
    _ make: (String, Float) throws(SearchFault) -> Plan
  ) throws(SearchFault) -> Plan {
    let fields =
      try field.map { (name) throws(SearchFault) in try weighted([name]) }
      ?? context.fields
    var plans: [Plan] = []
    for (name, weight) in fields {
      do throws(SearchFault) { plans.append(try make(name, boost * weight)) } catch {
        guard context.options.isLenient, error.engineError == nil else { throw error }
      }
    }
    if plans.isEmpty { return .nothing }
    return plans.count == 1 ? plans[0] : .best(plans, others: context.sums)
  }

  /// Patterns are for texts alone: other fields are passed over.
  private func patterns(
    _ field: String?, _ context: StringContext, _ boost: Float,
    _ make: (String, Float) throws(SearchFault) -> Plan
  ) throws(SearchFault) -> Plan {
    var context = context
    context.fields.removeAll { name, _ in
      mapping.field(name).map { $0.type.isNumeric || $0.type == .ip } ?? false
    }
    return try each(field, context, boost, make)
  }

  // The simple form, in which nothing is wrong.

  func simpleQueryString(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    guard let text = json["query"]?.text else {
      throw .parsing("[simple_query_string] query text missing")
    }
    var options = json
    options.set("operator", json["default_operator"] ?? "or")
    var textual = try TextQuery(options, .words)
    textual.isLenient = json["lenient"]?.bool ?? (json["fields"] == nil)
    let names = json["fields"]?.list.compactMap(\.text) ?? []
    let context = StringContext(
      fields: try weighted(names.isEmpty ? ["*"] : names), options: textual, phraseSlop: 0, sums: 1)
    var parser = SimpleQueryParser(text, needsAll: textual.needsAll)
    let plan = try compile(parser.group(), context, boost)
    guard let minimum = json["minimum_should_match"]?.text, case .bool(var inner) = plan else {
      return plan
    }
    inner.minimum = MinimumMatch.count(minimum, of: inner.should.count)
    return .bool(inner)
  }
}

/// `quick + (fox | dog) -cat "brown bear"~2 jum*`
private struct SimpleQueryParser {
  private let scalars: [Unicode.Scalar]
  private var place = 0
  private var depth = 0
  private let needsAll: Bool

  init(_ text: String, needsAll: Bool) {
    scalars = Array(text.unicodeScalars)
    self.needsAll = needsAll
  }

  private var peek: Unicode.Scalar? { place < scalars.count ? scalars[place] : nil }

  mutating func group() -> QueryStringParser.Node {
    depth += 1
    defer { depth -= 1 }
    var clauses: [QueryStringParser.Clause] = []
    var joins: Unicode.Scalar?
    var isNot = false
    while let next = peek {
      if next == ")" {
        place += 1
        if depth > 1 { break }
        continue
      }
      if next.properties.isWhitespace || next == "+" || next == "|" {
        if next == "+" || next == "|" { joins = next }
        place += 1
        continue
      }
      if next == "-" {
        isNot.toggle()
        place += 1
        continue
      }
      let node = item()
      let isNecessary = joins == "+" || joins == nil && needsAll
      if joins == "+", let last = clauses.indices.last, clauses[last].role == .should {
        clauses[last].role = .must
      }
      clauses.append(
        .init(
          node: isNot ? .group([.init(node: node, role: .not)]) : node,
          role: isNecessary ? .must : .should))
      (joins, isNot) = (nil, false)
    }
    return .group(clauses)
  }

  private mutating func item() -> QueryStringParser.Node {
    if peek == "(", depth < 100 {
      place += 1
      return group()
    }
    if peek == "\"" {
      place += 1
      var text = ""
      while let next = peek, next != "\"" {
        text.unicodeScalars.append(next)
        place += 1
      }
      place += 1
      return .phrase(field: nil, text, slop: Int(distance() ?? "") ?? 0)
    }
    var text = ""
    while let next = peek, !next.properties.isWhitespace, !"()|+\"~".unicodeScalars.contains(next) {
      if next == "\\", place + 1 < scalars.count { place += 1 }
      text.unicodeScalars.append(scalars[place])
      place += 1
    }
    if text.isEmpty { place += 1 }
    if let distance = distance() { return .fuzzy(field: nil, text, distance: distance) }
    if text.count > 1, text.hasSuffix("*") { return .prefix(field: nil, String(text.dropLast())) }
    return text == "*" ? .all : .words(field: nil, text)
  }

  private mutating func distance() -> String? {
    guard peek == "~" else { return nil }
    place += 1
    var digits = ""
    while let next = peek, next.properties.numericType != nil {
      digits.unicodeScalars.append(next)
      place += 1
    }
    return digits
  }
}
