/// The minimum cost of turning one string into another by inserting, deleting and replacing
/// characters.
///
/// **Source:** Levenshtein 1966. With swaps it is the restricted form of Damerau 1964 (optimal
/// string alignment).
public struct EditDistance: Sendable {
  public var insertion = 1
  public var deletion = 1
  public var replacement = 1
  /// Whether swapping two adjacent characters counts as one edit.
  public var countsSwaps: Bool

  public init(countsSwaps: Bool = false) { self.countsSwaps = countsSwaps }

  /// Computes the edit distance between `a` and `b`.
  /// - Parameter afterRow: called once for each character of `a`, so that the caller can cancel a
  ///   long computation.
  public func between<Failure>(
    _ a: [UInt32], _ b: [UInt32], afterRow: () throws(Failure) -> Void
  ) throws(Failure) -> Int {
    var last = (0...b.count).map { $0 * insertion }
    var (beforeLast, row) = (last, last)
    for i in a.indices {
      row[0] = (i + 1) * deletion
      for j in b.indices {
        let replaced = last[j] + (a[i] == b[j] ? 0 : replacement)
        row[j + 1] = min(replaced, last[j + 1] + deletion, row[j] + insertion)
        if countsSwaps, i > 0, j > 0, a[i] == b[j - 1], a[i - 1] == b[j] {
          row[j + 1] = min(row[j + 1], beforeLast[j - 1] + 1)
        }
      }
      swap(&beforeLast, &last)
      swap(&last, &row)
      try afterRow()
    }
    return last[b.count]
  }

  public func between(_ a: [UInt32], _ b: [UInt32]) -> Int { between(a, b) {} }
}
