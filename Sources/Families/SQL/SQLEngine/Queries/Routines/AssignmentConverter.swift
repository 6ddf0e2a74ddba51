import EngineAPI

/// Converts values and records to a target type by the assignment rules of PL/pgSQL.
struct AssignmentConverter {
  let session: any RunContext

  /// Converts a value with an assignment cast if there is one, and otherwise through its text form.
  func converted(_ value: SQLValue, from source: SQLType, to target: SQLType)
    throws(EngineError) -> SQLValue
  {
    if source == target || target.id == .any { return value }
    if value.isNull, session.typeCatalog.typeInfo(target.id)?.isDomain != true { return .null }
    let base = session.typeCatalog.baseType(of: target)
    var result = value
    if case .record(let record) = value,
      case .composite? = session.typeCatalog.typeInfo(base.id)?.kind
    {
      result = .record(try self.record(record, as: base))
    } else if !value.isNull, source.id != base.id || base.modifier != SQLType.noModifier {
      let path = CastRegistry.path(
        from: source.id, to: base.id, in: .assignment, catalog: session.typeCatalog)
      if source.id != base.id, case .routine(let id)? = path {
        result = try session.routineCalls.value(
          of: id, CallTypes(arguments: [SQLType(source.id)], result: SQLType(base.id)), [value],
          session.plainContext())
      } else if source.id == base.id || path != nil {
        // A domain within the type is checked in the session's own context.
        var copy = session.evaluation
        result = try CastRegistry.cast(value, from: source, to: base, isExplicit: false, &copy)
      } else {
        let text = try TextForm.printed(value, as: source, &session.evaluation)
        var copy = session.evaluation
        result = try TextForm.parse(text, as: base, &copy)
      }
    }
    if base != target {
      var copy = session.evaluation
      try session.typeCatalog.checkDomain(result, type: target.id, &copy)
    }
    return result
  }

  /// Converts a record to a composite type, field by field.
  /// - Parameter isLoose: whether to pad missing columns with NULL and drop extra ones, as INTO
  ///   does.
  func record(_ record: SQLRecord, as type: SQLType, isLoose: Bool = false) throws(EngineError)
    -> SQLRecord
  {
    if record.type == type.id { return record }
    let fields = AssignmentConverter.fields(of: type, session)
    if !isLoose, fields.count != record.values.count {
      throw .mismatch("returned record type does not match expected record type")
        .withDetail(
          "Number of returned columns (\(record.values.count)) does not match expected column "
            + "count (\(fields.count)).")
    }
    var values: [SQLValue] = []
    for (index, field) in fields.enumerated() {
      guard index < record.values.count else {
        values.append(.null)
        continue
      }
      let source = index < record.fields.count ? record.fields[index].type : SQLType.unknown
      values.append(try converted(record.values[index], from: source, to: field.type))
    }
    let result = SQLRecord(
      type: session.typeCatalog.baseType(of: type).id, fields: fields, values: values)
    if result.type != type.id { try checkDomain(.record(result), type) }
    return result
  }

  func checkDomain(_ value: SQLValue, _ type: SQLType) throws(EngineError) {
    guard session.typeCatalog.typeInfo(type.id)?.isDomain == true else { return }
    var copy = session.evaluation
    try session.typeCatalog.checkDomain(value, type: type.id, &copy)
  }

  /// Checks that an anonymous record has the fields that its reader expects.
  /// - Parameter casts: whether a field may have a type that needs an assignment cast.
  func conformed(_ value: SQLValue, to fields: [TypeInfo.Field], casts: Bool) throws(EngineError)
    -> SQLValue
  {
    guard case .record(let record) = value, record.fields != fields else { return value }
    func mismatch(_ detail: String) -> EngineError {
      .mismatch("function return row and query-specified return row do not match").withDetail(
        detail)
    }
    guard record.values.count == fields.count else {
      throw mismatch(
        "Returned row contains \(record.values.count) attributes, "
          + "but query expects \(fields.count).")
    }
    let catalog = session.typeCatalog
    var values = record.values
    for (index, (given, wanted)) in zip(record.fields.map(\.type), fields.map(\.type)).enumerated()
    {
      guard
        given.id == wanted.id || given.id == .unknown
          || casts
            && CastRegistry.path(from: given.id, to: wanted.id, in: .assignment, catalog: catalog)
              != nil
      else {
        throw mismatch(
          "Returned type \(catalog.displayName(of: given)) at ordinal position \(index + 1), "
            + "but query expects \(catalog.displayName(of: wanted)).")
      }
      values[index] = try converted(values[index], from: given, to: wanted)
    }
    return .record(SQLRecord(type: .record, fields: fields, values: values))
  }

  static func fields(of type: SQLType, _ session: any RunContext) -> [TypeInfo.Field] {
    let base = session.typeCatalog.baseType(of: type)
    if case .composite(let fields)? = session.typeCatalog.typeInfo(base.id)?.kind { return fields }
    return []
  }
}
