import EngineAPI

/// An encoded value that owns its memory, so that compiled tests can keep a view of it.
final class OwnedValue {
  private let memory: UnsafeMutableRawPointer
  let view: BSONView

  init(_ value: BSONValue) {
    var writer = BSONWriter(capacity: 0)
    writer.append(value)
    memory = .allocate(byteCount: writer.bytes.count + 8, alignment: 8)
    memory.copyMemory(from: writer.bytes, byteCount: writer.bytes.count)
    view = BSONView(value.type, UnsafeRawPointer(memory))
  }

  deinit { memory.deallocate() }
}

/// Compiles a filter, once per query, into nested closures that test encoded documents.
struct FilterCompiler {
  let context: CommandContext
  /// Records which array element matched, or nil if the caller does not need that.
  var details: MatchDetails?
  /// The scope in which `$expr` is evaluated. The compiled test sets its current document.
  var scope: ExpressionScope

  init(_ context: CommandContext, details: MatchDetails? = nil, scope: ExpressionScope? = nil) {
    self.context = context
    self.details = details
    self.scope = scope ?? ExpressionScope(context)
  }

  func compile(_ filter: Filter) -> DocumentTest {
    switch filter {
    case .constant(let value): return { (_) throws(EngineError) in value }
    case .and(let parts) where details == nil: return all(compile(conjuncts: parts))
    case .and: return all(compile(list: Self.inMatchOrder(filter.conjuncts)))
    case .or(let parts) where parts.count == 1: return compile(parts[0])
    // As in MongoDB, `$or` and negations do not record a matching element for the positional `$`.
    case .or(let parts): return any(withoutDetails.compile(list: parts))
    case .nor(let parts): return negated(any(withoutDetails.compile(list: parts)))
    case .not(let part): return negated(withoutDetails.compile(part))
    case .path(let text, let condition): return compile(text, condition)
    case .schema(let schema):
      return { (document) throws(EngineError) in try schema.accepts(document) }
    case .text(let query): return query.test(context)
    case .expression(let expression, _):
      let scope = scope
      return { (document) throws(EngineError) in
        scope.enter(document)
        return try expression.evaluate(scope)?.isTrue ?? false
      }
    case .script(let source):
      let context = context
      return { (document) throws(EngineError) in
        let this = BSONValue.document(BSONDocument(copying: document))
        return try context.function(source)(this, []).isTrue
      }
    }
  }

  private var withoutDetails: FilterCompiler { FilterCompiler(context, scope: scope) }

  /// Sorts conditions into MongoDB's evaluation order: by operator, then by path. The last one that
  /// matches an array element determines the positional `$`.
  private static func inMatchOrder(_ parts: [Filter]) -> [Filter] {
    func key(_ filter: Filter) -> (Int, String) {
      guard case .path(let path, let condition) = filter else { return (0, "") }
      let comparisons: [Condition.Comparison] = [
        .equal, .lessOrEqual, .less, .greater, .greaterOrEqual,
      ]
      switch condition {
      case .elementMatches: return (1, path)
      case .elementMeets: return (2, path)
      case .compare(let comparison, _):
        return (3 + (comparisons.firstIndex(of: comparison) ?? 0), path)
      case .pattern: return (8, path)
      case .remainder: return (9, path)
      case .exists: return (10, path)
      case .oneOf: return (11, path)
      default: return (12, path)
      }
    }
    return parts.sorted { key($0) < key($1) }
  }

  /// Compiles a list of filters. Each test may scan a large array, so the tests in a long list poll
  /// the budget.
  private func compile(list parts: [Filter]) -> [DocumentTest] {
    parts.map { parts.count > 16 ? polling(compile($0)) : compile($0) }
  }

  /// A long run of equalities on one path, as `$all` gives, is tested in one pass over the values.
  private func compile(conjuncts parts: [Filter]) -> [DocumentTest] {
    guard parts.count > 16 else { return compile(list: parts) }
    var (tests, rest) = ([DocumentTest](), parts[...])
    while let first = rest.first {
      let path = first.scalarEquality?.path ?? ""
      let run = rest.prefix { $0.scalarEquality?.path.utf8.elementsEqual(path.utf8) == true }
      let values = run.compactMap(\.scalarEquality?.value)
      tests.append(polling(run.count > 16 ? containsAll(values, at: path) : compile(first)))
      rest = rest.dropFirst(run.count > 16 ? run.count : 1)
    }
    return tests
  }

