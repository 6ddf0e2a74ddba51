import EngineAPI
import SQLSyntax

/// Assignment to variables.
extension PLpgSQLFrame {
  /// Converts a value at run time by assignment rules.
  func converted(_ value: SQLValue, from source: SQLType, to target: SQLType)
    throws(EngineError) -> SQLValue
  {
    try session.converter.converted(value, from: source, to: target)
  }

  /// Assigns to a whole variable, rather than a field or element.
  func assign(_ value: SQLValue, of type: SQLType, to index: Int) throws(EngineError) {
    let variable = code.variables[index]
    if variable.isComposite {
      var value = value
      if case .text = value, variable.type.id != .record {
        value = try converted(value, from: type, to: variable.type)
      }
      self[index] = try record(value, as: variable)
      return
    }
    let result = try converted(value, from: type, to: variable.type)
    if variable.isNotNull, result.isNull {
      throw .sql(
        .nullValueNotAllowed,
        "null value cannot be assigned to variable \"\(variable.name)\" declared NOT NULL")
    }
    self[index] = result
  }

  private func record(_ value: SQLValue, as variable: PLpgSQLVariable) throws(EngineError)
    -> SQLValue
  {
    guard !value.isNull else {
      if variable.type.id == .record { return .null }
      if variable.isNotNull {
        throw .sql(
          .nullValueNotAllowed,
          "null value cannot be assigned to variable \"\(variable.name)\" declared NOT NULL")
      }
      return .null
    }
    guard case .record(let record) = value else {
      throw .mismatch("cannot assign non-composite value to a record variable")
    }
    if variable.type.id == .record { return value }
    return .record(try session.converter.record(record, as: variable.type))
  }

  /// Assigns a row's columns to the targets. A nil `row` means that the query returned no row.
  func assign(
    _ row: [SQLValue]?, _ columns: [PlanColumn], to targets: [PLpgSQLTargetCode]
  ) throws(EngineError) {
    if targets.count == 1, targets[0].isWholeComposite(self) {
      try assignRow(row, columns, to: targets[0].variable)
      return
    }
    for (index, target) in targets.enumerated() {
      let hasColumn = index < columns.count
      let value = hasColumn ? row?[index] ?? .null : .null
      try target.assign(value, of: hasColumn ? columns[index].type : .unknown, self)
    }
  }

  private func assignRow(_ row: [SQLValue]?, _ columns: [PlanColumn], to index: Int)
    throws(EngineError)
  {
    let variable = code.variables[index]
    let fields = columns.map { TypeInfo.Field(name: $0.name, type: $0.type) }
    if variable.type.id == .record {
      self[index] = .record(
        SQLRecord(
          type: .record, fields: fields,
          values: row ?? Array(repeating: .null, count: fields.count)))
      if columns.contains(where: { $0.type.id == .record || $0.type.id == .recordArray }) {
        try ExpandedSize(checking: self[index], session.evaluation.budget)
      }
      return
    }
    let row = row ?? []
    // A single composite column is assigned as the whole row, unless it fits the first field.
    if row.count == 1, row[0].isRecord || columns[0].type.id == variable.type.id,
      AssignmentConverter.fields(of: variable.type, session).first?.type.id != columns[0].type.id
    {
      try assign(row[0], of: columns[0].type, to: index)
      return
    }
    self[index] = .record(
      try session.converter.record(
        SQLRecord(type: .record, fields: fields, values: row), as: variable.type, isLoose: true))
  }
}

extension SQLValue {
  var isRecord: Bool { if case .record = self { true } else { false } }
}
