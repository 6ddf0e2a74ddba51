/// Gives the objects of a copied database new IDs, and redirects every reference to them.
///
/// An ID that is not in the table stays as it is, such as that of a role or a built-in type.
///
/// Invariant: new IDs have the order of the old ones, so "oldest first" is the same in the copy.
struct Renumbering {
  private var table: [ObjectID: ObjectID] = [:]
  /// The ID of the new database.
  let database: ObjectID
  /// Describes the objects of the source database.
  let source: SessionAccess

  init(_ objects: [CatalogObject], into database: ObjectID, _ session: SQLSession) {
    self.database = database
    source = session.access
    var ids: Set<ObjectID> = []
    for object in objects {
      ids.insert(object.id)
      if let storage = object.storageID, storage != 0 { ids.insert(storage) }
      guard case .relation(let relation) = object else { continue }
      ids.formUnion(relation.constraints.map(\.id) + relation.triggers.map(\.id))
    }
    for id in ids.sorted() { table[id] = session.database.newObjectID() }
  }

  func id(_ old: ObjectID) -> ObjectID { table[old] ?? old }

  func typeID(_ old: TypeID) -> TypeID { old < .firstUserDefined ? old : TypeID(id(old.rawValue)) }

  func type(_ old: SQLType) -> SQLType {
    var new = old
    new.id = typeID(old.id)
    if let collation = old.collation { new.collation?.id = id(collation.id) }
    return new
  }

  func field(_ old: TypeInfo.Field) -> TypeInfo.Field {
    var new = old
    new.type = type(old.type)
    return new
  }

  // Values.

  /// The types whose values are IDs of objects.
  private static let referenceTypes: Set<TypeID> = [
    .regclass, .regtype, .regproc, .regprocedure, .regnamespace,
  ]

  /// Whether values of a type can contain the ID of an object. Arrays and rows name their types.
  func affects(_ type: TypeID) -> Bool {
    switch source.typeInfo(type)?.kind {
    case .array(let element): element >= .firstUserDefined || affects(element)
    case .domain(let base): affects(base.id)
    case .range(let inner, _), .multirange(let inner): affects(inner)
    case .composite: true
    default: Self.referenceTypes.contains(type)
    }
  }

  /// - Parameter type: in the source database.
  func value(_ old: SQLValue, of type: TypeID) -> SQLValue {
    let kind = source.typeInfo(type)?.kind
    if case .domain(let base) = kind { return value(old, of: base.id) }
    switch (old, kind) {
    case (.int(let number), _) where Self.referenceTypes.contains(type):
      return .int(Int64(id(ObjectID(truncatingIfNeeded: number))))
    case (.array(var array), _):
      array.elements = array.elements.map { [array] in value($0, of: array.elementType) }
      array.elementType = typeID(array.elementType)
      return .array(array)
    case (.record(var record), _):
      record.values = zip(record.values, record.fields).map { value($0, of: $1.type.id) }
      record.fields = record.fields.map(field)
      record.type = typeID(record.type)
      return .record(record)
    case (.range(var range), .range(let subtype, _)):
      range.lower = range.lower.map { value($0, of: subtype) }
      range.upper = range.upper.map { value($0, of: subtype) }
      return .range(range)
    case (.multirange(let ranges), .multirange(let member)):
      return .multirange(
        ranges.map {
          if case .range(let new) = value(.range($0), of: member) { new } else { $0 }
        })
    default: return old
    }
  }

  // Expressions.

  func expression(_ old: BoundExpression) -> BoundExpression {
    let node = old.mapChildren(expression)
    switch node {
    case .constant(let constant, let result):
      return .constant(value(constant, of: result.id), type(result))
    case .column(let column, let result): return .column(column, type(result))
    case .parameter(let number, let result): return .parameter(number, type(result))
    case .call(let called): return .call(call(called))
    case .cast(let operand, let result, let isExplicit):
      return .cast(operand, to: type(result), isExplicit: isExplicit)
    case .domain(let operand, let result): return .domain(operand, type(result))
    case .conditional(let branches, let otherwise, let result):
      return .conditional(branches, otherwise: otherwise, type(result))
    case .coalesce(let parts, let result): return .coalesce(parts, type(result))
    case .extreme(let isGreatest, let parts, let result):
      return .extreme(isGreatest: isGreatest, parts, type(result))
    case .nullIf(let test, let operand, let result): return .nullIf(test, operand, type(result))
    case .quantified(var test):
      test.call.arguments = test.call.arguments.map(expression)
      test.call = call(test.call)
      return .quantified(test)
    case .row(let parts, let fields, let result):
      return .row(parts, fields.map(field), type(result))
    case .array(let parts, let result, let isNested):
      return .array(parts, type(result), isNested: isNested)
    case .subscripts(let base, let parts, let result): return .subscripts(base, parts, type(result))
    case .field(let base, let index, let result): return .field(base, index, type(result))
    // The catalog stores no subqueries.
    case .and, .or, .not, .isNull, .isTruth, .distinct, .subquery: return node
    }
  }

  /// Leaves the arguments as they are.
  private func call(_ old: BoundCall) -> BoundCall {
    var new = old
    if case .routine(let routine, let returnsSet) = old.body {
      new.body = .routine(id(routine), returnsSet: returnsSet)
    }
    new.types.arguments = old.types.arguments.map(type)
    new.types.result = type(old.types.result)
    new.types.fields = old.types.fields.map(field)
    new.outputs = old.outputs.map(field)
    return new
  }
}
