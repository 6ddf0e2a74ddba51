/// Implements `Map`, `Set`, iterators and promises.
extension Realm {
  private static func table(_ call: Invocation, _ name: String) throws(ScriptError) -> ScriptTable {
    switch call.this.object?.content {
    case .map(let table)? where name == "Map": return table
    case .set(let table)? where name == "Set": return table
    default:
      throw call.realm.typeError("Method of \(name) called on incompatible receiver")
    }
  }

  /// Adds the methods that `Map` and `Set` share.
  private func addTableMethods(to prototype: ScriptObject, _ name: String) {
    addMethods(
      to: prototype,
      [
        "has": { call throws(ScriptError) in .boolean(try Self.table(call, name).contains(call[0]))
        },
        "delete": { call throws(ScriptError) in .boolean(try Self.table(call, name).remove(call[0]))
        },
        "clear": { call throws(ScriptError) in
          try Self.table(call, name).removeAll()
          return .undefined
        },
        "forEach": { call throws(ScriptError) in
          let table = try Self.table(call, name)
          var index = 0
          while let entry = table.entry(from: &index) {
            _ = try call.realm.call(call[0], this: call[1], [entry.value, entry.key, call.this])
          }
          return .undefined
        },
      ])
    let size = function("size") { call throws(ScriptError) in
      .number(Double(try Self.table(call, name).count))
    }
    prototype.defineAccessor(.name("size"), size, isGetter: true, flags: .isNonEnumerable, in: self)
    let parts: [(String, (ScriptTable.Entry, Realm) throws(ScriptError) -> ScriptValue)] = [
      ("keys", { entry, _ in entry.key }), ("values", { entry, _ in entry.value }),
      (
        "entries",
        { entry, realm throws(ScriptError) in
          .object(try realm.array([entry.key, entry.value]))
        }
      ),
    ]
    for (method, part) in parts {
      let made = function(method) { call throws(ScriptError) in
        let (table, realm) = (try Self.table(call, name), call.realm)
        var index = 0
        return realm.iterator(over: call.this.object) { [unowned realm] () throws(ScriptError) in
          guard let entry = table.entry(from: &index) else { return nil }
          return try part(entry, realm)
        }
      }
      prototype.defineNonEnumerable(method, .object(made))
      if method == (name == "Map" ? "entries" : "values") {
        prototype.define(.symbol(iteratorSymbol), .object(made), .isNonEnumerable)
      }
    }
  }

  func addMapMethods(to prototype: ScriptObject) {
    addTableMethods(to: prototype, "Map")
    addMethods(
      to: prototype,
      [
        "get": { call throws(ScriptError) in
          try Self.table(call, "Map").value(of: call[0]) ?? .undefined
        },
        "set": { call throws(ScriptError) in
          try call.realm.charge(bytes: 80)
          try Self.table(call, "Map").set(call[0], call[shared: 1])
          return call.this
        },
      ])
    addClass("Map", 0, to: prototype) { call throws(ScriptError) in
      guard call.newTarget != nil else {
        throw call.realm.typeError("Constructor Map requires 'new'")
      }
      let table = ScriptTable()
      if !call[0].isNullish {
        try call.realm.forEach(of: call[0]) { entry throws(ScriptError) in
          try call.realm.charge(bytes: 80)
          let key = try call.realm.flattened(try call.realm.get(entry, key: .number(0)))
          table.set(key, try call.realm.get(entry, key: .number(1)))
          return true
        }
      }
      let map = call.realm.object(.map(table), .map)
      map.prototype = try call.realm.prototype(of: call, default: call.realm.prototype(.map))
      return .object(map)
    }
  }

  func addSetMethods(to prototype: ScriptObject) {
    addTableMethods(to: prototype, "Set")
    addMethods(
      to: prototype,
      [
        "add": { call throws(ScriptError) in
          try call.realm.charge(bytes: 80)
          try Self.table(call, "Set").set(call[0], call[0])
          return call.this
        },
        "union": { call throws(ScriptError) in
          let others = try call.realm.values(of: call[0])
          return .object(try call.realm.newSet(try call.realm.values(of: call.this) + others))
        },
        "intersection": { call throws(ScriptError) in try call.realm.filtered(call, keeps: true) },
        "difference": { call throws(ScriptError) in try call.realm.filtered(call, keeps: false) },
      ])
    addClass("Set", 0, to: prototype) { call throws(ScriptError) in
      guard call.newTarget != nil else {
        throw call.realm.typeError("Constructor Set requires 'new'")
      }
      let set = try call.realm.newSet(call[0].isNullish ? [] : try call.realm.values(of: call[0]))
      set.prototype = try call.realm.prototype(of: call, default: call.realm.prototype(.set))
      return .object(set)
    }
  }

  /// The intersection with another set if `keeps` is true, and otherwise the difference.
  private func filtered(_ call: Invocation, keeps: Bool) throws(ScriptError) -> ScriptValue {
    let others = ScriptTable()
    for value in try values(of: call[0]) { others.set(try flattened(value), value) }
    let own = try values(of: call.this)
    return .object(try newSet(own.filter { others.contains($0) == keeps }))
  }

  private func newSet(_ values: [ScriptValue]) throws(ScriptError) -> ScriptObject {
    try charge(bytes: 80 * values.count)
    let table = ScriptTable()
    for value in values {
      let key = try flattened(value)
      table.set(key, key)
    }
    return object(.set(table), .set)
  }

