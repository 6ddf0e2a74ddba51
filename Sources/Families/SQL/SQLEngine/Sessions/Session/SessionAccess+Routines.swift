import EngineAPI
import SQLSyntax

/// Input and output for the `regproc` and `regprocedure` types.
extension SessionAccess {
  /// - Parameter text: a function name (`f`) or signature (`f(integer, text)`).
  /// - Throws: 42883 if no function matches, 42725 if a bare name is ambiguous.
  func routineID(of text: String, withTypes: Bool) throws(EngineError) -> UInt32 {
    let name = text.prefix { $0 != "(" }
    let parts = IdentifierList.names(inList: String(name), separatedBy: ".")
    var types: [TypeID]?
    if withTypes {
      guard let end = text.lastIndex(of: ")"), name.endIndex < end else {
        throw .sql(.invalidTextRepresentation, "expected a left parenthesis")
      }
      types = []
      for part in text[text.index(after: name.endIndex)..<end].split(separator: ",") {
        guard let type = RegistryNames.typeID(part.trimmingBlanks, self) else {
          throw .sql(.undefinedObject, "type \"\(part.trimmingBlanks)\" does not exist")
        }
        types?.append(type)
      }
    }
    let found = routines(parts).filter { types == nil || $0.types == types }
    guard let first = found.first else {
      throw .sql(.undefinedFunction, "function \"\(text)\" does not exist")
    }
    if found.count > 1, types == nil {
      throw .sql(.ambiguousFunction, "more than one function named \"\(text)\"")
    }
    return first.id
  }

  /// The overload of a function that best fits some argument types.
  func routineID(_ name: QualifiedName, closestTo types: [TypeID]) -> UInt32? {
    let found = routines((name.schema.map { [$0.text] } ?? []) + [name.name.text])
    let best = found.first { $0.types == types } ?? found.first { $0.types.count == types.count }
    return (best ?? found.first)?.id
  }

  /// The functions that a name can refer to, including built-in ones.
  private func routines(_ path: [String]) -> [(id: UInt32, types: [TypeID])] {
    guard let name = path.last else { return [] }
    let schemas =
      path.count > 1 ? [session.names.schema(named: path[0]) ?? 0] : session.names.searchPath
    var found: [(id: UInt32, types: [TypeID])] = []
    if schemas.contains(Catalog.systemSchema) || path.count == 1 {
      for id in SystemTables.builtinFunctionIDs[name] ?? [] {
        found.append((id, SystemTables.builtinFunction(id)?.arguments ?? []))
      }
    }
    for function in ExtensionFunction.all where function.definition.name == name {
      guard
        session.installedExtensions.schema(ofMembersOf: function.owner).map(schemas.contains)
          == true
      else { continue }
      found.append((function.id, function.definition.arguments))
    }
    for routine in session.catalog.routines(named: name) where schemas.contains(routine.schema) {
      found.append((routine.id, routine.arguments.map(\.type.id)))
    }
    return found
  }

  func routineName(_ id: UInt32, withTypes: Bool) -> String? {
    let name: String
    let types: [SQLType]
    if let routine = session.catalog.routine(id) {
      let isVisible = session.describer.isVisible(.routine(routine))
      name =
        isVisible ? Deparser.quoted(routine.name) : session.printer.qualifiedName(.routine(routine))
      types = routine.arguments.map(\.type)
    } else if let function = ExtensionFunction.find(id) {
      name = session.installedExtensions.displayName(
        function.definition.name, ofMemberOf: function.owner)
      types = function.definition.arguments.map { SQLType($0) }
    } else {
      guard let function = SystemTables.builtinFunction(id) else { return nil }
      (name, types) = (function.name, function.arguments.map { SQLType($0) })
    }
    guard withTypes else { return name }
    return
      "\(name)(\(types.map { TypeNames.display(SQLType($0.id), self) }.joined(separator: ",")))"
  }
}
