import EngineAPI
import SQLSyntax

/// Resolves the names in a statement that are not columns: function parameters and PL/pgSQL
/// variables.
protocol VariableScope: AnyObject {
  /// How to resolve a name that is both a column and a variable. `.error` raises 42702.
  var conflict: VariableConflict { get }

  /// Resolves an unqualified name; nil if it is not a variable.
  func variable(_ name: String) -> BoundExpression?

  /// Resolves `a.b` or `a.b.c`; nil if it does not start with a variable.
  func variable(_ qualifiers: [String], _ name: String) throws(EngineError) -> BoundExpression?

  /// Resolves `$n` if variables are numbered differently from parameters; nil if `$n` maps directly
  /// to the statement's parameter.
  func variable(ofParameter number: Int) throws(EngineError) -> BoundExpression?

  /// The fields of the row in `$n`, if they are known.
  func fields(ofParameter number: Int) -> [TypeInfo.Field]?
}

extension VariableScope {
  func variable(ofParameter number: Int) throws(EngineError) -> BoundExpression? { nil }

  func fields(ofParameter number: Int) -> [TypeInfo.Field]? { nil }
}

/// The resolution of a name that is both a column and a variable (`plpgsql.variable_conflict`).
enum VariableConflict { case error, useColumn, useVariable }

extension Binder {
  /// Binds a reference to a variable. `isColumn` is true if the name also matches a column.
  func bindVariable(_ reference: ColumnReference, isColumn: Bool) throws(EngineError)
    -> BoundExpression?
  {
    guard let variables else { return nil }
    if isColumn, variables.conflict == .useColumn { return nil }
    let name = reference.column.text
    var found: BoundExpression?
    if let table = reference.table {
      let qualifiers = [table.schema?.text, table.name.text].compactMap { $0 }
      found = try variables.variable(qualifiers, name)
      if found == nil { found = try field(name, of: qualifiers, variables) }
    } else {
      found = variables.variable(name)
    }
    guard found != nil, isColumn, variables.conflict == .error else { return found }
    throw .sql(
      .ambiguousColumn, "column reference \"\(name)\" is ambiguous", at: reference.span,
      detail: "It could refer to either a PL/pgSQL variable or a table column.")
  }
}

extension Binder {
  /// The field of a variable that holds a row.
  private func field(_ name: String, of path: [String], _ variables: any VariableScope)
    throws(EngineError) -> BoundExpression?
  {
    guard let last = path.last else { return nil }
    let row =
      path.count == 1
      ? variables.variable(last) : try variables.variable(Array(path.dropLast()), last)
    guard let row, let fields = fields(of: row),
      let index = fields.firstIndex(where: { $0.name == name })
    else { return nil }
    return .field(row, index, fields[index].type)
  }

  /// Binds `r.*` as one value, where `r` is a table or a row variable such as NEW.
  func bindWholeRow(_ name: QualifiedName) throws(EngineError) -> BoundExpression {
    if let table = try findTable(name) { return rowValue(of: table) }
    guard name.schema == nil, let row = variables?.variable(name.name.text), fields(of: row) != nil
    else { throw missingTable(name) }
    return row
  }

  /// Expands `r.*` to the fields of a row variable; nil if the name is not a variable.
  func variableColumns(_ name: QualifiedName) throws(EngineError) -> [SourceColumn]? {
    let reference = ColumnReference(
      table: name.schema.map { QualifiedName($0) }, name.name)
    guard let value = try bindVariable(reference, isColumn: false),
      let fields = fields(of: value)
    else { return nil }
    return fields.enumerated().map { index, field in
      SourceColumn(name: field.name, expression: .field(value, index, field.type))
    }
  }

  /// Rows of VALUES in which `r.*` is replaced by the fields of the variable.
  func expandingVariables(_ rows: [[Expression]]) throws(EngineError) -> [[Expression]] {
    guard variables != nil else { return rows }
    var result: [[Expression]] = []
    for row in rows {
      var cells: [Expression] = []
      for cell in row {
        guard case .star(let name?) = cell.kind, let columns = try variableColumns(name) else {
          cells.append(cell)
          continue
        }
        cells += columns.map { column in
          let reference = ColumnReference(table: name, Identifier(column.name))
          return Expression(.column(reference), span: cell.span)
        }
      }
      result.append(cells)
    }
    return result
  }
}

/// The parameters of a LANGUAGE sql function, accessible as `name` or `function.name`.
final class ParameterScope: VariableScope {
  let conflict = VariableConflict.useColumn
  private let routine: String
  private let names: [String]
  private let types: [SQLType]

  init(routine: String, names: [String], types: [SQLType]) {
    self.routine = routine
    self.names = names
    self.types = types
  }

  func variable(_ name: String) -> BoundExpression? {
    guard !name.isEmpty, let index = names.firstIndex(of: name) else { return nil }
    return .parameter(index + 1, types[index])
  }

  func variable(_ qualifiers: [String], _ name: String) throws(EngineError)
    -> BoundExpression?
  {
    guard qualifiers.count == 1, qualifiers[0] == routine else { return nil }
    return variable(name)
  }
}
