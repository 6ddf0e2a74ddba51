import DocumentEngine
import EngineAPI
import Experiments

extension OutcomeSupport {
  static let mongoDB: OutcomeSupport = {
    var support = OutcomeSupport(
      conflictCodes: ["WriteConflict"], routingCodes: ["ShardKeyNotFound"])
    // MongoDB applies a write before it waits for the write concern, and does not undo it.
    let uncertain: [ErrorCode] = [
      .writeConcernFailed, .unknownReplWriteConcern, .unsatisfiableWriteConcern,
      .primarySteppedDown, .interruptedDueToReplStateChange, .interruptedAtShutdown,
      .shutdownInProgress, .hostUnreachable, .networkTimeout,
    ]
    support.uncertainCodes = Set(uncertain.map(\.name))
    support.variable = { VariableValue(typed: $0) }
    // The shell's helpers throw these errors, whereas `runCommand` returns them in its reply.
    support.reportedFailure = { outcome in
      guard case .value(let reply) = outcome, reply["ok"] != nil else { return nil }
      if let error = reply["writeConcernError"] { return failure(error, .device) }
      guard case .array(let errors)? = reply["writeErrors"] else { return nil }
      return errors.first.map { failure($0, .constraint) }
    }
    return support
  }()

  private static func failure(_ error: Value, _ category: EngineError.Category) -> EngineError {
    func text(_ name: String) -> String? { error[name].flatMap { RecordedValue($0).scalars.first } }
    return EngineError(text("code") ?? "error", category, text("errmsg") ?? "the write failed")
  }
}
