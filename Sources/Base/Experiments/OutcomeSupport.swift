import EngineAPI

/// What a client knows about a statement's effect once it has the result.
package enum Disposition: Equatable, Sendable {
  /// Why the database has refused a statement.
  package enum Refusal: Sendable {
    /// It never ran, so the error says nothing about the data.
    case invalid
    /// The data did not allow it, as with a duplicate key. One node would give the same error.
    case data
    /// Another client got in its way, and its transaction is lost.
    case conflict
  }

  case succeeded
  case refused(Refusal)
  /// It may have taken effect, may do so later, or never will.
  case unknown
}

/// How a family's results are classified. Every experiment gets them through an
/// ``ExperimentClient``, so all of them agree.
package struct OutcomeSupport: Sendable {
  /// The codes of the conflicts after which nothing has taken effect.
  package var conflictCodes: Set<String>
  /// The codes with which the database aborts a transaction to break a cycle of waits.
  package var deadlockCodes: Set<String>
  /// The codes with which a cluster refuses to route a statement that one node would run.
  package var routingCodes: Set<String>
  /// The codes of further errors that can come after a write has been applied.
  package var uncertainCodes: Set<String> = []
  /// The error that a result reports, such as an HTTP status. Its category decides its disposition.
  package var reportedFailure: @Sendable (Outcome) -> EngineError? = { _ in nil }
  /// The part of a result that is compared; nil for all of it.
  package var value: @Sendable (Outcome) -> RecordedValue? = { _ in nil }
  /// Whether a column's cells have maps whose entries are in no defined order.
  package var hasUnorderedMaps: @Sendable (Column) -> Bool = { _ in false }
  /// The variable for a value whose text alone would lose its type; nil for other values.
  package var variable: @Sendable (Value) -> VariableValue? = { _ in nil }

  package init(
    conflictCodes: Set<String> = [], deadlockCodes: Set<String> = [], routingCodes: Set<String> = []
  ) {
    self.conflictCodes = conflictCodes.union(deadlockCodes)
    self.deadlockCodes = deadlockCodes
    self.routingCodes = routingCodes
  }

  package func failure(in outcome: Outcome) -> EngineError? {
    switch outcome {
    case .printed(_, let next): next.flatMap(failure)
    case .reply(.error(let text)): EngineError(String(text.prefix { $0 != " " }), .constraint, text)
    default: reportedFailure(outcome)
    }
  }

  func disposition(of error: EngineError) -> Disposition {
    if uncertainCodes.contains(error.code) { return .unknown }
    return switch error.category {
    case .conflict where conflictCodes.contains(error.code): .refused(.conflict)
    case .conflict, .device, .interrupted: .unknown
    case .syntax, .usage, .unsupported, .limit: .refused(.invalid)
    case .reference, .constraint, .corruption:
      .refused(routingCodes.contains(error.code) ? .invalid : .data)
    }
  }
}

extension Family {
  package var outcomeSupport: OutcomeSupport { support(OutcomeSupport.self) ?? OutcomeSupport() }
}
