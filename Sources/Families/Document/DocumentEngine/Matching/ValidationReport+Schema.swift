import EngineAPI

/// The keywords of a `$jsonSchema` that a value violates.
extension ValidationReport {
  /// All keywords in the order of MongoDB's reports, with the type that each applies to.
  private static let keywords: [(type: String?, names: [String])] = [
    ("string", ["pattern", "maxLength", "minLength"]),
    ("number", ["multipleOf", "maximum", "minimum"]),
    ("array", ["minItems", "maxItems", "uniqueItems", "items", "additionalItems"]),
    (
      "object",
      [
        "properties", "patternProperties", "additionalProperties", "required", "minProperties",
        "maxProperties",
      ]
    ),
    (nil, ["dependencies", "allOf", "anyOf", "oneOf", "not", "enum", "type", "bsonType"]),
  ]

  private static let schemaReasons = [
    "bsonType": "type did not match", "type": "type did not match",
    "minimum": "comparison failed", "maximum": "comparison failed",
    "enum": "value was not found in enum", "pattern": "regular expression did not match",
    "minLength": "specified string length was not satisfied",
    "maxLength": "specified string length was not satisfied",
    "minItems": "array did not match specified length",
    "maxItems": "array did not match specified length",
    "multipleOf": "considered value is not a multiple of the specified value",
    "uniqueItems": "found a duplicate item",
  ]

  /// Keywords whose meaning depends on another one in the same schema.
  private static let companions = ["minimum": "exclusiveMinimum", "maximum": "exclusiveMaximum"]

  /// Builds a report from `head`, the schema's title and description, and the violations under
  /// `name`.
  func report(
    _ head: BSONDocument, _ schema: BSONValue, _ value: BSONValue, as name: String = "details"
  ) -> BSONDocument {
    var entry = head
    for name in ["title", "description"] {
      if let text = schema.document?[name] { entry.append(name, text) }
    }
    return entry.setting(name, violations(of: schema, value))
  }

  private func accepts(_ schema: BSONValue, _ value: BSONValue) -> Bool {
    matches(["$jsonSchema": ["properties": ["value": schema]]], ["value": value])
  }

  private func violations(of given: BSONValue, _ value: BSONValue) -> BSONValue {
    let schema = given.document ?? [:]
    // If the schema declares a single type, keywords for other types are ignored.
    let stated = (schema["type"] ?? schema["bsonType"])?.text.map {
      ["int", "long", "double", "decimal"].contains($0) ? "number" : $0
    }
    var found: [BSONValue] = []
    for (type, names) in Self.keywords where type == nil || stated == nil || type == stated {
      for keyword in names {
        guard let operand = schema[keyword] else { continue }
        var rule: BSONDocument = [keyword: operand]
        if let name = Self.companions[keyword], let other = schema[name] {
          rule.append(name, other)
        }
        let tested = BSONValue.document(Self.addingContext(of: schema, to: rule))
        guard !accepts(tested, value) else { continue }
        let parts =
          explainProperties(keyword, rule, tested, value.document ?? [:])
          ?? explainItems(keyword, schema, value.array ?? []) ?? explain(keyword, rule, value)
        found.append(.document(BSONDocument([("operatorName", .string(keyword))] + parts)))
      }
    }
    return .array(found)
  }

  /// `additionalItems` and `additionalProperties` apply to whatever the rest of the schema does not
  /// describe. They are tested with its positions and names, but without its rules.
  private static func addingContext(of schema: BSONDocument, to rule: BSONDocument) -> BSONDocument
  {
    var rule = rule
    if rule["additionalItems"] != nil, let items = schema["items"]?.array {
      rule.append("items", .array(items.map { _ in .document([:]) }))
    }
    for keyword in ["properties", "patternProperties"] where rule["additionalProperties"] != nil {
      guard let names = schema[keyword]?.document?.names else { continue }
      rule.append(keyword, .document(BSONDocument(names.map { ($0, .document([:])) })))
    }
    return rule
  }

