import EngineAPI
import SQLSyntax

/// The body of a function that inspects or changes the calling session, or its engine.
typealias SystemBody<Output> =
  @Sendable ([SQLValue], SQLSession, inout EvaluationContext) throws(EngineError) -> Output

/// Like `function`, for a body that receives the session.
func systemFunction(
  _ signature: String, strict: Bool = true, _ volatility: Volatility = .immutable,
  defaults: [SQLValue] = [], _ body: @escaping SystemBody<SQLValue>
) -> FunctionDefinition {
  function(signature, strict: strict, volatility, defaults: defaults, inSession(body))
}

/// Like `setFunction`, for a body that receives the session.
func systemSetFunction(
  _ signature: String, outputs: [FunctionDefinition.Output] = [], strict: Bool = true,
  _ volatility: Volatility = .immutable, defaults: [SQLValue] = [],
  _ body: @escaping SystemBody<any RowProducer>
) -> FunctionDefinition {
  setFunction(signature, outputs: outputs, strict: strict, volatility, defaults: defaults) {
    a, _, context throws(EngineError) in try inSession(body)(a, &context)
  }
}

/// Defines a strict function that may bind and evaluate stored definitions. Nil means NULL.
func sessionFunction(
  _ signature: String, _ volatility: Volatility = .stable,
  _ body: @escaping @Sendable ([SQLValue], SQLSession) throws(EngineError) -> SQLValue?
) -> FunctionDefinition {
  let lookup: ScalarBody = inSession { a, session, _ throws(EngineError) in
    try body(a, session) ?? .null
  }
  return definition(signature, isStrict: true, volatility, .catalogLookup(lookup))
}

/// Turns a body into one that the executor can call without knowing of sessions.
func inSession<Output>(_ body: @escaping SystemBody<Output>)
  -> @Sendable ([SQLValue], inout EvaluationContext) throws(EngineError) -> Output
{
  { arguments, context throws(EngineError) in
    try context.catalog.run(BodyCall(body, arguments), &context)
  }
}

private final class BodyCall<Output>: SystemCall<Output> {
  let body: SystemBody<Output>
  let arguments: [SQLValue]

  init(_ body: @escaping SystemBody<Output>, _ arguments: [SQLValue]) {
    (self.body, self.arguments) = (body, arguments)
  }
}

extension SessionAccess {
  func run<Output>(_ call: SystemCall<Output>, _ context: inout EvaluationContext)
    throws(EngineError) -> Output
  {
    guard let call = call as? BodyCall<Output> else { throw .internalError("an unknown call") }
    return try call.body(call.arguments, session, &context)
  }
}
