/// Implements `Map` and `Set`.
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
}
