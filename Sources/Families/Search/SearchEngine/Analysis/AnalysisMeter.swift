import EngineAPI

/// Charges the work of an analyzer to a statement's budget.
///
/// A tokenizer or filter reserves memory before it adds a token, and returns early if that fails.
/// Its output is then incomplete, so the caller must call ``check()`` before using it.
final class AnalysisMeter {
  /// The estimated cost of a token: two array slots, to allow for growth, and its heap allocation.
  private static let tokenSizeBytes = 2 * MemoryLayout<AnalyzedToken>.stride + 48

  let budget: StatementBudget?
  private var remainingBytes: Int
  private var failure: SearchError?

  /// - Parameters:
  ///   - budget: nil for stored documents, which are never rejected.
  ///   - sizeBytesMax: a fixed limit, for work that has no budget.
  init(_ budget: StatementBudget?, sizeBytesMax: Int = .max) {
    self.budget = budget
    remainingBytes = sizeBytesMax
  }

  /// - Returns: whether another `sizeBytes` may be allocated.
  func reserve(_ sizeBytes: Int) -> Bool {
    guard failure == nil else { return false }
    remainingBytes -= sizeBytes
    if remainingBytes < 0 { failure = .illegalArgument("analysis produces too many tokens") }
    if let budget {
      do throws(SearchError) { try PlanRunner.poll(budget, taking: sizeBytes) } catch {
        failure = error
      }
    }
    return failure == nil
  }

  /// Stops analysis with an error, except for a stored document.
  func fail(_ error: SearchError) { if budget != nil, failure == nil { failure = error } }

  /// Appends a token, unless analysis has to stop.
  @discardableResult
  func add(_ token: AnalyzedToken, to tokens: inout [AnalyzedToken]) -> Bool {
    let growthBytes =
      tokens.count == tokens.capacity ? 2 * tokens.count * MemoryLayout<AnalyzedToken>.stride : 0
    guard reserve(Self.tokenSizeBytes + token.bytes.count + growthBytes) else { return false }
    tokens.append(token)
    return true
  }

  /// - Throws: the error that stopped the analysis, if any.
  func check() throws(SearchError) {
    if let failure { throw failure }
  }
}
