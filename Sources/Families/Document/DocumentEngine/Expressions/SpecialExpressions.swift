import EngineAPI

/// Operators with special operand handling: named arguments, lazy evaluation or bound variables.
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

  /// The evaluated operands of an operator with named arguments.
  struct Operands {
    let names: [String]
    let values: [BSONValue?]
    /// Whether each operand was specified, regardless of its value.
    let given: [Bool]

    subscript(name: String) -> BSONValue? { names.firstIndex(of: name).flatMap { values[$0] } }

    func has(_ name: String) -> Bool { names.firstIndex(of: name).map { given[$0] } ?? false }
  }

  /// The named operands of an operator, and MongoDB's error codes for invalid ones.
  struct Signature: Sendable {
    let name: String
    let unknown: Options.Code
    let notObject: Options.Code
    /// The required operands, each with the error code reported if it is missing.
    var required: KeyValuePairs<String, Options.Code> = [:]
    var optional: [String] = []

    /// Parses the operands and builds an expression that passes their values to `body`.
    func parse(
      _ parser: ExpressionParser, _ value: BSONValue,
      _ body: @escaping (Operands, ExpressionScope) throws(EngineError) -> BSONValue?
    ) throws(EngineError) -> Expression {
      let names = required.map(\.key) + optional
      let found = try parser.arguments(value, of: name, unknown: unknown, notObject: notObject) {
        (options) -> [BSONValue?] in
        required.map { options.required($0.key, missing: $0.value) } + optional.map(options.value)
      }
      var parts: [Expression] = []
      for operand in found { parts.append(try parser.parse(ifPresent: operand) ?? .constant(nil)) }
      let given = found.map { $0 != nil }
      return try parser.folded(parts) { (values, scope) throws(EngineError) in
        try body(Operands(names: names, values: values, given: given), scope)
      }
    }
  }

  /// An operator whose named operands are all expressions.
  static func named(
    _ name: String, unknown: Options.Code, notObject: Options.Code,
    required: KeyValuePairs<String, Options.Code>, optional: [String] = [],
    _ body: @escaping @Sendable (Operands, ExpressionScope) throws(EngineError) -> BSONValue?
  ) -> Parse {
    let signature = Signature(
      name: name, unknown: unknown, notObject: notObject, required: required, optional: optional)
    return { (parser, value) throws(EngineError) in try signature.parse(parser, value, body) }
  }
}

// MARK: - Logic

extension SpecialExpressions {
  private static let logic: [String: Parse] = [
    "$literal": { (_, value) throws(EngineError) in .constant(value) },
    "$const": { (_, value) throws(EngineError) in .constant(value) },
    "$and": { (parser, value) throws(EngineError) in
      try logicalOperator(parser, value, stopsAt: false)
    },
    "$or": { (parser, value) throws(EngineError) in
      try logicalOperator(parser, value, stopsAt: true)
    },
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
    "$switch": switchExpression,
  ]

  /// Builds a short-circuiting operator, folding it if all operands are constant.
  private static func lazy(
    _ parser: ExpressionParser, _ parts: [Expression], _ body: @escaping Evaluator
  ) -> Expression {
    guard parts.allSatisfy(\.isConstant) else { return Expression(body) }
    do throws(EngineError) {
      return .constant(try body(ExpressionScope(parser.context)))
    } catch { return Expression(body) }
  }

