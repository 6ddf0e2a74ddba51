import EngineAPI

/// Fields with structured values: `flattened` and `join`.
extension DocumentParser {
  /// Indexes each leaf of a `flattened` object, both in the field itself and under `field.key`.
  mutating func addLeaves(of value: JSON, to field: Field, path: String) throws(SearchError) {
    switch value {
    case .object(let members):
      let limit = field.parameters["depth_limit"]?.int ?? 20
      if !isStored, path.dropFirst(field.name.count).count(where: { $0 == "." }) >= limit {
        throw MappingReader.mappingError(
          "The provided [flattened] field [\(field.name)] exceeds the maximum depth limit of "
            + "[\(limit)].")
      }
      for member in members {
        try addLeaves(of: member.value, to: field, path: path + "." + member.name)
      }
    case .array(let values):
      for value in values { try addLeaves(of: value, to: field, path: path) }
    case .null:
      guard let standard = field.parameters["null_value"], standard != .null else { return }
      try addLeaves(of: standard, to: field, path: path)
    default:
      guard path != field.name else {
        throw SearchError(
          "mapper_parsing_exception",
          "Failed to parse object: expecting token of type "
            + "[START_OBJECT] but found [VALUE] for the flattened field [\(field.name)]")
      }
      guard (value.text ?? "").utf16.count <= field.ignoreAbove else { return }
      let term = FieldValue.term(Array((value.text ?? "").utf8))
      record(term, of: field)
      record(term, of: try Field(path, .keyword, .object([]), nestedPath: field.nestedPath))
    }
  }

  /// Indexes a `join` value: `"question"`, or `{"name": "answer", "parent": "1"}`.
  mutating func addRelation(_ value: JSON, to field: Field) throws(SearchError) {
    guard let name = (value.isObject ? value["name"] : value)?.text else {
      throw SearchError(
        "mapper_parsing_exception", "failed to parse",
        cause: .illegalArgument("null join name in field [\(field.name)]"))
    }
    let relations = JoinRelations(field)
    let parentType = relations.parent(of: name)
    guard parentType != nil || relations.isParent(name) else {
      throw SearchError(
        "mapper_parsing_exception", "failed to parse",
        cause: .illegalArgument("unknown join name [\(name)] for field [\(field.name)]"))
    }
    record(.term(Array(name.utf8)), of: field)
    if relations.isParent(name), let own = mapping.field(relations.keyField(of: name)) {
      record(.term(Array(id.utf8)), of: own)
    }
    guard let parentType, let keys = mapping.field(relations.keyField(of: parentType)) else {
      return
    }
    guard let parent = value["parent"]?.text else {
      throw SearchError(
        "mapper_parsing_exception", "failed to parse",
        cause: .illegalArgument("[parent] is missing for join field [\(field.name)]"))
    }
    record(.term(Array(parent.utf8)), of: keys)
  }
}

/// The parent-child relations that a `join` field defines.
///
///     {"question": ["answer", "comment"], "answer": "vote"}
struct JoinRelations {
  let field: Field

  init(_ field: Field) { self.field = field }

  private var members: [JSON.Member] { field.parameters["relations"]?.members ?? [] }

  func isParent(_ name: String) -> Bool { members.contains { $0.name == name } }

  func parent(of name: String) -> String? {
    members.first { $0.value.list.contains { $0.text == name } }?.name
  }

  func children(of name: String) -> [String] {
    members.filter { $0.name == name }.flatMap { $0.value.list.compactMap(\.text) }
  }

  /// The name of the hidden field that holds the parent ID for parents of a type and their
  /// children.
  func keyField(of parent: String) -> String { field.name + "#" + parent }
}
