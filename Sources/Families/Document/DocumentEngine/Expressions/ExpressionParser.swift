import EngineAPI

/// Compiles the aggregation expressions in a pipeline.
///
///     {$add: ["$a", 1]}   "$a.b"   "$$name.c"   {x: "$a"}   [1, "$b"]   5
///
/// **Source:** MongoDB 7.0, expression.cpp, Expression::parseOperand.
struct ExpressionParser {
  let context: CommandContext
  /// The slot of each variable in scope. Later definitions shadow earlier ones.
  private(set) var variables: [String: Int]
  private var nextSlot: Int
  /// Whether the expression belongs to `$redact`, which defines its own system variables.
  var isRedacting = false

  /// - Parameter variables: the names from the command's `let`, in slot order.
  init(_ context: CommandContext, variables: [String] = []) {
    self.context = context
    self.variables = [:]
    nextSlot = 0
    for name in variables { _ = define(name) }
  }

  /// Assigns a new slot to a variable and returns it.
  mutating func define(_ name: String) -> Int {
    variables[name] = nextSlot
    nextSlot += 1
    return nextSlot - 1
  }

  /// - Throws: if `name` is not a valid user variable name.
  static func checkName(_ name: String) throws(EngineError) {
    guard let first = name.utf8.first else {
      throw .server(.failedToParse, "empty variable names are not allowed")
    }
    guard first >= 0x80 || ASCII.isLetter(first) && first >= 0x61 else {
      if name == "CURRENT" { return }
      throw .server(
        .failedToParse, "'\(name)' starts with an invalid character for a user variable name")
    }
    for byte in name.utf8 where !(byte >= 0x80 || ASCII.isWord(byte)) {
      throw .server(
        .failedToParse,
        "'\(name)' contains an invalid character for a variable name: '\(Unicode.Scalar(byte))'")
    }
  }

  /// Compiles an expression.
  func parse(_ value: BSONValue) throws(EngineError) -> Expression {
    try context.checkDepth()
    switch value {
    case .string(let text) where text.hasPrefix("$"): return try parse(path: text)
    case .document(let document): return try parse(document)
    case .array(let elements):
      var parts: [Expression] = []
      for element in elements { parts.append(try parse(element)) }
      return try folded(parts) { (values, _) throws(EngineError) in
        .array(values.map { $0 ?? .null })
      }
    default: return .constant(value)
    }
  }

  func parse(ifPresent value: BSONValue?) throws(EngineError) -> Expression? {
    guard let value else { return nil }
    return try parse(value)
  }

  /// Reads the named arguments of an operator.
  func arguments<Result>(
    _ value: BSONValue, of name: String, unknown: Options.Code = .failedToParse,
    notObject: Options.Code = .failedToParse, _ body: (Options) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    try context.readOptions(
      value, of: name, errors: .custom(unknown: unknown, notObject: notObject), body)
  }

  /// Operators that return null at their first null operand, without evaluating the others.
  private static let stoppingAtNull: Set<String> = [
    "$add", "$multiply", "$concat", "$concatArrays", "$setUnion", "$setIntersection", "$bitAnd",
    "$bitOr", "$bitXor", "$round", "$trunc",
  ]

  /// Operators that return an operand or part of one, so the result needs no new size check.
  private static let selecting: Set<String> = ["$arrayElemAt", "$first", "$last", "$slice"]

  /// Builds an operator over its evaluated operands. It is folded to a constant if all operands are
  /// constant.
  ///
  /// Each evaluation polls the budget, and its result is checked against ``ValueLimits``.
  func folded(
    _ parts: [Expression], isSelecting: Bool = false, stopsAtNull: Bool = false,
    _ body: @escaping OperatorBody
  ) throws(EngineError) -> Expression {
    let result = Expression { (scope) throws(EngineError) in
      var values: [BSONValue?] = []
      values.reserveCapacity(parts.count)
      for part in parts {
        let operand = try part.evaluate(scope)
        values.append(operand)
        if stopsAtNull, ExpressionLibrary.isNull(operand) { break }
      }
      let value = try body(values, scope)
      try isSelecting
        ? scope.context.spend(bytes: value?.shallowSizeBytes ?? 0) : scope.context.admit(value)
      return value
    }
    guard parts.allSatisfy(\.isConstant) else { return result }
    return .constant(try result.evaluate(ExpressionScope(context)))
  }

  // MARK: - Paths and variables

