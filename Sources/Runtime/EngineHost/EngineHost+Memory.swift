import EngineAPI

/// A family whose own setting limits its data, as `maxmemory` does in kv. It may exceed the user's
/// memory limit, but not the system's.
package struct OwnMemoryLimit: Sendable {
  package var setting: String
  /// The commands that add data, in lowercase.
  package var growingCommands: Set<String>

  package init(setting: String, growingCommands: Set<String>) {
    (self.setting, self.growingCommands) = (setting, growingCommands)
  }
}

/// Short statements do not report their allocations, so the host watches the memory for them. Old
/// history gives way first. Then statements that add data are refused before they are journaled.
extension EngineHost {
  static let checkedSizeBytes = 256 << 10
  /// The memory that is kept free for reads and deletions.
  private static let reserveBytes = StatementBudget.readingIntervalBytes

  /// Of these words, the first one in a statement decides whether it adds data.
  private static let growingWords: Set<String> = [
    "insert", "update", "merge", "copy", "create", "set", "insertone", "insertmany", "updateone",
    "updatemany", "replaceone", "bulkwrite", "findoneandupdate", "findoneandreplace", "put",
    "_bulk", "_doc", "_create", "_update", "_update_by_query", "_reindex", "produce", "producer",
    "publish",
  ]
  private static let otherWords: Set<String> = [
    "select", "delete", "drop", "truncate", "explain", "find", "findone", "aggregate", "deleteone",
    "deletemany", "get", "_search", "consume", "alter",
  ]

  /// Frees the copy that trails a cluster, or else the oldest image with its events.
  /// - Returns: false if there is nothing to free.
  package func releaseHistory(keepingImages count: Int) -> Bool {
    trail?.release() == true || journal.dropOldest(keepingImages: count)
  }

  /// At most this much can be freed.
  package func historySizeBytes(keepingImages count: Int) -> Int {
    trail?.hasCopy == true ? .max / 64 : journal.sizeBytes(keepingImages: count)
  }

  private var isShortOfMemory: Bool {
    defer { memoryStopCount = configuration.budget.memoryStopCount }
    while case .memory? = configuration.budget.poll(taking: Self.reserveBytes) {
      guard releaseHistory(keepingImages: 1) else { return true }
    }
    return false
  }

  func refuseGrowthIfShortOfMemory(in hosted: HostedSession) throws(EngineError) {
    guard hosted.client.kind != .control else { return }
    guard !hasRoom() else { return uncheckedSizeBytes = 0 }
    guard isAddingData else { return }
    throw Self.memoryError(
      "this write is refused",
      hint: "Reads and deletions still work. Delete data, or raise --memory.")
  }

  /// Whether the running statement adds data.
  package var isAddingData: Bool {
    let words = configuration.budget.statement.bytes.split { !ASCII.isWord($0) }.lazy
      .map { String(decoding: $0, as: UTF8.self).lowercased() }
    let own = family.support(OwnMemoryLimit.self)?.growingCommands
    // A leading SET changes a setting. After MATCH, it writes properties.
    guard own != nil || words.first != "set" else { return false }
    let growing = own ?? Self.growingWords
    return words.first { growing.contains($0) || Self.otherWords.contains($0) }
      .map(growing.contains) == true
  }

  /// - Throws: `limit` if a load must not send more requests.
  package func requireRoomForLoad() throws(EngineError) {
    guard !hasRoom() else { return }
    // The newest image may hold a log that the load has since replaced. A newer image frees it.
    if configuration.hasCheapImages, journal.segments.last?.requestCount ?? 0 > 0 {
      takeImage()
      guard !hasRoom() else { return }
    }
    throw Self.memoryError(
      "the load cannot go on", hint: "Run \\load off, and then delete data or raise --memory.")
  }

  private func hasRoom() -> Bool {
    guard isShortOfMemory else { return true }
    guard let own = family.support(OwnMemoryLimit.self),
      configuration.systemMemory?.freeBytes(wanted: 4 * Self.reserveBytes) ?? .max >= 4
        * Self.reserveBytes
    else { return false }
    if !exchange(&hasWarnedOfMemory, with: true) {
      warning = .warning(
        "\(family.name) has reached the memory limit; only \(own.setting) limits its data")
    }
    return true
  }

  private static func memoryError(_ consequence: String, hint: String) -> EngineError {
    EngineError(
      "memory", .limit, "out of memory: the data has reached the limit, so \(consequence)",
      hint: hint)
  }
}
