import EngineAPI

/// Operators that read their operands in a way of their own: by name, lazily, with variables.
enum SpecialExpressions {
  typealias Parse =
    @Sendable (_ parser: ExpressionParser, _ value: BSONValue) throws(EngineError) -> Expression

  static let table: [String: Parse] = {
    var table: [String: Parse] = [:]
    for topic in [logic, variables, texts, fields, datesByName, lists, scripts] {
      table.merge(topic) { first, _ in first }
    }
    return table
  }()

  /// The operands of an operator that names them.
  struct Operands {
    let names: [String]
    let values: [BSONValue?]
    /// Which were given at all, whatever their values are.
    let given: [Bool]

    subscript(name: String) -> BSONValue? { names.firstIndex(of: name).flatMap { values[$0] } }

    func has(_ name: String) -> Bool { names.firstIndex(of: name).map { given[$0] } ?? false }
  }

  /// An operator that names its operands.
  /// - Parameters:
  ///   - required: those without which there is no such operator.
  static func named(
    _ name: String, required: [String], optional: [String] = [],
    _ body: @escaping @Sendable (Operands, ExpressionScope) throws(EngineError) -> BSONValue?
  ) -> Parse {
    { (parser, value) throws(EngineError) in
      guard let document = value.document else {
        throw .server(
          .failedToParse,
          "\(name) only supports an object as an argument, found: \(value.type.name)")
      }
      let names = required + optional
      var parts = [Expression](repeating: .constant(nil), count: names.count)
      var given = [Bool](repeating: false, count: names.count)
      for (field, value) in document {
        guard let place = names.firstIndex(of: field) else {
          throw .server(.failedToParse, "Unrecognized argument to \(name): \(field)")
        }
        parts[place] = try parser.parse(value)
        given[place] = true
      }
      for (place, field) in required.enumerated() where !given[place] {
        throw .server(.failedToParse, "Missing '\(field)' parameter to \(name)")
      }
      return try parser.folded(parts) { (values, scope) throws(EngineError) in
        try body(Operands(names: names, values: values, given: given), scope)
      }
    }
  }

  /// The fields of an argument that must be a document with such fields alone.
  static func fields(
    _ value: BSONValue, _ name: String, required: [String], optional: [String] = []
  ) throws(EngineError) -> [String: BSONValue] {
    guard let document = value.document else {
      throw .server(
        .failedToParse, "\(name) only supports an object as its argument, found \(value.type.name)")
    }
    var found: [String: BSONValue] = [:]
    for (field, value) in document {
      guard required.contains(field) || optional.contains(field) else {
        throw .server(.failedToParse, "Unrecognized parameter to \(name): \(field)")
      }
      found[field] = value
    }
    for field in required where found[field] == nil {
      throw .server(.failedToParse, "Missing '\(field)' parameter to \(name)")
    }
    return found
  }
}

// MARK: - Logic

extension SpecialExpressions {
  private static let logic: [String: Parse] = [
    "$literal": { (_, value) throws(EngineError) in .constant(value) },
    "$const": { (_, value) throws(EngineError) in .constant(value) },
    "$and": { (parser, value) throws(EngineError) in try joined(parser, value, stopsAt: false) },
    "$or": { (parser, value) throws(EngineError) in try joined(parser, value, stopsAt: true) },
    "$cond": condition,
    "$ifNull": { (parser, value) throws(EngineError) in
      let parts = try parser.operands(value)
      guard parts.count >= 2 else {
        throw .server(1_257_300, "$ifNull needs at least two arguments, had: \(parts.count)")
      }
      return lazy(parser, parts) { (scope) throws(EngineError) in
        var last: BSONValue?
        for part in parts {
          last = try part.evaluate(scope)
          if !ExpressionLibrary.isNull(last) { return last }
        }
        return last
      }
    },
    "$switch": choice,
  ]

