import EngineAPI
import SQLSyntax

/// Compiles blocks and their declarations.
extension PLpgSQLCompiler {
  func compile(_ block: PLpgSQLBlock) throws(EngineError) -> any PLpgSQLStep {
    try inNamespace(block.label?.text) { () throws(EngineError) in
      var initials: [PLpgSQLBlockStep.Initializer] = []
      for declaration in block.declarations {
        if let initial = try declare(declaration) { initials.append(initial) }
      }
      return try withLabel(block.label, isLoop: false) { (number) throws(EngineError) in
        let body = try sequence(block.statements)
        guard !block.handlers.isEmpty else {
          return PLpgSQLBlockStep(number: number, initials, body, handlers: [], names: nil)
        }
        let state = add(PLpgSQLVariable(name: "sqlstate", type: .text, isConstant: true))
        let message = add(PLpgSQLVariable(name: "sqlerrm", type: .text, isConstant: true))
        let handlers = try inNamespace(nil) { () throws(EngineError) in
          namespace.declare("sqlstate", state)
          namespace.declare("sqlerrm", message)
          return try self.handlers(block.handlers)
        }
        return PLpgSQLBlockStep(
          number: number, initials, body, handlers: handlers, names: (state, message))
      }
    }
  }

  private func handlers(_ syntax: [PLpgSQLBlock.Handler]) throws(EngineError)
    -> [PLpgSQLBlockStep.Handler]
  {
    var handlers: [PLpgSQLBlockStep.Handler] = []
    for handler in syntax {
      var states: [String] = []
      var isOthers = false
      for condition in handler.conditions {
        switch condition {
        case .state(let state): states.append(state)
        case .named(let name) where name.text == "others": isOthers = true
        case .named(let name): states += try Self.states(named: name.text)
        }
      }
      handlers.append(
        PLpgSQLBlockStep.Handler(
          states: states, isOthers: isOthers, body: try sequence(handler.statements)))
    }
    return handlers
  }

  /// The SQLSTATE codes for a condition name.
  static func states(named name: String) throws(EngineError) -> [String] {
    let found = ConditionNames.states[name] ?? []
    guard !found.isEmpty else {
      throw .sql(.undefinedObject, "unrecognized exception condition \"\(name)\"")
    }
    return found
  }

  private func declare(_ declaration: PLpgSQLDeclaration) throws(EngineError)
    -> PLpgSQLBlockStep.Initializer?
  {
    let name = declaration.name.text
    if namespace.variables[name] != nil {
      throw .sql(.syntaxError, "duplicate declaration at or near \"\(name)\"")
    }
    switch declaration.kind {
    case .alias(let path):
      guard let found = namespace.find(path.map(\.text)), found.used == path.count else {
        throw .sql(
          .undefinedObject, "variable \"\(path.map(\.text).joined(separator: "."))\" does not exist"
        )
      }
      namespace.declare(name, found.variable)
      return nil
    case .cursor(let cursor):
      let index = try declare(cursor, name)
      return PLpgSQLBlockStep.Initializer(variable: index, value: nil)
    case .variable(let variable):
      let type = try session.collations.declared(try type(variable.type), variable.collation)
      // Compile the initializer before declaring the variable, whose name may shadow one that it
      // uses.
      let initial = variable.initial.map { PLpgSQLCode($0, namespace.snapshot) }
      if variable.isNotNull, initial == nil {
        throw .sql(
          .syntaxError,
          "variable \"\(name)\" must have a default value, since it's declared NOT NULL")
      }
      let index = add(
        PLpgSQLVariable(
          name: name, type: type, isComposite: isComposite(type),
          isConstant: variable.isConstant, isNotNull: variable.isNotNull))
      defer { namespace.declare(name, index) }
      guard let initial else { return PLpgSQLBlockStep.Initializer(variable: index, value: nil) }
      return PLpgSQLBlockStep.Initializer(variable: index, value: initial)
    }
  }

  private func declare(_ cursor: PLpgSQLDeclaration.Cursor, _ name: String)
    throws(EngineError) -> Int
  {
    try inNamespace(name) { () throws(EngineError) in
      var parameters: [(name: String, variable: Int)] = []
      for parameter in cursor.parameters {
        let type = try session.names.resolve(parameter.type)
        let index = add(
          PLpgSQLVariable(
            name: parameter.name.text, type: type, isComposite: isComposite(type)))
        namespace.declare(parameter.name.text, index)
        parameters.append((parameter.name.text, index))
      }
      let query = PLpgSQLCode(cursor.query, namespace.snapshot)
      let index = add(
        PLpgSQLVariable(
          name: name, type: SQLType(.refcursor),
          cursor: PLpgSQLVariable.BoundCursor(
            query: query, parameters: parameters, isScrollable: cursor.isScrollable)))
      namespace.parent?.declare(name, index)
      return index
    }
  }
}

