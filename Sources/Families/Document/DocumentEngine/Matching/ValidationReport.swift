import EngineAPI

/// The rules of a validator that a rejected document violates, as `errInfo.details` lists them.
///
/// Each rule is compiled and tested separately. This happens only after a write was rejected.
///
/// **Source:** MongoDB 7.0 manual, "Specify JSON Schema Validation".
struct ValidationReport {
  let context: CommandContext

  /// For each operator, the reason to report when it fails, and when it matches under a negation.
  private static let reasons: [String: (failure: String, success: String)] = [
    "$in": ("no matching value found in array", "matching value found in array"),
    "$nin": ("matching value found in array", "no matching value found in array"),
    "$ne": ("comparison succeeded", "comparison failed"),
    "$type": ("type did not match", "type did match"),
    "$regex": ("regular expression did not match", "regular expression did match"),
    "$size": ("array length was not equal to given size", "array length was equal to given size"),
    "$all": (
      "array did not contain all specified values", "array did contain all specified values"
    ),
    "$elemMatch": (
      "array did not satisfy the child predicate", "array did satisfy the child predicate"
    ),
    "$mod": (
      "$mod did not evaluate to expected remainder", "$mod did evaluate to expected remainder"
    ),
    "$bits": ("bitwise operator failed to match", "bitwise operator matched successfully"),
  ]

  private static let expectedTypes = [
    "$size": ["array"], "$elemMatch": ["array"], "$regex": ["regex", "string", "symbol"],
    "$mod": ["decimal", "double", "int", "long"],
    "$bits": ["binData", "decimal", "double", "int", "long"],
  ]

  /// - Parameter isNegated: the filter is negated, so matching it is the violation.
  func details(of filter: BSONDocument, _ document: BSONDocument, isNegated: Bool = false)
    -> BSONDocument
  {
    let parts = Self.parts(of: filter)
    guard parts.count == 1, let name = parts[0].firstName, let operand = parts[0][name] else {
      return clauses("$and", parts, document, isNegated: isNegated)
    }
    var details: BSONDocument = ["operatorName": .string(name)]
    switch name {
    case "$jsonSchema" where isNegated: return details.setting("reason", "schema matched")
    case "$jsonSchema":
      return report(details, operand, .document(document), as: "schemaRulesNotSatisfied")
    case "$and", "$or", "$nor":
      let filters = operand.array?.compactMap(\.document) ?? []
      return clauses(name, filters, document, isNegated: isNegated != (name == "$nor"))
    case _ where name.hasPrefix("$"):
      details.append("specifiedAs", .document(parts[0]))
      details.append("reason", isNegated ? "expression did match" : "expression did not match")
      guard name == "$expr", let expression = try? ExpressionParser(context).parse(operand) else {
        return details
      }
      let scope = ExpressionScope(context)
      let result = document.withView { view -> BSONValue? in
        scope.enter(view.start)
        return try? expression.evaluate(scope) ?? .null
      }
      return result.map { details.setting("expressionResult", $0) }
        ?? details.setting("reason", "failed to evaluate aggregation expression")
    default:
      guard let inner = operand.document?["$not"] else {
        return condition(name, operand, document, isNegated: isNegated)
      }
      let negated = self.details(of: [name: inner], document, isNegated: !isNegated)
      return ["operatorName": "$not", "details": .document(negated)]
    }
  }

  /// Splits a filter into filters with one operator each.
  private static func parts(of filter: BSONDocument) -> [BSONDocument] {
    filter.filter { $0.name != "$comment" }.flatMap { name, operand -> [BSONDocument] in
      guard !name.hasPrefix("$"), let operators = operand.document,
        operators.firstName?.hasPrefix("$") == true
      else { return [[name: operand]] }
      return operators.filter { $0.name != "$options" }.map {
        var part: BSONDocument = [$0.name: $0.value]
        if $0.name == "$regex", let flags = operators["$options"] { part.append("$options", flags) }
        return [name: .document(part)]
      }
    }
  }

  private func clauses(
    _ name: String, _ clauses: [BSONDocument], _ document: BSONDocument, isNegated: Bool
  ) -> BSONDocument {
    let failed = clauses.enumerated().filter { matches($1, document) == isNegated }.map {
      index, clause -> BSONValue in
      let details = details(of: clause, document, isNegated: isNegated)
      return ["index": .integer(index), "details": .document(details)]
    }
    let list = isNegated ? "clausesSatisfied" : "clausesNotSatisfied"
    return ["operatorName": .string(name), list: .array(failed)]
  }