  private func parse(path text: String) throws(EngineError) -> Expression {
    guard text.hasPrefix("$$") else {
      if text == "$" { throw .server(16872, "'$' by itself is not a valid FieldPath") }
      if variables["CURRENT"] != nil { return try parse(path: "$$CURRENT." + text.dropFirst()) }
      return .field(try FieldPath(String(text.dropFirst())))
    }
    let name = text.dropFirst(2).prefix { $0 != "." }
    let rest = text.dropFirst(2 + name.count)
    if name.isEmpty { throw .server(.failedToParse, "empty variable names are not allowed") }
    if !rest.isEmpty, name == "CURRENT", variables["CURRENT"] == nil {
      return .field(try FieldPath(String(rest.dropFirst())))
    }
    let whole = try variable(String(name))
    if rest.isEmpty { return whole }
    let path = try FieldPath(String(rest.dropFirst()))
    if name == "ROOT" {
      return Expression { (scope) throws(EngineError) in try scope.read(path, in: scope.root) }
    }
    return Expression { (scope) throws(EngineError) in
      let value = path.value(in: try whole.evaluate(scope))
      try scope.context.spend(bytes: value?.shallowSizeBytes ?? 0)
      return value
    }
  }

  private func variable(_ name: String) throws(EngineError) -> Expression {
    if let slot = variables[name] {
      return Expression(.variable(slot: slot)) { (scope) throws(EngineError) in
        scope.variable(slot)
      }
    }
    switch name {
    case "ROOT":
      return Expression { (scope) throws(EngineError) in try scope.read(scope.root) }
    case "CURRENT":
      return Expression { (scope) throws(EngineError) in try scope.read(scope.current) }
    case "NOW": return .constant(.date(context.nowMilliseconds))
    case "CLUSTER_TIME": return .constant(.timestamp(context.clusterTime))
    case "REMOVE": return .constant(nil)
    case "DESCEND" where isRedacting, "PRUNE" where isRedacting, "KEEP" where isRedacting:
      return .constant(.string(Self.redactPrefix + name))
    case "USER_ROLES": return .constant(.array([]))
    default:
      try Self.checkName(name.lowercased())
      throw .server(17276, "Use of undefined variable: \(name)")
    }
  }

  /// A prefix for the values of the `$redact` system variables, so that no user string can be
  /// mistaken for one.
  static let redactPrefix = "\u{0}redact:"

  // MARK: - Operators

  private func parse(_ document: BSONDocument) throws(EngineError) -> Expression {
    let fields = Array(document)
    guard let first = fields.first, first.name.hasPrefix("$") else {
      return try parse(object: fields)
    }
    guard fields.count == 1 else {
      throw .server(
        15983,
        "an object representing an expression must have exactly one field: "
          + ExtendedJSONWriter.text(of: document))
    }
    if let special = SpecialExpressions.table[first.name] { return try special(self, first.value) }
    if first.name == "$toString", context.parsesStoredDefinition {
      return try parse(ExpressionLibrary.to(.string, isStored: true), first.name, first.value)
    }
    if first.name == "$toUUID", !context.parsesStoredDefinition {
      try context.budget.strictness.refuse(
        .server(
          .invalidPipelineOperator, "Unrecognized expression '$toUUID'", hint: "It needs MongoDB 8."
        ))
    }
    let collated = context.collation.flatMap { ExpressionLibrary.collated(first.name, $0) }
    guard let found = collated ?? ExpressionLibrary.table[first.name] else {
      throw .server(
        .invalidPipelineOperator,
        "Unrecognized expression '\(first.name)'" + MissingFeature.remark(about: first.name))
    }
    return try parse(found, first.name, first.value)
  }

  /// Parses an operator's operands, given as an array or as a single bare operand.
  func operands(_ value: BSONValue) throws(EngineError) -> [Expression] {
    guard case .array(let elements) = value else { return [try parse(value)] }
    var parts: [Expression] = []
    for element in elements { parts.append(try parse(element)) }
    return parts
  }

