/// Implements the built-in `Array`.
extension Realm {
  func addArrayMethods(to prototype: ScriptObject) {
    addMethods(to: prototype, Self.arrayMutators)
    addMethods(to: prototype, Self.arrayParts)
    addMethods(to: prototype, Self.arraySearches)
    addMethods(to: prototype, Self.arrayCallbacks)
    addMethods(to: prototype, Self.arrayFolds)
    addMethods(to: prototype, Self.arrayCopies)
    if let values = prototype.ownValue("values") {
      prototype.define(.symbol(iteratorSymbol), values, .isNonEnumerable)
    }
    let constructor = addClass(
      "Array", 1, to: prototype,
      { call throws(ScriptError) in
        var elements = call.arguments
        if call.count == 1, case .number(let count) = call[0] {
          guard let count = Self.index(of: count) else {
            throw call.realm.rangeError("Invalid array length")
          }
          try call.realm.charge(bytes: count * 24)
          elements = Array(repeating: .absent, count: count)
        }
        let array = try call.realm.array(elements)
        array.prototype = try call.realm.prototype(of: call, default: call.realm.arrayPrototype)
        return .object(array)
      },
      statics: [
        "isArray": { call in .boolean(call[0].object?.isArray ?? false) },
        "of": { call throws(ScriptError) in
          try call.realm.array(call.arguments, ofClass: call.this, length: call.count)
        },
        "from": { call throws(ScriptError) in
          let elements = try Self.mappedElements(call)
          let isSized = try call.realm.get(call[0], call.realm.iteratorSymbol).isNullish
          return try call.realm.array(
            elements, ofClass: call.this, length: isSized ? elements.count : nil)
        },
      ])
    addSpecies(to: constructor)
  }

  /// The elements of an array, an iterable or an array-like object.
  func elements(of value: ScriptValue) throws(ScriptError) -> [ScriptValue] {
    guard case .object(let object) = value else {
      if ScriptString(value) != nil { return try values(of: value) }
      if value.isNullish { throw typeError("\(Self.nullishName(value)) is not iterable") }
      return []
    }
    if case .array = object.content { return try values(of: value) }
    if case .plain = object.content, try get(value, iteratorSymbol).isNullish {
      let count = Int(max(0, min(try integer(of: try get(object, "length")), 1e9)))
      try charge(bytes: count * 24)
      var elements: [ScriptValue] = []
      for index in 0..<count {
        try step()
        elements.append(try get(object, String(index)))
      }
      return elements
    }
    return try values(of: value)
  }

  /// Like `elements(of:)`, but does not copy an array and preserves its holes.
  func list(of value: ScriptValue) throws(ScriptError) -> LiveElements {
    if let object = value.object, object.isArray || object.content.typedArray != nil {
      return LiveElements(object)
    }
    return LiveElements(try array(try elements(of: value)))
  }

  /// The elements that `Array.from(source, map, this)` produces.
  static func mappedElements(_ call: Invocation) throws(ScriptError) -> [ScriptValue] {
    var elements = try call.realm.elements(of: call[0])
    if call[1].isNullish { return elements }
    for index in elements.indices {
      elements[index] = try call.realm.call(
        call[1], this: call[2], [elements[index], .number(Double(index))])
    }
    return elements
  }

  /// An iterator over the receiver, which also visits the elements that are added meanwhile.
  private static func iterator(
    _ call: Invocation,
    _ make: @escaping (_ index: ScriptValue, ScriptValue, Realm) throws(ScriptError) -> ScriptValue
  ) throws(ScriptError) -> ScriptValue {
    let (object, realm) = (try call.realm.object(from: call.this), call.realm)
    var index = 0
    return realm.iterator(over: object) { [unowned realm] () throws(ScriptError) in
      let elements = LiveElements(object)
      guard index < elements.endIndex else { return nil }
      defer { index += 1 }
      return try make(.number(Double(index)), elements[index].present, realm)
    }
  }

