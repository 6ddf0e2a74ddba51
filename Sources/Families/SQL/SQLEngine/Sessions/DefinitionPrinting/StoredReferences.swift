import SQLSyntax

/// Finds the objects that a definition references, even if they are not on the search path.
///
/// A definition's syntax holds names, and its bound form or ``NameTable`` holds object IDs. Each
/// name resolves to the referenced object that has that name.
struct StoredReferences {
  private let session: SQLSession
  private let names: NameTable
  /// Whether the definition records every function that it calls.
  let isComplete: Bool
  private var routines: [Routine] = []
  private var types: [TypeID] = []
  private var constants: [(type: TypeID, value: SQLValue)] = []

  init(_ context: DefinitionContext, _ session: SQLSession) {
    self.session = session
    names = context.names ?? NameTable()
    isComplete = context.names != nil || context.bound != nil
    // Only definitions from earlier releases have objects without a record of their names.
    for id in names.objects.subtracting(names.types.values.map(\.rawValue)).sorted()
    where session.catalog.routine(id) == nil {
      constants.append((.regclass, session.oids.value(of: id)))
    }
    var pending = context.bound.map { [$0] } ?? []
    while let node = pending.popLast() {
      note(node)
      pending += node.children.reversed()
    }
  }

  private mutating func note(_ node: BoundExpression) {
    switch node {
    case .call(let call):
      guard case .routine(let id, _) = call.body, !routines.contains(where: { $0.id == id }),
        let routine = session.catalog.routine(id)
      else { return }
      routines.append(routine)
    case .constant(let value, let type):
      if !value.isNull { constants.append((type.id, value)) }
      if case .array(let array) = value, let element = session.access.typeInfo(type.id)?.elementID {
        constants += array.elements.filter { !$0.isNull }.map { (element, $0) }
      }
      note(type.id)
    case .cast, .domain, .array, .row: note(node.type.id)
    default: break
    }
  }

  private mutating func note(_ type: TypeID) {
    guard type >= .firstUserDefined else { return }
    let element = session.access.typeInfo(type)?.elementID ?? type
    if !types.contains(element) { types.append(element) }
  }

  func routines(named name: QualifiedName) -> [Routine] {
    let recorded = names.routines(named: name.name.text, in: session.catalog)
    let found = recorded.isEmpty ? routines.filter { $0.name == name.name.text } : recorded
    let inSchema = found.filter { session.catalog.schemaName($0.schema) == name.schema?.text }
    return inSchema.isEmpty ? found : inSchema
  }

  func type(named name: QualifiedName) -> TypeID? {
    let found = types.compactMap(session.access.userType).filter { $0.name == name.name.text }
    let inSchema = found.first { session.catalog.schemaName($0.schema) == name.schema?.text }
    return (inSchema ?? found.first)?.info.id
  }

  /// The stored relation that a `regclass` literal names.
  func relation(named text: String) -> SQLValue? {
    let parts = IdentifierList.names(inList: text, separatedBy: ".")
    let found = constants.filter { $0.type == .regclass }
      .compactMap { session.catalog.objects[session.oids.id(of: $0.value.objectID)] }
      .filter { $0.name == parts.last }
    let inSchema = found.first { session.catalog.schemaName($0.schemaID) == parts.dropLast().last }
    return (inSchema ?? found.first).map { session.oids.value(of: $0.id) }
  }

  private func dependsOnContext(_ type: TypeID) -> Bool {
    guard let info = session.access.typeInfo(type) else { return false }
    if let element = info.elementID { return dependsOnContext(element) }
    return info.isEnumeration || info.category == .dateTime
      || [.regclass, .regtype, .regproc, .regprocedure, .regnamespace, .regrole].contains(type)
  }

  /// Restores the stored values of literals whose text now means something else: a renamed sequence
  /// or enum label, `'now'`, or a time that was parsed in another time zone.
  func correct(_ literals: [TypedConstant]) {
    for (type, group) in Dictionary(grouping: literals, by: \.type.id) where dependsOnContext(type)
    {
      let stored = constants.filter { $0.type == type }.map(\.value)
      func contains(_ values: [SQLValue], _ value: SQLValue?) -> Bool {
        value.map { value in values.contains { ValueOrder.compare($0, value, as: type) == 0 } }
          == true
      }
      let lost = group.filter { !contains(stored, $0.value) }.sorted { $0.position < $1.position }
      guard !lost.isEmpty else { continue }
      var claimed = group.compactMap(\.value)
      var corrections: [String?: SQLValue] = [:]
      for literal in lost {
        if corrections[literal.written] == nil,
          let free = stored.first(where: { !contains(claimed, $0) })
        {
          corrections[literal.written] = free
          claimed.append(free)
        }
        literal.value = corrections[literal.written] ?? literal.value
      }
    }
  }
}
