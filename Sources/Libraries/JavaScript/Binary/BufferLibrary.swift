/// Implements `ArrayBuffer` and `DataView`.
///
/// **Source:** ECMAScript 2024, 25.1 and 25.3. **Differs:** a buffer cannot be resized or detached.
extension Realm {
  /// Converts a length or an offset (ECMAScript's ToIndex).
  func length(of value: ScriptValue, upTo limit: Int = 1 << 32, _ message: (String) -> String)
    throws(ScriptError) -> Int
  {
    let number = try integer(of: value)
    guard number >= 0, number <= Double(limit) else {
      throw rangeError(message(NumberText.text(of: number)))
    }
    return Int(number)
  }

  /// The range that a `start` and an `end` argument select, as in `slice`.
  func range(_ start: ScriptValue, _ end: ScriptValue, in count: Int) throws(ScriptError)
    -> Range<Int>
  {
    let first = try clampedIndex(of: start, in: count, default: 0)
    return first..<max(first, try clampedIndex(of: end, in: count, default: count))
  }

  /// The result of a built-in constructor, with the prototype of the class after `new`.
  func instance(_ host: any HostObject, for call: Invocation) throws(ScriptError) -> ScriptValue {
    guard let target = call.newTarget else {
      throw typeError("Constructor \(host.className) requires 'new'")
    }
    try charge(bytes: 192)
    return .object(object(of: host, prototype: try prototype(forConstructor: target)))
  }

  func receiver<Host>(_ host: Host?, _ className: String) throws(ScriptError) -> Host {
    guard let host else {
      throw typeError("Method of \(className) called on incompatible receiver")
    }
    return host
  }

  func newBuffer(sizeBytes: Int) throws(ScriptError) -> ScriptBuffer {
    guard sizeBytes <= 1 << 32 else { throw rangeError("Array buffer allocation failed") }
    try charge(bytes: 192 + sizeBytes)
    return ScriptBuffer([UInt8](repeating: 0, count: sizeBytes))
  }

  func newBuffer(copying bytes: ArraySlice<UInt8>) throws(ScriptError) -> ScriptBuffer {
    try charge(bytes: 192 + bytes.count)
    return ScriptBuffer(Array(bytes))
  }

  /// A view of the whole of a new buffer.
  func newView(of buffer: ScriptBuffer, _ type: ElementType) -> BufferView {
    BufferView(object(.host(buffer), .arrayBuffer), buffer, buffer.bytes.indices, type)
  }

  func value(of view: BufferView) -> ScriptValue {
    chargedBytes &+= 192
    return .object(object(.host(view), view.isDataView ? .dataView : view.type.intrinsic))
  }

  func addBufferMethods(to prototype: ScriptObject) {
    func bytes(_ call: Invocation) throws(ScriptError) -> [UInt8] {
      try call.realm.receiver(call.this.object?.host as? ScriptBuffer, "ArrayBuffer").bytes
    }
    addGetter("byteLength", to: prototype) { call throws(ScriptError) in
      .number(Double(try bytes(call).count))
    }
    let slice: NativeFunction = { call throws(ScriptError) in
      let range = try call.realm.range(call[0], call[1], in: try bytes(call).count)
      let copy = try call.realm.newBuffer(copying: try bytes(call)[range])
      return .object(call.realm.object(.host(copy), .arrayBuffer))
    }
    addMethods(to: prototype, ["slice": slice])
    addClass(
      "ArrayBuffer", 1, to: prototype,
      { call throws(ScriptError) in
        let realm = call.realm
        if let options = call[1].object, try !realm.get(options, "maxByteLength").isNullish {
          throw realm.unsupported("a resizable ArrayBuffer is not supported: copy to a larger one")
        }
        let count = try realm.length(of: call[0]) { _ in "Array buffer allocation failed" }
        return try realm.instance(try realm.newBuffer(sizeBytes: count), for: call)
      }, statics: ["isView": { call in .boolean(call[0].object?.content.view != nil) }])
  }

  /// Adds the properties that typed arrays and `DataView` share.
  func addViewProperties(to prototype: ScriptObject, _ className: String) {
    let properties: KeyValuePairs<String, (BufferView) -> ScriptValue> = [
      "buffer": { .object($0.bufferObject) }, "byteLength": { .number(Double($0.range.count)) },
      "byteOffset": { .number(Double($0.range.lowerBound)) },
    ]
    for (name, read) in properties {
      addGetter(name, to: prototype) { call throws(ScriptError) in
        read(try call.realm.receiver(call.this.object?.content.view, className))
      }
    }
  }

  /// The view for a constructor's arguments `(buffer, byteOffset, length)`.
  /// - Returns: nil if the first is not a buffer.
  func view(for call: Invocation, _ type: ElementType?) throws(ScriptError) -> BufferView? {
    guard let object = call[0].object, let buffer = object.host as? ScriptBuffer else { return nil }
    let (total, size, name) = (buffer.bytes.count, type?.sizeBytes ?? 1, type?.className ?? "")
    let start = try length(of: call[1], upTo: total) {
      "Start offset \($0) is outside the bounds of the buffer"
    }
    guard start % size == 0 else {
      throw rangeError("start offset of \(name) should be a multiple of \(size)")
    }
    var count = (total - start) / size
    if case .undefined = call[2] {
      guard total % size == 0 else {
        throw rangeError("byte length of \(name) should be a multiple of \(size)")
      }
    } else {
      count = try length(of: call[2], upTo: count) {
        type == nil ? "Invalid DataView length \($0)" : "Invalid typed array length: \($0)"
      }
    }
    return BufferView(object, buffer, start..<start + count * size, type)
  }

  func addDataViewMethods(to prototype: ScriptObject) {
    addViewProperties(to: prototype, "DataView")
    for type in ElementType.all where type.intrinsic != .uint8Clamped {
      let size = type.sizeBytes
      func locate(_ call: Invocation) throws(ScriptError) -> (BufferView, Int) {
        let view = try call.realm.receiver(call.this.object?.content.view, "DataView")
        let offset = try call.realm.length(of: call[0], upTo: view.range.count - size) { _ in
          "Offset is outside the bounds of the DataView"
        }
        return (view, offset)
      }
      func ordered(_ bits: UInt64, isLittleEndian: ScriptValue) -> UInt64 {
        isLittleEndian.isTruthy ? bits : bits.byteSwapped >> UInt64(64 - 8 * size)
      }
      let read: NativeFunction = { call throws(ScriptError) in
        let (view, offset) = try locate(call)
        let bits = view.load(at: offset, sizeBytes: size)
        return type.value(of: ordered(bits, isLittleEndian: call[1]))
      }
      let write: NativeFunction = { call throws(ScriptError) in
        let bits = try type.bits(of: call[1], in: call.realm)
        let (view, offset) = try locate(call)
        view.store(ordered(bits, isLittleEndian: call[2]), at: offset, sizeBytes: size)
        return .undefined
      }
      addMethods(to: prototype, ["get\(type.name)": read, "set\(type.name)": write])
    }
    addClass("DataView", 1, to: prototype) { call throws(ScriptError) in
      guard let view = try call.realm.view(for: call, nil) else {
        throw call.realm.typeError("First argument to DataView constructor must be an ArrayBuffer")
      }
      return try call.realm.instance(view, for: call)
    }
  }
}
