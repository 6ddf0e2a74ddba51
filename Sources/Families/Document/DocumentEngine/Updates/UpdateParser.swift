import EngineAPI

/// Parses update operators.
///
/// **Source:** MongoDB 7.0, db/update/update_driver.cpp and modifier_table.cpp.
struct UpdateParser {
  let context: CommandContext

  init(_ context: CommandContext) { self.context = context }

  private static let names: Set<String> = [
    "$set", "$unset", "$inc", "$mul", "$min", "$max", "$rename", "$currentDate", "$setOnInsert",
    "$push", "$addToSet", "$pop", "$pull", "$pullAll", "$bit",
  ]

  static func check(operator name: String) throws(EngineError) {
    guard names.contains(name) else {
      throw .server(
        .failedToParse,
        "Unknown modifier: \(name). Expected a valid update modifier or pipeline-style"
          + " update specified as an array",
        hint: NearestName.hint(name, among: names.sorted()))
    }
  }

  static func check(_ path: String) throws(EngineError) {
    if !path.isEmpty, !path.utf8.contains(where: { $0 == 0x2E || $0 == 0x24 }) { return }
    if path.isEmpty {
      throw .server(.emptyFieldName, "An empty update path is not valid.")
    }
    let parts = path.split(separator: ".", omittingEmptySubsequences: false)
    if parts.contains("") {
      throw .server(
        .emptyFieldName,
        "The update path '\(path)' contains an empty field name, which is not"
          + " allowed.")
    }
    if parts.count(where: { $0 == "$" }) > 1 {
      throw .server(
        .badValue, "Too many positional (i.e. '$') elements found in path '\(path)'")
    }
    if let first = parts.first, first.hasPrefix("$") {
      if first == "$" || first.hasPrefix("$[") {
        throw .server(
          .badValue,
          "Cannot have positional (i.e. '$') element in the first position in path"
            + " '\(path)'")
      }
    }
  }

  static func checkConflicts(_ paths: [String], _ context: CommandContext) throws(EngineError) {
    if paths.count < 2 { return }
    let sorted = paths.sorted { ($0.utf8.count, $0) < ($1.utf8.count, $1) }
    for (index, path) in sorted.enumerated() {
      try context.spend()
      for other in sorted[(index + 1)...] where pathsConflict(path, other) {
        throw .server(
          .conflictingUpdateOperators,
          "Updating the path '\(other)' would create a conflict at"
            + " '\(path)'")
      }
    }
  }

  /// Whether one path is a prefix of the other, or only one of them updates all elements of an
  /// array.
  private static func pathsConflict(_ a: String, _ b: String) -> Bool {
    for (first, second) in zip(a.split(separator: "."), b.split(separator: "."))
    where !first.utf8.elementsEqual(second.utf8) {
      return first.hasPrefix("$[") != second.hasPrefix("$[")
    }
    return true
  }

  static func target(ofRename path: String, _ value: BSONValue) throws(EngineError) -> String {
    guard let target = value.text else {
      throw .server(
        .badValue,
        "The 'to' field for $rename must be a string: \(path): "
          + ExtendedJSONWriter.text(of: value))
    }
    try check(target)
    if target.utf8.elementsEqual(path.utf8) {
      throw .server(
        .badValue, "The source and target field for $rename must differ: \(path): \"\(target)\"")
    }
    if target.hasPrefix(path + ".") || path.hasPrefix(target + ".") {
      throw .server(
        .badValue,
        "The source and target field for $rename must not be on the same path:"
          + " \(path): \"\(target)\""
      )
    }
    if !(path + "." + target).split(separator: ".").allSatisfy({ UpdatePart(String($0)).isName }) {
      throw .server(.badValue, "The fields of $rename may not be dynamic: \(path): \"\(target)\"")
    }
    return target
  }

  // MARK: - Operators

