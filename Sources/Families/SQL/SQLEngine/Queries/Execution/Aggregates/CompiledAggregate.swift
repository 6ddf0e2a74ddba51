import EngineAPI

/// An aggregate call compiled for its input's column layout.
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

  /// Whether the aggregate must buffer its whole input in order to sort or deduplicate it.
  var needsAllRows: Bool {
    !call.orderBy.isEmpty || call.isDistinct && !usesHashDistinct || call.isOrderedSet
  }

  /// Whether DISTINCT can use a hash table, because the input order does not matter.
  var usesHashDistinct: Bool { call.isDistinct && call.orderBy.isEmpty && call.ignoresOrder }
}

extension AggregateCall {
  /// Whether the aggregate takes its arguments from WITHIN GROUP.
  var isOrderedSet: Bool { if case .normal = definition.kind { false } else { true } }

  /// Whether the result is independent of the input order. Floating-point sums are not.
  var ignoresOrder: Bool {
    switch name {
    case "count", "min", "max", "bool_and", "bool_or", "every", "bit_and", "bit_or", "bit_xor": true
    case "sum", "avg":
      types.arguments.allSatisfy { [.int2, .int4, .int8, .numeric].contains($0.id) }
    default: false
    }
  }
}
