import EngineAPI
import SQLSyntax

/// The statements whose behavior depends on a node's role.
extension SQLSession {
  /// The settings that `ALTER SYSTEM` changes on one node of a cluster.
  static let serverSettings = [
    "hot_standby_feedback", "max_standby_streaming_delay", "primary_conninfo", "synchronous_commit",
    "synchronous_standby_names",
  ]

  /// Rejects statements that a read-only transaction may run on a primary but not on a standby.
  ///
  /// **Source:** PostgreSQL 15, `ClassifyUtilityCommandAsReadOnly`.
  func refuseOnStandby(_ statement: Statement) throws(EngineError) {
    switch statement {
    case .vacuum: try refuseDuringRecovery("VACUUM")
    case .analyze: try refuseDuringRecovery("ANALYZE")
    case .reindex: try refuseDuringRecovery("REINDEX")
    case .cluster: try refuseDuringRecovery("CLUSTER")
    case .listen: try refuseDuringRecovery("LISTEN")
    case .notify: try refuseDuringRecovery("NOTIFY")
    case .lock(let lock) where ![.accessShare, .rowShare, .rowExclusive].contains(lock.mode):
      try refuseDuringRecovery("LOCK TABLE")
    default: break
    }
  }

  /// - Throws: 0A000 on a standby.
  func refuseOnStandby(mode: TransactionMode) throws(EngineError) {
    guard replication?.redo != nil else { return }
    switch mode {
    case .readWrite:
      throw .sql(.featureNotSupported, "cannot set transaction read-write mode during recovery")
    case .isolation(.serializable):
      throw .sql(
        .featureNotSupported, "cannot use serializable mode in a hot standby",
        hint: "You can use REPEATABLE READ instead.")
    default: break
    }
  }

  /// Runs `ALTER SYSTEM SET` or `ALTER SYSTEM RESET`.
  /// - Parameter name: nil for `RESET ALL`.
  func alterSystem(_ name: Identifier?, _ values: [SettingValue]) throws(EngineError) -> Outcome {
    try preventInTransactionBlock("ALTER SYSTEM")
    guard routines.subtransactionCount == 0, case .alterSystem? = run?.statement else {
      throw .sql(.activeSQLTransaction, "ALTER SYSTEM cannot be executed from a function")
    }
    let key = name?.text.lowercased()
    guard roles.isSuperuser else {
      throw .sql(.insufficientPrivilege, "permission denied to set parameter \"\(key ?? "ALL")\"")
    }
    var value: String?
    if let key {
      guard SettingNames.defaults[key] != nil else {
        throw .sql(.undefinedObject, "unrecognized configuration parameter \"\(key)\"")
      }
      let supported =
        Catalog.serverSettingNames.sorted() + (replication == nil ? [] : Self.serverSettings)
      guard supported.contains(key) else {
        throw .sql(
          .featureNotSupported, "ALTER SYSTEM is not supported for parameter \"\(key)\"",
          hint: "Loupe supports it for \(supported.joined(separator: ", ")).")
      }
      guard values.count <= 1 else {
        throw .sql(.invalidParameterValue, "SET \(key) takes only one argument")
      }
      if let given = values.first {
        value = try SettingRules.canonical(key, [given.text], current: nil)
      }
    }
    if key.map(Catalog.serverSettingNames.contains) ?? !engine.isStandby {
      try ServerLimits(session: self).set(key, to: value)
    }
    if key.map(Self.serverSettings.contains) ?? true {
      try replication?.host?.submit(.alterSystem(name: key, value: value))
    }
    return tag("ALTER SYSTEM")
  }
}
