import EngineAPI
import Storage

/// Changes settings through statements such as `UPDATE system_views.settings SET value = 'batch'
/// WHERE name = 'commitlog_sync'`.
extension WideColumnEngine {
  /// - Returns: whether the modification was an update of a setting.
  func changeSetting(_ plan: ModificationPlan) throws(EngineError) -> Bool {
    guard plan.table.keyspace == "system_views", plan.table.name == "settings",
      plan.kind == .update, case .set(let value?) = plan.changes.first?.change,
      let key = try plan.restrictions.partitionKeys()?.first
    else { return false }
    let name = String(decoding: key.bytes, as: UTF8.self)
    let text = String(decoding: value, as: UTF8.self)
    guard name == "commitlog_sync" else {
      throw .invalidRequest(
        "Setting '\(name)' cannot be changed",
        hint: "Only commitlog_sync can be changed, to batch or periodic.")
    }
    guard let policy = CommitLogSync(rawValue: text) else {
      throw .configuration("commitlog_sync must be 'batch' or 'periodic', not '\(text)'")
    }
    try setCommitLogSync(policy)
    return true
  }

  func setCommitLogSync(_ policy: CommitLogSync) throws(EngineError) {
    try withStorageErrors { () throws(StorageError) in
      if policy == .batch { try store.log.sync() }
      try store.schema.set("commitlog_sync", to: policy.rawValue)
    }
    store.log.policy = policy
    activity.noteChange()
  }
}
