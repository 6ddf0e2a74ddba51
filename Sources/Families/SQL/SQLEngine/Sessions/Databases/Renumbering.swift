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
  /// Gives the copies the OIDs of their originals.
  let oids: OIDMap

  init(
    _ objects: [CatalogObject], of template: ObjectID, into database: ObjectID,
    _ session: SQLSession
  ) {
    self.database = database
    source = session.access
    var ids: Set<ObjectID> = []
    for object in objects {
      ids.insert(object.id)
      if let storage = object.storageID, storage != 0 { ids.insert(storage) }
      guard case .relation(let relation) = object else { continue }
      ids.formUnion(relation.constraints.map(\.id) + relation.triggers.map(\.id))
    }
    let sorted = ids.sorted()
    for id in sorted { table[id] = session.database.newObjectID() }
    oids = OIDMap(
      firstID: table.values.min() ?? 0,
      oids: sorted.map(session.catalog.oids(ofDatabase: template).oid(of:)))
  }

  func id(_ old: ObjectID) -> ObjectID { table[old] ?? old }

  func typeID(_ old: TypeID) -> TypeID {
    old < .firstUserDefined ? old : TypeID(id(old.rawValue), over: old)
  }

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

  // MARK: - Values

  /// Whether values of a type contain the ID of a type, as arrays and rows do.
  func affects(_ type: TypeID) -> Bool {
    switch source.typeInfo(type)?.kind {
    case .array(let element): element >= .firstUserDefined
    case .domain(let base): affects(base.id)
    case .range(let inner, _), .multirange(let inner): affects(inner)
    case .composite: true
    default: false
    }
  }

  func value(_ old: SQLValue) -> SQLValue {
    switch old {
    case .array(var array):
      array.elements = array.elements.map(value)
      array.elementType = typeID(array.elementType)
      return .array(array)
    case .record(var record):
      record.values = record.values.map(value)
      record.fields = record.fields.map(field)
      record.type = typeID(record.type)
      return .record(record)
    case .range(let old): return .range(range(old))
    case .multirange(let ranges): return .multirange(ranges.map(range))
    default: return old
    }
  }

  private func range(_ old: SQLRange) -> SQLRange {
    var new = old
    (new.lower, new.upper) = (old.lower.map(value), old.upper.map(value))
    return new
  }

  // MARK: - Expressions

  func expression(_ old: BoundExpression) -> BoundExpression {
    let node = old.mapChildren(expression)
    switch node {
    case .constant(let constant, let result):
      return .constant(value(constant), type(result))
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

  /// Renumbers the call itself, but not its arguments.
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
