import EngineAPI

/// The properties of a WITH clause, with typed accessors for their values.
///
/// **Source:** Cassandra 4.0, `PropertyDefinitions`.
struct PropertyValues {
  let properties: [Property]

  private func property(_ name: String) -> Property? {
    properties.first { $0.name.text == name }
  }

  func text(_ name: String) throws(EngineError) -> String? {
    guard let property = property(name) else { return nil }
    guard case .text(let text) = property.value else {
      throw .syntax(
        "Invalid value for property '\(name)'. It should be a string.", at: property.name.span)
    }
    return text
  }

  func map(_ name: String) throws(EngineError) -> [Property.Entry]? {
    guard let property = property(name) else { return nil }
    guard case .map(let entries) = property.value else {
      throw .syntax(
        "Invalid value for property '\(name)'. It should be a map.", at: property.name.span)
    }
    return entries
  }

  func integer(_ name: String) throws(EngineError) -> Int32? {
    guard let text = try text(name) else { return nil }
    guard let number = Int32(text) else { throw invalid("integer", text, name) }
    return number
  }

  func double(_ name: String) throws(EngineError) -> Double? {
    guard let text = try text(name) else { return nil }
    guard let number = Double(text) else { throw invalid("double", text, name) }
    return number
  }

  func boolean(_ name: String) throws(EngineError) -> Bool? {
    guard let text = try text(name) else { return nil }
    switch text.lowercased() {
    case "1", "true", "yes": return true
    case "0", "false", "no": return false
    default: throw invalid("boolean", text, name)
    }
  }

  private func invalid(_ type: String, _ text: String, _ name: String) -> EngineError {
    .syntax("Invalid \(type) value \(text) for '\(name)'", at: property(name)?.name.span)
  }
}
