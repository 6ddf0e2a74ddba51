import EngineAPI

/// Parses projections for pipeline stages and for `find`.
///
/// **Source:** MongoDB 7.0, db/query/projection_parser.cpp.
struct ProjectionParser {
  private let expressions: ExpressionParser
  private let scope: ExpressionScope
  private let root = Projection.Node()
  private var kind: Projection.Kind?
  /// Set by `_id: 1` or `_id: 0`, which fit both kinds of projection.
  private var includesID: Bool?
  /// The `find`-only operators applied after the projection: `$slice`, `$elemMatch` and `a.$`.
  private(set) var findOperators: [FindOperator] = []
  private let isFind: Bool
  private var hasMeta = false

  private static let dollarPrefix = EngineError.server(
    16410, "FieldPath field names may not start with '$'. Consider using $getField or $setField.")

  init(_ expressions: ExpressionParser, _ scope: ExpressionScope, isFind: Bool = false) {
    self.expressions = expressions
    self.scope = scope
    self.isFind = isFind
  }

  /// Parses a projection such as `{a: 1, b: {$add: …}}`.
  mutating func parse(_ document: BSONDocument) throws(EngineError) -> Projection {
    if document.isEmpty, !isFind {
      throw .server(
        51272,
        "Invalid $project :: caused by :: projection specification must have at"
          + " least one field")
    }
    for (name, value) in document {
      if name.hasPrefix("$") { throw Self.dollarPrefix }
      try add(name, value, to: root, path: "")
    }
    let kind = kind ?? defaultKind
    if kind == .inclusion, root.index(of: "_id") == nil {
      root.names.insert(FieldName("_id"), at: 0)
      root.contents.insert(.kept, at: 0)
    }
    return Projection(kind, root, scope)
  }

  /// Parses `$addFields`, whose values are all expressions.
  mutating func parse(adding document: BSONDocument, _ name: String) throws(EngineError)
    -> Projection
  {
    kind = .addition
    do throws(EngineError) {
      for (field, value) in document { try add(computed: field, value, to: root, path: "") }
    } catch {
      guard ["Location31249", "Location31250"].contains(error.code) else { throw error }
      throw .server(40176, "Invalid \(name) :: caused by :: " + error.message)
    }
    return Projection(.addition, root, scope)
  }

  /// Builds the exclusion projection for `$unset`.
  static func excluding(_ paths: [String], _ scope: ExpressionScope) throws(EngineError)
    -> Projection
  {
    let root = Projection.Node()
    for path in paths {
      try put(.removed, try FieldPath(path).names.map(\.text), in: root, path: path)
    }
    return Projection(.exclusion, root, scope)
  }

  /// The projection type if the specification lists only `_id` and `find` operators.
  private var defaultKind: Projection.Kind {
    if includesID == true { return .inclusion }
    for case .slice in findOperators { return .exclusion }
    return findOperators.isEmpty || hasMeta ? .exclusion : .inclusion
  }

  // MARK: - Fields

  /// The path of a field in a nested specification, whose depth is bounded as a whole.
  private func joined(_ path: String, _ name: String) throws(EngineError) -> String {
    try expressions.context.spend()
    let whole = path.isEmpty ? name : path + "." + name
    guard whole.utf8.count(where: { $0 == UInt8(ascii: ".") }) < ValueLimits.depthMax else {
      throw .server(.overflow, "FieldPath is too long")
    }
    return whole
  }

  private mutating func add(
    _ name: String, _ value: BSONValue, to node: Projection.Node, path: String
  ) throws(EngineError) {
    let whole = try joined(path, name)
    if isFind, whole.hasSuffix(".$") {
      guard value.isTrue else {
        throw .server(31395, "positional projection cannot be used with exclusion")
      }
      try recordKind(.inclusion, whole)
      let field = String(whole.dropLast(2))
      findOperators.append(.positional(field))
      return try Self.put(
        .kept, field.split(separator: ".").map(String.init), in: root, path: whole)
    }
    let parts = try FieldPath(name).names.map(\.text)
    switch value {
    case .bool, .int32, .int64, .double, .decimal128:
      let content: Projection.Node.Content = value.isTrue ? .kept : .removed
      if whole == "_id" {
        includesID = value.isTrue
      } else {
        try recordKind(value.isTrue ? .inclusion : .exclusion, whole)
      }
      try Self.put(content, parts, in: node, path: whole)
    case .document(let document):
      if document.isEmpty {
        throw .server(
          51270,
          "An empty sub-projection is not a valid value. Found empty object at"
            + " path")
      }
      if FilterParser.hasOperators(document) {
        if isFind, try addFindOperator(document, parts, whole) { return }
        return try put(computed: value, parts, in: node, whole)
      }
      let inner = try Self.inner(parts, in: node, path: whole)
      for (name, value) in document { try add(name, value, to: inner, path: whole) }
      propagateHasComputed(node, parts)
    default: try put(computed: value, parts, in: node, whole)
    }
  }

