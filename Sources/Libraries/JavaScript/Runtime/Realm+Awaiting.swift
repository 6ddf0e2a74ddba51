/// Runs async functions and async generators, whose calls are resumed by promise reactions.
///
/// **Source:** ECMAScript 2024, 27.6 and 27.7.
extension Realm {
  /// Continues an async function's call until its next `await`, or until it settles its promise.
  func advance(_ generator: Generator, with input: Settlement, settling promise: PromiseObject)
    throws(ScriptError)
  {
    try rejecting(promise) { () throws(ScriptError) in
      let (value, isDone) = try generator.resume(with: input)
      if isDone { return try resolve(promise, value) }
      let reaction = Reaction(captures: [promise.value], generator: generator) {
        realm, result throws(ScriptError) in
        try realm.advance(generator, with: result, settling: promise)
      }
      observe(try resolvedPromise(value), reaction)
    }
  }

  /// Runs a script that has an `await` at its top level.
  func runToEnd(_ body: Resumable, _ scope: Scope) throws(ScriptError) {
    let generator = Generator(body, scope, name: nil, isAsynchronous: true)
    var result = try generator.resume(.next, .undefined)
    while !result.isDone {
      result = try generator.resume(with: try settlement(of: try resolvedPromise(result.value)))
    }
  }

  // MARK: - Async generators

  /// Implements `next`, `throw` and `return`, which are served one at a time.
  func enqueue(_ request: Generator.Request, _ value: ScriptValue, for generator: Generator)
    throws(ScriptError) -> ScriptValue
  {
    let promise = newPromise()
    generator.queue.append((request, value, promise))
    if generator.queue.count == 1 { try serve(generator) }
    return promise.value
  }

  /// Serves the queued requests until the generator has to wait.
  /// - Parameter awaited: the result that the first request has waited for.
  private func serve(_ generator: Generator, after awaited: Settlement? = nil) throws(ScriptError) {
    var awaited = awaited
    var isWaiting = false
    func wait(for value: ScriptValue) throws(ScriptError) {
      let reaction = Reaction(generator: generator) { realm, result throws(ScriptError) in
        try realm.serve(generator, after: result)
      }
      observe(try resolvedPromise(value), reaction)
      isWaiting = true
    }
    while let (request, argument, promise) = generator.queue.first {
      let input = awaited.take()
      if request == .finish, input == nil { return try wait(for: argument) }
      try rejecting(promise) { () throws(ScriptError) in
        let result: (value: ScriptValue, isDone: Bool)
        if let input, generator.isAwaiting || input.isRejected {
          result = try generator.resume(with: input)
        } else {
          result = try generator.resume(request, input?.value ?? argument)
        }
        if generator.isAwaiting { return try wait(for: result.value) }
        settle(promise, Settlement(value: iterationResult(result.value, isDone: result.isDone)))
      }
      if isWaiting { return }
      generator.queue.removeFirst()
      if generator.queue.isEmpty { generator.queue = [] }
    }
  }

  /// The iterator of `for await`, whose results are promises. It adapts an ordinary iterable.
  func asynchronousIterator(of subject: ScriptValue) throws(ScriptError) -> ScriptIterator {
    let method = subject.isNullish ? subject : try get(subject, asyncIteratorSymbol)
    if !method.isNullish { return try iterator(calling: try call(method, this: subject, [])) }
    let inner = try iterator(of: subject)
    let adapter = ScriptIterator(over: inner.source, inner.next)
    adapter.generator = inner.generator
    adapter.send = { [unowned self] request, argument throws(ScriptError) in
      let promise = newPromise()
      var result = promise.value
      try rejecting(promise) { () throws(ScriptError) in
        guard let step = try send(request, argument, to: inner) else {
          if request == .raise { throw throwing(argument) }
          return try resolve(promise, iterationResult(argument, isDone: true))
        }
        let (value, isDone) = try unpack(step)
        result = then(try resolvedPromise(value)) { realm, awaited throws(ScriptError) in
          realm.iterationResult(try realm.value(of: awaited), isDone: isDone)
        }
      }
      return result
    }
    return adapter
  }
}
