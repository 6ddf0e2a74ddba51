import EngineAPI
import SQLSyntax

/// Runs CREATE TYPE … AS RANGE, which defines a range type, its multirange type, their array types
/// and five constructor functions.
///
/// **Source:** PostgreSQL 15, manual, "CREATE TYPE". **Differs:** bounds are always ordered by the
/// subtype's default B-tree operator class, so other classes are refused.
struct RangeTypeCommand {
  let session: SQLSession
  let name: String
  let schema: ObjectID

  private static let attributes = [
    "subtype", "subtype_opclass", "collation", "canonical", "subtype_diff", "multirange_type_name",
  ]

  func create(_ settings: [OptionSetting], id: TypeID, arrayID: TypeID) throws(EngineError) {
    let given = try Self.attributes(settings)
    guard let subtypeName = given["subtype"] else {
      throw .sql(.syntaxError, "type attribute \"subtype\" is required")
    }
    let subtype = try session.names.resolve(subtypeName).id
    try requireOrder(of: subtype, operatorClass: given["subtype_opclass"]?.name)
    var options = UserType.RangeOptions()
    guard given["collation"] == nil || session.collations.isCollatable(SQLType(subtype)) else {
      throw .sql(
        .wrongObjectType, "range collation specified but subtype does not support collation")
    }
    options.collation =
      try session.collations.declared(SQLType(subtype), given["collation"]?.name).collation
    guard given["canonical"] == nil else {
      throw .sql(
        .invalidObjectDefinition,
        "cannot specify a canonical function without a pre-created shell type",
        hint: "A canonical function has to be written in C, which is not supported.")
    }
    if let function = given["subtype_diff"] { try setDifference(function.name, subtype, &options) }
    let multirange = try multirangeName(given["multirange_type_name"]?.name)
    let multirangeID = TypeID(session.database.newObjectID())
    session.types.putType(
      name: name, schema: schema, id: id, arrayID: arrayID,
      kind: .range(subtype: subtype, multirange: multirangeID), category: .range, range: options)
    session.types.putType(
      name: multirange.name, schema: multirange.schema, id: multirangeID,
      arrayID: TypeID(session.database.newObjectID()), kind: .multirange(range: id),
      category: .range)
    try define(name, [subtype, subtype], id, "range_constructor2")
    try define(name, [subtype, subtype, .text], id, "range_constructor3")
    try define(multirange.name, [], multirangeID, "multirange_constructor0")
    try define(multirange.name, [id], multirangeID, "multirange_constructor1")
    try define(multirange.name, [arrayID], multirangeID, "multirange_constructor2")
  }

  /// Each attribute's value is a name, which the grammar parses as a type name.
  private static func attributes(_ settings: [OptionSetting]) throws(EngineError)
    -> [String: TypeName]
  {
    var given: [String: TypeName] = [:]
    for setting in settings {
      let key = setting.name.text
      guard attributes.contains(key) else {
        throw .sql(.syntaxError, "type attribute \"\(key)\" not recognized")
      }
      guard given[key] == nil else {
        throw .sql(.syntaxError, "conflicting or redundant options", at: setting.name.span)
      }
      switch setting.value {
      case .type(let type)?: given[key] = type
      case .word(let text)?, .string(let text)?:
        given[key] = TypeName(QualifiedName(Identifier(text)))
      case nil: throw .sql(.syntaxError, "\(key) requires a parameter")
      default: throw .sql(.syntaxError, "argument of \(key) must be a name")
      }
    }
    return given
  }

  private func requireOrder(of subtype: TypeID, operatorClass: QualifiedName?) throws(EngineError) {
    let shown = session.access.displayName(of: SQLType(subtype))
    let base = session.access.baseType(of: SQLType(subtype)).id
    guard let info = session.access.typeInfo(base), ![.pseudo, .unknown].contains(info.category)
    else { throw .sql(.datatypeMismatch, "range subtype cannot be \(shown)") }
    guard let usual = session.operatorClasses.defaultClass(of: SQLType(base), method: "btree")
    else {
      throw .sql(
        .undefinedObject,
        "data type \(shown) has no default operator class for access method \"btree\"",
        hint: "You must specify an operator class for the range type or define a default operator "
          + "class for the subtype.")
    }
    if let given = operatorClass?.name.text, given != usual.name {
      throw .unsupported("a range type with the operator class \"\(given)\"")
    }
  }

  /// Only GiST indexes and estimates call the function in PostgreSQL. No result depends on it.
  private func setDifference(
    _ function: QualifiedName, _ subtype: TypeID, _ options: inout UserType.RangeOptions
  ) throws(EngineError) {
    let shown = session.access.displayName(of: SQLType(subtype))
    let signature = "\(NameTable.key(function))(\(shown), \(shown))"
    let candidates = try Binder(session: session, parameterTypes: []).calls.functions(
      named: function)
    guard let found = candidates.first(where: { $0.arguments == [subtype, subtype] }) else {
      throw .sql(.undefinedFunction, "function \(signature) does not exist")
    }
    guard found.result == .float8 else {
      throw .sql(
        .invalidObjectDefinition,
        "range subtype diff function \(signature) must return type double precision")
    }
    guard found.volatility == .immutable else {
      throw .sql(
        .invalidObjectDefinition, "range subtype diff function \(signature) must be immutable")
    }
    if case .routine(let id) = found.implementation {
      options.differenceRoutine = id
    } else {
      options.differenceFunction = found.name
    }
  }

  /// By default, `floatrange` has `floatmultirange`, and `span` has `span_multirange`.
  private func multirangeName(_ given: QualifiedName?) throws(EngineError)
    -> (name: String, schema: ObjectID)
  {
    var bytes = Array(name.utf8)
    if let start = bytes.indices.first(where: { bytes[$0...].starts(with: "range".utf8) }) {
      bytes.insert(contentsOf: "multi".utf8, at: start)
    } else {
      bytes = ScalarText.fitName(bytes, sizeBytes: Catalog.nameByteCountMax - 11)
      bytes += "_multirange".utf8
    }
    var result = (name: String(decoding: ScalarText.fitName(bytes), as: UTF8.self), schema: schema)
    if let given {
      result = (given.name.text, try session.names.creationSchema(given, isTemporary: false))
    }
    guard session.catalog.find(.type, result.name, in: result.schema) == nil,
      result.schema != schema || ![name, "_" + name].contains(result.name)
    else {
      throw .sql(
        .duplicateObject, "type \"\(result.name)\" already exists",
        hint: given != nil
          ? nil
          : "You can manually specify a multirange type name using the \"multirange_type_name\" "
            + "attribute.")
    }
    return result
  }

  private func define(_ name: String, _ arguments: [TypeID], _ type: TypeID, _ symbol: String)
    throws(EngineError)
  {
    var routine = Routine.native(
      session.database.newObjectID(), name, in: schema, arguments, result: type, symbol: symbol)
    routine.isStrict = symbol.hasPrefix("multirange")
    (routine.volatility, routine.parallel) = (.immutable, .safe)
    routine.referencedObjects = [type.rawValue]
    if symbol == "multirange_constructor2" { routine.parameters[0].mode = .variadic }
    try session.types.put(companion: routine)
  }
}

extension TypeCommands {
  /// Adds a function that comes with a type or an extension.
  func put(companion routine: Routine) throws(EngineError) {
    guard session.catalog.find(.function, routine.identity, in: routine.schema) == nil else {
      throw .sql(
        .duplicateFunction, "function \"\(routine.name)\" already exists with same argument types")
    }
    session.catalogEditor.put(.routine(routine))
  }
}
