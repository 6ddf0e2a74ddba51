import EngineAPI

/// A family whose own setting limits its data, as `maxmemory` does in kv. It may exceed the user's
/// memory limit, but not the system's.
package struct OwnMemoryLimit: Sendable {
  package var setting: String

  package init(setting: String) { self.setting = setting }
}

/// Short statements do not report their allocations, so the host watches the memory for them. Old
/// history gives way first. Then statements that add data are refused before they are journaled.
extension EngineHost {
  static let checkedSizeBytes = 256 << 10
  /// The memory that is kept free for reads and deletions.
  private static let reserveBytes = StatementBudget.readingIntervalBytes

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

  func refuseGrowthIfShortOfMemory(_ submission: Submission, in hosted: HostedSession)
    throws(EngineError)
  {
    guard hosted.client.kind != .control else { return }
    guard !hasRoom() else { return uncheckedSizeBytes = 0 }
    guard hosted.addsData(submission) else { return }
    throw Self.memoryError(
      "this write is refused",
      hint: "Reads and deletions still work. Delete data, or raise --memory.")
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

extension HostedSession {
  /// A longer text counts as adding data, because parsing it could exhaust the remaining memory.
  private static let parsedSizeBytesMax = 512 << 10

  /// Whether a statement may add data. It does if its family cannot tell.
  package func addsData(_ submission: Submission) -> Bool {
    if case .text(let text, _) = submission, text.count > Self.parsedSizeBytesMax { return true }
    return (session.facts(of: submission) ?? .unknown).contains(.addsData)
  }
}