  private func condition(
    _ path: String, _ operand: BSONValue, _ document: BSONDocument, isNegated: Bool
  ) -> BSONDocument {
    let first = operand.document?.firstName ?? ""
    let name = first.hasPrefix("$") ? first : operand.type == .regex ? "$regex" : "$eq"
    let kind = name.hasPrefix("$bits") ? "$bits" : name
    var details: BSONDocument = ["operatorName": .string(name), "specifiedAs": [path: operand]]
    let found = BSONValue.document(document).values(at: path.split(separator: ".")[...])
    if name == "$exists" {
      return details.setting("reason", found.isEmpty ? "path does not exist" : "path does exist")
    }
    guard !found.isEmpty else { return details.setting("reason", "field was missing") }
    let isWhole =
      ["$size", "$all", "$elemMatch"].contains(name)
      || Int(path.split(separator: ".").last ?? "") != nil
    let values = isWhole ? found : found.flatMap { $0.array ?? [$0] }
    let types = Set(values.map(\.type.name)).sorted()
    func append(_ noun: String, _ list: [BSONValue]) {
      details.append(list.count == 1 ? noun : noun + "s", list.count == 1 ? list[0] : .array(list))
    }
    if let expected = Self.expectedTypes[kind], !types.isEmpty,
      !types.contains(where: expected.contains)
    {
      details.append("reason", "type did not match")
      append("consideredType", types.map { .string($0) })
      append("expectedType", expected.map { .string($0) })
    } else {
      let reasons = Self.reasons[kind] ?? ("comparison failed", "comparison succeeded")
      details.append("reason", .string(isNegated ? reasons.success : reasons.failure))
    }
    append("consideredValue", values)
    if name == "$type" { append("consideredType", types.map { .string($0) }) }
    return details
  }

  func matches(_ clause: BSONDocument, _ document: BSONDocument) -> Bool {
    guard let filter = try? FilterParser(context).parse(clause) else { return true }
    let test = FilterCompiler(context).compile(filter)
    return document.withView { (try? test($0.start)) ?? false }
  }

  // MARK: - Summary

  /// The first violated rule of `errInfo.details`, in one sentence.
  static func summary(of details: BSONDocument, at path: [String] = []) -> String? {
    var path = path
    if let name = (details["propertyName"] ?? details["failingProperty"])?.text {
      path.append(name)
    }
    if let index = details["itemIndex"]?.integer { path.append("\(index)") }
    func quoted(_ names: [String]) -> String { "'\(names.joined(separator: "."))'" }
    if let name = details["missingProperties"]?.array?.first?.text {
      return "the required field \(quoted(path + [name])) is missing"
    }
    if let name = details["additionalProperties"]?.array?.first?.text {
      return "the field \(quoted(path + [name])) is not allowed by additionalProperties"
    }
    let subject = path.isEmpty ? "the document" : quoted(path)
    let name = details["operatorName"]?.text ?? ""
    if ["anyOf", "oneOf", "not", "$or", "$nor", "$not"].contains(name) {
      return "\(subject) violates \(name)"
    }
    for list in [
      "schemaRulesNotSatisfied", "propertiesNotSatisfied", "clausesNotSatisfied",
      "schemasNotSatisfied", "failingDependencies", "details",
    ] {
      guard let inner = details[list]?.document ?? details[list]?.array?.first?.document else {
        continue
      }
      return summary(of: inner, at: path)
    }
    guard let rule = details["specifiedAs"] else { return nil }
    let found = (details["consideredValue"] ?? details["consideredValues"]).map {
      "; found \($0.type.name) \(Excerpt.of(ExtendedJSONWriter.text(of: $0)))"
    }
    return "\(subject) violates \(Excerpt.of(ExtendedJSONWriter.text(of: rule)))\(found ?? "")"
  }
}

extension BSONValue {
  /// The values at the end of a path that may lead through arrays.
  func values(at path: ArraySlice<Substring>) -> [BSONValue] {
    guard let name = path.first else { return [self] }
    guard let elements = array else {
      return document?[String(name)]?.values(at: path.dropFirst()) ?? []
    }
    return elements.enumerated().flatMap { index, element in
      (Int(name) == index ? element.values(at: path.dropFirst()) : [])
        + (element.type == .document ? element.values(at: path) : [])
    }
  }
}
