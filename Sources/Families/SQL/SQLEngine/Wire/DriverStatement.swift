import Core
import SQLSyntax

/// A statement that a driver has sent, with the types of its parameters: what Parse finds out, and
/// what each Execute uses again.
final class DriverStatement {
  /// Nil for a text without one.
  let statement: Statement?
  /// All known: those that the driver told, and those that the statement tells.
  let types: [SQLType]
  let outline: StatementOutline
  /// Of its last run.
  var plan: StatementPlan?
  /// Under which it was bound.
  private let catalogVersion: Int
  private let settings: Settings

  init(
    _ statement: Statement?, types: [SQLType] = [], columns: [Column]? = nil,
    transfer: DataTransfer? = nil, in session: SQLSession
  ) {
    self.statement = statement
    self.types = types
    outline = StatementOutline(
      parameterTypes: types.map(\.id.rawValue), columns: columns, transfer: transfer)
    catalogVersion = session.catalogVersion
    settings = session.settings
  }

  func isCurrent(for session: SQLSession) -> Bool {
    catalogVersion == session.catalogVersion && settings == session.settings
  }
}

/// The statements that drivers of a session have sent last, by their texts.
final class DriverStatements {
  /// When there are so many, all are forgotten: a session repeats few statements.
  private static let countMax = 256

  private struct Entry {
    var text: [UInt8]
    var types: [UInt32]
    var statement: DriverStatement
  }

  /// By a hash of text and types. Of two that have the same, the later one is kept.
  private var known: [UInt64: Entry] = [:]

  /// - Parameter text: as it was sent.
  func find(_ text: UnsafeBufferPointer<UInt8>, _ types: [UInt32], _ session: SQLSession)
    -> DriverStatement?
  {
    guard let found = known[Self.hash(text, types)], found.types == types,
      found.text.elementsEqual(text), found.statement.isCurrent(for: session)
    else { return nil }
    return found.statement
  }

  /// Keeps a statement for its text: as the driver wrote its types, and with all of them known.
  func keep(_ statement: DriverStatement, _ text: UnsafeBufferPointer<UInt8>, _ types: [UInt32]) {
    if known.count >= Self.countMax { known.removeAll() }
    let bytes = Array(text)
    for types in [types, statement.outline.parameterTypes] {
      known[Self.hash(text, types)] = Entry(text: bytes, types: types, statement: statement)
    }
  }

  private static func hash(_ text: UnsafeBufferPointer<UInt8>, _ types: [UInt32]) -> UInt64 {
    let seed = types.withUnsafeBytes { StableHash.hash($0, seed: 0) }
    return StableHash.hash(UnsafeRawBufferPointer(text), seed: seed)
  }
}

extension SQLSession {
  /// What is known of a driver's statement, without running it.
  func driverStatement(_ text: Span<UInt8>, _ types: [UInt32]) throws(EngineError)
    -> DriverStatement
  {
    if let found = text.withUnsafeBufferPointer({ drivers.find($0, types, self) }) { return found }
    let bytes = try decoded(text)
    stack = StackMeter(sizeBytes: engine.environment.stackSizeBytes)
    guard let parsed = try SQLText.parse(bytes.span, for: self) else {
      return DriverStatement(nil, in: self)
    }
    if transaction?.isFailed == true, !parsed.statement.endsTransaction {
      throw .failedTransaction()
    }
    let binder = Binder(
      session: self, parameterTypes: types.map { $0 == 0 ? nil : SQLType(TypeID($0)) })
    binder.infersParameters = true
    let columns = try outputs(of: parsed.statement, binder)
    var known: [SQLType] = []
    for (index, type) in binder.parameterTypes.enumerated() {
      guard let type else {
        throw .sql("42P18", "could not determine data type of parameter $\(index + 1)")
      }
      known.append(type.id == .unknown ? .text : type)
    }
    let found = DriverStatement(
      parsed.statement, types: known, columns: columns,
      transfer: try transfer(
        parsed.statement, Array(bytes[Int(parsed.span.start)..<Int(parsed.span.end)])),
      in: self)
    if parsed.statement.hasKeptPlan || parsed.statement.isPlainControl {
      text.withUnsafeBufferPointer { drivers.keep(found, $0, types) }
    }
    return found
  }

  /// The columns that a statement gives; nil if it gives no rows.
  private func outputs(of statement: Statement, _ binder: Binder) throws(EngineError)
    -> [Column]?
  {
    switch statement {
    case .query(let query) where query.intoClause != nil:
      var plain = query
      plain.intoClause = nil
      _ = try binder.bindQuery(plain, parent: nil)
      return nil
    case .query, .insert, .update, .delete, .merge:
      let bound = try binder.bindStatement(statement)
      return bound.columns.isEmpty && !statement.isQuery ? nil : columns(of: bound, binder)
    case .declareCursor(let declare):
      _ = try binder.bindQuery(declare.query, parent: nil)
      return nil
    case .createTableAs(let table):
      _ = try outputs(of: table.source, binder)
      return nil
    case .explain(let explain):
      _ = try outputs(of: explain.statement, binder)
      return [try ExplainOptions(explain.options).column]
    case .execute(let execute):
      guard let prepared = prepared[execute.name.text] else { return nil }
      return try outputs(
        of: prepared.statement, Binder(session: self, parameterTypes: prepared.types))
    case .fetch(let fetch): return fetch.isMove ? nil : columns(ofCursor: fetch.cursor.text)
    case .show(let show): return Self.columns(of: show)
    case .call(let call):
      binder.level.clause = .execute
      let outputs = try binder.bindProcedure(call).outputs
      return outputs.isEmpty ? nil : outputs.map { column($0.name, $0.type) }
    default: return nil
    }
  }

