import SQLSyntax

/// Finds the objects that a definition refers to, although they were renamed or are not on the
/// search path.
///
/// A definition's syntax holds names as they were written, and its bound form holds object IDs.
/// A name means the stored object that still has this name. The remaining names and objects were
/// renamed, and are paired in the order of their first appearance.
struct StoredReferences {
  private let session: SQLSession
  /// Whether the definition has a record of every function that it calls.
  private(set) var isComplete = false
  private var names = NameTable()
  private var routines: [Routine] = []
  private var types: [TypeID] = []
  private var constants: [(type: TypeID, value: SQLValue)] = []
  private var renamedRoutines: [String: Routine] = [:]
  private var renamedTypes: [String: TypeID] = [:]

  init(_ session: SQLSession) { self.session = session }

  init(_ syntax: Expression, _ bound: BoundExpression, _ session: SQLSession) {
    self.session = session
    var pending = [bound]
    while let node = pending.popLast() {
      note(node)
      pending += node.children.reversed()
    }
    pairRenamed { _ = $0.map(syntax) }
  }

  /// - Parameter visit: applies a mapping to the syntax that the names belong to.
  init(_ names: NameTable, _ session: SQLSession, visit: (SyntaxMapping) -> Void) {
    self.session = session
    self.names = names
    // Only definitions from earlier releases have objects without a record of their names.
    for id in names.objects.subtracting(names.types.values.map(\.rawValue)).sorted() {
      if let routine = session.catalog.routine(id) {
        routines.append(routine)
      } else {
        constants.append((.regclass, .int(Int64(id))))
      }
    }
    pairRenamed(visit)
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

  private mutating func pairRenamed(_ visit: (SyntaxMapping) -> Void) {
    isComplete = true
    guard !routines.isEmpty || !types.isEmpty else { return }
    var calls: [String] = []
    var casts: [String] = []
    var mapping = SyntaxMapping()
    mapping.expression = { node in
      if case .call(let call) = node.kind, !calls.contains(call.name.name.text) {
        calls.append(call.name.name.text)
      }
      if case .cast(_, let type) = node.kind, !casts.contains(type.name.name.text) {
        casts.append(type.name.name.text)
      }
      return nil
    }
    visit(mapping)
    let lostCalls = calls.filter { name in
      !routines.contains { $0.name == name } && FunctionRegistry.overloads(of: name).isEmpty
        && ExtensionLibrary.functions(named: name).isEmpty
    }
    for (name, routine) in zip(lostCalls, routines.filter { !calls.contains($0.name) }) {
      renamedRoutines[name] = routine
    }
    let names = types.map { session.access.typeInfo($0)?.name ?? "" }
    let lostCasts = casts.filter { !names.contains($0) && BuiltinTypes.byName[$0] == nil }
    let unnamed = zip(types, names).filter { !casts.contains($0.1) }
    for (name, type) in zip(lostCasts, unnamed) { renamedTypes[name] = type.0 }
  }

  func routines(named name: QualifiedName) -> [Routine] {
    let recorded = names.routines(named: name.name.text, in: session.catalog)
    if recorded.isEmpty, let renamed = renamedRoutines[name.name.text] { return [renamed] }
    let found = recorded.isEmpty ? routines.filter { $0.name == name.name.text } : recorded
    let inSchema = found.filter { session.catalog.schemaName($0.schema) == name.schema?.text }
    return inSchema.isEmpty ? found : inSchema
  }

  func type(named name: QualifiedName) -> TypeID? {
    let found = types.compactMap(session.access.userType).filter { $0.name == name.name.text }
    let inSchema = found.first { session.catalog.schemaName($0.schema) == name.schema?.text }
    return (inSchema ?? found.first)?.info.id ?? renamedTypes[name.name.text]
  }

  /// The stored relation that a `regclass` literal names.
  func relation(named text: String) -> SQLValue? {
    let parts = NameResolver.names(inList: text, separatedBy: ".")
    let found = constants.filter { $0.type == .regclass }
      .compactMap { session.catalog.objects[ObjectID(truncatingIfNeeded: $0.value.integer)] }
      .filter { $0.name == parts.last }
    let inSchema = found.first { session.catalog.schemaName($0.schemaID) == parts.dropLast().last }
    return (inSchema ?? found.first).map { .int(Int64($0.id)) }
  }

  private func dependsOnContext(_ type: TypeID) -> Bool {
    guard let info = session.access.typeInfo(type) else { return false }
    if let element = info.elementID { return dependsOnContext(element) }
    return info.isEnumeration || info.category == .dateTime
      || [.regclass, .regtype, .regproc, .regprocedure, .regnamespace, .regrole].contains(type)
  }

  /// Gives literals their stored values where their text now means something else: a renamed
  /// sequence or enum label, `'now'`, or a time that was read in another time zone.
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
