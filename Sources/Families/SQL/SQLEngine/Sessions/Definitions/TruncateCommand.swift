import EngineAPI
import SQLSyntax

/// Runs TRUNCATE by giving each table a new, empty heap, so that a rollback restores the old one.
struct TruncateCommand {
  let session: SQLSession

  func truncate(_ statement: TruncateStatement) throws(EngineError) -> Outcome {
    var targets: [Relation] = []
    for reference in statement.tables {
      let relation = try session.names.relation(named: reference.name)
      guard relation.kind == .table else {
        throw .wrongObject(relation.name, isNot: "table", at: reference.span)
      }
      try session.names.rejectSystemRelation(relation)
      try session.privileges.require(.truncate, on: .relation(relation))
      if reference.isOnly, relation.isPartitioned {
        throw .sql(.wrongObjectType, "cannot truncate only a partitioned table").withHint(
          "Do not specify the ONLY keyword, or use TRUNCATE ONLY on the partitions directly.")
      }
      let family = reference.isOnly ? [relation] : session.catalog.hierarchy(of: relation.id)
      for member in family where !targets.contains(where: { $0.id == member.id }) {
        if !session.names.belongsToOtherSession(member) { targets.append(member) }
      }
    }
    try addReferencingTables(statement, to: &targets)
    for relation in targets { try session.lock(relation.id, .accessExclusive) }
    let context = session.plainContext()
    var triggers: [TriggerSet] = []
    for relation in targets {
      guard let set = try TriggerSet(relation, context) else { continue }
      try set.begin([.truncate])
      triggers.append(set)
    }
    let logged = targets.filter { !$0.isPartitioned && !$0.isTemporary }
    for store in [session] + (try logged.first.map(session.shardSessions) ?? []) {
      TruncateCommand(session: store).logTruncation(of: logged, statement)
    }
    for var relation in targets where !relation.isPartitioned {
      relation.heap = session.database.newHeap(isTemporary: relation.isTemporary)
      session.catalogEditor.put(.relation(relation))
      try session.rewriter.replaceIndexes(of: relation)
    }
    for relation in targets where statement.restartsIdentity {
      for other in session.catalog.sequences(ownedBy: relation.id) {
        guard let start = other.sequence?.start else { continue }
        session.sequenceCommands.restart(
          sequence: other.id, SequenceState(last: start, isCalled: false))
      }
    }
    for set in triggers { try set.end([.truncate]) }
    try context.endWrite()
    return session.tag("TRUNCATE TABLE")
  }

  /// Adds the tables that reference the targets, which must be truncated too (CASCADE).
  private func addReferencingTables(_ statement: TruncateStatement, to targets: inout [Relation])
    throws(EngineError)
  {
    var index = 0
    while index < targets.count {
      for id in session.catalog.referrers(ofRowsIn: targets[index]) {
        guard !targets.contains(where: { $0.id == id }), let other = session.catalog.relation(id)
        else { continue }
        guard statement.behavior == .cascade else {
          throw .sql(
            .featureNotSupported, "cannot truncate a table referenced in a foreign key constraint",
            hint: "Truncate table \"\(other.name)\" at the same time, or use TRUNCATE ... CASCADE.",
            detail: "Table \"\(other.name)\" references \"\(targets[index].name)\".")
        }
        try session.privileges.require(.truncate, on: .relation(other))
        targets.append(other)
      }
      index += 1
    }
  }

  /// Logs the TRUNCATE for logical decoding, because it writes no per-row delete records.
  private func logTruncation(of relations: [Relation], _ statement: TruncateStatement) {
    guard session.database.log.hasLogicalConsumers, let transaction = session.transaction,
      !relations.isEmpty
    else { return }
    session.database.log.append(
      .truncated(
        relations.map(\.heap), restartsSequences: statement.restartsIdentity,
        cascades: statement.behavior == .cascade, transaction.writer))
  }
}