  private static func logicalOperator(
    _ parser: ExpressionParser, _ value: BSONValue, stopsAt end: Bool
  )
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
      let given = try parser.arguments(value, of: "$cond", unknown: 17083) {
        [
          $0.required("if", missing: 17080), $0.required("then", missing: 17081),
          $0.required("else", missing: 17082),
        ]
      }
      parts = try parser.operands(.array(given))
    } else {
      parts = try parser.operands(value)
      guard parts.count == 3 else {
        throw .server(
          16020, "Expression $cond takes exactly 3 arguments. \(parts.count) were passed in.")
      }
    }
    let (test, first, second) = (parts[0], parts[1], parts[2])
    let result = lazy(parser, parts) { (scope) throws(EngineError) in
      try test.evaluate(scope)?.isTrue ?? false ? first.evaluate(scope) : second.evaluate(scope)
    }
    return result.isConstant ? result : Expression(.condition(test, first, second), result.evaluate)
  }

  @Sendable
  private static func switchExpression(_ parser: ExpressionParser, _ value: BSONValue)
    throws(EngineError) -> Expression
  {
    let (branches, fallback) = try parser.arguments(
      value, of: "$switch", unknown: 40067, notObject: 40060
    ) { (options) throws(EngineError) in
      (try options.array("branches", wrongType: 40061) ?? [], options.value("default"))
    }
    guard !branches.isEmpty else {
      throw .server(40068, "$switch requires at least one branch.")
    }
    var cases: [(test: Expression, result: Expression)] = []
    for branch in branches {
      let (test, result) = try parser.arguments(
        branch, of: "$switch", unknown: 40063, notObject: 40062
      ) { ($0.required("case", missing: 40064), $0.required("then", missing: 40065)) }
      cases.append((try parser.parse(test), try parser.parse(result)))
    }
    let other = try parser.parse(ifPresent: fallback)
    if other == nil,
      cases.allSatisfy({ $0.test.isConstant && $0.test.constantValue?.isTrue != true })
    {
      try parser.context.refuseUnlessStored(
        .server(
          40069,
          "Cannot execute a switch statement where all the cases evaluate to false"
            + " without a default"
        ))
    }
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
      let (definitions, result) = try parser.arguments(
        value, of: "$let", unknown: 16875, notObject: 16874
      ) { (options) throws(EngineError) in
        (
          try options.requiredDocument("vars", missing: 16876, wrongType: 10065),
          options.required("in", missing: 16877)
        )
      }
      var inner = parser
      var slots: [(slot: Int, value: Expression)] = []
      for (name, value) in definitions {
        try ExpressionParser.checkName(name)
        // The variables of one `$let` cannot refer to each other.
        let value = try parser.parse(value)
        slots.append((inner.define(name), value))
      }
      let body = try inner.parse(result)
      if body.isConstant { return body }
      return Expression { (scope) throws(EngineError) in
        for (slot, value) in slots { scope.set(slot, try value.evaluate(scope)) }
        return try body.evaluate(scope)
      }
    },
    "$map": { (parser, value) throws(EngineError) in
      let (list, name, result) = try parser.arguments(
        value, of: "$map", unknown: 16879, notObject: 16878
      ) { (options) throws(EngineError) in
        (
          options.required("input", missing: 16880), try options.string("as"),
          options.required("in", missing: 16882)
        )
      }
      let (input, slot, inner) = try loop(parser, over: list, as: name)
      let body = try inner.parse(result)
      return Expression { (scope) throws(EngineError) in
        guard let elements = try elements(input, scope, "input to $map", 16883) else {
          return .null
        }
        var results: [BSONValue] = []
        results.reserveCapacity(elements.count)
        scope.beginLoop()
        defer { scope.endLoop() }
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
      let (list, name, condition, count) = try parser.arguments(
        value, of: "$filter", unknown: 28647, notObject: 28646
      ) { (options) throws(EngineError) in
        (
          options.required("input", missing: 28648), try options.string("as"),
          options.required("cond", missing: 28650), options.value("limit")
        )
      }
      let (input, slot, inner) = try loop(parser, over: list, as: name)
      let test = try inner.parse(condition)
      let limit = try parser.parse(ifPresent: count)
      return Expression { (scope) throws(EngineError) in
        guard let elements = try elements(input, scope, "input to $filter", 28651) else {
          return .null
        }
        var countMax = Int.max
        if let limit, let value = try limit.evaluate(scope), !value.isNull {
          guard let count = ExpressionLibrary.int32(value), count > 0 else {
            throw .server(
              ExpressionLibrary.int32(value) == nil ? 327_391 : 327_392,
              "$filter: limit must be a 32-bit integer greater than 0: "
                + ExpressionLibrary.text(value))
          }
          countMax = count
        }
        var results: [BSONValue] = []
        scope.beginLoop()
        defer { scope.endLoop() }
        for element in elements {
          if results.count >= countMax { break }
          scope.set(slot, element)
          if try test.evaluate(scope)?.isTrue ?? false { results.append(element) }
        }
        return .array(results)
      }
    },
    "$reduce": { (parser, value) throws(EngineError) in
      let (list, initial, result) = try parser.arguments(
        value, of: "$reduce", unknown: 40076, notObject: 40075
      ) {
        (
          $0.required("input", missing: 40077), $0.required("initialValue", missing: 40078),
          $0.required("in", missing: 40079)
        )
      }
      let (input, start) = (try parser.parse(list), try parser.parse(initial))
      var inner = parser
      let (this, sofar) = (inner.define("this"), inner.define("value"))
      let body = try inner.parse(result)
      return Expression { (scope) throws(EngineError) in
        guard let elements = try elements(input, scope, "input to $reduce", 40080) else {
          return .null
        }
        var reduction = Reduction(try start.evaluate(scope), in: sofar, scope)
        scope.beginLoop()
        defer { scope.endLoop() }
        for element in elements {
          scope.set(this, element)
          try reduction.step(body)
        }
        return reduction.value
      }
    },
  ]

  /// Parses the input array and defines the element variable, for `$map` and `$filter`.
  private static func loop(
    _ parser: ExpressionParser, over list: BSONValue, as name: String?
  ) throws(EngineError) -> (Expression, Int, ExpressionParser) {
    let (input, variable) = (try parser.parse(list), name ?? "this")
    try ExpressionParser.checkName(variable)
    var inner = parser
    return (input, inner.define(variable), inner)
  }

  /// - Returns: the array's elements, or nil if the input is null or missing.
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
