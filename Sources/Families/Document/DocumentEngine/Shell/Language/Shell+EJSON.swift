import EngineAPI
import JavaScript

/// The `EJSON` global, which converts to and from Extended JSON.
extension Shell {
  func makeEJSON() -> ScriptObject {
    let ejson = ScriptObject(in: realm)
    realm.addMethods(
      to: ejson,
      [
        "stringify": { [unowned self] call throws(ScriptError) in
          // The options may be passed in the position of the replacer or of the indentation.
          let position = (1...3).first {
            call[$0].object.map { !$0.isCallable && !$0.isArray } ?? false
          }
          let text = try text(of: call[0], options: position.map { call[$0] } ?? .undefined)
          let layout = [position == 1 ? .null : call[1], position == 2 ? .null : call[2]]
          if layout.allSatisfy(\.isNullish) { return text }
          return try json("stringify", [try json("parse", [text])] + layout)
        },
        "serialize": { [unowned self] call throws(ScriptError) in
          try json("parse", [try text(of: call[0], options: call[1])])
        },
        "deserialize": { [unowned self] call throws(ScriptError) in
          try value(of: try text(of: call[0], options: .undefined), options: call[1])
        },
        "parse": { [unowned self] call throws(ScriptError) in
          try value(of: call[0], options: call[1])
        },
      ])
    return ejson
  }

  private func json(_ method: String, _ arguments: [ScriptValue]) throws(ScriptError) -> ScriptValue
  {
    let function = try realm.get(try realm.global("JSON") ?? .undefined, method)
    return try realm.call(function, this: .undefined, arguments)
  }

  private func isRelaxed(_ options: ScriptValue) throws(ScriptError) -> Bool {
    try read(options, of: "EJSON") { (options) throws(EngineError) in
      try options.refuse("legacy", unless: false)
      return try options.flag("relaxed") ?? true
    }
  }

  private func text(of value: ScriptValue, options: ScriptValue) throws(ScriptError) -> ScriptValue
  {
    let isRelaxed = try isRelaxed(options)
    return .string(ExtendedJSONWriter.text(of: try bson(value), isRelaxed ? .relaxed : .canonical))
  }

  private func value(of text: ScriptValue, options: ScriptValue) throws(ScriptError) -> ScriptValue
  {
    let source = try realm.text(of: text)
    let value: BSONValue
    do throws(EngineError) { value = try ExtendedJSONReader.value(source) } catch {
      throw realm.throwing(.object(realm.error("SyntaxError", error.message)))
    }
    return try isRelaxed(options) ? try script(value) : try wrappingNumbers(value)
  }

  /// Wraps numbers in `Int32` and `Double` objects, so that they keep their types when stored.
  private func wrappingNumbers(_ value: BSONValue) throws(ScriptError) -> ScriptValue {
    try realm.checkDepth()
    if let elements = value.array {
      return .object(try realm.array(try elements.map(wrappingNumbers)))
    }
    guard let document = value.document else {
      return value.isNumber ? scalar(value) : try script(value)
    }
    let object = try realm.object()
    for (name, field) in document { object.define(name, try wrappingNumbers(field)) }
    return .object(object)
  }
}
