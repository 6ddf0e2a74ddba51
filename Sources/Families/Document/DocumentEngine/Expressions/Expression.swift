import EngineAPI

/// Evaluates an expression for the current document. Returns nil for a missing value.
typealias Evaluator = (_ scope: ExpressionScope) throws(EngineError) -> BSONValue?

/// A compiled aggregation expression.
///
/// It is compiled once into nested closures. Subexpressions that read no fields are folded to
/// constants.
struct Expression {
  /// The structure of an expression, which allows optimizations without evaluating it.
  enum Form {
    case constant(BSONValue?)
    /// A field path such as `$a.b`, read from the current document.
    case field(FieldPath)
    case variable(slot: Int)
    /// A `$cond` with its condition and two branches.
    indirect case condition(Expression, Expression, Expression)
    /// A `$concat` or `$concatArrays` that starts with a variable. `suffix` combines the remaining
    /// operands.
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

  /// The constant value, or nil if the expression is not constant or is the missing value.
  var constantValue: BSONValue? { if case .constant(let value) = form { value } else { nil } }
}

/// The evaluation state of an expression: the current document, variables and metadata.
final class ExpressionScope {
  /// The document that `$$ROOT` refers to.
  var root: UnsafeRawPointer
  /// The document that field paths such as `$a` read. It is the root, except while `$redact`
  /// descends.
  var current: UnsafeRawPointer
  /// The values of the variables defined by `$let`, `$map` and the command, indexed by slot.
  var variables: [BSONValue?]
  let context: CommandContext
  /// The current document's metadata, which `$meta` reads.
  var metadata = DocumentMetadata()
  /// The number of running `$map`, `$filter` and `$reduce` loops.
  private var loopDepth = 0
  /// A cache of the arrays that running loops have read from the document, so that each is decoded
  /// once.
  private var loopArrays: [(path: FieldPath, value: BSONValue?)] = []
  /// An empty document that serves as the root until the first real one is entered.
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

  /// Makes `document` the root and current document.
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

  /// Decodes the value at a path, charging the copy to the budget.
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

  /// Copies a whole document, charging the copy to the budget.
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

/// Per-document metadata that is passed along a pipeline, such as the text score.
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
