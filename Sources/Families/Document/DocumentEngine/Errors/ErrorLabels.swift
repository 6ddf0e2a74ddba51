import EngineAPI

extension EngineError {
  /// The errors after which a retry of the whole transaction may succeed.
  private static let transientCodes: [ErrorCode] = [
    .writeConflict, .lockTimeout, .noSuchTransaction, .snapshotUnavailable, .snapshotTooOld,
    .preparedTransactionInProgress, .staleChunkHistory, .migrationConflict, .staleConfig,
  ]
  private static let resumableCodes: [ErrorCode] = [
    .failedToSatisfyReadPreference, .staleShardVersion, .staleEpoch, .staleConfig,
    .retryChangeStream,
  ]

  private func isAny(of codes: [ErrorCode]) -> Bool { codes.contains { $0.name == code } }

  /// Whether a client opens its change stream again, from the last resume token.
  var isResumable: Bool { isRetryable || isAny(of: Self.resumableCodes + [.cursorNotFound]) }

  /// The entry of `errorLabels`, from which a driver decides what to retry.
  ///
  /// **Source:** MongoDB specifications, "Transactions", "Retryable Writes" and "Change Streams".
  /// **Differs:** every `getMore` counts as a change stream's. Other cursors ignore the label.
  func label(for command: BSONDocument) -> String? {
    if isRetryable, command.isRetryableWrite { return "RetryableWriteError" }
    if command["autocommit"] == false {
      return isRetryable || isAny(of: Self.transientCodes) ? "TransientTransactionError" : nil
    }
    if isAny(of: [.changeStreamFatalError, .changeStreamHistoryLost]) {
      return "NonResumableChangeStreamError"
    }
    let isStream =
      command.firstName == "getMore" || command["pipeline"]?.stages.first?.name == "$changeStream"
    return isStream && (isRetryable || isAny(of: Self.resumableCodes))
      ? "ResumableChangeStreamError" : nil
  }
}
