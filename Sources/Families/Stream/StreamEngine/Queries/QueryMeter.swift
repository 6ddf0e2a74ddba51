import EngineAPI

/// Charges the evaluation of expressions to the statement's budget.
///
/// Expressions do not throw. Once the budget is exceeded, the rest of a record evaluates to null,
/// and the caller must call ``check(taking:)`` before it uses any result.
final class QueryMeter {
  let budget: StatementBudget
  private var failure: EngineError?

  init(_ budget: StatementBudget) { self.budget = budget }

  /// Whether evaluation may continue and allocate this much memory.
  func allows(_ sizeBytes: Int = 0) -> Bool {
    if failure == nil, let stop = budget.poll(taking: sizeBytes) { failure = .stopped(stop) }
    return failure == nil
  }

  /// Stops evaluation, and makes the next check throw.
  func fail(_ error: EngineError) { failure = failure ?? error }

  /// Whether evaluation may build a string, which is copied a few times on its way to the result.
  func allowsText(_ sizeBytes: Int) -> Bool { allows(4 * sizeBytes) }

  /// - Throws: if the budget was exceeded since the last check, or is exceeded now.
  func check(taking sizeBytes: Int = 0) throws(EngineError) {
    guard !allows(sizeBytes), let error = failure else { return }
    failure = nil
    throw error
  }

  /// Returns the positions of the non-overlapping occurrences of `part`; nil if the budget is
  /// exceeded.
  func positions(of part: [UInt8], in text: [UInt8], limit: Int = .max) -> [Int]? {
    var found: [Int] = []
    var position = 0
    while position < text.count, position <= text.count - part.count, found.count < limit {
      if position & 0xFF == 0, !allows(2048) { return nil }
      let matches = text[position...].starts(with: part)
      if matches { found.append(position) }
      position += matches ? max(1, part.count) : 1
    }
    return found
  }
}

extension QueryValue {
  /// The size of a string; 0 for other values.
  var textSizeBytes: Int { if case .text(let text) = self { text.utf8.count } else { 0 } }
}
