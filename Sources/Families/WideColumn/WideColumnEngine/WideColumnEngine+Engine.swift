import EngineAPI
import Storage

/// The views and maintenance operations that the shell calls between statements.
extension WideColumnEngine {
  var topics: [Topic] { inspector.topics }

  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    try inspector.viewModel(of: topic, arguments: arguments)
  }

  func arguments(of topic: String, after words: [String]) -> [String] {
    inspector.arguments(of: topic, after: words)
  }

  var changeCount: Int? { activity.changeCount + schema.changeCount }

  func advance() throws(EngineError) {
    guard let due = store.log.nextSyncMilliseconds, due <= environment.time.nowMilliseconds
    else { return }
    do throws(EngineError) {
      try withStorageErrors { () throws(StorageError) in try store.log.sync() }
    } catch {
      // Reads continue. Each write retries the buffered log data and reports this error.
      if !store.log.log.hasFailedWrite { throw error }
    }
  }

  var nextDeadlineMilliseconds: Int64? { store.log.nextSyncMilliseconds }

  func flushBuffers() throws(EngineError) {
    try withStorageErrors { () throws(StorageError) in try store.log.write() }
  }

  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    switch task {
    case .checkpoint, .flush:
      try withStorageErrors { () throws(StorageError) in try store.flush() }
      return .tag(task == .flush ? "FLUSH" : "CHECKPOINT", notices: [])
    case .compact(oneStep: true):
      let hasMore = try withStorageErrors { () throws(StorageError) in
        try store.compactStep(maxEntries: CellStore.compactionStepEntryCount)
      }
      return .tag(
        "COMPACT", notices: [hasMore ? "more compactions are pending" : "no compaction is pending"])
    case .compact:
      try withStorageErrors { () throws(StorageError) in try store.compact() }
      return .tag("COMPACT", notices: [])
    }
  }

  var unsyncedWrites: UnsyncedWrites { store.log.log.unsyncedWrites }

  var recovery: any ViewModel { store.recovery }

  func close() throws(EngineError) {
    try withStorageErrors { () throws(StorageError) in
      try store.close()
      try store.schema.close()
    }
  }
}

extension WideColumnEngine: BrowsableEngine {
  var itemRecorder: ItemRecorder? {
    get { store.reporter?.recorder }
    set { store.reporter = newValue.map { ItemReporter($0, schema: schema) } }
  }

  func itemList(of topic: String, arguments: [String]) throws(EngineError) -> ItemList? {
    try topic == "cql.wal" ? logItemList() : inspector.itemList(of: topic, arguments: arguments)
  }
}
