/// The top-level fields that expressions and stages read. It may name more fields than they read,
/// but never fewer.
///
/// **Source:** MongoDB 7.0 manual, "Aggregation Pipeline Optimization": Projection Optimization.
struct FieldUsage {
  /// Selecting more fields than this would cost more than it saves.
  private static let countMax = 32
  /// Operators that refer to fields without a `$` prefix.
  private static let opaqueNames: Set<String> = [
    "$getField", "$top", "$topN", "$bottom", "$bottomN",
  ]
  private static let volatileNames: Set<String> = ["$rand", "$function", "$meta"]

  /// The names of the fields read, or nil if any field may be read.
  private(set) var names: [String]? = []
  private var isVolatile = false
  private var readsVariables = false

  /// Whether an expression has the same value for all documents.
  static func isIndependent(_ expression: BSONValue) -> Bool {
    var usage = FieldUsage()
    usage.add(expression: expression)
    return usage.names?.isEmpty == true && !usage.isVolatile
  }

  /// Whether an expression's value depends on fields of the document, and on nothing else.
  static func readsOnlyFields(_ expression: BSONValue) -> Bool {
    var usage = FieldUsage()
    usage.add(expression: expression)
    return usage.names?.isEmpty == false && !usage.isVolatile && !usage.readsVariables
  }

  /// Returns the fields that can affect a pipeline's results, or nil if it needs whole documents.
  static func names(in stages: ArraySlice<BSONValue>) -> [String]? {
    var usage = FieldUsage()
    for stage in stages where usage.names != nil {
      guard let (name, value) = stage.document?.first(where: { _ in true }) else { return nil }
      if usage.add(stage: name, value) { return usage.names }
    }
    return nil
  }

  /// - Returns: whether the stage passes on only fields that it names.
  private mutating func add(stage name: String, _ value: BSONValue) -> Bool {
    let options = value.document ?? .empty
    switch name {
    case "$count": return true
    case "$group", "$sortByCount", "$bucket", "$bucketAuto", "$replaceRoot", "$replaceWith":
      add(expression: value)
      return true
    case "$project":
      add(path: "_id")
      add(assignments: options)
      return options.contains { $0.name != "_id" && Self.isInclusion($0.value) }
    case "$addFields", "$set": add(assignments: options)
    case "$limit", "$skip", "$sample", "$unset": break
    case "$match": add(filter: options)
    case "$sort": for path in options.names { add(path: path) }
    case "$setWindowFields":
      add(expression: options["partitionBy"] ?? .null)
      for path in options["sortBy"]?.document?.names ?? [] { add(path: path) }
      add(assignments: options["output"]?.document ?? .empty)
    case "$unwind":
      add(expression: value)
      add(path: options["includeArrayIndex"]?.text)
    case "$lookup":
      add(path: options["as"]?.text)
      add(path: options["localField"]?.text)
      add(expression: options["let"] ?? .null)
    default: names = nil
    }
    return false
  }

  /// Whether a `$project` field makes the stage an inclusion projection, which drops unlisted
  /// fields.
  private static func isInclusion(_ value: BSONValue) -> Bool {
    if let document = value.document { return FilterParser.hasOperators(document) }
    return value.isNumber || value.type == .bool ? value.isTrue : value.text != nil
  }

  private mutating func add(assignments: BSONDocument) {
    for (path, value) in assignments {
      add(path: path)
      add(expression: value)
    }
  }

  private mutating func add(filter: BSONDocument) {
    for (name, value) in filter {
      switch name {
      case "$and", "$or", "$nor":
        for part in value.array ?? [] { add(filter: part.document ?? .empty) }
      case "$expr": add(expression: value)
      case _ where name.hasPrefix("$"): names = nil
      default: add(path: name)
      }
    }
  }

  private mutating func add(expression: BSONValue) {
    switch expression {
    case .string(let text) where text.hasPrefix("$$"):
      let parts = text.split(separator: ".", maxSplits: 1)
      guard parts[0] == "$$ROOT" || parts[0] == "$$CURRENT" else { return readsVariables = true }
      if parts.count == 2 { add(path: String(parts[1])) } else { names = nil }
    case .string(let text) where text.hasPrefix("$"): add(path: String(text.dropFirst()))
    case .document(let document):
      for (name, value) in document {
        if Self.opaqueNames.contains(name) { names = nil }
        if Self.volatileNames.contains(name) { isVolatile = true }
        add(expression: value)
      }
    case .array(let elements): for element in elements { add(expression: element) }
    default: break
    }
  }

  private mutating func add(path: String?) {
    guard let path, let known = names else { return }
    let name = String(path.prefix { $0 != "." })
    // Compare bytes, because Swift treats canonically equivalent strings as equal.
    guard !known.contains(where: { $0.utf8.elementsEqual(name.utf8) }) else { return }
    names = known.count < Self.countMax ? known + [name] : nil
  }
}
