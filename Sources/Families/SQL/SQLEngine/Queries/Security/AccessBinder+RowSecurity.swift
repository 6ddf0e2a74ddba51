import EngineAPI
import SQLSyntax

/// Row-level security: adds policy conditions to the rows that a statement reads and writes.
///
/// | statement | existing rows | new rows |
/// | --- | --- | --- |
/// | SELECT | SELECT, USING | |
/// | INSERT | | INSERT, WITH CHECK |
/// | UPDATE | UPDATE, USING | UPDATE, WITH CHECK |
/// | DELETE | DELETE, USING | |
///
/// A statement that reads its target (in WHERE or RETURNING) must also pass the SELECT policies,
/// for both existing and new rows. Where a row must not be skipped silently (ON CONFLICT, MERGE), a
/// failed USING condition raises an error.
///
/// **Source:** PostgreSQL 15, rowsecurity.c; manual, "CREATE POLICY", "Policies Applied by Command
/// Type".
extension AccessBinder {
  /// The combined condition that the policies impose on a row.
  /// - Parameter isCheck: true for a new row, to which WITH CHECK applies.
  /// - Returns: nil if row security does not apply to the role.
  func rowCondition(
    _ relation: Relation, _ commands: [PolicyStatement.Command], over row: SourceTable,
    isCheck: Bool
  ) throws(EngineError) -> BoundExpression? {
    guard !skipsPrivilegeChecks, session.privileges.appliesRowSecurity(to: relation, as: role)
    else { return nil }
    let held = session.roles.rolesHeld(by: role)
    if session.setting("row_security") == "off" {
      throw .sql(
        .insufficientPrivilege,
        "query would be affected by row-level security policy for table \"\(relation.name)\"")
    }
    let policies = session.catalog.policies(of: relation.id)
    var parts: [BoundExpression] = []
    for command in commands {
      // SELECT policies check a new row with USING, so that a statement cannot write a row it
      // cannot see.
      let checks = isCheck && command != .select
      parts.append(
        try condition(
          of: policies.filter { $0.appliesTo(command, held) }, relation, over: row, isCheck: checks)
      )
    }
    return parts.count == 1 ? parts[0] : .and(parts)
  }

  /// Combines policies: at least one permissive policy and all restrictive policies must pass.
  private func condition(
    of policies: [Policy], _ relation: Relation, over row: SourceTable, isCheck: Bool
  ) throws(EngineError) -> BoundExpression {
    var permitted: [BoundExpression] = []
    var required: [BoundExpression] = []
    for policy in policies {
      // A policy without WITH CHECK falls back to its USING condition.
      // Without a condition, it neither permits nor restricts anything.
      guard let condition = isCheck ? policy.check ?? policy.filter : policy.filter else {
        continue
      }
      let bound = try bind(condition, relation, over: row)
      let whole = bound.asSecurityCondition
      if policy.isRestrictive { required.append(whole) } else { permitted.append(whole) }
    }
    if permitted.isEmpty { return .constant(.bool(false), .bool) }
    let any = permitted.count == 1 ? permitted[0] : .or(permitted)
    return required.isEmpty ? any : .and([any] + required)
  }