  /// What evaluates no more operands than it needs.
  private static func lazy(
    _ parser: ExpressionParser, _ parts: [Expression], _ body: @escaping Evaluator
  ) -> Expression {
    guard parts.allSatisfy(\.isConstant) else { return Expression(body) }
    do throws(EngineError) {
      return .constant(try body(ExpressionScope(parser.context)))
    } catch { return Expression(body) }
  }

  private static func joined(_ parser: ExpressionParser, _ value: BSONValue, stopsAt end: Bool)
    throws(EngineError) -> Expression
  {
    let parts = try parser.operands(value)
    return lazy(parser, parts) { (scope) throws(EngineError) in
      for part in parts {
        let isTrue = try part.evaluate(scope)?.isTrue ?? false
        if isTrue == end { return .bool(end) }
      }
      return .bool(!end)
    }
  }

  @Sendable
  private static func condition(_ parser: ExpressionParser, _ value: BSONValue)
    throws(EngineError) -> Expression
  {
    let parts: [Expression]
    if value.document != nil {
      let fields = try fields(value, "$cond", required: ["if", "then", "else"])
      var found: [Expression] = []
      for name in ["if", "then", "else"] { found.append(try parser.parse(fields[name] ?? .null)) }
      parts = found
    } else {
      parts = try parser.operands(value)
      guard parts.count == 3 else {
        throw .server(
          16020, "Expression $cond takes exactly 3 arguments. \(parts.count) were passed in.")
      }
    }
    let (test, first, second) = (parts[0], parts[1], parts[2])
    return lazy(parser, parts) { (scope) throws(EngineError) in
      try test.evaluate(scope)?.isTrue ?? false ? first.evaluate(scope) : second.evaluate(scope)
    }
  }

  @Sendable
  private static func choice(_ parser: ExpressionParser, _ value: BSONValue)
    throws(EngineError) -> Expression
  {
    guard value.document != nil else {
      throw .server(40060, "$switch requires an object as an argument, found: \(value.type.name)")
    }
    let given = try fields(value, "$switch", required: [], optional: ["branches", "default"])
    guard let branches = given["branches"]?.array ?? (given["branches"] == nil ? [] : nil) else {
      throw .server(40061, "$switch expected an array for 'branches'")
    }
    guard !branches.isEmpty else {
      throw .server(40068, "$switch requires at least one branch.")
    }
    var cases: [(test: Expression, result: Expression)] = []
    for branch in branches {
      let parts = try fields(branch, "$switch", required: ["case", "then"])
      cases.append(
        (try parser.parse(parts["case"] ?? .null), try parser.parse(parts["then"] ?? .null)))
    }
    let other = try given["default"].map { (value) throws(EngineError) in try parser.parse(value) }
    let all = cases.flatMap { [$0.test, $0.result] } + (other.map { [$0] } ?? [])
    let body: Evaluator = { (scope) throws(EngineError) in
      for (test, result) in cases where try test.evaluate(scope)?.isTrue ?? false {
        return try result.evaluate(scope)
      }
      guard let other else {
        throw .server(
          40066,
          "$switch could not find a matching branch for an input, and no default was"
            + " specified.")
      }
      return try other.evaluate(scope)
    }
    if all.allSatisfy(\.isConstant) { return .constant(try body(ExpressionScope(parser.context))) }
    return Expression(body)
  }
}

// MARK: - Variables

