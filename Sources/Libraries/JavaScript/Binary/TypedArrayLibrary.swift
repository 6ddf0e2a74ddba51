/// Implements `Uint8Array` and the other typed arrays.
///
/// **Source:** ECMAScript 2024, 23.2.
extension Realm {
  private static func typedArray(_ call: Invocation) throws(ScriptError) -> BufferView {
    try call.realm.receiver(call.this.object?.content.typedArray, "TypedArray")
  }

  private func newView(of values: [ScriptValue], _ type: ElementType) throws(ScriptError)
    -> BufferView
  {
    let view = newView(of: try newBuffer(sizeBytes: values.count * type.sizeBytes), type)
    try view.set(values, in: self)
    return view
  }

  func addTypedArrayClass(_ type: ElementType, to prototype: ScriptObject) {
    let constructor = addClass(
      type.className, 3, to: prototype,
      { call throws(ScriptError) in
        let realm = call.realm
        if let view = try realm.view(for: call, type) { return try realm.instance(view, for: call) }
        if case .object = call[0] {
          return try realm.instance(realm.newView(of: realm.elements(of: call[0]), type), for: call)
        }
        let count = try realm.length(of: call[0]) { "Invalid typed array length: \($0)" }
        let buffer = try realm.newBuffer(sizeBytes: count * type.sizeBytes)
        return try realm.instance(realm.newView(of: buffer, type), for: call)
      },
      statics: [
        "of": { call throws(ScriptError) in
          try call.realm.value(of: call.realm.newView(of: call.arguments, type), ofClass: call.this)
        },
        "from": { call throws(ScriptError) in
          try call.realm.value(
            of: call.realm.newView(of: Self.mappedElements(call), type), ofClass: call.this)
        },
      ])
    addSpecies(to: constructor)
    for object in [constructor, prototype] {
      object.defineNonEnumerable("BYTES_PER_ELEMENT", .number(Double(type.sizeBytes)))
    }
  }

  func addTypedArrayMethods(to prototype: ScriptObject) {
    addMethods(to: prototype, Self.typedArrayReaders)
    addMethods(to: prototype, Self.typedArrayWriters)
    addViewProperties(to: prototype, "TypedArray")
    addGetter("length", to: prototype) { call throws(ScriptError) in
      .number(Double(try Self.typedArray(call).count))
    }
    for name in [
      "join", "toString", "find", "findIndex", "findLast", "findLastIndex", "forEach", "some",
      "every", "reduce", "reduceRight", "at", "indexOf", "lastIndexOf", "includes", "keys",
      "values", "entries",
    ] { prototype.defineNonEnumerable(name, arrayPrototype.ownValue(name) ?? .undefined) }
    prototype.define(
      .symbol(iteratorSymbol), prototype.ownValue("values") ?? .undefined, .isNonEnumerable)
    for name in ["map", "filter", "toReversed", "with"] {
      let generic = arrayPrototype.ownValue(name) ?? .undefined
      let method: NativeFunction = { call throws(ScriptError) in
        let (realm, type) = (call.realm, try Self.typedArray(call).type)
        let result = try realm.call(generic, this: call.this, call.arguments)
        let view = try realm.newView(of: realm.values(of: result), type)
        guard name == "map" || name == "filter" else { return realm.value(of: view) }
        return try realm.value(of: view, like: call.this)
      }
      addMethods(to: prototype, [name: method])
    }
  }

  /// The receiver's elements in the order of a comparator or, without one, in numeric order.
  private static func sortedNumbers(_ call: Invocation) throws(ScriptError) -> [ScriptValue] {
    let numeric = call.realm.function("") { pair throws(ScriptError) in
      if pair[0].number?.isNaN == true { return .boolean(true) }
      if pair[0].number == 0, pair[1].number == 0 { return .boolean(pair[0].number?.sign == .plus) }
      return .boolean(try pair.realm.compare(.greater, pair[0], pair[1]))
    }
    let values = try call.realm.values(of: call.this)
    return try call.realm.sorted(values, by: call[0].isNullish ? .object(numeric) : call[0])
  }

  private static var typedArrayReaders: KeyValuePairs<String, NativeFunction> {
    [
      "subarray": { call throws(ScriptError) in
        let array = try typedArray(call)
        let range = array.range(of: try call.realm.range(call[0], call[1], in: array.count))
        let base = call.realm.prototype(array.type.intrinsic)
        let type = try call.realm.species(of: call.this, base: base)
        if type.isScriptClass {
          let (offset, count) = (
            Double(range.lowerBound), Double(range.count / array.type.sizeBytes)
          )
          return try call.realm.construct(
            type, [.object(array.bufferObject), .number(offset), .number(count)])
        }
        return call.realm.value(of: BufferView(array.bufferObject, array.buffer, range, array.type))
      },
      "slice": { call throws(ScriptError) in
        let array = try typedArray(call)
        let range = array.range(of: try call.realm.range(call[0], call[1], in: array.count))
        let copy = try call.realm.newBuffer(copying: array.buffer.bytes[range])
        return try call.realm.value(of: call.realm.newView(of: copy, array.type), like: call.this)
      },
      "toSorted": { call throws(ScriptError) in
        let type = try typedArray(call).type
        return call.realm.value(of: try call.realm.newView(of: sortedNumbers(call), type))
      },
    ]
  }

  private static var typedArrayWriters: KeyValuePairs<String, NativeFunction> {
    [
      "set": { call throws(ScriptError) in
        let (array, values) = (try typedArray(call), try call.realm.elements(of: call[0]))
        let start = try call.realm.length(of: call[1], upTo: array.count - values.count) { _ in
          "offset is out of bounds"
        }
        try array.set(values, from: start, in: call.realm)
        return .undefined
      },
      "fill": { call throws(ScriptError) in
        let array = try typedArray(call)
        let (bits, size) = (try array.type.bits(of: call[0], in: call.realm), array.type.sizeBytes)
        for index in try call.realm.range(call[1], call[2], in: array.count) {
          if index % 64 == 63 { try call.realm.countScan(bytes: 256 * size) }
          array.store(bits, at: index * size, sizeBytes: size)
        }
        return call.this
      },
      "copyWithin": { call throws(ScriptError) in
        let array = try typedArray(call)
        let room = try call.realm.range(call[0], .undefined, in: array.count)
        let source = try call.realm.range(call[1], call[2], in: array.count).prefix(room.count)
        let copy = try call.realm.newBuffer(copying: array.buffer.bytes[array.range(of: source)])
        let target = array.range(of: room.prefix(source.count))
        array.buffer.bytes.replaceSubrange(target, with: copy.bytes)
        return call.this
      },
      "reverse": { call throws(ScriptError) in
        try typedArray(call).set(call.realm.values(of: call.this).reversed(), in: call.realm)
        return call.this
      },
      "sort": { call throws(ScriptError) in
        try typedArray(call).set(sortedNumbers(call), in: call.realm)
        return call.this
      },
    ]
  }
}
