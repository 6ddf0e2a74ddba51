import EngineAPI

/// `\why` after a statement that failed.
struct FailureViewModel: ViewModel {
  var error: String
  var hint: String?
  var conclusion: String

  init(_ failure: EngineError) {
    (error, hint) = (failure.message, failure.hint)
    conclusion = Self.cause(of: failure) ?? "the statement failed with \(failure.code)"
  }

  /// Nil if there is nothing to add to the error.
  static func cause(of failure: EngineError) -> String? {
    switch failure.code {
    case "ReadFailure":
      "the read was aborted, because a replica must keep every tombstone that it scans in "
        + "memory; tombstones stop counting after gc_grace_seconds"
    case "Unavailable":
      "the statement did not run, because its consistency level needs more replicas than are up"
    case _ where failure.reason == .batchTooLarge:
      "the batch exceeds batch_size_fail_threshold_in_kb, so nothing was written"
    default: nil
    }
  }

  var claim: Claim? { Claim(conclusion, .observation) }

  func figure() -> Figure {
    .panel(
      Figure.Panel(title: "statement", subject: "cql", body: .text(hint ?? error), claim: claim))
  }
}
