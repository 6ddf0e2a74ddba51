import EngineAPI
import SQLSyntax

/// Compiles a PL/pgSQL body: resolves its names and converts its statements to steps.
///
/// **Source:** PostgreSQL 15, do_compile in pl_comp.c and the actions in pl_gram.y.
final class PLpgSQLCompiler {
  let session: SQLSession
  let routine: Routine
  let syntax: PLpgSQLFunction
  private(set) var variables: [PLpgSQLVariable] = []
  private(set) var argumentVariables: [Int] = []
  private(set) var outputVariables: [Int] = []
  private(set) var triggerVariables: [String: Int] = [:]
  private(set) var result: SQLType
  let conflict: VariableConflict
  /// The collation of the call.
  let collation: Collation?
  var namespace: Namespace
  /// The enclosing loops and blocks, innermost last. Each has a number, even without a label.
  var labels: [(name: String?, number: Int, isLoop: Bool)] = []
  private var labelCount = 0

  init(
    _ routine: Routine, _ syntax: PLpgSQLFunction, _ types: CallTypes, _ session: SQLSession
  ) throws(EngineError) {
    self.session = session
    self.routine = routine
    self.syntax = syntax
    collation = types.collation
    result = routine.result.id.isPolymorphic ? types.result : routine.result
    conflict =
      switch syntax.conflict {
      case .useColumn?: .useColumn
      case .useVariable?: .useVariable
      case nil where session.setting("plpgsql.variable_conflict") == "use_column": .useColumn
      case nil where session.setting("plpgsql.variable_conflict") == "use_variable": .useVariable
      case .error?, nil: .error
      }
    namespace = Namespace(parent: nil, label: routine.name)
    namespace.declare("found", add(PLpgSQLVariable(name: "found", type: .bool)))
    try declareParameters(types)
    if result.id == .trigger { declareTriggerVariables() }
    if case .composite? = session.access.typeInfo(result.id)?.kind {
    } else if session.access.typeInfo(result.id)?.kind.isPseudo == true,
      ![.void, .record, .trigger].contains(result.id), !result.id.isPolymorphic
    {
      throw .sql(
        .featureNotSupported,
        "PL/pgSQL functions cannot return type \(session.access.displayName(of: result))")
    }
  }

  func compileBody() throws(EngineError) -> any PLpgSQLStep {
    try compile(syntax.block)
  }

  func add(_ variable: PLpgSQLVariable) -> Int {
    variables.append(variable)
    return variables.count - 1
  }

  func isComposite(_ type: SQLType) -> Bool {
    if type.id == .record { return true }
    let base = session.access.baseType(of: type)
    if case .composite? = session.access.typeInfo(base.id)?.kind { return true }
    return false
  }

  private func declareParameters(_ types: CallTypes) throws(EngineError) {
    var inputIndex = 0
    for (index, parameter) in routine.parameters.enumerated() {
      var type = parameter.type
      if type.id.isPolymorphic {
        type = actualType(of: parameter, at: inputIndex, types)
      }
      type = session.collations.inRoutine(type, calledWith: collation)
      let variable = add(
        PLpgSQLVariable(name: parameter.name, type: type, isComposite: isComposite(type)))
      if parameter.isInput {
        argumentVariables.append(variable)
        inputIndex += 1
      }
      if parameter.isOutput { outputVariables.append(variable) }
      if !parameter.name.isEmpty { namespace.declare(parameter.name, variable) }
      namespace.declare("$\(index + 1)", variable)
    }
  }

  private func actualType(of parameter: Routine.Parameter, at index: Int, _ types: CallTypes)
    -> SQLType
  {
    if parameter.isInput { return index < types.arguments.count ? types.arguments[index] : .text }
    let assignment = PolymorphicTypes.resolve(
      routine.parameters.filter(\.isInput).map(\.type.id), types.arguments.map(\.id),
      catalog: session.access)
    return SQLType(
      assignment?.actual(parameter.type.id, session.access) ?? types.result.id)
  }

  private func declareTriggerVariables() {
    let declared: [(String, SQLType)] = [
      ("new", .record), ("old", .record), ("tg_name", .name), ("tg_when", .text),
      ("tg_level", .text), ("tg_op", .text), ("tg_relid", .oid), ("tg_relname", .name),
      ("tg_table_name", .name), ("tg_table_schema", .name), ("tg_nargs", .int4),
      ("tg_argv", SQLType(.textArray)),
    ]
    for (name, type) in declared {
      let index = add(
        PLpgSQLVariable(name: name, type: type, isComposite: type.id == .record))
      namespace.declare(name, index)
      triggerVariables[name] = index
    }
  }

