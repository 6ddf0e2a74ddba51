import EngineAPI
import JavaScript

/// A script's document or array that stays in encoded form until a property is accessed.
///
///     insertMany([{…}, …])   literal ─► DataReader ─► EncodedObject ─► command
///     find().toArray()       reply ─────────────────► EncodedObject ─► screen
///
/// On first access, ``fill(_:)`` materializes its properties like those of any other object.
final class EncodedObject: DeferredProperties {
  /// The encoded document that is, or contains, this value.
  private let whole: BSONDocument
  /// The byte offset of this value in `whole`.
  private let start: Int
  private let type: BSONType
  private unowned let shell: Shell
  /// The nesting depth, if a round trip through script objects would give the same bytes; otherwise
  /// nil.
  private(set) lazy var plainDepth: Int? = withView { Self.plainDepth($0) }

  /// - Parameters:
  ///   - type: `array` if the document encodes an array.
  ///   - plainDepth: the nesting depth, if the caller already knows it.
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

  /// The value as a document (an array has index keys). The bytes are shared where possible.
  var document: BSONDocument {
    start == 0 ? whole : withView { BSONDocument(copying: $0.start) }
  }

  var value: BSONValue { isArray ? withView { $0.value } : .document(document) }

  /// Whether this is an array of documents that all have an `_id`.
  var isArrayOfDocumentsWithIDs: Bool {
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
    if !isArray { shell.openedDocuments?[ObjectIdentifier(object)] = (object, document) }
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
      let offset = start + (view.start - outer.start)
      let inner = EncodedObject(partOf: self, start: offset, view.type)
      return .object(shell.realm.object(deferring: inner, isArray: inner.isArray))
    default: return shell.script(scalar: view.value)
    }
  }

  /// The nesting depth, or nil if a round trip through a script would change the value: a whole
  /// double becomes an integer, and numeric keys move to the front.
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
  /// Wraps a document in a script object whose properties are materialized lazily.
  func script(_ document: BSONDocument) throws(ScriptError) -> ScriptObject {
    try script(document, .document)
  }

  /// - Parameter type: `array` if the document encodes an array.
  func script(_ document: BSONDocument, _ type: BSONType) throws(ScriptError) -> ScriptObject {
    let encoded = EncodedObject(document, self, type)
    try realm.charge(bytes: encoded.sizeBytes)
    return realm.object(deferring: encoded, isArray: type == .array)
  }

  /// An object's encoded form, if it has not been materialized and re-encoding would give the same
  /// bytes.
  func encoded(_ object: ScriptObject) -> EncodedObject? {
    guard let deferred = object.deferred, let encoded = deferred as? EncodedObject,
      let depth = encoded.plainDepth, nesting + depth <= BSONChecker.depthMax,
      openedDocuments == nil || !encoded.isArray
    else { return nil }
    return encoded
  }
}
