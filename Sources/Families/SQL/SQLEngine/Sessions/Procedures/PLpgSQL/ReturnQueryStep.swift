import EngineAPI

/// A RETURN QUERY statement, which appends a query's rows to the function's result.
final class ReturnQueryStep: PLpgSQLStep {
  private let source: QuerySource

  init(_ source: QuerySource) { self.source = source }

  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow {
    let cursor = try frame.open(source)
    let shape = try shape(cursor.columns, frame)
    var count = 0
    while let row = try cursor.row() {
      frame.rows.append(try shape.value(row, frame.session))
      count += 1
    }
    if frame.sharedVisibility == nil { frame.session.transaction?.commandID += 1 }
    frame.rowCount = count
    frame.setFound(count > 0)
    return .next
  }

  private func shape(_ columns: [PlanColumn], _ frame: PLpgSQLFrame) throws(EngineError)
    -> RowShape
  {
    let code = frame.code
    let access = frame.session.access
    if code.outputVariables.count == 1, code.result.id != .record {
      let type = code.variables[code.outputVariables[0]].type
      return try RowShape(columns, [TypeInfo.Field(name: "", type: type)], nil, access)
    }
    let declared = code.outputVariables.enumerated().map { index, variable in
      TypeInfo.Field(name: code.routine.outputs[index].name, type: code.variables[variable].type)
    }
    if !declared.isEmpty { return try RowShape(columns, declared, .record, access) }
    if code.result.id == .record {
      let fields = columns.map { TypeInfo.Field(name: $0.name, type: $0.type) }
      return try RowShape(columns, fields, .record, access)
    }
    let fields = AssignmentConverter.fields(of: code.result, frame.session)
    guard !fields.isEmpty else {
      return try RowShape(
        columns, [TypeInfo.Field(name: "", type: code.result)], nil, access)
    }
    return try RowShape(columns, fields, access.baseType(of: code.result).id, access)
  }
}

/// Converts a query's rows to values of the function's result type.
private struct RowShape {
  private let sources: [SQLType]
  private let fields: [TypeInfo.Field]
  /// The record type to build; nil if the single column is the value.
  private let type: TypeID?

  init(
    _ columns: [PlanColumn], _ fields: [TypeInfo.Field], _ type: TypeID?, _ access: SessionAccess
  ) throws(EngineError) {
    let mismatch = EngineError.mismatch("structure of query does not match function result type")
    guard columns.count == fields.count else {
      throw mismatch.withDetail(
        "Number of returned columns (\(columns.count)) does not match expected column count "
          + "(\(fields.count)).")
    }
    for (index, (column, field)) in zip(columns, fields).enumerated()
    where column.type.id != field.type.id {
      throw mismatch.withDetail(
        "Returned type \(access.displayName(of: column.type)) does not match expected type "
          + "\(access.displayName(of: field.type)) in column \(index + 1).")
    }
    sources = columns.map(\.type)
    self.fields = fields
    self.type = type
  }

  func value(_ row: [SQLValue], _ session: SQLSession) throws(EngineError) -> SQLValue {
    guard let type else {
      return try session.converter.converted(row[0], from: sources[0], to: fields[0].type)
    }
    return .record(SQLRecord(type: type, fields: fields, values: row))
  }
}
