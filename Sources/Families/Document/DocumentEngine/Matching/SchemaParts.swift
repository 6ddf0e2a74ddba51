import EngineAPI

/// Reads the schemas that a schema is made of.
struct SchemaParts {
  let document: BSONDocument
  let context: CommandContext
  let depth: Int

  private func schema(_ value: BSONValue, _ name: String) throws(EngineError) -> JSONSchema {
    guard let document = value.document else {
      throw .server(.typeMismatch, "$jsonSchema keyword '\(name)' must be an object")
    }
    return try JSONSchema(document, context, depth: depth + 1)
  }

  /// The schema of a keyword; nil if it is not there.
  func one(_ name: String) throws(EngineError) -> JSONSchema? {
    guard let value = document[name] else { return nil }
    return try schema(value, name)
  }

  /// The same where a yes or no may stand instead.
  func optional(_ name: String) throws(EngineError) -> JSONSchema? {
    if case .bool? = document[name] { return nil }
    return try one(name)
  }

  func list(_ name: String) throws(EngineError) -> [JSONSchema] {
    guard let value = document[name] else { return [] }
    guard let elements = value.array, !elements.isEmpty else {
      throw .server(.badValue, "$jsonSchema keyword '\(name)' must be a nonempty array")
    }
    var schemas: [JSONSchema] = []
    for element in elements { schemas.append(try schema(element, name)) }
    return schemas
  }

  /// Schemas by the names of fields, or by patterns for them.
  func named(_ name: String) throws(EngineError) -> [(name: String, schema: JSONSchema)] {
    var schemas: [(name: String, schema: JSONSchema)] = []
    for (field, value) in document[name]?.document ?? [:] {
      schemas.append((field, try schema(value, name)))
    }
    return schemas
  }

  func required() throws(EngineError) -> [String] {
    guard let value = document["required"] else { return [] }
    guard let names = value.array, !names.isEmpty, names.allSatisfy({ $0.text != nil }) else {
      throw .server(
        .failedToParse, "$jsonSchema keyword 'required' must be an array of one or more strings")
    }
    return names.compactMap(\.text)
  }

  /// What must be there beside a field: other fields, or a schema.
  func dependencies() throws(EngineError)
    -> [(name: String, fields: [String], schema: JSONSchema?)]
  {
    var found: [(name: String, fields: [String], schema: JSONSchema?)] = []
    for (name, value) in document["dependencies"]?.document ?? [:] {
      if let fields = value.array {
        found.append((name, fields.compactMap(\.text), nil))
      } else {
        found.append((name, [], try schema(value, "dependencies")))
      }
    }
    return found
  }
}
