import EngineAPI

/// An aggregate, compiled for the rows of its input.
struct CompiledAggregate {
  let call: AggregateCall
  let arguments: FilteredArguments
  let direct: [any Evaluator]
  let filter: (any Evaluator)?
  let order: FilteredArguments

  init(_ call: AggregateCall, _ compiler: ExpressionCompiler) throws(EngineError) {
    self.call = call
    arguments = try FilteredArguments(call.arguments, of: call.filter, compiler)
    direct = try compiler.compile(call.directArguments)
    filter = try compiler.compile(ifAny: call.filter)
    order = try FilteredArguments(call.orderBy.map(\.expression), of: call.filter, compiler)
  }

  /// Whether it must see all rows before it can begin: in an order, or each value once.
  var needsAllRows: Bool {
    !call.orderBy.isEmpty || call.isDistinct && !takesFirstOfEach || call.isOrderedSet
  }

  /// Whether it takes each value once, and in any order: when the value comes first.
  var takesFirstOfEach: Bool { call.isDistinct && call.orderBy.isEmpty && call.ignoresOrder }
}

extension AggregateCall {
  /// Whether its arguments are those of WITHIN GROUP.
  var isOrderedSet: Bool { if case .normal = definition.kind { false } else { true } }

  /// Whether the result is the same in whatever order values come. Sums of doubles are not.
  var ignoresOrder: Bool {
    switch name {
    case "count", "min", "max", "bool_and", "bool_or", "every", "bit_and", "bit_or", "bit_xor": true
    case "sum", "avg":
      types.arguments.allSatisfy { [.int2, .int4, .int8, .numeric].contains($0.id) }
    default: false
    }
  }
}
