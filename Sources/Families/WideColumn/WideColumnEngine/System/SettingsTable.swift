import EngineAPI
import Storage

/// `system_views.settings`, the only system table that accepts an UPDATE, as in
/// `UPDATE system_views.settings SET value = 'batch' WHERE name = 'commitlog_sync'`.
///
/// Invariant: a changed setting is durable before it takes effect.
struct SettingsTable {
  let store: CellStore
  let activity: RecentActivity

  var rows: [(name: String, value: String)] {
    [
      ("commitlog_sync", store.log.policy.rawValue),
      ("commitlog_sync_period_in_ms", String(CommitLogSync.periodMilliseconds)),
    ] + Thresholds.settings.map { ($0.name, String(store.thresholds[keyPath: $0.value])) }
  }

  /// Applies the stored settings at startup.
  func load() throws(EngineError) {
    let policy = try withStorageErrors { () throws(StorageError) in
      try store.schema.setting("commitlog_sync")
    }
    store.log.policy = policy.flatMap(CommitLogSync.init) ?? .periodic
    for (name, path) in Thresholds.settings {
      let text = try withStorageErrors { () throws(StorageError) in try store.schema.setting(name) }
      if let value = text.flatMap({ Int($0) }) { store.thresholds[keyPath: path] = value }
    }
  }

  /// - Returns: whether the modification was an update of a setting.
  func update(_ plan: ModificationPlan) throws(EngineError) -> Bool {
    guard plan.table.keyspace == "system_views", plan.table.name == "settings",
      plan.kind == .update, case .set(let value?) = plan.changes.first?.change,
      let key = try plan.restrictions.partitionKeys()?.first
    else { return false }
    let name = String(decoding: key.bytes, as: UTF8.self)
    let text = String(decoding: value, as: UTF8.self)
    if let setting = Thresholds.settings.first(where: { $0.name == name }) {
      guard let number = Int32(text), number >= 0 else {
        throw .configuration("\(name) must be an integer from 0 to \(Int32.max), not '\(text)'")
      }
      var thresholds = store.thresholds
      thresholds[keyPath: setting.value] = Int(number)
      try set(thresholds)
      return true
    }
    guard name == "commitlog_sync" else {
      let names = Thresholds.settings.map(\.name).joined(separator: ", ")
      throw .invalidRequest(
        "Setting '\(name)' cannot be changed",
        hint: "Only these can be changed: commitlog_sync, \(names).")
    }
    guard let policy = CommitLogSync(rawValue: text) else {
      throw .configuration("commitlog_sync must be 'batch' or 'periodic', not '\(text)'")
    }
    try setCommitLogSync(policy)
    return true
  }

  func set(_ thresholds: Thresholds) throws(EngineError) {
    for (name, path) in Thresholds.settings
    where thresholds[keyPath: path] != store.thresholds[keyPath: path] {
      try withStorageErrors { () throws(StorageError) in
        try store.schema.set(name, to: String(thresholds[keyPath: path]))
      }
      store.thresholds[keyPath: path] = thresholds[keyPath: path]
      activity.noteChange()
    }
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
