/// Implements the built-in `Promise`.
extension Realm {
  private enum Combinator { case all, allSettled, any, race }

  func addPromiseMethods(to prototype: ScriptObject) {
    addMethods(
      to: prototype,
      [
        "then": Self.keepingPromiseClass { call throws(ScriptError) in
          try call.realm.then(call, call[0], call[1])
        },
        "catch": Self.keepingPromiseClass { call throws(ScriptError) in
          try call.realm.then(call, .undefined, call[0])
        },
        "finally": Self.keepingPromiseClass { call throws(ScriptError) in
          try call.realm.finally(call)
        },
      ])
    let constructor = addClass(
      "Promise", 1, to: prototype,
      { call throws(ScriptError) in
        let (realm, promise) = (call.realm, call.realm.newPromise())
        guard let target = call.newTarget else {
          throw realm.typeError("Promise constructor cannot be invoked without 'new'")
        }
        guard call[0].object?.isCallable == true else {
          throw realm.typeError(
            "Promise resolver \(realm.shortText(of: call[0])) is not a function")
        }
        promise.object.prototype = try realm.prototype(forConstructor: target)
        try realm.execute(call[0], this: .undefined, for: promise)
        return promise.value
      },
      statics: [
        "resolve": Self.keepingPromiseClass { call throws(ScriptError) in
          try call.realm.resolvedPromise(call[0]).value
        },
        "reject": Self.keepingPromiseClass { call in
          let promise = call.realm.newPromise()
          call.realm.reject(promise, call[0])
          return promise.value
        },
        "withResolvers": { call in
          let promise = call.realm.newPromise()
          let pair = call.realm.resolvingFunctions(of: promise)
          return .object(
            call.realm.object(["promise": promise.value, "resolve": pair[0], "reject": pair[1]]))
        },
        "all": Self.keepingPromiseClass { call throws(ScriptError) in
          try call.realm.combine(call[0], .all)
        },
        "allSettled": Self.keepingPromiseClass { call throws(ScriptError) in
          try call.realm.combine(call[0], .allSettled)
        },
        "any": Self.keepingPromiseClass { call throws(ScriptError) in
          try call.realm.combine(call[0], .any)
        },
        "race": Self.keepingPromiseClass { call throws(ScriptError) in
          try call.realm.combine(call[0], .race)
        },
      ])
    addSpecies(to: constructor)
  }

  private func then(_ call: Invocation, _ fulfilled: ScriptValue, _ rejected: ScriptValue)
    throws(ScriptError) -> ScriptValue
  {
    guard let promise = call.this.promise else {
      throw typeError("Method Promise.prototype.then called on incompatible receiver")
    }
    return then(promise, capturing: [fulfilled, rejected]) { realm, result throws(ScriptError) in
      let callback = result.isRejected ? rejected : fulfilled
      guard callback.object?.isCallable == true else { return try realm.value(of: result) }
      return try realm.call(callback, this: .undefined, [result.value])
    }
  }

  private func finally(_ call: Invocation) throws(ScriptError) -> ScriptValue {
    let callback = call[0]
    guard let promise = call.this.promise, callback.object?.isCallable == true else {
      return try then(call, .undefined, .undefined)
    }
    return then(promise, capturing: [callback]) { realm, result throws(ScriptError) in
      let cleanup = try realm.resolvedPromise(try realm.call(callback, this: .undefined, []))
      return realm.then(cleanup, capturing: [result.value]) { realm, end throws(ScriptError) in
        try realm.value(of: end.isRejected ? end : result)
      }
    }
  }

  private func combine(_ inputs: ScriptValue, _ kind: Combinator) throws(ScriptError)
    -> ScriptValue
  {
    let (promise, results) = (newPromise(), try array([]))
    // The iteration counts as one more input.
    var pendingCount = 1
    func countDown(in realm: Realm) {
      pendingCount -= 1
      guard pendingCount == 0, kind != .race else { return }
      guard kind == .any else { return realm.settle(promise, .init(value: .object(results))) }
      let error = realm.error("AggregateError", "All promises were rejected")
      error.defineNonEnumerable("errors", .object(results))
      realm.reject(promise, .object(error))
    }
    func record(_ result: Settlement, at index: Int, in realm: Realm) {
      var value = result.value
      switch (kind, result.isRejected) {
      case (.race, _), (.all, true), (.any, false): return realm.settle(promise, result)
      case (.allSettled, true):
        value = .object(realm.object(["status": .string("rejected"), "reason": value]))
      case (.allSettled, false):
        value = .object(realm.object(["status": .string("fulfilled"), "value": value]))
      default: break
      }
      results.elements[index] = value
      countDown(in: realm)
    }
    let captures = [promise.value, .object(results)]
    try rejecting(promise) { () throws(ScriptError) in
      try forEach(of: inputs) { input throws(ScriptError) in
        try step()
        let index = results.elements.count
        results.elements.append(.undefined)
        pendingCount += 1
        let reaction = Reaction(captures: captures) { record($1, at: index, in: $0) }
        observe(try resolvedPromise(input), reaction)
        return true
      }
      countDown(in: self)
    }
    return promise.value
  }
}
