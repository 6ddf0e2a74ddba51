import EngineAPI

extension CypherRequest {
  /// The parameters as a Cypher map; nil if there are none.
  package var parametersText: String? {
    parameters.entries.isEmpty ? nil : ValueText.text(of: .map(parameters))
  }
}

extension PackStreamReader {
  /// An encoded row as `name=value, …`; nil if it has a node, a relationship or a path.
  package static func text(ofRow row: [UInt8], columns: [UInt8]) -> String? {
    var readers = (names: PackStreamReader(columns), values: PackStreamReader(row))
    guard case .list(let names)? = try? readers.names.value(),
      case .list(let values)? = try? readers.values.value()
    else { return nil }
    return zip(names, values).map { ValueText.plain($0) + "=" + ValueText.excerpt(of: $1) }
      .joined(separator: ", ")
  }
}
