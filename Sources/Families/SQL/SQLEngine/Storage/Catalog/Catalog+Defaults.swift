import SQLSyntax

extension Catalog {
  /// The functions and sequences that the default of a domain or of a parameter may use, which a
  /// dump has to create first. Earlier releases did not record them, so they are matched by name.
  func objectsNamedInDefaults(of object: CatalogObject) -> [ObjectID] {
    let defaults: [Expression] =
      switch object {
      case .type(let type) where type.domain?.needs.isEmpty == true:
        type.domain?.defaultValue.map { [$0] } ?? []
      case .routine(let routine) where routine.dependencies.isEmpty:
        routine.parameters.compactMap(\.defaultValue)
      default: []
      }
    var found: Set<ObjectID> = []
    func note(_ name: String, in schema: String?, where fits: (CatalogObject) -> Bool) {
      for case let other? in objects(with: .name(name)).map({ objects[$0] })
      where fits(other) && scope(of: other) == scope(of: object) {
        if schema == nil || schema == schemaName(other.schemaID) { found.insert(other.id) }
      }
    }
    var mapping = SyntaxMapping()
    mapping.expression = { node in
      if case .call(let call) = node.kind {
        note(call.name.name.text, in: call.name.schema?.text) { routine($0.id) != nil }
      } else if case .literal(.string(let text)) = node.kind {
        let path = IdentifierList.names(inList: text, separatedBy: ".")
        note(path.last ?? "", in: path.dropLast().last, where: \.isSequence)
      }
      return nil
    }
    for value in defaults { _ = mapping.map(value) }
    return found.subtracting([object.id]).sorted()
  }
}

extension CatalogObject {
  var isSequence: Bool {
    if case .relation(let relation) = self { relation.kind == .sequence } else { false }
  }
}