  /// The receiver of a mutating array method. Throws if it is not an array or is frozen.
  private static func array(_ call: Invocation) throws(ScriptError) -> ScriptObject {
    guard case .object(let object) = call.this, case .array = object.content else {
      throw call.realm.typeError("this method needs an array")
    }
    if object.integrity == .frozen { throw call.realm.frozenElement(0) }
    return object
  }

  private static func shrinkableArray(_ call: Invocation) throws(ScriptError) -> ScriptObject {
    let array = try array(call)
    if !array.elements.isEmpty { try call.realm.checkResizing(array, by: -1) }
    return array
  }

  private func checkResizing(_ array: ScriptObject, by change: Int) throws(ScriptError) {
    if change > 0, array.integrity != .open {
      throw typeError("Cannot add property \(array.elements.count), object is not extensible")
    }
    if change < 0, array.integrity >= .sealed {
      throw typeError("Cannot delete property '\(array.elements.count - 1)' of [object Array]")
    }
  }

  private static func extensibleArray(_ call: Invocation) throws(ScriptError) -> ScriptObject {
    let array = try array(call)
    try call.realm.checkResizing(array, by: call.count)
    try call.realm.makeRoom(for: call.count, in: array.elements)
    return array
  }

  private static var arrayMutators: KeyValuePairs<String, NativeFunction> {
    [
      "push": { call throws(ScriptError) in
        let array = try extensibleArray(call)
        array.elements.append(contentsOf: call.arguments)
        return .number(Double(array.elements.count))
      },
      "pop": { call throws(ScriptError) in
        (try shrinkableArray(call).elements.popLast() ?? .undefined).present
      },
      "shift": { call throws(ScriptError) in
        (try shrinkableArray(call).elements.popFirst() ?? .undefined).present
      },
      "unshift": { call throws(ScriptError) in
        let array = try extensibleArray(call)
        array.elements.replace(0..<0, with: call.arguments[...])
        return .number(Double(array.elements.count))
      },
      "splice": { call throws(ScriptError) in
        let array = try array(call)
        return try call.realm.array(try splice(array, call), like: call.this, isSized: true)
      },
      "reverse": { call throws(ScriptError) in
        let array = try array(call)
        try call.realm.countScan(bytes: 24 * array.elements.count)
        array.elements.reverse()
        return call.this
      },
      "sort": { call throws(ScriptError) in
        let array = try array(call)
        array.elements = ElementList(try call.realm.sorted(array.elements.array, by: call[0]))
        return call.this
      },
      "fill": { call throws(ScriptError) in
        let array = try array(call)
        let count = array.elements.count
        let start = try call.realm.clampedIndex(of: call[1], in: count, default: 0)
        let end = try call.realm.clampedIndex(of: call[2], in: count, default: count)
        try call.realm.countScan(bytes: 24 * max(0, end - start))
        // Converting an argument runs a script's `valueOf`, which may have shortened the array.
        for index in (start..<max(start, end)).clamped(to: array.elements.indices) {
          array.elements[index] = call[shared: 0]
        }
        return call.this
      },
      "copyWithin": { call throws(ScriptError) in
        let array = try array(call)
        let count = array.elements.count
        let target = try call.realm.clampedIndex(of: call[0], in: count, default: 0)
        let start = try call.realm.clampedIndex(of: call[1], in: count, default: 0)
        let end = try call.realm.clampedIndex(of: call[2], in: count, default: count)
        guard target <= array.elements.count else { return call.this }
        let source = (start..<max(start, end)).clamped(to: array.elements.indices)
        let piece = Array(array.elements[source].prefix(array.elements.count - target))
        try call.realm.charge(bytes: 24 * piece.count)
        array.elements.replace(target..<target + piece.count, with: piece[...])
        return call.this
      },
    ]
  }

  /// - Returns: the removed elements.
  static func splice(_ array: ScriptObject, _ call: Invocation) throws(ScriptError)
    -> [ScriptValue]
  {
    let count = array.elements.count
    let start = try call.realm.clampedIndex(of: call[0], in: count, default: 0)
    var removedCount = call.count == 0 ? 0 : count - start
    if call.count > 1 {
      removedCount = Int(max(0, min(try call.realm.integer(of: call[1]), Double(count - start))))
    }
    let range = (start..<start + removedCount).clamped(to: array.elements.indices)
    try call.realm.checkResizing(array, by: max(0, call.count - 2) - range.count)
    let removed = Array(array.elements[range])
    try call.realm.charge(bytes: 24 * call.count)
    try call.realm.countScan(bytes: min(start, count - start))
    array.elements.replace(range, with: call.arguments.dropFirst(2))
    return removed
  }