  /// Binds a policy condition, using the names that objects had when the policy was created.
  /// - Parameter row: all columns of the table that have not been dropped.
  func bind(_ condition: PolicyCondition, _ relation: Relation, over row: SourceTable)
    throws(EngineError) -> BoundExpression
  {
    let syntax = try SQLText.expression(condition.text, for: session)
    var own = SourceTable(
      alias: condition.table ?? relation.name, relation: relation.id, columns: [],
      rowType: row.rowType)
    let kept = condition.names?.columns[relation.id]
    for (position, column) in relation.liveColumns.enumerated() where position < row.columns.count {
      var name: String? = column.column.name
      // A column added after the policy was created is not visible to it.
      if let kept { name = kept.first { $0.attribute == column.index }?.name }
      guard let name else { continue }
      own.columns.append(SourceColumn(name: name, expression: row.columns[position].expression))
    }
    guard !binder.needs.activePolicyTables.contains(relation.id) else {
      throw .sql(
        .invalidObjectDefinition,
        "infinite recursion detected in policy for relation \"\(relation.name)\"")
    }
    binder.needs.activePolicyTables.append(relation.id)
    let outer = (binder.lookup.storedNames, binder.commonTables, binder.variables)
    (binder.lookup.storedNames, binder.commonTables, binder.variables) = (condition.names, [], nil)
    defer {
      (binder.lookup.storedNames, binder.commonTables, binder.variables) = outer
      binder.needs.activePolicyTables.removeLast()
    }
    let literals = binder.inputs.literals.take()
    defer { binder.inputs.literals = literals }
    let inner = QueryLevel(parent: nil)
    inner.source = Source(own)
    inner.clause = .whereClause
    return try inLevel(inner) { () throws(EngineError) in
      try binder.asBoolean(try binder.bind(syntax), of: "POLICY", at: .none)
    }
  }

  /// The policy checks for rows that a statement processes one at a time.
  /// - Parameters:
  ///   - row: the table's columns under ``ModifyNode/rowColumns``.
  ///   - reads: whether the statement reads the row, to return it or to select it.
  func policyChecks(
    _ target: WriteTarget, _ events: [PolicyCheck.Event], over row: SourceTable, reads: Bool
  ) throws(EngineError) -> [PolicyCheck] {
    try asViewOwner(target) { () throws(EngineError) in
      var checks: [PolicyCheck] = []
      for event in events {
        let command: PolicyStatement.Command =
          switch event {
          case .inserted: .insert
          case .updated, .conflicting, .mergeUpdate: .update
          case .mergeDelete: .delete
          }
        let condition = try rowCondition(
          target.relation, reads ? [command, .select] : [command], over: row,
          isCheck: event == .inserted || event == .updated)
        if let condition { checks.append(PolicyCheck(event: event, condition: condition)) }
      }
      return checks
    }
  }
}

extension AccessControl {
  func appliesRowSecurity(to relation: Relation, as role: ObjectID) -> Bool {
    guard relation.kind == .table, let rules = accessRules(of: relation.id), rules.hasRowSecurity,
      session.roles.role(role)?.has(.bypassrls) == false
    else { return false }
    return rules.isRowSecurityForced || !session.roles.rolesHeld(by: role).contains(rules.owner)
  }
}

extension BoundExpression {
  /// Prevents subquery unnesting, which would let the statement's own conditions run first.
  var asSecurityCondition: BoundExpression { hasSubquery ? .or([self]) : self }
}

// `readsTarget` is true if a statement may read its target table, so that SELECT policies apply.

extension InsertStatement {
  var readsTarget: Bool {
    if returning.contains(where: \.expression.referencesColumns) { return true }
    guard let onConflict else { return false }
    if case .nothing = onConflict.action { return onConflict.target != nil }
    return true
  }
}

extension UpdateStatement {
  var readsTarget: Bool {
    let values = assignments.map { assignment in
      switch assignment {
      case .single(_, let value), .multiple(_, let value): value
      }
    }
    return (values + returning.map(\.expression) + (filter.map { [$0] } ?? []))
      .contains(where: \.referencesColumns)
  }
}

extension DeleteStatement {
  var readsTarget: Bool {
    (returning.map(\.expression) + (filter.map { [$0] } ?? [])).contains(where: \.referencesColumns)
  }
}

extension Expression {
  /// Whether the expression contains a reference to a column of any table.
  fileprivate var referencesColumns: Bool {
    var isFound = false
    var mapping = SyntaxMapping()
    mapping.expression = { node in
      switch node.kind {
      case .column, .star: isFound = true
      default: break
      }
      return isFound ? node : nil
    }
    _ = mapping.map(self)
    return isFound
  }
}