extension SpecialExpressions {
  private static let variables: [String: Parse] = [
    "$let": { (parser, value) throws(EngineError) in
      let given = try fields(value, "$let", required: ["vars", "in"])
      guard let definitions = given["vars"]?.document else {
        throw .server(16874, "invalid parameter: expected an object (vars)")
      }
      var inner = parser
      var slots: [(slot: Int, value: Expression)] = []
      for (name, value) in definitions {
        try ExpressionParser.checkName(name)
        // Definitions do not see each other.
        let value = try parser.parse(value)
        slots.append((inner.define(name), value))
      }
      let body = try inner.parse(given["in"] ?? .null)
      if body.isConstant { return body }
      return Expression { (scope) throws(EngineError) in
        for (slot, value) in slots { scope.set(slot, try value.evaluate(scope)) }
        return try body.evaluate(scope)
      }
    },
    "$map": { (parser, value) throws(EngineError) in
      let given = try fields(value, "$map", required: ["input", "in"], optional: ["as"])
      let (input, slot, inner) = try loop(parser, given, "$map")
      let body = try inner.parse(given["in"] ?? .null)
      return Expression { (scope) throws(EngineError) in
        guard let elements = try elements(input, scope, "input to $map", 16883) else {
          return .null
        }
        var results: [BSONValue] = []
        results.reserveCapacity(elements.count)
        var sizeBytes = elements.count * ValueLimits.elementSizeBytes
        for element in elements {
          scope.set(slot, element)
          let result = try body.evaluate(scope) ?? .null
          try ValueLimits.measure(result, levels: ValueLimits.depthMax - 1, adding: &sizeBytes)
          try scope.context.spend()
          results.append(result)
        }
        return .array(results)
      }
    },
    "$filter": { (parser, value) throws(EngineError) in
      let given = try fields(
        value, "$filter", required: ["input", "cond"], optional: ["as", "limit"])
      let (input, slot, inner) = try loop(parser, given, "$filter")
      let test = try inner.parse(given["cond"] ?? .null)
      let limit = try given["limit"].map { (value) throws(EngineError) in try parser.parse(value) }
      return Expression { (scope) throws(EngineError) in
        guard let elements = try elements(input, scope, "input to $filter", 28651) else {
          return .null
        }
        var countMax = Int.max
        if let limit, let value = try limit.evaluate(scope), !value.isNull {
          guard let count = ExpressionLibrary.int32(value), count > 0 else {
            throw .server(
              327_391,
              "$filter: limit must be greater than 0: "
                + ExpressionLibrary.text(value))
          }
          countMax = count
        }
        var results: [BSONValue] = []
        for element in elements {
          if results.count >= countMax { break }
          scope.set(slot, element)
          if try test.evaluate(scope)?.isTrue ?? false { results.append(element) }
        }
        return .array(results)
      }
    },
    "$reduce": { (parser, value) throws(EngineError) in
      let given = try fields(value, "$reduce", required: ["input", "initialValue", "in"])
      let input = try parser.parse(given["input"] ?? .null)
      let start = try parser.parse(given["initialValue"] ?? .null)
      var inner = parser
      let (this, sofar) = (inner.define("this"), inner.define("value"))
      let body = try inner.parse(given["in"] ?? .null)
      return Expression { (scope) throws(EngineError) in
        guard let elements = try elements(input, scope, "input to $reduce", 40080) else {
          return .null
        }
        var result = try start.evaluate(scope)
        for element in elements {
          scope.set(this, element)
          scope.set(sofar, result)
          result = try body.evaluate(scope)
        }
        return result
      }
    },
  ]

  /// What `$map` and `$filter` share: the list, and a variable for its elements.
  private static func loop(
    _ parser: ExpressionParser, _ given: [String: BSONValue], _ name: String
  ) throws(EngineError) -> (Expression, Int, ExpressionParser) {
    let input = try parser.parse(given["input"] ?? .null)
    var variable = "this"
    if let value = given["as"] {
      guard let word = value.text else {
        throw .server(.failedToParse, "\(name): 'as' must be a string")
      }
      variable = word
    }
    try ExpressionParser.checkName(variable)
    var inner = parser
    return (input, inner.define(variable), inner)
  }

  /// - Returns: nil for null.
  static func elements(
    _ input: Expression, _ scope: ExpressionScope, _ what: String, _ code: Int
  ) throws(EngineError) -> [BSONValue]? {
    let value = try input.evaluate(scope)
    if ExpressionLibrary.isNull(value) { return nil }
    guard let elements = value?.array else {
      throw .server(code, "\(what) must be an array not \(ExpressionLibrary.typeName(value))")
    }
    try scope.context.spend(bytes: elements.count * MemoryLayout<BSONValue>.stride)
    return elements
  }
}
