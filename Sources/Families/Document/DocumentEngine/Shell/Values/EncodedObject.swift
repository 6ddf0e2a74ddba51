import EngineAPI
import JavaScript

/// A document or array that a script has and nobody has looked into: still in its encoded form.
///
///     insertMany([{…}, …])   literal ─► DataReader ─► EncodedObject ─► command
///     find().toArray()       reply ─────────────────► EncodedObject ─► screen
///
/// A script that looks into it gets properties like those of any other object (``fill(_:)``).
final class EncodedObject: DeferredProperties {
  /// The value, or one that it is a part of.
  private let whole: BSONDocument
  /// Where it begins in the whole.
  private let start: Int
  private let type: BSONType
  private unowned let shell: Shell
  /// How many levels it has, if encoding what a script sees of it gives the same bytes; nil if not.
  private(set) lazy var plainDepth: Int? = withView { Self.plainDepth($0) }

  /// - Parameters:
  ///   - type: `array` if the elements of the document are those of an array.
  ///   - plainDepth: if it is known.
  init(
    _ document: BSONDocument, _ shell: Shell, _ type: BSONType = .document, plainDepth: Int? = nil
  ) {
    whole = document
    start = 0
    self.type = type
    self.shell = shell
    if let plainDepth { self.plainDepth = plainDepth }
  }

  private init(partOf other: EncodedObject, start: Int, _ type: BSONType) {
    whole = other.whole
    self.start = start
    self.type = type
    shell = other.shell
  }

  var isArray: Bool { type == .array }

  var sizeBytes: Int { 96 + 2 * withView { Int($0.int32) } }

  func withView<Result, Fault: Error>(_ body: (BSONView) throws(Fault) -> Result) throws(Fault)
    -> Result
  {
    try whole.withView { (view) throws(Fault) in try body(BSONView(type, view.start + start)) }
  }

  /// The document, or the elements of the array as one, its bytes shared where they can be.
  var document: BSONDocument {
    start == 0 ? whole : withView { BSONDocument(copying: $0.start) }
  }

  var value: BSONValue { isArray ? withView { $0.value } : .document(document) }

  /// Whether this is an array of documents that all have an `_id`.
  var isListOfIdentified: Bool {
    guard isArray else { return false }
    return withView { view in
      var elements = view.elements
      while let element = elements.next() {
        guard element.view.type == .document, element.view.field("_id") != nil else { return false }
      }
      return true
    }
  }

  func fill(_ object: ScriptObject) {
    withView { view in
      var elements = view.elements
      guard isArray else {
        while let element = elements.next() {
          object.define(element.name, part(element.view, view))
        }
        return
      }
      var values: [ScriptValue] = []
      while let element = elements.next() { values.append(part(element.view, view)) }
      object.define(elements: values)
    }
  }

  private func part(_ view: BSONView, _ outer: BSONView) -> ScriptValue {
    switch view.type {
    case .document, .array:
      let place = start + (view.start - outer.start)
      let inner = EncodedObject(partOf: self, start: place, view.type)
      return .object(shell.realm.object(deferring: inner, isArray: inner.isArray))
    default: return shell.script(scalar: view.value)
    }
  }

  /// Some values are others when a script has read them: a double without decimals becomes an
  /// integer. And names that are numbers come first in a script's objects.
  private static func plainDepth(_ view: BSONView) -> Int? {
    var deepest = 1
    var lastNumber = -1
    var hasNames = false
    var elements = view.elements
    while let element = elements.next() {
      if view.type == .document, let first = element.nameBytes.first {
        if ASCII.isDigit(first), let number = PropertyKey.index(of: element.name) {
          if hasNames || number <= lastNumber { return nil }
          lastNumber = number
        } else {
          if first == UInt8(ascii: "#") { return nil }
          hasNames = true
        }
      } else {
        hasNames = true
      }
      switch element.view.type {
      case .int32, .string, .bool, .null, .int64, .objectID, .decimal128, .binary, .timestamp,
        .minKey, .maxKey:
        break
      case .double: if case .int32 = Shell.number(element.view.double) { return nil }
      case .date: if element.view.int64.magnitude > 8_640_000_000_000_000 { return nil }
      case .document, .array:
        guard let inner = plainDepth(element.view) else { return nil }
        deepest = max(deepest, inner + 1)
      default: return nil
      }
    }
    return deepest
  }
}

extension Shell {
  /// An object of a document; its properties are made when a script looks at them.
  func script(_ document: BSONDocument) throws(ScriptFault) -> ScriptObject {
    try script(document, .document)
  }

  /// - Parameter type: `array` if the elements of the document are those of an array.
  func script(_ document: BSONDocument, _ type: BSONType) throws(ScriptFault) -> ScriptObject {
    let encoded = EncodedObject(document, self, type)
    try realm.take(bytes: encoded.sizeBytes)
    return realm.object(deferring: encoded, isArray: type == .array)
  }

  /// What an object is in encoded form, if nobody has looked into it and it would still be that.
  func encoded(_ object: ScriptObject) -> EncodedObject? {
    guard let deferred = object.deferred, let encoded = deferred as? EncodedObject,
      let depth = encoded.plainDepth, nesting + depth <= BSONChecker.depthMax
    else { return nil }
    return encoded
  }
}