/// A block: `DECLARE … BEGIN … EXCEPTION … END`.
final class PLpgSQLBlockStep: PLpgSQLStep {
  /// A variable's initializer, which runs on entry to the block.
  struct Initializer {
    var variable: Int
    var value: PLpgSQLCode?
  }

  /// An exception handler: `WHEN … THEN …`.
  struct Handler {
    var states: [String]
    var isOthers: Bool
    var body: PLpgSQLSequence

    /// Whether the handler catches an error. A code of the form `xx000` matches its whole class.
    func handles(_ error: EngineError) -> Bool {
      if states.contains(where: { $0 == error.code || $0.isClass(of: error.code) }) { return true }
      return isOthers && error.sqlState != .queryCanceled && error.sqlState != .assertFailure
    }
  }

  private let number: Int
  private let initializers: [Initializer]
  private let body: PLpgSQLSequence
  private let handlers: [Handler]
  /// The variable indices of SQLSTATE and SQLERRM.
  private let names: (state: Int, message: Int)?

  init(
    number: Int, _ initializers: [Initializer], _ body: PLpgSQLSequence, handlers: [Handler],
    names: (state: Int, message: Int)?
  ) {
    self.number = number
    self.initializers = initializers
    self.body = body
    self.handlers = handlers
    self.names = names
  }

  func run(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow {
    let activity = frame.activity
    for initial in initializers {
      frame.activity = "during statement block local variable initialization"
      try initialize(initial, frame)
    }
    frame.activity = activity
    let flow = handlers.isEmpty ? try body.run(frame) : try runGuarded(frame)
    if case .leave(number, isExit: true) = flow { return .next }
    return flow
  }

  private func initialize(_ initial: Initializer, _ frame: PLpgSQLFrame) throws(EngineError) {
    let variable = frame.code.variables[initial.variable]
    guard let code = initial.value else {
      frame[initial.variable] = .null
      if frame.session.access.typeInfo(variable.type.id)?.isDomain == true {
        try frame.assign(.null, of: .unknown, to: initial.variable)
      }
      return
    }
    let (value, type) = try frame.typedValue(code, as: variable.isComposite ? nil : variable.type)
    try frame.assign(value, of: type, to: initial.variable)
  }

  /// Runs the body in a subtransaction, which is rolled back if an error is caught.
  private func runGuarded(_ frame: PLpgSQLFrame) throws(EngineError) -> PLpgSQLFlow {
    let session = frame.session
    let mark = session.beginSubtransaction()
    let contextCount = session.routines.errorContext.count
    frame.subtransactionCount += 1
    do throws(EngineError) {
      let flow = try body.run(frame)
      frame.subtransactionCount -= 1
      session.endSubtransaction(mark)
      return flow
    } catch {
      frame.subtransactionCount -= 1
      guard !error.isTermination, session.fiber.unwindingError == nil else { throw error }
      session.rollBackSubtransaction(mark)
      guard let handler = handlers.first(where: { $0.handles(error) }) else {
        throw error
      }
      return try handle(error, handler, contextCount, frame)
    }
  }

  private func handle(
    _ error: EngineError, _ handler: Handler, _ contextCount: Int, _ frame: PLpgSQLFrame
  ) throws(EngineError) -> PLpgSQLFlow {
    let runner = frame.session.routines
    let inner = runner.takeErrorContext(from: contextCount)
    frame.handled.append(
      PLpgSQLFrame.HandledError(
        error: error, innerContext: inner, location: (frame.line, frame.activity),
        context: (inner + [runner.callStack]).joined(separator: "\n")))
    defer { frame.handled.removeLast() }
    if let names {
      frame[names.state] = .text(error.code)
      frame[names.message] = .text(error.message)
    }
    return try handler.body.run(frame)
  }
}

extension String {
  /// Whether this SQLSTATE is a class code and `state` belongs to that class.
  fileprivate func isClass(of state: String) -> Bool {
    hasSuffix("000") && state.utf8.count == 5 && hasPrefix(String(state.prefix(2)))
  }
}
