import EngineAPI

/// A built-in scalar function.
struct GraphFunction: Sendable {
  enum Body: Sendable {
    /// A one-argument function that returns null for a null argument.
    case one(@Sendable (GraphValue, Frame) throws(EngineError) -> GraphValue)
    /// A function that receives all its arguments, including nulls.
    case many(@Sendable ([GraphValue], Frame) throws(EngineError) -> GraphValue)
  }

  /// The function's name, spelled as in the manual.
  var name: String
  var argumentCount: ClosedRange<Int>
  /// The allowed types of the first argument; empty for any type.
  var accepts: [ValueType] = []
  var result: ValueType
  var body: Body

  static func one(
    _ name: String, _ accepts: [ValueType] = [], _ result: ValueType,
    _ body: @escaping @Sendable (GraphValue, Frame) throws(EngineError) -> GraphValue
  ) -> GraphFunction {
    GraphFunction(
      name: name, argumentCount: 1...1, accepts: accepts, result: result, body: .one(body))
  }

  static func many(
    _ name: String, _ count: ClosedRange<Int>, _ result: ValueType,
    _ body: @escaping @Sendable ([GraphValue], Frame) throws(EngineError) -> GraphValue
  ) -> GraphFunction {
    GraphFunction(name: name, argumentCount: count, result: result, body: .many(body))
  }

  /// A function whose body gets only non-null arguments of the given types. A null argument makes
  /// the result null, unless its type is NOT NULL and the first argument has a value.
  static func typed(
    _ name: String, _ types: [CypherType], optionalCount: Int = 0, _ result: ValueType,
    _ body: @escaping @Sendable ([GraphValue], Frame) throws(EngineError) -> GraphValue
  ) -> GraphFunction {
    .many(name, (types.count - optionalCount)...types.count, result) {
      (arguments, frame) throws(EngineError) in
      if arguments.first?.isNull == true { return .null }
      for index in arguments.indices where !types[index].holds(arguments[index]) {
        throw .type(
          "Invalid input for function '\(name)()': expected argument \(index + 1) to be "
            + "\(types[index].name), got \(ValueText.excerpt(of: arguments[index]))")
      }
      return arguments.contains(where: \.isNull) ? .null : try body(arguments, frame)
    }
  }

  /// Whether the function reads the graph, beyond the values of its arguments.
  var readsGraph: Bool { Self.readers.contains(name) }

  private static let readers: Set = [
    "properties", "keys", "labels", "gds.util.asNode", "gds.util.nodeProperty", "db.import.node",
    "apoc.convert.toJson", "point", "apoc.create.virtual.fromNode", "apoc.create.vNode",
    "apoc.create.vRelationship", "apoc.any.property", "apoc.meta.cypher.types", "apoc.map.merge",
    "apoc.map.setKey", "apoc.map.removeKey",
  ]

  /// How much of its arguments a function reads or copies.
  enum ArgumentUse {
    case nothing
    /// Only the top level of each argument.
    case surface
    /// All nesting levels of each argument.
    case everything

    func charge(_ value: GraphValue, _ context: QueryContext) throws(EngineError) {
      switch (self, value) {
      case (.nothing, _): try context.checkInterrupt()
      // Allow for decoding the string, which takes four bytes per character.
      case (_, .text(let text)): try context.charge(6 * text.count)
      case (.surface, _): try context.charge(value.shallowSizeBytes)
      case (.everything, _): _ = try context.admit(value)
      }
    }
  }

  var argumentUse: ArgumentUse {
    if ["size", "isEmpty", "head", "last", "coalesce", "length"].contains(name) {
      return .nothing
    }
    return ["tail", "reverse", "keys", "properties"].contains(name) ? .surface : .everything
  }

  /// All functions, keyed by lowercase name.
  static let all: [String: GraphFunction] = {
    let list =
      entityFunctions + listFunctions + numberFunctions + textFunctions + conversionFunctions
      + csvFunctions + temporalFunctions + spatialFunctions + vectorFunctions
      + ImportedNodes.functions + apocFunctions + virtualFunctions + projectionFunctions
      + metadataFunctions
    return Dictionary(list.map { ($0.name.lowercased(), $0) }) { first, _ in first }
  }()
}

extension QueryCompiler {
  func function(
    _ name: String, _ arguments: [Expression], _ isDistinct: Bool, at span: CypherSpan,
    in scope: Scope
  ) throws(EngineError) -> CompiledExpression {
    if Aggregation.names.contains(name.lowercased()) {
      throw .syntax(
        "Invalid use of aggregating function \(name)(...) in this context", at: span)
    }
    if isDistinct { throw .syntax("Invalid use of DISTINCT with function '\(name)'", at: span) }
    if arguments.isEmpty, let position = scope[Scope.csvVariable(of: name.lowercased())] {
      return CompiledExpression(position.type) { $0.slots[position.slot] }
    }
    // The parser has checked that the argument is a pattern.
    if name.lowercased() == "exists", arguments.count == 1 {
      acceptsPatterns = true
      return try compile(arguments[0], in: scope)
    }
    guard let function = GraphFunction.all[name.lowercased()] else {
      let names = GraphFunction.all.values.map(\.name).sorted() + Aggregation.names.sorted()
      throw .syntax(
        "Unknown function '\(name)'" + MissingFeature.remark(about: name), at: span,
        hint: NearestName.hint(name, among: names))
    }
    guard function.argumentCount.contains(arguments.count) else {
      let wanted = function.argumentCount
      let count =
        wanted.count == 1 ? "\(wanted.lowerBound)" : "\(wanted.lowerBound) to \(wanted.upperBound)"
      throw .syntax(
        "\(function.name) takes \(count) \(agreeing(wanted.upperBound, "argument")), not "
          + "\(arguments.count)", at: span)
    }
    let compiled = try arguments.map { (argument) throws(EngineError) in
      acceptsPatterns = false
      return try compile(argument, in: scope)
    }
    if let first = compiled.first, !function.accepts.isEmpty, first.type != .any,
      first.type != .null, !function.accepts.contains(first.type)
    {
      let wanted = function.accepts.map(\.name).joined(separator: " or ")
      throw mismatch(wanted, first.type, at: arguments[0].span)
    }
    return CompiledExpression(
      function.result, Self.evaluator(of: function, compiled.map(\.evaluate)))
  }

  private static func evaluator(of function: GraphFunction, _ arguments: [Evaluator]) -> Evaluator {
    let argumentUse = function.argumentUse
    switch function.body {
    case .one(let body):
      let argument = arguments[0]
      return { (frame) throws(EngineError) in
        let value = try argument(frame)
        try argumentUse.charge(value, frame.context)
        return value.isNull ? .null : try body(value, frame)
      }
    case .many(let body):
      return { (frame) throws(EngineError) in
        let values = try arguments.map { (argument) throws(EngineError) in try argument(frame) }
        for value in values { try argumentUse.charge(value, frame.context) }
        return try body(values, frame)
      }
    }
  }
}
