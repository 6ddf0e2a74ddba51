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
    case variable(slot: Int)
    /// `$cond`
    indirect case condition(Expression, Expression, Expression)
    /// `$concat` or `$concatArrays` of a variable, and of the other operands together.
    indirect case appending(slot: Int, BSONType, suffix: Expression)
    case other
  }

  let form: Form
  let evaluate: Evaluator

  init(_ evaluate: @escaping Evaluator) { self.init(.other, evaluate) }

  init(_ form: Form, _ evaluate: @escaping Evaluator) {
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

  var fieldPath: FieldPath? { if case .field(let path) = form { path } else { nil } }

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
  /// The number of running `$map`, `$filter` and `$reduce` loops.
  private var loopDepth = 0
  /// The arrays that those loops have read from the document, so that each is decoded once.
  private var loopArrays: [(path: FieldPath, value: BSONValue?)] = []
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

  func beginLoop() { loopDepth += 1 }

  func endLoop() {
    loopDepth -= 1
    if loopDepth == 0, !loopArrays.isEmpty { loopArrays = [] }
  }

  /// Decodes the value at a path. That makes a copy, which counts against the budget.
  @inline(__always)
  func read(_ path: FieldPath, in document: UnsafeRawPointer) throws(EngineError) -> BSONValue? {
    if loopDepth > 0, let known = loopArrays.first(where: { $0.path === path }) {
      try context.spend()
      return known.value
    }
    let value = path.value(in: document)
    switch value {
    case .array?:
      try context.spend(bytes: BSONView(.document, document).sizeBytes)
      if loopDepth > 0 { loopArrays.append((path, value)) }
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

/// The metadata that `$meta` can read and a sort can use.
enum MetadataField: String {
  case textScore, geoNearDistance

  func value(in metadata: DocumentMetadata) throws(EngineError) -> BSONValue {
    if let number = self == .textScore ? metadata.textScore : metadata.distance {
      return .double(number)
    }
    let name = self == .textScore ? "text score" : "$geoNear distance"
    throw .server(40218, "query requires \(name) metadata, but it is not available")
  }
}
