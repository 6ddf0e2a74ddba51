import EngineAPI
import SQLSyntax

/// Resolves the variables of a running PL/pgSQL function for the binder.
final class PLpgSQLScope: VariableScope {
  let conflict: VariableConflict
  private let namespace: Namespace
  private let frame: PLpgSQLFrame
  /// The fields that each accessed record had at bind time. If they change, the expression is
  /// rebound.
  private(set) var shapes: [(variable: Int, fields: [TypeInfo.Field])] = []

  init(_ namespace: Namespace, _ frame: PLpgSQLFrame) {
    self.namespace = namespace
    self.frame = frame
    conflict = frame.code.conflict
  }

  func variable(_ name: String) -> BoundExpression? {
    namespace.find([name]).map { parameter($0.variable) }
  }

  func variable(ofParameter number: Int) throws(EngineError) -> BoundExpression? {
    guard let found = variable("$\(number)") else {
      throw .sql(.undefinedParameter, "there is no parameter $\(number)")
    }
    return found
  }

  private func parameter(_ variable: Int) -> BoundExpression {
    .parameter(variable + 1, frame.code.variables[variable].type)
  }

  func variable(_ qualifiers: [String], _ name: String) throws(EngineError)
    -> BoundExpression?
  {
    let path = qualifiers + [name]
    guard let found = namespace.find(path) else { return nil }
    if found.used == path.count { return parameter(found.variable) }
    let variable = frame.code.variables[found.variable]
    guard variable.isComposite else { return nil }
    var value = parameter(found.variable)
    var fields = try self.fields(of: found.variable)
    for name in path[found.used...] {
      guard let index = fields.firstIndex(where: { $0.name == name }) else {
        throw .sql(.undefinedColumn, "record \"\(variable.name)\" has no field \"\(name)\"")
      }
      value = .field(value, index, fields[index].type)
      fields = AssignmentConverter.fields(of: fields[index].type, frame.session)
    }
    return value
  }

  func fields(ofParameter number: Int) -> [TypeInfo.Field]? {
    guard frame.code.variables.indices.contains(number - 1),
      frame.code.variables[number - 1].isComposite
    else { return nil }
    return try? fields(of: number - 1)
  }

  private func fields(of index: Int) throws(EngineError) -> [TypeInfo.Field] {
    let variable = frame.code.variables[index]
    if variable.type.id != .record {
      return AssignmentConverter.fields(of: variable.type, frame.session)
    }
    guard let fields = frame.fields(ofRecord: index) else { throw .notAssigned(variable.name) }
    if !shapes.contains(where: { $0.variable == index }) { shapes.append((index, fields)) }
    return fields
  }
}

extension EngineError {
  static func notAssigned(_ record: String) -> EngineError {
    .sql(
      .objectNotInPrerequisiteState, "record \"\(record)\" is not assigned yet",
      detail: "The tuple structure of a not-yet-assigned record is indeterminate.")
  }
}
