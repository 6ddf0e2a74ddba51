import EngineAPI
import SQLSyntax

/// Describes, binds and runs the statements of the extended query protocol. ``DriverStatements``
/// caches their parse trees and plans.
struct DriverExecutor {
  let session: SQLSession

  /// Parses and analyzes a driver's statement without running it.
  func describe(_ text: Span<UInt8>, _ types: [UInt32]) throws(EngineError) -> DriverStatement {
    if let found = text.withUnsafeBufferPointer({ session.drivers.find($0, types, session) }) {
      try requireUsableTransaction(for: found.statement)
      return found
    }
    try ClientEncoding.requireUTF8(text)
    let bytes = text.withUnsafeBufferPointer { Array($0) }
    session.stack = StackMeter(sizeBytes: session.engine.environment.stackSizeBytes)
    guard let parsed = try SQLText.parse(bytes.span, for: session) else {
      return DriverStatement(nil, in: session)
    }
    try requireUsableTransaction(for: parsed.statement)
    let binder = Binder(
      session: session,
      parameterTypes: types.map { $0 == 0 ? nil : SQLType(session.access.type(withOID: $0)) })
    binder.inputs.infersParameters = true
    let columns = try outputs(of: parsed.statement, binder)
    var known: [SQLType] = []
    for (index, type) in binder.inputs.parameterTypes.enumerated() {
      guard let type else {
        throw .sql(
          .indeterminateDatatype, "could not determine data type of parameter $\(index + 1)")
      }
      known.append(type.id == .unknown ? .text : type)
    }
    let found = DriverStatement(
      parsed.statement, types: known, columns: columns,
      transfer: try CopyCommand(session: session).transfer(
        parsed.statement, Array(bytes[Int(parsed.span.start)..<Int(parsed.span.end)])),
      in: session)
    if parsed.statement.hasCacheablePlan || parsed.statement.isPlainControl {
      text.withUnsafeBufferPointer { session.drivers.store(found, $0, types) }
    }
    return found
  }

  private func requireUsableTransaction(for statement: Statement?) throws(EngineError) {
    if session.transaction?.isFailed == true, statement?.endsTransaction == false {
      throw .failedTransaction()
    }
  }

  /// The statement's result columns; nil if it returns no rows.
  private func outputs(of statement: Statement, _ binder: Binder) throws(EngineError) -> [Column]? {
    if case .update(let update) = statement, let query = CatalogUpdate(update)?.query {
      _ = try binder.queries.bindQuery(query, parent: nil)
      return nil
    }
    switch statement {
    case .query(let query) where query.intoClause != nil:
      var plain = query
      plain.intoClause = nil
      _ = try binder.queries.bindQuery(plain, parent: nil)
      return nil
    case .query, .insert, .update, .delete, .merge:
      let bound = try binder.bindStatement(statement)
      return bound.columns.isEmpty && !statement.isQuery ? nil : columns(of: bound, binder)
    case .declareCursor(let declare):
      _ = try binder.queries.bindQuery(declare.query, parent: nil)
      return nil
    case .createTableAs(let table):
      _ = try outputs(of: table.source, binder)
      return nil
    case .explain(let explain):
      _ = try outputs(of: explain.statement, binder)
      return [try session.engine.inspector.column(of: explain)]
    case .execute(let execute):
      guard let prepared = session.prepared[execute.name.text] else { return nil }
      return try outputs(
        of: prepared.statement, Binder(session: session, parameterTypes: prepared.types))
    case .fetch(let fetch): return fetch.isMove ? nil : session.columns(ofCursor: fetch.cursor.text)
    case .show(let show): return SettingCommands.columns(of: show)
    case .call(let call):
      binder.level.clause = .execute
      let outputs = try binder.calls.bindProcedure(call).outputs
      return outputs.isEmpty
        ? nil : outputs.map { session.columnDescriber.column($0.name, $0.type) }
    default: return nil
    }
  }

  private func columns(of bound: BoundQuery, _ binder: Binder) -> [Column] {
    bound.columns.map { column in
      let shown = bound.plan.source(of: column.id)
      let origin = binder.planColumns.origins[shown].map { ($0.relation, $0.attribute) }
      return session.columnDescriber.column(column.name, column.type, of: origin)
    }
  }

  // MARK: - Execution

  /// Binds typed parameters to a statement. The name `$1::23` means the first parameter, with type
  /// OID 23.
  /// - Returns: nil if the text contains no statement.
  func bind(_ text: Span<UInt8>, _ parameters: [JSON.Member]) throws(EngineError) -> StatementRun? {
    var types: [UInt32] = []
    types.reserveCapacity(parameters.count)
    for (index, parameter) in parameters.enumerated() {
      guard let type = Self.type(in: parameter.name, number: index + 1) else {
        _ = try SQLText.values(.named(parameters))
        return nil
      }
      types.append(type)
    }
    let known = try describe(text, types)
    guard let statement = known.statement else { return nil }
    guard known.types.count == types.count else {
      throw .sql(
        .protocolViolation,
        "bind message supplies \(types.count) parameters, but prepared statement \"\" requires "
          + "\(known.types.count)")
    }
    var values = try SQLText.values(.positional(parameters.map(\.value)))
    for (index, type) in known.types.enumerated() {
      guard case .text(let text) = values[index] else {
        guard type.id >= .firstUserDefined else { continue }
        var evaluation = session.evaluation
        try session.access.checkDomain(.null, type: type.id, &evaluation)
        continue
      }
      do throws(EngineError) {
        values[index] = try parse(text, as: type)
      } catch var error {
        error.context = "unnamed portal parameter $\(index + 1) = '...'"
        throw error
      }
    }
    return StatementRun(statement, values, of: session, driverStatement: known)
  }

  private func parse(_ text: [UInt8], as type: SQLType) throws(EngineError) -> SQLValue {
    guard type.id >= .firstUserDefined else {
      return try TextForm.parse(text, as: type, &session.evaluation)
    }
    // A domain's checks use the session's own context.
    var evaluation = session.evaluation
    return try TextForm.parse(text, as: type, &evaluation)
  }

  /// The type OID in a name such as `$1::23`; nil if the name is malformed or is for another
  /// parameter.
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

  /// Runs a statement with its cached plan, replanning it if necessary.
  func run(_ known: DriverStatement, _ values: [SQLValue]) throws(EngineError) -> Outcome {
    guard let statement = known.statement else { throw .internalError("no statement") }
    // Drivers send the same text for a new statement, in which `'now'` is read again.
    if let cached = known.cached, cached.bound.hasCurrentTime(in: session),
      let plan = try cached.planIfCurrent(for: values, session)
    {
      let burst = session.engine.pace.burst
      session.recorder.noteCachedPlan(isRepeat: burst != nil && known.burst == burst)
      known.burst = burst
      return try known.counting(plan).run(values, session)
    }
    let cached = CachedStatement<StatementPlan>(
      try BoundStatement(statement, Binder(session: session, parameterTypes: known.types)))
    known.cached = cached
    return try known.counting(cached.plan(for: values, session)).run(values, session)
  }
}

extension LogicalPlan {
  /// Traces a column through plain projections to its source column.
  fileprivate func source(of id: ColumnID) -> ColumnID {
    if case .project(let input, let items) = self,
      case .column(let inner, _)? = items.first(where: { $0.id == id })?.expression
    {
      return input.source(of: inner)
    }
    return inputs.first { $0.outputs.contains(id) }?.source(of: id) ?? id
  }
}
