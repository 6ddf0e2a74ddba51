import EngineAPI

/// Parses query filters such as `{age: {$gt: 5}, $or: […]}`.
///
/// **Source:** MongoDB 7.0, db/matcher/expression_parser.cpp.
struct FilterParser {
  let context: CommandContext
  /// The parser for `$expr`, with the variables that are in scope.
  var expressions: ExpressionParser
  /// The values of the `$expr` variables, if the planner needs index bounds for `$expr`.
  private let scope: ExpressionScope?

  init(
    _ context: CommandContext, _ expressions: ExpressionParser? = nil, scope: ExpressionScope? = nil
  ) {
    self.context = context
    self.scope = scope
    self.expressions = expressions ?? ExpressionParser(context)
  }

  func parse(_ document: BSONDocument) throws(EngineError) -> Filter {
    try context.checkDepth()
    var parts: [Filter] = []
    for (name, value) in document {
      if name.hasPrefix("$") {
        if let part = try parse(operator: name, value) { parts.append(part) }
      } else {
        parts += try parse(path: name, value)
      }
    }
    return parts.count == 1 ? parts[0] : .and(parts)
  }

  // MARK: - Top-level operators

  private func parse(operator name: String, _ value: BSONValue) throws(EngineError) -> Filter? {
    switch name {
    case "$and": return .and(try list(name, value))
    case "$or": return Self.merged(try list(name, value))
    case "$nor": return .nor(try list(name, value))
    case "$not":
      throw .server(
        .badValue,
        "unknown top level operator: $not. If you are trying to negate an entire expression, use"
          + " $nor.")
    case "$comment": return nil
    case "$expr":
      let expression = try expressions.parse(value)
      guard let scope else { return .expression(expression, []) }
      return .expression(expression, try ExpressionBound.all(in: value, expressions, scope))
    case "$where":
      switch value {
      case .string(let source), .javascript(let source), .javascriptWithScope(let source, _):
        return .script(source)
      default: throw .server(.badValue, "$where got bad type")
      }
    case "$text":
      guard let document = value.document else {
        throw .server(.badValue, "$text expects an object")
      }
      return .text(try TextQuery(document))
    case "$jsonSchema":
      guard let document = value.document else {
        throw .server(.typeMismatch, "$jsonSchema must be an object")
      }
      return .schema(try JSONSchema(document, context))
    case "$alwaysTrue", "$alwaysFalse":
      if value.integer != 1 {
        try context.refuseUnlessStored(
          .server(.failedToParse, "\(name) must be an integer value of 1"))
      }
      return .constant(name == "$alwaysTrue")
    case "$ref", "$id", "$db": return .and(try parse(path: name, value))
    case "$sampleRate":
      guard let rate = value.double, (0...1).contains(rate) else {
        throw .server(.badValue, "argument to $sampleRate must be a number between 0 and 1")
      }
      let context = context
      return .expression(
        Expression { (_) throws(EngineError) in
          .bool(Double(context.random.next() >> 11) / 9_007_199_254_740_992 < rate)
        }, [])
    default:
      throw .server(
        .badValue,
        "unknown top level operator: \(name). If you have a field name that starts with"
          + " a '$' symbol, consider using $getField or $setField.")
    }
  }

  /// Rewrites an `$or` of equalities on one path, such as `{$or: [{a: 1}, {a: 2}]}`, to `$in`.
  private static func merged(_ parts: [Filter]) -> Filter {
    var (path, values) = (String?.none, [BSONValue]())
    for part in parts {
      guard case .path(let found, .compare(.equal, let value)) = part, path ?? found == found else {
        return .or(parts)
      }
      path = found
      values.append(value)
    }
    guard let path, values.count > 1 else { return .or(parts) }
    return .path(path, .oneOf(values, patterns: []))
  }

  private func list(_ name: String, _ value: BSONValue) throws(EngineError) -> [Filter] {
    guard let elements = value.array else { throw .server(.badValue, "\(name) must be an array") }
    guard !elements.isEmpty else {
      throw .server(.badValue, "$and/$or/$nor must be a nonempty array")
    }
    var parts: [Filter] = []
    for element in elements {
      guard let document = element.document else {
        throw .server(.badValue, "$or/$and/$nor entries need to be full objects")
      }
      parts.append(try parse(document))
    }
    return parts
  }

  // MARK: - Fields

  /// Whether a document is a set of operators rather than a literal to compare with.
  static func hasOperators(_ document: BSONDocument) -> Bool {
    guard document.sizeBytes > 6, document.bytes[5] == UInt8(ascii: "$") else { return false }
    // A DBRef is a literal value, although its field names start with `$`.
    let first = document.firstName ?? ""
    return !["$ref", "$id", "$db"].contains(first)
  }

  private func parse(path: String, _ value: BSONValue) throws(EngineError) -> [Filter] {
    switch value {
    case .document(let document) where Self.hasOperators(document):
      return try conditions(document, path).map { part in part.filter(path) }
    case .regex(let source, let options):
      return [.path(path, .pattern(try Pattern(source, options, context)))]
    case .undefined: throw .server(.badValue, "cannot compare to undefined")
    default: return [.path(path, .compare(.equal, value))]
    }
  }

  /// One operator on a path.
  enum Part {
    /// At least one value at the path satisfies the condition.
    case met(Condition)
    /// At least one of the parts is false. Each part is evaluated over all values at the path.
    case not([Part])

