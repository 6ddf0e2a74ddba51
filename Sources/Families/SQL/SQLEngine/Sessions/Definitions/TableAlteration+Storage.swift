import EngineAPI
import SQLSyntax

/// ALTER TABLE actions that change storage settings, not table contents.
extension TableAlteration {
  func performStorage(_ action: AlterTableAction) throws(EngineError) {
    switch action {
    case .setStatistics(let target, let value): try setStatistics(target, value)
    case .setStorage(let column, let word): try setStorage(column, word)
    case .setCompression(let column, let method):
      try builder.setCompression(method, of: try attribute(column))
    case .setColumnOptions(let column, let options):
      let index = try attribute(column)
      builder.relation.columns[index].options = try StorageOptions.setting(
        options, known: StorageOptions.columns, in: builder.relation.columns[index].options)
    case .resetColumnOptions(let column, let options):
      StorageOptions.reset(options, in: &builder.relation.columns[try attribute(column)].options)
    case .setOptions(let options): try StorageOptions.set(options, of: &builder.relation)
    case .resetOptions(let options):
      StorageOptions.reset(options, in: &builder.relation.options)
      if options.contains(where: { $0.name.text == "check_option" }) {
        builder.relation.view?.checkOption = nil
      }
    case .setRule(let name, let state):
      let index = try builder.relation.position(of: .rule, named: name)
      builder.relation.triggers[index].state = Trigger.State(state)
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
        throw .sql(.undefinedObject, "tablespace \"\(name.text)\" does not exist", at: name.span)
      }
    case .setAccessMethod(let name):
      guard name.text == "heap" else {
        throw .sql(.undefinedObject, "access method \"\(name.text)\" does not exist", at: name.span)
      }
    case .replicaIdentity(let identity): try setReplicaIdentity(identity)
    case .setOwner(let role):
      session.owners.setOwner(of: before.id, to: try session.owners.ownerID(role))
    case .rowSecurity(let change): session.policies.setRowSecurity(change, of: before.id)
    case .ofType, .notOf: throw .unsupported("a typed table")
    default: throw .unsupported("this form of ALTER TABLE")
    }
  }

  private func setStatistics(_ target: AlterTableAction.ColumnOrNumber, _ value: Int64)
    throws(EngineError)
  {
    guard value >= -1 else {
      throw .sql(.invalidParameterValue, "statistics target \(value) is too low")
    }
    let limit: Int64 = 10_000
    if value > limit {
      session.warn("lowering statistics target to \(limit)", code: .invalidParameterValue)
    }
    guard case .column(let name) = target else {
      throw .sql(.featureNotSupported, "cannot refer to non-index column by number")
    }
    let index = try attribute(name)
    builder.relation.columns[index].statisticsTarget = value < 0 ? nil : Int(min(value, limit))
  }

  private func setStorage(_ name: Identifier, _ word: Identifier) throws(EngineError) {
    let text = String(decoding: word.text.utf8.map { $0 &- 65 < 26 ? $0 + 32 : $0 }, as: UTF8.self)
    guard let storage = RelationColumn.Storage(rawValue: text) else {
      throw .sql(.invalidParameterValue, "invalid storage type \"\(word.text)\"", at: word.span)
    }
    let index = try attribute(name)
    let type = builder.relation.columns[index].type
    if storage != .plain, (session.access.typeInfo(type.id)?.length ?? -1) >= 0 {
      throw .sql(
        .featureNotSupported,
        "column data type \(session.access.displayName(of: type)) can only have storage PLAIN",
        at: word.span)
    }
    builder.relation.columns[index].storage = storage
  }

  private func setLogged(_ isLogged: Bool) throws(EngineError) {
    if before.isTemporary {
      throw .sql(
        .invalidTableDefinition,
        "cannot change logged status of table \"\(self.name)\" because it is temporary")
    }
    builder.relation.isUnlogged = !isLogged
    for id in session.catalog.objects(with: .reference(before.id))
    where session.catalog.relation(id)?.owner?.relation == before.id {
      session.catalogEditor.change(id) { $0.isUnlogged = !isLogged }
    }
  }
}

extension RelationBuilder {
  func setCompression(_ method: Identifier, of index: Int) throws(EngineError) {
    let type = session.access.baseType(of: relation.columns[index].type)
    guard method.text != "default" else { return relation.columns[index].compression = nil }
    guard let info = session.access.typeInfo(type.id), info.length < 0, !info.isEnumeration else {
      throw .sql(
        .featureNotSupported,
        "column data type \(session.access.displayName(of: type)) does not support compression")
    }
    guard ["pglz", "lz4"].contains(method.text) else {
      throw .sql(.invalidParameterValue, "invalid compression method \"\(method.text)\"")
    }
    relation.columns[index].compression = method.text
  }
}
