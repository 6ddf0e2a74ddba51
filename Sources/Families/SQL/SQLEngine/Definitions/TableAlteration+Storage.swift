import EngineAPI
import SQLSyntax

/// Actions that say how a table is kept, not what it holds.
extension TableAlteration {
  func performStorage(_ action: AlterTableAction) throws(EngineError) {
    switch action {
    case .setStatistics(let target, let value): try setStatistics(target, value)
    case .setStorage(let column, let word): try setStorage(column, word)
    case .setCompression(let column, _):
      _ = try attribute(column)
      throw .unsupported("compression of columns")
    case .setColumnOptions(let column, let options):
      _ = try attribute(column)
      for option in options
      where !["n_distinct", "n_distinct_inherited"].contains(option.name.text) {
        throw unrecognized(option)
      }
      throw .unsupported("a column's own figures for the planner")
    case .resetColumnOptions(let column, _): _ = try attribute(column)
    case .setOptions(let options): try StorageOptions.set(options, of: &builder.relation)
    case .resetOptions(let options):
      let names = options.map(\.name.text)
      builder.relation.options.removeAll { line in
        names.contains { line.hasPrefix($0 + "=") }
      }
    case .clusterOn(let name):
      builder.relation.clusterIndex = try ClusterCommand(session: session).clusterIndex(
        named: name, of: before
      ).id
    case .setWithoutCluster: builder.relation.clusterIndex = nil
    case .setWithoutOids: break
    case .attachPartition(let name, let bound): try attachPartition(name, bound)
    case .detachPartition(let name, _, _): try detachPartition(name)
    case .inherit(let name): try inherit(name)
    case .noInherit(let name): try noInherit(name)
    case .setTriggers(let scope, let state): try setTriggers(scope, state)
    case .setLogged(let isLogged): try setLogged(isLogged)
    case .setTablespace(let name):
      guard ["pg_default", "pg_global"].contains(name.text) else {
        throw .sql("42704", "tablespace \"\(name.text)\" does not exist", at: name.span)
      }
    case .setAccessMethod(let name):
      guard name.text == "heap" else {
        throw .sql("42704", "access method \"\(name.text)\" does not exist", at: name.span)
      }
    case .replicaIdentity(let identity): try setReplicaIdentity(identity)
    case .setOwner(let role):
      session.owners.setOwner(of: before.id, to: try session.owners.ownerID(role))
    case .rowSecurity(let change): session.policies.setRowSecurity(change, of: before.id)
    case .ofType, .notOf: throw .unsupported("a typed table")
    default: throw .unsupported("this form of ALTER TABLE")
    }
  }

  private func unrecognized(_ option: OptionSetting) -> EngineError {
    .sql(
      "22023", "unrecognized parameter \"\(option.name.text)\"", at: option.name.span)
  }

  private func setStatistics(_ target: AlterTableAction.ColumnOrNumber, _ value: Int64)
    throws(EngineError)
  {
    guard value >= -1 else {
      throw .sql("22023", "statistics target \(value) is too low")
    }
    let limit: Int64 = 10_000
    if value > limit { session.notices.append("lowering statistics target to \(limit)") }
    guard case .column(let name) = target else {
      throw .sql("0A000", "cannot refer to non-index column by number")
    }
    let index = try attribute(name)
    builder.relation.columns[index].statisticsTarget = value < 0 ? nil : Int(min(value, limit))
  }

  private func setStorage(_ name: Identifier, _ word: Identifier) throws(EngineError) {
    let text = String(decoding: word.text.utf8.map { $0 &- 65 < 26 ? $0 + 32 : $0 }, as: UTF8.self)
    guard let storage = RelationColumn.Storage(rawValue: text) else {
      throw .sql("22023", "invalid storage type \"\(word.text)\"", at: word.span)
    }
    let index = try attribute(name)
    let type = builder.relation.columns[index].type
    if storage != .plain, (session.access.typeInfo(type.id)?.length ?? -1) >= 0 {
      throw .sql(
        "0A000",
        "column data type \(session.access.displayName(of: type)) can only have storage PLAIN",
        at: word.span)
    }
    builder.relation.columns[index].storage = storage
  }

  private func setLogged(_ isLogged: Bool) throws(EngineError) {
    if before.isTemporary {
      throw .sql(
        "42P16",
        "cannot change logged status of table \"\(self.name)\" because it is temporary")
    }
    builder.relation.isUnlogged = !isLogged
  }
}