  private func parse(_ found: ExpressionOperator, _ name: String, _ value: BSONValue)
    throws(EngineError) -> Expression
  {
    // An operator with no arguments is written with an empty document, as in `{$rand: {}}`.
    let isBare = found.arity == 0...0 && value.document?.isEmpty == true
    // For `$toHashedIndexKey`, an array is the operand and not a list of operands.
    let parts = isBare ? [] : try operands(name == "$toHashedIndexKey" ? [value] : value)
    if !found.arity.contains(parts.count) {
      if found.arity.count == 1 {
        throw .server(
          16020,
          "Expression \(name) takes exactly \(found.arity.lowerBound) arguments."
            + " \(parts.count) were passed in.")
      }
      throw .server(
        28667,
        "Expression \(name) takes at least \(found.arity.lowerBound) arguments, and at most"
          + " \(found.arity.upperBound), but \(parts.count) were passed in.")
    }
    if parts.count == 2, let binary = found.binary {
      return try self.binary(name, parts[0], parts[1], binary)
    }
    let body = found.body
    if found.isVolatile {
      return Expression { (scope) throws(EngineError) in
        var values: [BSONValue?] = []
        for part in parts { values.append(try part.evaluate(scope)) }
        return try body(values, scope)
      }
    }
    let result = try folded(
      parts, isSelecting: Self.selecting.contains(name),
      stopsAtNull: Self.stoppingAtNull.contains(name), body)
    guard name == "$concat" || name == "$concatArrays",
      case .variable(let slot)? = parts.first?.form,
      let suffix = try? folded(Array(parts.dropFirst()), stopsAtNull: true, body)
    else { return result }
    let type: BSONType = name == "$concat" ? .string : .array
    return Expression(.appending(slot: slot, type, suffix: suffix), result.evaluate)
  }

  private func binary(
    _ name: String, _ first: Expression, _ second: Expression,
    _ body: @escaping ExpressionOperator.Binary
  ) throws(EngineError) -> Expression {
    let stopsAtNull = Self.stoppingAtNull.contains(name)
    let membership = name == "$in" ? MembershipTest(context.collation) : nil
    let result = Expression { (scope) throws(EngineError) in
      let left = try first.evaluate(scope)
      if stopsAtNull, ExpressionLibrary.isNull(left) { return .null }
      let right = try second.evaluate(scope)
      let isMember = membership?.contains(left, in: right?.array ?? [])
      // No size check is needed: these binary operators never nest their operands, and their
      // results are at most a constant factor larger.
      let value =
        if let isMember { BSONValue?.some(.bool(isMember)) } else { try body(left, right) }
      try scope.context.spend(bytes: value?.shallowSizeBytes ?? 0)
      return value
    }
    guard first.isConstant, second.isConstant else { return result }
    return .constant(try result.evaluate(ExpressionScope(context)))
  }

  /// Compiles an object expression such as `{x: "$a", y: 1}`. Fields that evaluate to missing are
  /// omitted.
  private func parse(object fields: [(name: String, value: BSONValue)]) throws(EngineError)
    -> Expression
  {
    var names: [String] = []
    var parts: [Expression] = []
    for (name, value) in fields {
      if name.hasPrefix("$") { _ = try FieldPath(name) }
      if name.contains(".") {
        throw .server(
          16412,
          "FieldPath field names may not contain '.'. Consider using $getField"
            + " or $setField.")
      }
      if names.contains(name) { throw .server(16406, "duplicate field name specified: \(name)") }
      names.append(name)
      parts.append(try parse(value))
    }
    return try folded(parts) { (values, scope) throws(EngineError) in
      // Encoding expands shared values, so check the total size first, unless there are only a few.
      if values.count > 8 { try scope.context.admit(all: values) }
      var writer = BSONWriter()
      for (name, value) in zip(names, values) { writer.append(name, ifPresent: value) }
      return .document(writer.finish())
    }
  }
}

/// Computes an operator's result from its evaluated operands.
typealias OperatorBody =
  (_ operands: [BSONValue?], _ scope: ExpressionScope) throws(EngineError) -> BSONValue?

/// An operator whose operands are all evaluated eagerly.
struct ExpressionOperator: Sendable {
  typealias Body =
    @Sendable (_ operands: [BSONValue?], _ scope: ExpressionScope) throws(EngineError) -> BSONValue?
  typealias Unary = @Sendable (BSONValue?) throws(EngineError) -> BSONValue?
  typealias Binary = @Sendable (BSONValue?, BSONValue?) throws(EngineError) -> BSONValue?

  let arity: ClosedRange<Int>
  /// Whether the result can differ between evaluations, as with `$rand`.
  var isVolatile = false
  /// A fast path for exactly two operands that avoids allocating an array.
  var binary: Binary?
  let body: Body

  static let anyCount = 0...1_000_000

  init(
    _ arity: ClosedRange<Int>, isVolatile: Bool = false, binary: Binary? = nil,
    _ body: @escaping Body
  ) {
    self.arity = arity
    self.isVolatile = isVolatile
    self.binary = binary
    self.body = body
  }

  static func one(_ body: @escaping Unary) -> ExpressionOperator {
    ExpressionOperator(1...1) { (operands, _) throws(EngineError) in try body(operands[0]) }
  }

  static func two(_ body: @escaping Binary) -> ExpressionOperator {
    ExpressionOperator(2...2, binary: body) { (operands, _) throws(EngineError) in
      try body(operands[0], operands[1])
    }
  }
}
