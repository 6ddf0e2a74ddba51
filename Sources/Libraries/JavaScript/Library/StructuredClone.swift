/// One call of `structuredClone`. Each object is copied once, which preserves cycles and sharing.
///
/// **Source:** HTML Standard, "Safe passing of structured data".
struct StructuredClone {
  private let realm: Realm
  /// Retains the originals, because a new object could reuse the identifier of a freed one.
  private var copies: [ObjectIdentifier: (original: ScriptObject, copy: ScriptObject)] = [:]

  static func run(_ call: Invocation) throws(ScriptError) -> ScriptValue {
    if let options = call[1].object, try !call.realm.get(options, "transfer").isUndefined {
      throw call.realm.unsupported("the option 'transfer' is not supported in structuredClone()")
    }
    var clone = StructuredClone(realm: call.realm)
    return try clone.copy(of: call[0])
  }

  private mutating func copy(of value: ScriptValue) throws(ScriptError) -> ScriptValue {
    if case .symbol = value { throw try error(for: value) }
    guard case .object(let object) = value else { return value }
    return .object(try copy(of: object))
  }

  private mutating func copy(of object: ScriptObject) throws(ScriptError) -> ScriptObject {
    if let known = copies[ObjectIdentifier(object)] { return known.copy }
    try realm.checkDepth()
    try realm.charge(bytes: 96)
    let result = try emptyCopy(of: object)
    copies[ObjectIdentifier(object)] = (object, result)
    switch (object.content, result.content) {
    case (.map(let source), .map(let target)), (.set(let source), .set(let target)):
      var index = 0
      while let entry = source.entry(from: &index) {
        target.set(try copy(of: entry.key), try copy(of: entry.value))
      }
    case (.error, _):
      guard let cause = object.ownValue("cause") else { break }
      result.defineNonEnumerable("cause", try copy(of: cause))
    case (.array, _), (.plain, _):
      for index in result.elements.indices {
        result.elements[index] = try copy(of: result.elements[index])
      }
      for key in object.slots(where: { !$0.contains(.isNonEnumerable) }).map({
        object.keys.keys[$0]
      }) {
        guard case .name(let name) = key else { continue }
        result.define(name, try copy(of: try realm.get(object, name)))
      }
    default: break
    }
    return result
  }

  /// An object of the same kind, whose members are not copied yet.
  private mutating func emptyCopy(of object: ScriptObject) throws(ScriptError) -> ScriptObject {
    switch object.content {
    case .plain: return try realm.object()
    case .array: return try realm.array(object.elements.array)
    case .date(let time): return realm.date(time)
    case .map: return realm.object(.map(ScriptTable()), .map)
    case .set: return realm.object(.set(ScriptTable()), .set)
    case .wrapper(let wrapped): return try realm.object(from: try copy(of: wrapped.value))
    case .regularExpression(let expression):
      return realm.object(.regularExpression(ScriptRegExp(expression.compiled)), .regularExpression)
    case .error:
      let name = try realm.text(of: try realm.get(object, "name"))
      let message = try realm.text(of: try realm.get(object, "message"))
      return realm.error(Intrinsic(errorName: name)?.errorName ?? "Error", message)
    case .host(let host):
      if let buffer = host as? ScriptBuffer {
        return realm.object(.host(try realm.newBuffer(copying: buffer.bytes[...])), .arrayBuffer)
      }
      // The host's values, such as an `ObjectId`, are immutable.
      guard let view = object.content.view else { return object }
      let holder = try copy(of: view.bufferObject)
      let buffer = try realm.receiver(holder.host as? ScriptBuffer, "ArrayBuffer")
      let type = view.isDataView ? nil : view.type
      return realm.object(
        .host(BufferView(holder, buffer, view.range, type)), type?.intrinsic ?? .dataView)
    case .function, .accessor, .promise, .iterator: throw try error(for: .object(object))
    }
  }

  private func error(for value: ScriptValue) throws(ScriptError) -> ScriptError {
    let message = "\(try realm.inspected(value)) could not be cloned."
    return realm.throwing(.object(realm.error("DataCloneError", message)))
  }
}
