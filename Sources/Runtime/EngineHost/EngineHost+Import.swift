import EngineAPI

/// What an import, which consists of many statements, needs from the host.
extension EngineHost {
  /// More than the host keeps free, so that an import stops while its rollback can still run.
  private static let importReserveBytes = StatementBudget.readingIntervalBytes * 5 / 4

  /// Checks the memory for the next statements of an import, whatever they say. A family's own
  /// memory limit is no exemption.
  /// - Throws: `limit` unless these bytes and a reserve are free.
  package func requireRoomForImport(of sizeBytes: Int) throws(EngineError) {
    let wantedBytes = sizeBytes + Self.importReserveBytes
    guard case .memory? = configuration.budget.poll(taking: wantedBytes, endsBatch: false) else {
      return
    }
    throw EngineError(
      "memory", .limit, "out of memory: the import does not fit within the memory limit",
      hint: "Import fewer rows, delete other data, or raise the limit (--memory or ulimit -v).")
  }

  /// Runs the statements of a rollback, which are never refused as writes for lack of memory.
  package func rollingBack(_ work: () throws(EngineError) -> Void) throws(EngineError) {
    uncheckedSizeBytes = .min
    defer { uncheckedSizeBytes = 0 }
    try work()
  }

  /// Withdraws the note that an import is unfinished, once the files hold its last writes.
  package func noteEndOfImport() {
    guard let recordingDisk, (try? flushBuffers()) != nil else { return }
    recordingDisk.record(unfinishedWork: nil)
  }
}
