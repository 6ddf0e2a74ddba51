import EngineAPI
import SQLSyntax

/// PostgreSQL's checks that stored data may predate. See `Strictness`.
extension SessionAccess {
  func refuse(_ error: EngineError?) throws(EngineError) {
    // Recovery and views run no statement. Drivers and the plan cache bind one before it runs.
    guard let error, session.run != nil || session.isDriver || session.plans.isBinding,
      !session.fiber.isSuspended
    else { return }
    try session.engine.environment.strictness.refuse(error)
  }

  func requireCommitted(_ value: Int64, ofEnum type: TypeID) throws(EngineError) {
    guard session.transaction?.addedEnumValues.contains(where: { $0 == (type, value) }) == true,
      let label = enumLabel(of: value, in: type)
    else { return }
    try refuse(
      .sql(
        .unsafeNewEnumValueUsage,
        "unsafe use of new value \"\(label)\" of enum type \(displayName(of: SQLType(type)))",
        hint: "New enum values must be committed before they can be used."))
  }

  /// Refuses a command on a table whose deferred constraints or triggers have yet to run.
  func requireNoPendingEvents(on id: ObjectID, by command: String) throws(EngineError) {
    guard let checks = session.transaction?.deferredChecks, !checks.isEmpty else { return }
    if checks.contains(where: { $0.relation == id && $0.isTriggerEvent }),
      let table = session.catalog.relation(id)
    {
      try refuse(
        .sql(
          .objectInUse, "cannot \(command) \"\(table.name)\" because it has pending trigger events")
      )
    }
    guard session.catalog.relation(id)?.isPartitioned == true else { return }
    for child in session.catalog.children(of: id) {
      try requireNoPendingEvents(on: child, by: command)
    }
  }
}

extension DeferredCheck {
  /// PostgreSQL rechecks a unique or exclusion constraint only for a row that had a conflict.
  fileprivate var isTriggerEvent: Bool {
    switch check {
    case .present, .released, .trigger: true
    case .unique, .excluded: false
    }
  }
}