  private static var arrayParts: KeyValuePairs<String, NativeFunction> {
    [
      "slice": { call throws(ScriptError) in
        let elements = try call.realm.list(of: call.this)
        let start = try call.realm.clampedIndex(of: call[0], in: elements.count, default: 0)
        let end = try call.realm.clampedIndex(
          of: call[1], in: elements.count, default: elements.count)
        return try call.realm.array(
          Array(elements[start..<max(start, end)]), like: call.this, isSized: true)
      },
      "concat": { call throws(ScriptError) in
        var elements = Array(try call.realm.list(of: call.this))
        for argument in call.arguments {
          if case .object(let object) = argument, object.isArray {
            try call.realm.charge(bytes: 24 * (elements.count + object.elements.count))
            elements += object.elements.array
          } else {
            elements.append(argument)
          }
        }
        return try call.realm.array(elements, like: call.this, isSized: false)
      },
      "join": { call throws(ScriptError) in
        let separator = call[0].isUndefined ? "," : try call.realm.text(of: call[0])
        return try call.realm.joinedText(of: call.this, separator)
      },
      "toString": { call throws(ScriptError) in
        try call.realm.joinedText(of: call.this, ",")
      },
      "toLocaleString": { call throws(ScriptError) in
        let realm = call.realm
        let texts = try realm.values(of: call.this).map { element throws(ScriptError) in
          if element.isNullish { return element }
          let method = try realm.get(element, "toLocaleString")
          return try realm.call(method, this: element, call.arguments)
        }
        return try realm.joinedText(of: .object(try realm.array(texts)), ",")
      },
      "at": { call throws(ScriptError) in
        let elements = try call.realm.list(of: call.this)
        let relativeIndex = try call.realm.integer(of: call[0])
        let index = relativeIndex < 0 ? relativeIndex + Double(elements.count) : relativeIndex
        guard index >= 0, index < Double(elements.count) else { return .undefined }
        return elements[Int(index)].present
      },
      "flat": { call throws(ScriptError) in
        let depth = call[0].isUndefined ? 1 : try call.realm.integer(of: call[0])
        var result: [ScriptValue] = []
        try call.realm.flatten(Array(try call.realm.list(of: call.this)), depth, into: &result)
        return try call.realm.array(result, like: call.this, isSized: false)
      },
      "keys": { call throws(ScriptError) in try iterator(call) { index, _, _ in index } },
      "values": { call throws(ScriptError) in try iterator(call) { _, element, _ in element } },
      "entries": { call throws(ScriptError) in
        try iterator(call) { index, element, realm throws(ScriptError) in
          .object(try realm.array([index, element]))
        }
      },
    ]
  }

  func flatten(_ values: [ScriptValue], _ depth: Double, into result: inout [ScriptValue])
    throws(ScriptError)
  {
    try checkDepth()
    for value in values {
      try step()
      if depth >= 1, case .object(let object) = value, object.isArray {
        try flatten(object.elements.array, depth - 1, into: &result)
      } else if case .absent = value {
      } else {
        try charge(bytes: 24)
        result.append(value)
      }
    }
  }

  func joinedText(of value: ScriptValue, _ separator: String) throws(ScriptError) -> ScriptValue {
    try checkDepth()
    var (result, halves) = ("", [(offset: Int, units: [UInt16])]())
    for (index, element) in try elements(of: value).enumerated() {
      if index > 0 { try append(separator, to: &result) }
      if let units = element.illFormedUnits {
        halves.append((result.utf8.count, units))
      } else if !element.isNullish {
        try append(try text(of: element), to: &result)
      }
    }
    return halves.isEmpty ? .string(result) : try inserting(halves, into: result)
  }
}