  private mutating func put(
    computed value: BSONValue, _ parts: [String], in node: Projection.Node, _ whole: String
  ) throws(EngineError) {
    // In `find`, a `$meta` field is allowed in both inclusion and exclusion projections.
    let isMeta = isFind && value.document?["$meta"] != nil
    if isMeta { hasMeta = true }
    if kind == .exclusion, !isMeta {
      throw .server(
        value.type == .document ? 31252 : 31310,
        "Cannot use an expression \(whole): "
          + "\(ExtendedJSONWriter.text(of: value)) in an exclusion projection")
    }
    if !isMeta { try recordKind(.inclusion, whole) }
    try Self.put(.computed(try expressions.parse(value)), parts, in: node, path: whole)
  }

  private func add(
    computed name: String, _ value: BSONValue, to node: Projection.Node, path: String
  ) throws(EngineError) {
    let whole = try joined(path, name)
    let parts = try FieldPath(name).names.map(\.text)
    if let document = value.document, !FilterParser.hasOperators(document), !document.isEmpty {
      let inner = try Self.inner(parts, in: node, path: whole)
      for (name, value) in document { try add(computed: name, value, to: inner, path: whole) }
      inner.hasComputed = true
      return propagateHasComputed(node, parts)
    }
    try Self.put(.computed(try expressions.parse(value)), parts, in: node, path: whole)
  }

  private mutating func recordKind(_ new: Projection.Kind, _ path: String) throws(EngineError) {
    if let kind, kind != new {
      throw new == .inclusion
        ? .server(31253, "Cannot do inclusion on field \(path) in exclusion projection")
        : .server(31254, "Cannot do exclusion on field \(path) in inclusion projection")
    }
    kind = new
  }

  private static func collision(_ path: String) -> EngineError {
    .server(31250, "Path collision at \(path)")
  }

  /// Returns the node at a path, creating missing nodes.
  private static func inner(
    _ parts: [String], in node: Projection.Node, path: String
  ) throws(EngineError) -> Projection.Node {
    var node = node
    for part in parts {
      if let index = node.index(of: part) {
        guard case .inner(let found) = node.contents[index] else {
          throw .server(31249, "Path collision at \(path) remaining portion after \(part)")
        }
        node = found
      } else {
        let made = Projection.Node()
        node.names.append(FieldName(part))
        node.contents.append(.inner(made))
        node = made
      }
    }
    return node
  }

  private static func put(
    _ content: Projection.Node.Content, _ parts: [String], in node: Projection.Node, path: String
  ) throws(EngineError) {
    let isComputed = if case .computed = content { true } else { false }
    if isComputed { node.hasComputed = true }
    var target = node
    for part in parts.dropLast() {
      target = try inner([part], in: target, path: path)
      if isComputed { target.hasComputed = true }
    }
    guard let last = parts.last else { return }
    if target.index(of: last) != nil { throw collision(path) }
    target.names.append(FieldName(last))
    target.contents.append(content)
  }

  /// Propagates `hasComputed` up to the ancestors along a path.
  private func propagateHasComputed(_ node: Projection.Node, _ parts: [String]) {
    var path = [node]
    for part in parts {
      guard let index = path[path.count - 1].index(of: part),
        case .inner(let inner) = path[path.count - 1].contents[index]
      else { break }
      path.append(inner)
    }
    for index in path.indices.dropLast().reversed() where path[index + 1].hasComputed {
      path[index].hasComputed = true
    }
  }

  // MARK: - Operators specific to find

  /// Converts a value to an integer, clamped to the 32-bit range.
  private static func clamped(_ value: BSONValue) -> Int {
    let number = value.double ?? 0
    return number.isNaN ? 0 : Int(max(-2_147_483_648, min(2_147_483_647, number)))
  }

  private mutating func addFindOperator(
    _ document: BSONDocument, _ parts: [String], _ whole: String
  )
    throws(EngineError) -> Bool
  {
    guard let (name, value) = document.first(where: { _ in true }) else { return false }
    // MongoDB reads a document with several fields as a nested projection.
    guard document.count == 1 else { throw Self.dollarPrefix }
    switch name {
    case "$slice":
      // With expression arguments, `$slice` is the aggregation operator instead.
      let numbers = value.array ?? [value]
      if value.array?.count == 1 {
        throw .server(
          28667,
          "Expression $slice takes at least 2 arguments, and at most 3, but 1 were"
            + " passed in.")
      }
      guard (1...2).contains(numbers.count), numbers.allSatisfy(\.isNumber) else { return false }
      let whole32 = numbers.map(Self.clamped)
      if whole32.count == 2, whole32[1] <= 0 {
        throw .server(28724, "Third argument to $slice must be positive: \(whole32[1])")
      }
      // After a path collision, MongoDB too tries the aggregation operator instead.
      guard
        (try? Self.put(.kept, whole.split(separator: ".").map(String.init), in: root, path: whole))
          != nil
      else { return false }
      findOperators.append(.slice(whole, whole32))
      return true
    case "$elemMatch":
      guard let query = value.document else {
        throw .server(
          31274,
          "elemMatch: Invalid argument, object required, but got "
            + value.type.name)
      }
      if whole.contains(".") {
        throw .server(31275, "Cannot use $elemMatch projection on a nested field.")
      }
      findOperators.append(.elementMatch(whole, query))
      try Self.put(.kept, parts, in: root, path: whole)
      return true
    default: return false
    }
  }
}

/// An array operator that `find` applies to the projected document.
enum FindOperator {
  case slice(String, [Int])
  case elementMatch(String, BSONDocument)
  case positional(String)
}
