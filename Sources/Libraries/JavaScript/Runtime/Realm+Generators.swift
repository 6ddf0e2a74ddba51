extension Realm {
  /// The object that a call of a generator function returns.
  func generatorObject(_ body: Resumable, _ scope: Scope, isAsynchronous: Bool) throws(ScriptError)
    -> ScriptValue
  {
    try charge(bytes: 320)
    let generator = Generator(body, scope)
    let iterator = ScriptIterator(over: nil) { () throws(ScriptError) in
      let (value, isDone) = try generator.resume(.next, .undefined)
      return isDone ? nil : value
    }
    iterator.close = { () throws(ScriptError) in _ = try generator.resume(.finish, .undefined) }
    (iterator.generator, iterator.isAsynchronous) = (generator, isAsynchronous)
    return .object(object(.iterator(iterator), .generator))
  }

  func addGeneratorMethods(to prototype: ScriptObject) {
    func method(_ request: Generator.Request) -> NativeFunction {
      { call throws(ScriptError) in
        guard case .iterator(let iterator)? = call.this.object?.content,
          let generator = iterator.generator
        else { throw call.realm.typeError("generator method called on incompatible receiver") }
        let (value, isDone) = try generator.resume(request, call[0])
        let result = ScriptValue.object(
          call.realm.object(["value": value, "done": .boolean(isDone)]))
        return iterator.isAsynchronous ? .object(try call.realm.resolvedPromise(result)) : result
      }
    }
    addMethods(
      to: prototype, ["next": method(.next), "throw": method(.raise), "return": method(.finish)])
  }

  /// A lazy iterator over any iterable value.
  func iterator(of subject: ScriptValue) throws(ScriptError) -> ScriptIterator {
    switch subject.object?.content {
    case .iterator(let iterator)?: return iterator
    case .host(let host)?:
      if let next = host.iterator(in: self) { return ScriptIterator(over: subject.object, next) }
    default: break
    }
    var method = ScriptValue.undefined
    if !subject.isNullish { method = try get(subject, iteratorSymbol) }
    if method.isNullish, case .object = subject { method = try get(subject, asyncIteratorSymbol) }
    guard method.object?.isCallable == true else {
      throw typeError("\(shownForLoop(subject)) is not iterable")
    }
    let source = try call(method, this: subject, [])
    if case .iterator(let native)? = source.object?.content { return native }
    let next = try get(source, "next")
    let iterator = ScriptIterator(over: source.object) { [unowned self] () throws(ScriptError) in
      try step()
      let result = try settled(try call(next, this: source, []))
      guard case .object = result else {
        throw typeError("Iterator result \(try inspected(result)) is not an object")
      }
      return try get(result, "done").isTruthy ? nil : try get(result, "value")
    }
    iterator.close = { [unowned self] () throws(ScriptError) in
      let close = try get(source, "return")
      if !close.isNullish { _ = try call(close, this: source, []) }
    }
    return iterator
  }

  /// Closes an iterator when a loop exits early, so that its `finally` blocks run.
  func close(_ iterator: ScriptIterator) throws(ScriptError) {
    let saved = (returned, thrown)
    try iterator.close?()
    (returned, thrown) = saved
  }

  /// Runs a loop's body, and closes the iterator if the body throws.
  func closing<Result>(_ iterator: ScriptIterator, _ body: () throws(ScriptError) -> Result)
    throws(ScriptError) -> Result
  {
    do throws(ScriptError) { return try body() } catch {
      if case .thrown = error { try close(iterator) }
      throw error
    }
  }
}