  // MARK: - Scopes and labels

  func inNamespace<T>(_ label: String?, _ work: () throws(EngineError) -> T)
    throws(EngineError) -> T
  {
    let outer = namespace
    namespace = Namespace(parent: outer, label: label)
    defer { namespace = outer }
    return try work()
  }

  /// Runs `work` with a loop or block pushed on the label stack, and passes it the new number.
  func withLabel<T>(
    _ label: Identifier?, isLoop: Bool, _ work: (Int) throws(EngineError) -> T
  ) throws(EngineError) -> T {
    labelCount += 1
    labels.append((label?.text, labelCount, isLoop))
    defer { labels.removeLast() }
    return try work(labelCount)
  }

  func code(_ expression: PLpgSQLExpression) -> PLpgSQLCode {
    PLpgSQLCode(expression, namespace)
  }

  func code(_ expression: PLpgSQLExpression?) -> PLpgSQLCode? {
    expression.map { PLpgSQLCode($0, namespace) }
  }

  // MARK: - Assignment targets

  func target(_ target: PLpgSQLTarget) throws(EngineError) -> PLpgSQLTargetCode {
    let path = target.path.map(\.text)
    guard let found = namespace.find(path) else {
      let shown = path.joined(separator: ".")
      throw .sql(.syntaxError, "\"\(shown)\" is not a known variable")
    }
    let variable = variables[found.variable]
    if variable.isConstant {
      throw .sql(.errorInAssignment, "variable \"\(variable.name)\" is declared CONSTANT")
    }
    let fields = Array(path[found.used...])
    if !fields.isEmpty, !variable.isComposite {
      throw .sql(.syntaxError, "\"\(path.joined(separator: "."))\" is not a known variable")
    }
    var code = PLpgSQLTargetCode(variable: found.variable, fields: fields)
    for part in target.parts {
      switch part {
      case .element(let index): code.parts.append(.element(self.code(index)))
      case .slice(let low, let high):
        code.parts.append(.slice(self.code(low), self.code(high)))
      case .field(let name): code.parts.append(.field(name.text))
      }
    }
    return code
  }

  func targets(_ targets: [PLpgSQLTarget]) throws(EngineError) -> [PLpgSQLTargetCode] {
    var codes: [PLpgSQLTargetCode] = []
    for item in targets {
      let code = try target(item)
      if targets.count > 1, code.fields.isEmpty, code.parts.isEmpty,
        variables[code.variable].isComposite
      {
        throw .sql(.syntaxError, "record variable cannot be part of multiple-item INTO list")
      }
      codes.append(code)
    }
    return codes
  }

  // MARK: - Types

  func type(_ type: PLpgSQLDeclaration.VariableType) throws(EngineError) -> SQLType {
    switch type {
    case .named(let name): return try plainType(name)
    case .row(let name): return session.names.rowType(of: try session.names.relation(named: name))
    case .like(let path, let isArray):
      let single = try self.type(like: path)
      guard isArray else { return single }
      let id = session.access.typeInfo(single.id)?.arrayID ?? .none
      return SQLType(id)
    }
  }

  private func plainType(_ name: TypeName) throws(EngineError) -> SQLType {
    let type = try session.names.resolve(name)
    if session.access.typeInfo(type.id)?.kind.isPseudo == true, type.id != .record {
      throw .sql(
        .featureNotSupported,
        "variable has pseudo-type \(session.access.displayName(of: type))")
    }
    return session.collations.inRoutine(type, calledWith: collation)
  }

  private func type(like path: [Identifier]) throws(EngineError) -> SQLType {
    if let found = namespace.find(path.map(\.text)) {
      var type = variables[found.variable].type
      for name in path[found.used...] {
        let fields = AssignmentConverter.fields(of: type, session)
        guard let field = fields.first(where: { $0.name == name.text }) else {
          throw .undefinedColumn(name.text, at: .none)
        }
        type = field.type
      }
      return type
    }
    guard path.count >= 2, path.count <= 4 else {
      throw .sql(
        .undefinedObject, "type \"\(path.map(\.text).joined(separator: "."))\" does not exist")
    }
    let schema = path.count > 2 ? path[path.count - 3] : nil
    let relation = try session.names.relation(
      named: QualifiedName(schema: schema, path[path.count - 2]))
    let column = path[path.count - 1].text
    guard let index = relation.attribute(named: column) else {
      throw .undefinedColumn(column, of: relation.name)
    }
    return relation.columns[index].type
  }
}
