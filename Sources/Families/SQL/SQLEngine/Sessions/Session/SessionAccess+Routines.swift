import EngineAPI
import SQLSyntax

/// Input and output for the `regproc` and `regprocedure` types.
extension SessionAccess {
  /// - Parameter text: a function name (`f`) or signature (`f(integer, text)`).
  /// - Throws: 42883 if no function matches, 42725 if a bare name is ambiguous.
  func routineID(of text: String, withTypes: Bool) throws(EngineError) -> UInt32 {
    let signature = SignatureText(text)
    let types = withTypes ? try argumentTypes(of: signature) : nil
    let path = try path(of: signature.name)
    func matches(_ overload: Overload) -> Bool { types == nil || overload.types == types }
    var found = routines(path).filter(matches)
    // Unlike PostgreSQL, Loupe finds a temporary function without its schema, but only last.
    if found.isEmpty, path.count == 1 {
      found = routines(path[0], in: session.temporarySchema).filter(matches)
    }
    guard let first = found.first else {
      throw .sql(.undefinedFunction, "function \"\(text)\" does not exist")
    }
    if found.count > 1, types == nil {
      throw .sql(.ambiguousFunction, "more than one function named \"\(text)\"")
    }
    if !withTypes, signature.arguments != nil {
      try refuse(.sql(.undefinedFunction, "function \"\(text)\" does not exist"))
    }
    return first.id
  }

  private func argumentTypes(of signature: SignatureText) throws(EngineError) -> [TypeID] {
    func expected(_ part: String) -> EngineError {
      .sql(.invalidTextRepresentation, "expected a \(part)")
    }
    guard let arguments = signature.arguments else { throw expected("left parenthesis") }
    guard let suffix = signature.suffix else { throw expected("right parenthesis") }
    if !suffix.isEmpty { try refuse(expected("right parenthesis")) }
    if arguments.count > 1, arguments.contains("") { try refuse(expected("type name")) }
    return try arguments.filter { !$0.isEmpty }.map { (name) throws(EngineError) in
      guard let type = RegistryNames.typeID(name, self) else {
        throw .sql(.undefinedObject, "type \"\(name)\" does not exist")
      }
      return type
    }
  }

  /// The overload of a function that best fits some argument types.
  func routineID(_ name: QualifiedName, closestTo types: [TypeID]) -> UInt32? {
    let found = routines((name.schema.map { [$0.text] } ?? []) + [name.name.text])
    let best = found.first { $0.types == types } ?? found.first { $0.types.count == types.count }
    return (best ?? found.first)?.id
  }

  private typealias Overload = (id: UInt32, types: [TypeID])

  /// The functions that a name can refer to, including built-in ones. A function hides those with
  /// the same argument types in later schemas of the search path.
  private func routines(_ path: [String]) -> [Overload] {
    guard let name = path.last else { return [] }
    if path.count > 1 { return routines(name, in: session.names.schema(named: path[0]) ?? 0) }
    var found: [Overload] = []
    for schema in session.names.searchPath where schema != session.temporarySchema {
      let taken = found.map(\.types)
      found += routines(name, in: schema).filter { !taken.contains($0.types) }
    }
    return found
  }

  private func routines(_ name: String, in schema: ObjectID) -> [Overload] {
    var found: [Overload] = []
    if schema == Catalog.systemSchema {
      for id in SystemTables.builtinFunctionIDs[name] ?? [] {
        found.append((id, SystemTables.builtinFunction(id)?.arguments ?? []))
      }
    }
    for function in ExtensionFunction.all
    where function.definition.name == name
      && session.installedExtensions.schema(ofMembersOf: function.owner) == schema
    {
      found.append((function.id, function.definition.arguments))
    }
    for routine in session.catalog.routines(named: name) where routine.schema == schema {
      found.append((routine.id, routine.arguments.map(\.type.id)))
    }
    return found
  }

  func routineName(_ id: UInt32, withTypes: Bool) -> String? {
    let name: String
    let types: [SQLType]
    if let routine = session.catalog.routine(id) {
      let visible = routines([routine.name]).map(\.id)
      let schema = session.catalog.schemaName(routine.schema)
      let isEnough = withTypes ? visible.contains(id) : visible == [id]
      name = (isEnough ? "" : Deparser.quoted(schema) + ".") + Deparser.quoted(routine.name)
      types = routine.arguments.map(\.type)
    } else if let function = ExtensionFunction.find(id) {
      let own = function.definition.name
      let schema = session.installedExtensions.schema(ofMembersOf: function.owner)
      let qualifier = routines([own]).contains { $0.id == id } ? nil : schema
      name = qualifier.map { Deparser.quoted(session.catalog.schemaName($0)) + "." + own } ?? own
      types = function.definition.arguments.map { SQLType($0) }
    } else {
      guard let function = SystemTables.builtinFunction(id) else { return nil }
      let isHidden =
        !session.catalog.routines(named: function.name).isEmpty
        && !routines([function.name]).contains { $0.id == id }
      name = (isHidden ? "pg_catalog." : "") + function.name
      types = function.arguments.map { SQLType($0) }
    }
    guard withTypes else { return name }
    return
      "\(name)(\(types.map { TypeNames.display(SQLType($0.id), self) }.joined(separator: ",")))"
  }
}

/// The parts of a text such as `"f(x"(numeric(10, 2), text)`.
private struct SignatureText {
  private(set) var name: String
  /// Nil without a left parenthesis.
  private(set) var arguments: [String]?
  /// The text after the right parenthesis; nil without one.
  private(set) var suffix: String?

  init(_ text: String) {
    name = text
    let bytes = Array(text.utf8)
    var (isQuoted, depth, start) = (false, 0, 0)
    func take(upTo end: Int) -> String {
      defer { start = end + 1 }
      return String(decoding: Blanks.trimmed(Array(bytes[start..<end])), as: UTF8.self)
    }
    for (index, byte) in bytes.enumerated() {
      switch Unicode.Scalar(byte) {
      case "\"": isQuoted.toggle()
      case _ where isQuoted: break
      case "(":
        if depth == 0 { (name, arguments) = (take(upTo: index), []) }
        depth += 1
      case "," where depth == 1: arguments?.append(take(upTo: index))
      case ")" where depth == 1:
        arguments?.append(take(upTo: index))
        suffix = take(upTo: bytes.count)
        return
      case ")" where depth > 1: depth -= 1
      default: break
      }
    }
  }
}