    init(condition: Condition, isNegated: Bool = false) {
      self = isNegated ? .not([.met(condition)]) : .met(condition)
    }

    func filter(_ path: String) -> Filter {
      switch self {
      case .met(let condition): .path(path, condition)
      case .not(let parts) where parts.count == 1: .not(parts[0].filter(path))
      case .not(let parts): .not(.and(parts.map { $0.filter(path) }))
      }
    }

    /// This operator as a condition on a single value, for `$elemMatch`.
    var condition: Condition {
      switch self {
      case .met(let condition): condition
      case .not(let parts): .not(parts.map(\.condition))
      }
    }
  }

  /// Parses an operator document such as `{$gt: 5, $lt: 10}`.
  func conditions(_ document: BSONDocument, _ path: String) throws(EngineError) -> [Part] {
    var parts: [Part] = []
    for (name, value) in document {
      switch name {
      case "$options":
        guard document["$regex"] != nil else {
          throw .server(.badValue, "$options needs a $regex")
        }
      case "$maxDistance", "$minDistance", "$uniqueDocs":
        // These options are parsed together with `$near`, `$nearSphere` or `$geoNear`.
        guard document.names.contains(where: ["$near", "$nearSphere", "$geoNear"].contains) else {
          try context.refuseUnlessStored(.server(.badValue, "\(name) needs $near or $nearSphere"))
          continue
        }
      case "$not": parts += try negated(value, path)
      case "$all": parts += try all(value, path)
      case "$ne":
        if case .regex = value {
          throw .server(.badValue, "Can't have regex as arg to $ne.")
        }
        parts.append(Part(condition: .compare(.equal, value), isNegated: true))
      case "$nin": parts.append(Part(condition: try oneOf(name, value), isNegated: true))
      case "$exists": parts.append(Part(condition: .exists, isNegated: !value.isTrue))
      default: parts.append(Part(condition: try condition(name, value, document, path)))
      }
    }
    return parts
  }

  private static let comparisons: [String: Condition.Comparison] = [
    "$eq": .equal, "$gt": .greater, "$gte": .greaterOrEqual, "$lt": .less, "$lte": .lessOrEqual,
  ]

  private func condition(
    _ name: String, _ value: BSONValue, _ document: BSONDocument, _ path: String
  ) throws(EngineError) -> Condition {
    if let comparison = Self.comparisons[name] {
      if case .regex = value, comparison != .equal {
        throw .server(.badValue, "Can't have RegEx as arg to predicate over field '\(path)'.")
      }
      if case .undefined = value { throw .server(.badValue, "cannot compare to undefined") }
      return .compare(comparison, value)
    }
    switch name {
    case "$in": return try oneOf(name, value)
    case "$regex": return .pattern(try pattern(value, document["$options"]))
    case "$type": return .types(try types(value))
    case "$mod": return try remainder(value)
    case "$size": return .size(try size(value))
    case "$elemMatch": return try elementMatch(value, path)
    case "$bitsAllSet": return .bits(BitTest(kind: .allSet, positions: try bits(name, value)))
    case "$bitsAllClear": return .bits(BitTest(kind: .allClear, positions: try bits(name, value)))
    case "$bitsAnySet": return .bits(BitTest(kind: .anySet, positions: try bits(name, value)))
    case "$bitsAnyClear": return .bits(BitTest(kind: .anyClear, positions: try bits(name, value)))
    case "$geoWithin", "$within": return .within(try GeoShape(area: value, name))
    case "$geoIntersects": return .intersects(try GeoShape(area: value, name))
    case "$near", "$nearSphere", "$geoNear":
      return .within(.near(try NearQuery(operators: document, name)))
    default: throw .server(.badValue, "unknown operator: \(name)")
    }
  }

  private func negated(_ value: BSONValue, _ path: String) throws(EngineError) -> [Part] {
    if case .regex(let source, let options) = value {
      return [Part(condition: .pattern(try Pattern(source, options, context)), isNegated: true)]
    }
    guard let document = value.document else {
      throw .server(.badValue, "$not needs a regex or a document")
    }
    guard !document.isEmpty else { throw .server(.badValue, "$not cannot be empty") }
    guard Self.hasOperators(document) else {
      throw .server(.badValue, "unknown operator: \(document.firstName ?? "")")
    }
    return [.not(try conditions(document, path))]
  }

  private func all(_ value: BSONValue, _ path: String) throws(EngineError) -> [Part] {
    guard let elements = value.array else { throw .server(.badValue, "$all needs an array") }
    if elements.isEmpty { return [Part(condition: .oneOf([], patterns: []))] }
    let isMatching = elements[0].document?.names.first == "$elemMatch"
    var parts: [Part] = []
    for element in elements {
      if case .regex(let source, let options) = element {
        parts.append(Part(condition: .pattern(try Pattern(source, options, context))))
      } else if let document = element.document, Self.hasOperators(document) || isMatching {
        guard isMatching, document.names == ["$elemMatch"] else {
          throw .server(
            .badValue,
            isMatching
              ? "$all/$elemMatch has to be consistent" : "no $ expressions in $all")
        }
        parts.append(Part(condition: try elementMatch(document["$elemMatch"] ?? .null, path)))
      } else {
        guard !isMatching else { throw .server(.badValue, "$all/$elemMatch has to be consistent") }
        parts.append(Part(condition: .compare(.equal, element)))
      }
    }
    return parts
  }
}
