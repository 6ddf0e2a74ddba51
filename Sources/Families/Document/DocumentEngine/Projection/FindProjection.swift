import EngineAPI

/// A `find` projection: a pipeline projection plus the array operators `$slice`, `$elemMatch` and
/// positional `$`.
final class FindProjection {
  private let projection: Projection
  private let findOperators: [(finder: FindOperator, test: ValueTest?)]
  /// Re-runs the filter on a document to find the array element for the positional `$` operator.
  private let positionalTest: DocumentTest?
  private let details = MatchDetails()

  init(
    _ document: BSONDocument, filter: BSONDocument, _ context: CommandContext,
    _ scope: (parser: ExpressionParser, scope: ExpressionScope)
  ) throws(EngineError) {
    var parser = ProjectionParser(scope.parser, scope.scope, isFind: true)
    projection = try parser.parse(document)
    var hasPosition = false
    var finders: [(finder: FindOperator, test: ValueTest?)] = []
    for finder in parser.findOperators {
      guard case .elementMatch(_, let query) = finder else {
        if case .positional = finder {
          if hasPosition {
            throw .server(31276, "Cannot specify more than one positional projection per query.")
          }
          hasPosition = true
        }
        finders.append((finder, nil))
        continue
      }
      let parsed = try FilterParser(context, scope.parser).parse([
        "x": ["$elemMatch": .document(query)]
      ])
      guard case .path(_, let condition) = parsed else { continue }
      let compiler = FilterCompiler(context, scope: scope.scope)
      let test: ValueTest
      switch condition {
      case .elementMatches(let inner):
        let whole = compiler.compile(inner)
        test = { (view) throws(EngineError) in
          guard let view, view.type == .document || view.type == .array else { return false }
          return try whole(view.start)
        }
      case .elementMeets(let conditions):
        let tests = conditions.map(compiler.compile)
        test = { (view) throws(EngineError) in
          for test in tests where try !test(view) { return false }
          return true
        }
      default: continue
      }
      finders.append((finder, test))
    }
    self.findOperators = finders
    let query = hasPosition ? try FilterParser(context, scope.parser).parse(filter) : nil
    try query?.checkAppliesToElements()
    let compiler = FilterCompiler(context, details: details, scope: scope.scope)
    positionalTest = query.map { compiler.compile($0) }
  }

  func project(_ document: UnsafeRawPointer, _ metadata: DocumentMetadata, _ next: any Stage)
    throws(EngineError) -> Bool
  {
    if findOperators.isEmpty {
      return try projection.project(document, metadata) { (result) throws(EngineError) in
        try next.take(result, metadata)
      }
    }
    var element: Int?
    if let positionalTest {
      details.elementIndex = nil
      _ = try positionalTest(document)
      element = details.elementIndex
    }
    var result = try projection.project(document, metadata) { (result) throws(EngineError) in
      BSONDocument(copying: result)
    }
    for (finder, test) in findOperators {
      result = try apply(finder, test, element, to: result)
    }
    return try result.withView { (view) throws(EngineError) in try next.take(view.start, metadata) }
  }

  private func apply(
    _ finder: FindOperator, _ test: ValueTest?, _ element: Int?,
    to document: BSONDocument
  ) throws(EngineError) -> BSONDocument {
    switch finder {
    case .slice(let path, let numbers):
      return try Self.transforming(document, path.split(separator: ".").map(String.init)[...]) {
        (value) throws(EngineError) in
        guard let elements = value.array else { return value }
        return .array(Self.slice(elements, numbers))
      }
    case .elementMatch(let path, _):
      guard let value = document[path], let test else { return document }
      for element in value.array ?? [] {
        let held = OwnedValue(element)
        guard try test(held.view) else { continue }
        // In an inclusion projection, this field is output last.
        let rest = projection.kind == .inclusion ? document.removing(path) : document
        return rest.setting(path, .array([element]))
      }
      return document.removing(path)
    case .positional(let path):
      // The positional operator applies to the first array on the path.
      let parts = path.split(separator: ".").map(String.init)
      let count = parts.indices.first {
        document.value(at: parts[...$0].joined(separator: "."))?.type == .array
      }
      guard let count else { return document }
      guard let element else {
        throw .server(
          51246,
          "Executor error during find command :: caused by :: positional operator '.$'"
            + " couldn't find a matching element in the array")
      }
      return try Self.transforming(document, parts[...count]) { (value) throws(EngineError) in
        guard let elements = value.array else { return value }
        guard elements.indices.contains(element) else {
          throw .server(
            51247,
            "Executor error during find command :: caused by :: positional operator '.$'"
              + " element mismatch")
        }
        return .array([elements[element]])
      }
    }
  }

  private static func slice(_ elements: [BSONValue], _ numbers: [Int]) -> [BSONValue] {
    if numbers.count == 1 {
      return numbers[0] < 0
        ? elements.suffix(numbers[0] == .min ? .max : -numbers[0])
        : Array(elements.prefix(numbers[0]))
    }
    let start = numbers[0] < 0 ? max(0, elements.count + numbers[0]) : numbers[0]
    return Array(elements.dropFirst(start).prefix(numbers[1]))
  }

  /// Transforms the value at a path, descending into each document of an array.
  private static func transforming(
    _ document: BSONDocument, _ path: ArraySlice<String>,
    _ body: (BSONValue) throws(EngineError) -> BSONValue
  ) throws(EngineError) -> BSONDocument {
    guard let name = path.first, let value = document[name] else { return document }
    if path.count == 1 { return document.setting(name, try body(value)) }
    let rest = path.dropFirst()
    switch value {
    case .document(let inner):
      return document.setting(name, .document(try transforming(inner, rest, body)))
    case .array(let elements):
      var changed: [BSONValue] = []
      for element in elements {
        if let inner = element.document {
          changed.append(.document(try transforming(inner, rest, body)))
        } else {
          changed.append(element)
        }
      }
      return document.setting(name, .array(changed))
    default: return document
    }
  }
}