  private func containsAll(_ values: [BSONValue], at text: String) -> DocumentTest {
    let (path, collation) = (MatchPath(text), context.collation)
    var keys = KeyTable()
    for value in values {
      _ = KeyInterval.key(value, collation).withUnsafeBytes { keys.insert($0) }
    }
    return { [keys] (document) throws(EngineError) in
      var (found, encoder) = (Set<Int>(), KeyEncoder(collation: collation))
      return try path.any(in: document) { view in
        guard let view else { return false }
        encoder.clear()
        encoder.append(view)
        if let number = encoder.bytes.withUnsafeBytes(keys.find) { found.insert(number) }
        return found.count == keys.count
      }
    }
  }

  private func polling(_ test: @escaping DocumentTest) -> DocumentTest {
    { [context] (document) throws(EngineError) in
      try context.spend()
      return try test(document)
    }
  }

  private func negated(_ test: @escaping DocumentTest) -> DocumentTest {
    { (document) throws(EngineError) in try !test(document) }
  }

  private func all(_ tests: [DocumentTest]) -> DocumentTest {
    switch tests.count {
    case 0: return { (_) throws(EngineError) in true }
    case 1: return tests[0]
    case 2:
      let (first, second) = (tests[0], tests[1])
      return { (document) throws(EngineError) in
        guard try first(document) else { return false }
        return try second(document)
      }
    default:
      return { (document) throws(EngineError) in
        for test in tests where try !test(document) { return false }
        return true
      }
    }
  }

  private func any(_ tests: [DocumentTest]) -> DocumentTest {
    { (document) throws(EngineError) in
      for test in tests where try test(document) { return true }
      return false
    }
  }

  private func compile(_ text: String, _ condition: Condition) -> DocumentTest {
    let path = MatchPath(text, traversesLeafArray: !condition.testsWholeArray, details: details)
    let test = compile(condition)
    return { (document) throws(EngineError) in try path.any(in: document, test) }
  }

  // MARK: - Conditions

  func compile(_ condition: Condition) -> ValueTest {
    switch condition {
    case .compare(let comparison, let value): return compare(comparison, value)
    case .oneOf(let values, let patterns): return oneOf(values, patterns)
    case .pattern(let pattern):
      return { (view) throws(EngineError) in try Self.matches(view, pattern) }
    case .exists: return { (view) throws(EngineError) in view != nil }
    case .types(let types):
      return { (view) throws(EngineError) in view.map { types.contains($0.type) } ?? false }
    case .remainder(let divisor, let rest):
      return { (view) throws(EngineError) in
        guard let view, view.type.isNumber, let number = FilterParser.truncated(view.number) else {
          return false
        }
        return (divisor == -1 ? 0 : number % divisor) == rest
      }
    case .bits(let test): return { (view) throws(EngineError) in Self.passes(view, test) }
    case .not(let conditions):
      let tests = conditions.map(compile)
      return { (view) throws(EngineError) in
        for test in tests where try !test(view) { return true }
        return false
      }
    case .size(let size):
      return { (view) throws(EngineError) in
        guard let view, view.type == .array else { return false }
        var (elements, count) = (view.elements, 0)
        while count <= size, elements.next() != nil { count += 1 }
        return count == size
      }
    case .elementMatches(let filter):
      let inner = FilterCompiler(context, scope: scope).compile(filter)
      return element { (view) throws(EngineError) in
        guard let view, view.type == .document || view.type == .array else { return false }
        return try inner(view.start)
      }
    case .elementMeets(let conditions):
      let tests = conditions.map(FilterCompiler(context, scope: scope).compile)
      return element { (view) throws(EngineError) in
        for test in tests where try !test(view) { return false }
        return true
      }
    case .within(let shape):
      return { [context] (view) throws(EngineError) in try shape.contains(view, context) }
    case .intersects(let shape):
      return { [context] (view) throws(EngineError) in try shape.intersects(view, context) }
    }
  }

  /// Returns a test that passes if any element of an array passes `test`.
  private func element(_ test: @escaping ValueTest) -> ValueTest {
    let details = details
    return { (view) throws(EngineError) in
      guard let view, view.type == .array else { return false }
      var (elements, index) = (view.elements, 0)
      while let element = elements.next() {
        if try test(element.view) {
          details?.elementIndex = index
          return true
        }
        index += 1
      }
      return false
    }
  }

