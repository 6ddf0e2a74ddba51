import EngineAPI

/// Gives the value of an expression for a document; nil where there is none.
typealias Evaluator = (_ scope: ExpressionScope) throws(EngineError) -> BSONValue?

/// An aggregation expression, ready to be evaluated for many documents.
///
/// It is parsed once into closures over each other; what has no field in it is worked out then.
struct Expression {
  /// What others can tell of it without evaluating it.
  enum Form {
    case constant(BSONValue?)
    /// `$a.b`, read from the current document.
    case field(FieldPath)
    case other
  }

  let form: Form
  let evaluate: Evaluator

  init(_ evaluate: @escaping Evaluator) { self.init(.other, evaluate) }

  private init(_ form: Form, _ evaluate: @escaping Evaluator) {
    self.form = form
    self.evaluate = evaluate
  }

  static func constant(_ value: BSONValue?) -> Expression {
    Expression(.constant(value)) { (_) throws(EngineError) in value }
  }

  static func field(_ path: FieldPath) -> Expression {
    Expression(.field(path)) { (scope) throws(EngineError) in
      try scope.read(path, in: scope.current)
    }
  }

  var isConstant: Bool { if case .constant = form { true } else { false } }

  /// The constant that it is; nil for all else, and for a missing one.
  var constantValue: BSONValue? { if case .constant(let value) = form { value } else { nil } }
}

/// What an expression is evaluated with.
final class ExpressionScope {
  /// `$$ROOT`
  var root: UnsafeRawPointer
  /// What `$a` is read from: the root, but where `$redact` goes down.
  var current: UnsafeRawPointer
  /// Of the variables that `$let`, `$map` and the command define, by their slots.
  var variables: [BSONValue?]
  let context: CommandContext
  /// What `$meta` may ask for.
  var metadata = DocumentMetadata()
  /// An empty document, which is there before the first one comes.
  private let empty: UnsafeMutableRawPointer

  init(_ context: CommandContext, variables: [BSONValue?] = []) {
    self.context = context
    self.variables = variables
    empty = .allocate(byteCount: 8, alignment: 8)
    empty.initializeMemory(as: UInt8.self, repeating: 0, count: 8)
    empty.storeBytes(of: 5, as: UInt8.self)
    root = UnsafeRawPointer(empty)
    current = root
  }

  deinit { empty.deallocate() }

  /// Turns to another document.
  @inline(__always)
  func enter(_ document: UnsafeRawPointer) {
    root = document
    current = document
  }

  /// Decodes the value at a path. That makes a copy, which counts against the budget.
  @inline(__always)
  func read(_ path: FieldPath, in document: UnsafeRawPointer) throws(EngineError) -> BSONValue? {
    let value = path.value(in: document)
    switch value {
    case .array?: try context.spend(bytes: BSONView(.document, document).sizeBytes)
    case .int32?, .int64?, .double?, .date?, .bool?, nil: break
    case let value?: try context.spend(bytes: value.shallowSizeBytes)
    }
    return value
  }

  /// A copy of a whole document, which counts against the budget.
  func read(_ document: UnsafeRawPointer) throws(EngineError) -> BSONValue {
    try context.spend(bytes: BSONView(.document, document).sizeBytes)
    return .document(BSONDocument(copying: document))
  }

  func set(_ slot: Int, _ value: BSONValue?) {
    while variables.count <= slot { variables.append(nil) }
    variables[slot] = value
  }

  func variable(_ slot: Int) -> BSONValue? { slot < variables.count ? variables[slot] : nil }
}

/// What a document is accompanied by on its way through a pipeline.
struct DocumentMetadata {
  var textScore: Double?
  var record = 0
  var distance: Double?
}

/// `a.b` in an expression: through an array it gives the values of all its documents.
///
///     {a: [{b: 1}, {b: 2}, 3]}   $a.b  ─►  [1, 2]
///
/// Numbers in it are names of fields only.
///
/// **Source:** MongoDB 7.0, expression.cpp, ExpressionFieldPath.
final class FieldPath {
  let text: String
  let names: [FieldName]

  /// The fields of a DBRef, and the field that `showRecordId` adds.
  private static let reservedNames: [Substring] = ["$ref", "$id", "$db", "$recordId"]

  /// - Throws: for a path that no document can have.
  init(_ text: String) throws(EngineError) {
    self.text = text
    let parts = text.split(separator: ".", omittingEmptySubsequences: false)
    if text.isEmpty { throw .server(40352, "FieldPath cannot be constructed with empty string") }
    if text.hasSuffix(".") { throw .server(40353, "FieldPath must not end with a '.'.") }
    for part in parts {
      if part.isEmpty { throw .server(15998, "FieldPath field names may not be empty strings.") }
      if part.hasPrefix("$"), !Self.reservedNames.contains(part) {
        throw .server(
          16410,
          "FieldPath field names may not start with '$'. Consider using $getField or"
            + " $setField.")
      }
      if part.utf8.contains(0) {
        throw .server(16411, "FieldPath field names may not contain '\\0'.")
      }
    }
    guard parts.count <= BSONChecker.depthMax else {
      throw .server(.overflow, "FieldPath is too long")
    }
    names = parts.map { FieldName(String($0)) }
  }

  /// The encoded value, if no array is on the way.
  @inline(__always)
  func view(in document: UnsafeRawPointer) -> (view: BSONView?, isExact: Bool) {
    var document = document
    var index = 0
    while let view = names[index].find(in: document) {
      index += 1
      if index == names.count { return (view, true) }
      guard view.type == .document else { return (nil, view.type != .array) }
      document = view.start
    }
    return (nil, true)
  }

  func value(in document: UnsafeRawPointer) -> BSONValue? {
    let (view, isExact) = view(in: document)
    return isExact ? view?.value : value(in: document, 0)
  }

  private func value(in document: UnsafeRawPointer, _ index: Int) -> BSONValue? {
    guard let view = names[index].find(in: document) else { return nil }
    return value(behind: view, index + 1)
  }

  /// - Parameter next: the name that is looked for in the value.
  private func value(behind view: BSONView, _ next: Int) -> BSONValue? {
    if next == names.count { return view.value }
    switch view.type {
    case .document: return value(in: view.start, next)
    case .array:
      var values: [BSONValue] = []
      var elements = view.elements
      while let element = elements.next() {
        guard element.view.type == .document else { continue }
        if let value = value(in: element.view.start, next) { values.append(value) }
      }
      return .array(values)
    default: return nil
    }
  }

  /// The same in a value that is not encoded.
  func value(in value: BSONValue?) -> BSONValue? {
    switch value {
    case .document(let document): return document.withView { self.value(in: $0.start, 0) }
    case .array(let elements):
      return .array(
        elements.compactMap { element in
          if case .document = element { self.value(in: element) } else { nil }
        })
    default: return nil
    }
  }
}