  private func columns(of bound: BoundQuery, _ binder: Binder) -> [Column] {
    bound.columns.map { column in
      let shown = bound.plan.source(of: column.id)
      let origin = binder.origins[shown].map { ($0.relation, $0.attribute) }
      return self.column(column.name, column.type, of: origin)
    }
  }

  // Running.

  /// A statement with typed parameters: `$1::23` is the first one, of the type with that number.
  /// - Returns: nil for a text without a statement.
  func driverRun(_ text: Span<UInt8>, _ parameters: [JSON.Member]) throws(EngineError)
    -> StatementRun?
  {
    var types: [UInt32] = []
    types.reserveCapacity(parameters.count)
    for (index, parameter) in parameters.enumerated() {
      guard let type = Self.type(in: parameter.name, number: index + 1) else {
        _ = try SQLText.values(.named(parameters))
        return nil
      }
      types.append(type)
    }
    let known = try driverStatement(text, types)
    guard let statement = known.statement else { return nil }
    guard known.types.count == types.count else {
      throw .sql(
        "08P01",
        "bind message supplies \(types.count) parameters, but prepared statement \"\" requires "
          + "\(known.types.count)")
    }
    if transaction == nil { evaluation.transactionTime = evaluation.statementTime }
    var values = try SQLText.values(.positional(parameters.map(\.value)))
    for (index, type) in known.types.enumerated() {
      guard case .text(let text) = values[index] else { continue }
      values[index] = try TextForm.parse(text, as: type, &evaluation)
    }
    return StatementRun(statement, values, of: self, driven: known)
  }

  /// The 23 of `$1::23`; nil for a name of another form, or with another number.
  private static func type(in name: String, number: Int) -> UInt32? {
    var (numbers, colonCount) = ((0, 0), 0)
    guard name.utf8.first == UInt8(ascii: "$"), name.utf8.count <= 19,
      name.utf8.last != UInt8(ascii: ":")
    else { return nil }
    for byte in name.utf8.dropFirst() {
      switch (byte, colonCount) {
      case (UInt8(ascii: ":"), ..<2): colonCount += 1
      case (0x30...0x39, 0): numbers.0 = numbers.0 * 10 + Int(byte & 15)
      case (0x30...0x39, 2): numbers.1 = numbers.1 * 10 + Int(byte & 15)
      default: return nil
      }
    }
    return colonCount == 2 && numbers.0 == number ? UInt32(exactly: numbers.1) : nil
  }

  /// Runs a statement whose plan is kept.
  func run(_ known: DriverStatement, _ values: [SQLValue]) throws(EngineError) -> Outcome {
    guard let statement = known.statement else { throw .internalError("no statement") }
    if let plan = known.plan {
      for lock in plan.locks { try self.lock(lock.relation, lock.mode) }
      if plan.isCurrent(for: self) {
        measuresRun = isAttended
        return try plan.run(values, self)
      }
    }
    let plan = try StatementPlan(statement, self, parameterTypes: known.types)
    known.plan = plan
    return try plan.run(values, self)
  }

  /// The types of a statement's parameters, where whoever sent it has told them.
  func parameterTypes(of values: [SQLValue]) -> [SQLType?] {
    guard let types = run?.driven?.types, types.count == values.count else {
      return Array(repeating: nil, count: values.count)
    }
    return types
  }
}

extension LogicalPlan {
  /// The column below that a column gives as it is.
  fileprivate func source(of id: ColumnID) -> ColumnID {
    if case .project(let input, let items) = self,
      case .column(let inner, _)? = items.first(where: { $0.id == id })?.expression
    {
      return input.source(of: inner)
    }
    return inputs.first { $0.outputs.contains(id) }?.source(of: id) ?? id
  }
}

extension Statement {
  /// A query or a change of rows: it has a plan that can be kept.
  var hasKeptPlan: Bool {
    switch self {
    case .query(let query): query.intoClause == nil
    case .insert, .update, .delete, .merge: true
    default: false
    }
  }

  /// It begins or ends a transaction, and names nothing.
  var isPlainControl: Bool {
    switch self {
    case .transaction(.begin), .transaction(.commit), .transaction(.rollback): true
    default: false
    }
  }

  /// It is heard in a transaction that has failed.
  var endsTransaction: Bool {
    switch self {
    case .transaction(.commit), .transaction(.rollback), .transaction(.rollbackTo): true
    default: false
    }
  }
}