  func addIteratorMethods(to prototype: ScriptObject) {
    addMethods(
      to: prototype,
      [
        "next": { call throws(ScriptError) in
          guard case .iterator(let iterator)? = call.this.object?.content else {
            throw call.realm.typeError("next method called on incompatible receiver")
          }
          let value = try iterator.next()
          let result = try call.realm.object()
          result.define("value", value ?? .undefined)
          result.define("done", .boolean(value == nil))
          return .object(result)
        },
        "toArray": { call throws(ScriptError) in
          .object(try call.realm.array(try call.realm.values(of: call.this)))
        },
      ])
    let itself = function("[Symbol.iterator]") { call in call.this }
    prototype.define(.symbol(iteratorSymbol), .object(itself), .isNonEnumerable)
  }

  // Promise methods.

  func addPromiseMethods(to prototype: ScriptObject) {
    addMethods(
      to: prototype,
      [
        "then": { call throws(ScriptError) in try call.realm.then(call, call[0], call[1]) },
        "catch": { call throws(ScriptError) in try call.realm.then(call, .undefined, call[0]) },
        "finally": { call throws(ScriptError) in
          guard case .promise(let promise)? = call.this.object?.content else { return .undefined }
          let (object, next) = call.realm.newPromise()
          let callback = call[0]
          call.realm.observe(promise) { [unowned realm = call.realm] state throws(ScriptError) in
            _ = try realm.call(callback, this: .undefined, [])
            realm.settle(next, state)
          }
          return .object(object)
        },
      ])
    addClass(
      "Promise", 1, to: prototype,
      { call throws(ScriptError) in
        let (object, promise) = call.realm.newPromise()
        let (fulfil, reject) = call.realm.resolvingFunctions(of: promise)
        do throws(ScriptError) {
          _ = try call.realm.call(call[0], this: .undefined, [fulfil, reject])
        } catch {
          guard case .thrown = error else { throw error }
          call.realm.settle(promise, .rejected(call.realm.thrown))
        }
        return .object(object)
      },
      statics: [
        "resolve": { call throws(ScriptError) in .object(try call.realm.resolvedPromise(call[0])) },
        "reject": { call in .object(call.realm.rejectedPromise(call[0])) },
        "all": { call throws(ScriptError) in
          var values: [ScriptValue] = []
          for value in try call.realm.values(of: call[0]) {
            do throws(ScriptError) { values.append(try call.realm.settled(value)) } catch {
              guard case .thrown = error else { throw error }
              return .object(call.realm.rejectedPromise(call.realm.thrown))
            }
          }
          return .object(try call.realm.resolvedPromise(.object(try call.realm.array(values))))
        },
        "allSettled": { call throws(ScriptError) in try call.realm.allSettled(call[0]) },
        "race": { call throws(ScriptError) in try call.realm.firstSettled(call[0], isAny: false) },
        "any": { call throws(ScriptError) in try call.realm.firstSettled(call[0], isAny: true) },
      ])
  }

  private func then(_ call: Invocation, _ fulfilled: ScriptValue, _ rejected: ScriptValue)
    throws(ScriptError) -> ScriptValue
  {
    guard case .promise(let promise)? = call.this.object?.content else {
      throw typeError("Method Promise.prototype.then called on incompatible receiver")
    }
    let (object, next) = newPromise()
    observe(promise, for: next) { [unowned self] state throws(ScriptError) in
      let (callback, value): (ScriptValue, ScriptValue) =
        switch state {
        case .fulfilled(let value): (fulfilled, value)
        case .rejected(let reason): (rejected, reason)
        case .pending: (.undefined, .undefined)
        }
      guard case .object(let function) = callback, function.isCallable else {
        return settle(next, state)
      }
      do throws(ScriptError) {
        try resolve(next, try self.call(callback, this: .undefined, [value]))
      } catch {
        guard case .thrown = error else { throw error }
        settle(next, .rejected(thrown))
      }
    }
    return .object(object)
  }

  private func allSettled(_ promises: ScriptValue) throws(ScriptError) -> ScriptValue {
    var results: [ScriptValue] = []
    for value in try values(of: promises) {
      do throws(ScriptError) {
        let value = try settled(value)
        results.append(.object(object(["status": .string("fulfilled"), "value": value])))
      } catch {
        guard case .thrown = error else { throw error }
        results.append(.object(object(["status": .string("rejected"), "reason": thrown])))
      }
    }
    return .object(try resolvedPromise(.object(try array(results))))
  }

  /// Implements `Promise.race` and `Promise.any`. Everything that could settle the promises has
  /// already run, so they are simply taken in order.
  private func firstSettled(_ promises: ScriptValue, isAny: Bool) throws(ScriptError) -> ScriptValue
  {
    var reasons: [ScriptValue] = []
    for value in try values(of: promises) {
      do throws(ScriptError) { return .object(try resolvedPromise(try settled(value))) } catch {
        guard case .thrown = error else { throw error }
        if !isAny { return .object(rejectedPromise(thrown)) }
        reasons.append(thrown)
      }
    }
    let error = error("AggregateError", "All promises were rejected")
    error.defineNonEnumerable("errors", .object(try array(reasons)))
    return .object(rejectedPromise(.object(error)))
  }
}