  func action(_ name: String, _ value: BSONValue, _ path: String) throws(EngineError)
    -> UpdateOperator
  {
    try Self.check(operator: name)
    switch name {
    case "$unset": return .unset
    case "$inc": return .increment(try number(value, "Cannot increment", path))
    case "$mul": return .multiply(try number(value, "Cannot multiply", path))
    case "$min": return .least(value)
    case "$max": return .greatest(value)
    case "$currentDate": return .now(isTimestamp: try isTimestamp(value, path))
    case "$push": return .push(try pushOptions(value))
    case "$addToSet":
      guard let document = value.document, document.firstName == "$each" else {
        return .addToSet([value])
      }
      let errors = Options.Errors.custom(
        noun: "clause", unknown: .badValue, wrongType: .typeMismatch)
      return .addToSet(
        try Options.read(document, of: name, errors: errors) { (options) throws(EngineError) in
          try options.requiredArray("$each")
        })
    case "$pop":
      guard let number = value.double, number == 1 || number == -1 else {
        throw .server(
          .failedToParse, "$pop expects 1 or -1, found: \(ExtendedJSONWriter.text(of: value))")
      }
      return .pop(isFirst: number < 0)
    case "$pull": return .pull(try pullPredicate(value))
    case "$pullAll":
      guard let values = value.array else {
        throw .server(
          .badValue, "$pullAll requires an array argument but was given a \(value.type.name)")
      }
      let set = ValueSet(values, context.collation)
      return .pull { (element) throws(EngineError) in set.contains(element) }
    case "$bit": return .bits(try bits(value, path))
    default: return .set(value)
    }
  }

  private func number(_ value: BSONValue, _ words: String, _ path: String) throws(EngineError)
    -> BSONNumber
  {
    guard let number = value.number else {
      throw .server(
        .typeMismatch,
        "\(words) with non-numeric argument: {\(path): "
          + "\(ExtendedJSONWriter.text(of: value))}")
    }
    return number
  }

  private static let clauseErrors = Options.Errors.custom(
    noun: "clause", unknown: .badValue, notObject: .badValue, wrongType: .badValue)

  private func isTimestamp(_ value: BSONValue, _ path: String) throws(EngineError) -> Bool {
    if case .bool = value { return false }
    let type = try Options.read(value: value, of: "$currentDate", errors: Self.clauseErrors) {
      (options) throws(EngineError) in try options.string("$type")
    }
    switch type {
    case "timestamp": return true
    case "date": return false
    default:
      throw .server(
        .badValue,
        "\(value.type.name) is not valid type for $currentDate. Please use a boolean"
          + " ('true') or a $type expression ({$type: 'timestamp/date'}).")
    }
  }

  private func pushOptions(_ value: BSONValue) throws(EngineError) -> UpdateOperator.PushOptions {
    guard let document = value.document, document["$each"] != nil else {
      return .init(values: [value])
    }
    return try Options.read(document, of: "$push", errors: Self.clauseErrors) {
      (options) throws(EngineError) in
      UpdateOperator.PushOptions(
        values: try options.requiredArray("$each"), position: try options.wholeNumber("$position"),
        slice: try options.wholeNumber("$slice"),
        order: try options.value("$sort").map { (order) throws(EngineError) in
          try ElementOrder(order, "$sort")
        })
    }
  }

  /// An operand of `$pull` that starts with one of these is a query on documents, not a condition
  /// on values. MongoDB also parses `$not` that way, and therefore rejects it.
  private static let queryOperators: Set<String> = [
    "$and", "$or", "$nor", "$not", "$expr", "$where", "$text", "$jsonSchema", "$comment",
    "$alwaysTrue", "$alwaysFalse",
  ]

  /// The predicate for `$pull`: it removes elements that equal the operand or match it as a query.
  private func pullPredicate(_ value: BSONValue) throws(EngineError) -> (BSONValue)
    throws(EngineError) ->
    Bool
  {
    let isQuery = value.document != nil
    var pattern = false
    if case .regex = value { pattern = true }
    guard isQuery || pattern else {
      return { [context] (element) throws(EngineError) in context.compare(element, value) == 0 }
    }
    let parser = FilterParser(context)
    let compiler = FilterCompiler(context)
    func compile(_ query: BSONDocument) throws(EngineError) -> DocumentTest {
      let filter = try parser.parse(query)
      try filter.checkAppliesToElements()
      return compiler.compile(filter)
    }
    guard let document = value.document,
      Self.queryOperators.contains(document.firstName ?? "") || !FilterParser.hasOperators(document)
    else {
      let test = try compile(["x": value])
      return { (element) throws(EngineError) in
        let wrapped: BSONDocument = ["x": element]
        return try wrapped.withView { (view) throws(EngineError) in try test(view.start) }
      }
    }
    let test = try compile(document)
    return { (element) throws(EngineError) in
      guard let inner = element.document else { return false }
      return try inner.withView { (view) throws(EngineError) in try test(view.start) }
    }
  }

