import EngineAPI

/// A window function, compiled for the rows of its input.
struct CompiledWindow {
  let call: WindowCall
  let arguments: FilteredArguments
  let filter: (any Evaluator)?
  let partition: [any Evaluator]
  let order: [any Evaluator]
  let start: (any Evaluator)?
  let end: (any Evaluator)?

  init(_ call: WindowCall, _ compiler: ExpressionCompiler) throws(EngineError) {
    func offset(_ bound: WindowCall.Frame.Bound) throws(EngineError) -> (any Evaluator)? {
      if case .offset(let expression, _, _) = bound { return try compiler.compile(expression) }
      return nil
    }
    self.call = call
    arguments = try FilteredArguments(call.arguments, of: call.filter, compiler)
    filter = try compiler.compile(ifAny: call.filter)
    partition = try compiler.compile(call.partitionBy)
    order = try compiler.compile(call.orderBy.map(\.expression))
    start = try offset(call.frame.start)
    end = try offset(call.frame.end)
  }
}