  private func explainProperties(
    _ keyword: String, _ rule: BSONDocument, _ tested: BSONValue, _ fields: BSONDocument
  ) -> BSONDocument? {
    let operand = rule[keyword] ?? .null
    func missing(_ names: BSONValue) -> [BSONValue] {
      (names.array ?? []).filter { fields[$0.text ?? ""] == nil }
    }
    switch keyword {
    case "properties":
      let failed = (operand.document ?? [:]).compactMap { name, schema -> BSONValue? in
        guard let value = fields[name], !accepts(schema, value) else { return nil }
        return .document(report(["propertyName": .string(name)], schema, value))
      }
      return ["propertiesNotSatisfied": .array(failed)]
    case "patternProperties":
      let failed = (operand.document ?? [:]).compactMap { pattern, schema -> BSONValue? in
        let field = fields.first { !accepts([keyword: [pattern: schema]], [$0.name: $0.value]) }
        guard let field else { return nil }
        let entry = report(["propertyName": .string(field.name)], schema, field.value)
        return .document(
          entry.removing("details").setting("regexMatched", .string(pattern))
            .setting("details", entry["details"] ?? []))
      }
      return ["details": .array(failed)]
    case "additionalProperties":
      let extra = fields.filter { !accepts(tested, [$0.name: $0.value]) }
      guard operand.type == .document, let first = extra.first else {
        return ["specifiedAs": .document(rule), keyword: .array(extra.map { .string($0.name) })]
      }
      return [
        "reason": "at least one additional property did not match the subschema",
        "failingProperty": .string(first.name), "details": violations(of: operand, first.value),
      ]
    case "required":
      let names = missing(operand).sorted { BSONOrder.compare($0, $1) < 0 }
      return ["specifiedAs": .document(rule), "missingProperties": .array(names)]
    case "minProperties", "maxProperties":
      return [
        "specifiedAs": .document(rule),
        "reason": "specified number of properties was not satisfied",
        "numberOfProperties": .integer(fields.count),
      ]
    case "dependencies":
      let failed = (operand.document ?? [:]).compactMap { name, needed -> BSONValue? in
        guard !accepts([keyword: [name: needed]], .document(fields)) else { return nil }
        return needed.type == .array
          ? ["conditionalProperty": .string(name), "missingProperties": .array(missing(needed))]
          : [
            "conditionalProperty": .string(name),
            "details": violations(of: needed, .document(fields)),
          ]
      }
      return ["failingDependencies": .array(failed)]
    default: return nil
    }
  }

  private func explainItems(_ keyword: String, _ schema: BSONDocument, _ items: [BSONValue])
    -> BSONDocument?
  {
    guard keyword == "items" || keyword == "additionalItems", let operand = schema[keyword]
    else { return nil }
    if let schemas = operand.array {
      let failed = zip(schemas, items).enumerated().filter { !accepts($1.0, $1.1) }
      let details = failed.map { index, item -> BSONValue in
        ["itemIndex": .integer(index), "details": violations(of: item.0, item.1)]
      }
      return ["details": .array(details)]
    }
    let rest = items.dropFirst(keyword == "items" ? 0 : schema["items"]?.array?.count ?? 0)
    guard operand.type == .document, let index = rest.firstIndex(where: { !accepts(operand, $0) })
    else {
      return [
        "specifiedAs": [keyword: operand], "reason": "found additional items",
        keyword: .array(Array(rest)),
      ]
    }
    let noun = keyword == "items" ? "item" : "additional item"
    return [
      "reason": .string("At least one \(noun) did not match the sub-schema"),
      "itemIndex": .integer(index), "details": violations(of: operand, items[index]),
    ]
  }

  private func explain(_ keyword: String, _ rule: BSONDocument, _ value: BSONValue) -> BSONDocument
  {
    if keyword == "not" { return ["reason": "child expression matched"] }
    guard let reason = Self.schemaReasons[keyword] else {
      let schemas = rule[keyword]?.array ?? []
      let matching = schemas.indices.filter { accepts(schemas[$0], value) }
      guard keyword == "allOf" || matching.isEmpty else {
        return [
          "reason": "more than one subschema matched",
          "matchingSchemaIndexes": .array(matching.map { .integer($0) }),
        ]
      }
      let failed = schemas.indices.filter { !matching.contains($0) }.map {
        BSONValue.document(report(["index": .integer($0)], schemas[$0], value))
      }
      return ["schemasNotSatisfied": .array(failed)]
    }
    var entry: BSONDocument = [
      "specifiedAs": .document(rule), "reason": .string(reason), "consideredValue": value,
    ]
    let items = value.array ?? []
    switch keyword {
    case "minItems", "maxItems": entry.append("numberOfItems", .integer(items.count))
    case "bsonType", "type": entry.append("consideredType", .string(value.type.name))
    case "uniqueItems":
      var seen: Set<[UInt8]> = []
      let duplicate = items.first { !seen.insert(KeyInterval.key($0, nil)).inserted }
      if let duplicate { entry.append("duplicatedValue", duplicate) }
    default: break
    }
    return entry
  }
}