  private func bits(_ value: BSONValue, _ path: String) throws(EngineError)
    -> [(word: String, operand: BSONNumber)]
  {
    guard let document = value.document, !document.isEmpty else {
      throw .server(
        .badValue,
        "The $bit modifier is not compatible with a \(value.type.name). You must pass in an"
          + " embedded document: {$bit: {field: {and/or/xor: #}}")
    }
    var steps: [(word: String, operand: BSONNumber)] = []
    for (word, operand) in document {
      guard ["and", "or", "xor"].contains(word) else {
        throw .server(
          .badValue,
          "The $bit modifier only supports 'and', 'or', and 'xor', not '\(word)' which is an"
            + " unknown operator: {\(word): \(ExtendedJSONWriter.text(of: operand))}")
      }
      guard let number = operand.number, number.isWhole else {
        throw .server(
          .badValue,
          "The $bit modifier field must be an Integer(32/64 bit); a '\(operand.type.name)' is"
            + " not supported here: {\(word): \(ExtendedJSONWriter.text(of: operand))}")
      }
      steps.append((word, number))
    }
    return steps
  }

  // MARK: - Array filters

  /// Compiles array filters such as `[{"x.qty": {$gt: 5}}, …]`, keyed by identifier (`x`).
  func filters(_ values: [BSONValue]) throws(EngineError)
    -> [String: ElementTest]
  {
    var filters: [String: ElementTest] = [:]
    for value in values {
      let document = value.document ?? [:]
      let parsed = try FilterParser(context).parse(document)
      try parsed.checkAppliesToElements()
      let names = Set(Self.identifiers(document))
      guard let name = names.first else {
        throw .server(
          .failedToParse, "Cannot use an expression without a top-level field name in arrayFilters")
      }
      guard names.count == 1 else {
        throw .server(
          .failedToParse,
          "Error parsing array filter :: caused by :: Expected a single top-level field"
            + " name, found '\(names.sorted().joined(separator: "' and '"))'")
      }
      guard let letter = name.utf8.first, letter &- 0x61 < 26,
        name.utf8.allSatisfy({
          ASCII.isLetter($0) || ASCII.isDigit($0)
        })
      else {
        throw .server(
          .badValue,
          "Error parsing array filter :: caused by :: The top-level field name must be an"
            + " alphanumeric string beginning with a lowercase letter, found '\(name)'")
      }
      guard filters[name] == nil else {
        throw .server(
          .failedToParse, "Found multiple array filters with the same top-level field name \(name)")
      }
      let test = FilterCompiler(context).compile(parsed)
      let filter: ElementTest = { (element) throws(EngineError) in
        let wrapped = BSONDocument([(name, element)])
        return try wrapped.withView { (view) throws(EngineError) in try test(view.start) }
      }
      filters.updateValue(filter, forKey: name)
    }
    return filters
  }

  private static func identifiers(_ document: BSONDocument) -> [String] {
    document.flatMap { name, value -> [String] in
      if name.hasPrefix("$") {
        return (value.array ?? []).flatMap { $0.document.map(identifiers) ?? [] }
      }
      // MongoDB reads an empty `$all` as a constant, which has no path.
      let condition = value.document?["$not"] ?? value
      return condition == ["$all": []] ? [] : [String(name.prefix { $0 != "." })]
    }
  }

  func checkUse(of names: [String], in paths: [[UpdatePart]], _ update: BSONDocument)
    throws(EngineError)
  {
    for name in names where !paths.contains(where: { $0.contains(.filtered(name)) }) {
      throw .server(
        .failedToParse,
        "The array filter for identifier '\(name)' was not used in the update "
          + ExtendedJSONWriter.text(of: update))
    }
    for path in paths {
      for case .filtered(let name) in path where !names.contains(name) {
        throw .server(.badValue, "No array filter found for identifier '\(name)' in path")
      }
    }
  }
}
