import EngineAPI
import SQLSyntax

/// A PL/pgSQL variable, identified by its index in the function's variable list.
struct PLpgSQLVariable {
  var name: String
  /// The declared type. A RECORD variable has ``TypeID/record`` and takes its fields from its
  /// value.
  var type: SQLType
  var isComposite = false
  var isConstant = false
  var isNotNull = false
  /// The query of a bound cursor; nil for any other variable.
  var cursor: BoundCursor?

  /// A bound cursor declaration: `name CURSOR (parameters) FOR query`.
  struct BoundCursor {
    var query: PLpgSQLCode
    /// The variables that hold the parameters.
    var parameters: [(name: String, variable: Int)]
    /// True for SCROLL, false for NO SCROLL, and nil if neither is specified.
    var isScrollable: Bool?
  }
}

/// The names declared in a block, with a link to the enclosing block's names.
final class Namespace {
  let parent: Namespace?
  let label: String?
  /// Variable indices, keyed by name.
  private(set) var variables: [String: Int] = [:]

  init(parent: Namespace?, label: String?) {
    self.parent = parent
    self.label = label
  }

  func declare(_ name: String, _ variable: Int) { variables[name] = variable }

  /// Resolves a dotted path to a variable and the number of names consumed. Inner blocks take
  /// precedence, and within a block, variables take precedence over the label.
  func find(_ path: [String]) -> (variable: Int, used: Int)? {
    guard let first = path.first else { return nil }
    var current: Namespace? = self
    while let here = current {
      if let found = here.variables[first] { return (found, 1) }
      if here.label == first, path.count > 1, let found = here.variables[path[1]] {
        return (found, 2)
      }
      current = here.parent
    }
    return nil
  }
}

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
      fields = Self.fields(of: fields[index].type, frame.session)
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
    if variable.type.id != .record { return Self.fields(of: variable.type, frame.session) }
    guard let fields = frame.fields(ofRecord: index) else { throw .notAssigned(variable.name) }
    if !shapes.contains(where: { $0.variable == index }) { shapes.append((index, fields)) }
    return fields
  }

  static func fields(of type: SQLType, _ session: SQLSession) -> [TypeInfo.Field] {
    let base = session.access.baseType(of: type)
    if case .composite(let fields)? = session.access.typeInfo(base.id)?.kind { return fields }
    return []
  }
}

extension EngineError {
  static func notAssigned(_ record: String) -> EngineError {
    .sql(
      .objectNotInPrerequisiteState, "record \"\(record)\" is not assigned yet",
      detail: "The tuple structure of a not-yet-assigned record is indeterminate.")
  }
}
