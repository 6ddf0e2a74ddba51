/// The array methods that search, or call a function for each element.
extension Realm {
  private static func search(_ call: Invocation, backwards: Bool) throws(ScriptError) -> Int {
    let elements = try call.realm.list(of: call.this)
    let wanted = call[0]
    let count = elements.count
    if backwards {
      if try call.realm.integer(of: call[1]) < -Double(count) { return -1 }
      let last =
        call.count > 1 ? try call.realm.clampedIndex(of: call[1], in: count, default: 0) : count
      let found = elements.prefix(last + 1).lastIndex { $0 === wanted } ?? -1
      try call.realm.countScan(bytes: 24 * (last - found))
      return found
    }
    let start = try call.realm.clampedIndex(of: call[1], in: count, default: 0)
    let found = elements[start...].firstIndex { $0 === wanted }
    try call.realm.countScan(bytes: 24 * ((found ?? count) - start))
    return found ?? -1
  }

  static var arraySearches: KeyValuePairs<String, NativeFunction> {
    [
      "indexOf": { call throws(ScriptError) in
        .number(Double(try search(call, backwards: false)))
      },
      "lastIndexOf": { call throws(ScriptError) in
        .number(Double(try search(call, backwards: true)))
      },
      "includes": { call throws(ScriptError) in
        let elements = try call.realm.list(of: call.this)
        let wanted = call[0]
        let start = try call.realm.clampedIndex(of: call[1], in: elements.count, default: 0)
        let found = elements[start...].firstIndex { ScriptValue.isSameValueZero($0, wanted) }
        try call.realm.countScan(bytes: 24 * ((found ?? elements.count) - start))
        return .boolean(found != nil)
      },
      "find": { call throws(ScriptError) in try findElement(call, backwards: false)?.1 ?? .undefined
      },
      "findLast": { call throws(ScriptError) in
        try findElement(call, backwards: true)?.1 ?? .undefined
      },
      "findIndex": { call throws(ScriptError) in
        .number(Double(try findElement(call, backwards: false)?.0 ?? -1))
      },
      "findLastIndex": { call throws(ScriptError) in
        .number(Double(try findElement(call, backwards: true)?.0 ?? -1))
      },
    ]
  }

  /// The first element for which the callback returns a truthy value, with its index.
  private static func findElement(_ call: Invocation, backwards: Bool) throws(ScriptError) -> (
    Int, ScriptValue
  )? {
    let elements = try call.realm.list(of: call.this)
    for step in elements.indices {
      let index = backwards ? elements.count - 1 - step : step
      let element = elements[index].present
      if try callback(call, element, index).isTruthy { return (index, element) }
    }
    return nil
  }

  private static func callback(_ call: Invocation, _ element: ScriptValue, _ index: Int)
    throws(ScriptError) -> ScriptValue
  {
    try call.realm.call(call[0], this: call[1], [element, .number(Double(index)), call.this])
  }

  /// Invokes the callback for each element, skipping holes. It sees its own changes to the array.
  private static func each(
    _ call: Invocation, hole: () -> Void = {},
    _ body: (ScriptValue, ScriptValue) throws(ScriptError) -> Bool
  ) throws(ScriptError) {
    guard case .object(let function) = call[0], function.isCallable else {
      throw call.realm.typeError("\(try call.realm.inspected(call[0])) is not a function")
    }
    for (index, element) in try call.realm.list(of: call.this).enumerated() {
      try call.realm.charge(bytes: 24)
      if case .absent = element {
        hole()
        continue
      }
      guard try body(element, try callback(call, element, index)) else { return }
    }
  }

  static var arrayCallbacks: KeyValuePairs<String, NativeFunction> {
    [
      "forEach": { call throws(ScriptError) in
        try each(call) { _, _ in true }
        return .undefined
      },
      "map": { call throws(ScriptError) in
        var result: [ScriptValue] = []
        try each(call, hole: { result.append(.absent) }) { _, value in
          result.append(value)
          return true
        }
        return try call.realm.array(result, like: call.this, isSized: true)
      },
      "filter": { call throws(ScriptError) in
        var result: [ScriptValue] = []
        try each(call) { element, returned in
          if returned.isTruthy { result.append(element) }
          return true
        }
        return try call.realm.array(result, like: call.this, isSized: false)
      },
      "some": { call throws(ScriptError) in
        var result = false
        try each(call) { _, returned in
          result = returned.isTruthy
          return !result
        }
        return .boolean(result)
      },
      "every": { call throws(ScriptError) in
        var result = true
        try each(call) { _, returned in
          result = returned.isTruthy
          return result
        }
        return .boolean(result)
      },
      "flatMap": { call throws(ScriptError) in
        var result: [ScriptValue] = []
        try each(call) { _, value throws(ScriptError) in
          try call.realm.flatten([value], 1, into: &result)
          return true
        }
        return try call.realm.array(result, like: call.this, isSized: false)
      },
    ]
  }
}