  private static func matches(_ view: BSONView?, _ pattern: Pattern) throws(EngineError) -> Bool {
    guard let view else { return false }
    switch view.type {
    case .string, .symbol: return try pattern.matches(view.utf8)
    case .regex:
      guard case .regex(let source, let options) = view.value else { return false }
      return source == pattern.source && options == pattern.options
    default: return false
    }
  }

  private static func passes(_ view: BSONView?, _ test: BitTest) -> Bool {
    guard let view else { return false }
    if case .binary(let bytes, _) = view.type == .binary ? view.value : .null {
      return test.passes { $0 / 8 < bytes.count && bytes[$0 / 8] >> UInt8($0 % 8) & 1 == 1 }
    }
    guard view.type.isNumber, let number = view.value.integer else { return false }
    // Positions beyond 64 bits are sign-extended.
    return test.passes { number >> min($0, 63) & 1 == 1 }
  }

  private func oneOf(_ values: [BSONValue], _ patterns: [Pattern]) -> ValueTest {
    let collation = context.collation
    var keys: Set<[UInt8]> = []
    for value in values {
      var encoder = KeyEncoder(collation: collation)
      encoder.append(value)
      keys.insert(encoder.bytes)
    }
    let hasNull = values.contains { $0.isNull }
    return { (view) throws(EngineError) in
      guard let view else { return hasNull }
      if hasNull, view.type == .undefined { return true }
      var encoder = KeyEncoder(collation: collation)
      encoder.append(view)
      if keys.contains(encoder.bytes) { return true }
      for pattern in patterns where try Self.matches(view, pattern) { return true }
      return false
    }
  }

  // MARK: - Comparisons

  private func compare(_ comparison: Condition.Comparison, _ value: BSONValue) -> ValueTest {
    let held = OwnedValue(value)
    if value.isNull {
      let isEqual =
        comparison == .equal || comparison == .lessOrEqual
        || comparison == .greaterOrEqual
      return { (view) throws(EngineError) in isEqual && (view?.value.isNull ?? true) }
    }
    switch value {
    case .minKey where comparison == .greater || comparison == .greaterOrEqual:
      return { (view) throws(EngineError) in comparison != .greater || view?.type != .minKey }
    case .maxKey where comparison == .less || comparison == .lessOrEqual:
      return { (view) throws(EngineError) in comparison != .less || view?.type != .maxKey }
    case .int32(let number) where comparison == .equal:
      return { (view) throws(EngineError) in
        guard let view else { return false }
        if view.type == .int32 { return view.int32 == number }
        return view.type.isNumber && BSONOrder.compare(view, held.view) == 0
      }
    default: break
    }
    let order = value.type.order
    let isNotANumber = value.number?.isNaN ?? false
    let compare = Self.comparer(held, context.collation)
    return { (view) throws(EngineError) in
      guard let view, view.type.order == order else { return false }
      if order == BSONType.double.order, isNotANumber != view.number.isNaN { return false }
      let found = compare(view)
      switch comparison {
      case .equal: return found == 0
      case .less: return found < 0
      case .lessOrEqual: return found <= 0
      case .greater: return found > 0
      case .greaterOrEqual: return found >= 0
      }
    }
  }

  private static func comparer(_ held: OwnedValue, _ collation: Collation?) -> (BSONView) -> Int {
    guard let collation else { return { BSONOrder.compare($0, held.view) } }
    var encoder = KeyEncoder(collation: collation)
    encoder.append(held.view)
    let key = encoder.bytes
    return { view in
      var encoder = KeyEncoder(collation: collation)
      encoder.append(view)
      return encoder.bytes == key ? 0 : encoder.bytes.lexicographicallyPrecedes(key) ? -1 : 1
    }
  }
}

extension Filter {
  /// An equality that holds exactly for the values with the same index key.
  fileprivate var scalarEquality: (path: String, value: BSONValue)? {
    guard case .path(let path, .compare(.equal, let value)) = self else { return nil }
    switch value {
    case .int32, .int64, .double, .string, .objectID, .date, .binary: return (path, value)
    default: return nil
    }
  }
}
