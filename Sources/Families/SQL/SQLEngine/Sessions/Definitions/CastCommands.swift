import EngineAPI
import SQLSyntax

/// Runs CREATE CAST and DROP CAST, and looks up user-defined casts.
///
/// **Source:** PostgreSQL 15, functioncmds.c (CreateCast).
struct CastCommands {
  let session: SQLSession

  /// The user-defined casts of the session's database, in creation order.
  var all: [UserCast] {
    session.catalog.entries(of: .cast).compactMap {
      $0.container == session.databaseID ? UserCast($0) : nil
    }
  }

  func createCast(_ statement: CreateCastStatement) throws(EngineError) -> Outcome {
    let source = try session.names.resolve(statement.source)
    let target = try session.names.resolve(statement.target)
    for (type, word) in [(source, "source"), (target, "target")]
    where session.access.typeInfo(type.id)?.kind.isPseudo == true {
      throw .sql(
        .wrongObjectType,
        "\(word) data type \(session.access.displayName(of: type)) is a pseudo-type")
    }
    let context: CoercionContext =
      switch statement.context {
      case .explicit: .explicit
      case .assignment: .assignment
      case .implicit: .implicit
      }
    let method: UserCast.Method
    if let signature = statement.function {
      method = .function(try castFunction(signature, from: source, to: target))
    } else if statement.isInOut {
      method = .throughText
    } else {
      try requireBinaryCompatible(source, target)
      method = .relabel
    }
    if source.id == target.id {
      throw .sql(.invalidObjectDefinition, "source data type and target data type are the same")
    }
    session.access.refreshCasts()
    if CastTable.context(from: source.id, to: target.id) != nil
      || session.access.userCast(from: source.id, to: target.id) != nil
    {
      throw .sql(.duplicateObject, "\(castDescription(source.id, target.id)) already exists")
    }
    for (type, word) in [(source, "source"), (target, "target")]
    where session.access.typeInfo(type.id)?.isDomain == true {
      session.warn(
        "cast will be ignored because the \(word) data type is a domain", code: .wrongObjectType)
    }
    let cast = UserCast(
      id: session.database.newObjectID(), source: source.id, target: target.id, context: context,
      method: method)
    session.catalogEditor.put(.entry(cast.entry(in: session.databaseID)))
    session.access.refreshCasts()
    return session.tag("CREATE CAST")
  }

  private func castFunction(
    _ signature: FunctionSignature, from source: SQLType, to target: SQLType
  ) throws(EngineError) -> ObjectID {
    guard let routine = try session.routineCommands.findRoutine(signature, .function) else {
      throw session.routineCommands.missingRoutine(signature, .function)
    }
    func refuse(_ message: String) -> EngineError { .sql(.invalidObjectDefinition, message) }
    let inputs = routine.parameters.filter(\.isInput)
    guard (1...3).contains(inputs.count) else {
      throw refuse("cast function must take one to three arguments")
    }
    guard inputs[0].type.id == source.id else {
      throw refuse(
        "argument of cast function must match or be binary-coercible from source data type")
    }
    guard routine.result.id == target.id else {
      throw refuse(
        "return data type of cast function must match or be binary-coercible to target data type")
    }
    guard routine.kind == .function else {
      throw refuse("cast function must be a normal function")
    }
    if routine.returnsSet { throw refuse("cast function must not return a set") }
    guard inputs.count == 1 else {
      throw .unsupported("a cast function that is told the length of its type")
    }
    try session.privileges.require(.execute, on: .routine(routine))
    return routine.id
  }

  /// For WITHOUT FUNCTION, checks that the two types are binary-compatible.
  private func requireBinaryCompatible(_ source: SQLType, _ target: SQLType) throws(EngineError) {
    guard session.roles.isSuperuser else {
      throw .sql(.insufficientPrivilege, "must be superuser to create a cast WITHOUT FUNCTION")
    }
    guard let a = session.access.typeInfo(source.id), let b = session.access.typeInfo(target.id),
      a.length == b.length, a.length != -1 || !a.isComposite && !b.isComposite
    else {
      throw .sql(
        .invalidObjectDefinition, "source and target data types are not physically compatible")
    }
    func refuse(_ kind: String) -> EngineError {
      .sql(.invalidObjectDefinition, "\(kind) data types are not binary-compatible")
    }
    if a.isComposite || b.isComposite { throw refuse("composite") }
    for info in [a, b] {
      if case .enumeration = info.kind { throw refuse("enum") }
      if info.isArray { throw refuse("array") }
      if info.isDomain {
        throw .sql(
          .invalidObjectDefinition, "domain data types must not be marked binary-compatible")
      }
    }
  }

  /// Describes a cast for messages, such as `cast from type text to type mood`.
  private func castDescription(_ source: TypeID, _ target: TypeID) -> String {
    "cast from type \(session.access.displayName(of: SQLType(source))) to type "
      + session.access.displayName(of: SQLType(target))
  }

  func findCast(_ source: TypeName, _ target: TypeName) throws(EngineError) -> CatalogEntry {
    let (from, to) = (try session.names.resolve(source).id, try session.names.resolve(target).id)
    guard
      case .entry(let entry)? = session.catalog.find(
        .entry(.cast), UserCast.name(from, to), in: session.databaseID)
    else { throw .sql(.undefinedObject, "\(castDescription(from, to)) does not exist") }
    return entry
  }

  func dropCasts(_ statement: DropStatement) throws(EngineError) -> Outcome {
    var parts: [CatalogPart] = []
    for case .cast(let source, let target) in statement.objects {
      do throws(EngineError) { parts.append(.object(try findCast(source, target).id)) } catch {
        guard statement.ifExists, error.sqlState == .undefinedObject else { throw error }
        session.notice(error.message + ", skipping")
      }
    }
    try session.dropper.drop(parts, isCascade: statement.behavior == .cascade)
    return session.tag("DROP CAST")
  }
}
