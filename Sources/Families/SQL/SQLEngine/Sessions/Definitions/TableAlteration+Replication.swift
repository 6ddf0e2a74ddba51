import EngineAPI
import SQLSyntax

/// ALTER TABLE … REPLICA IDENTITY.
extension TableAlteration {
  func setReplicaIdentity(_ identity: AlterTableAction.ReplicaIdentity) throws(EngineError) {
    switch identity {
    case .isDefault: builder.relation.replicaIdentity = .primaryKey
    case .full: builder.relation.replicaIdentity = .full
    case .nothing: builder.relation.replicaIdentity = .nothing
    case .index(let name): builder.relation.replicaIdentity = try replicaIdentity(index: name.text)
    }
  }

  private func replicaIdentity(index name: String) throws(EngineError) -> Relation.ReplicaIdentity {
    guard case .index(let index)? = session.catalog.find(.relation, name, in: before.schema) else {
      throw .sql(.undefinedObject, "index \"\(name)\" for table \"\(self.name)\" does not exist")
    }
    guard index.relation == before.id else {
      throw .sql(.wrongObjectType, "\"\(name)\" is not an index for table \"\(self.name)\"")
    }
    func refusal(_ kind: String, _ code: SQLState = .featureNotSupported) -> EngineError {
      .sql(code, "cannot use \(kind) index \"\(name)\" as replica identity")
    }
    guard index.isUnique else { throw refusal("non-unique", .wrongObjectType) }
    if session.catalog.constraint(ofIndex: index.id)?.isDeferrable == true {
      throw refusal("non-immediate")
    }
    guard let columns = index.attributes else { throw refusal("expression") }
    guard index.predicate == nil else { throw refusal("partial") }
    for column in columns.map({ builder.relation.columns[$0] }) where !column.isNotNull {
      throw .sql(
        .wrongObjectType,
        "index \"\(name)\" cannot be used as replica identity because column \"\(column.name)\" "
          + "is nullable")
    }
    return .index(index.id, columns: columns)
  }
}

extension Relation {
  /// pg_class.relreplident.
  var replicaIdentityLetter: String {
    switch replicaIdentity {
    case .primaryKey: kind == .table || kind == .materializedView ? "d" : "n"
    case .full: "f"
    case .nothing: "n"
    case .index: "i"
    }
  }
}
