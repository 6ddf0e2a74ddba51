/// A session for whose last statement `\why` can try indexes.
///
///     session ─► IndexSearch ─► IndexAdviser ─► IndexTrial, on a copy ─► the indexes that helped
package protocol IndexSearchSupport: Session {
  /// Nil if the last statement read too little to need an index, or cannot be run again.
  func indexSearch() -> IndexSearch?
}

/// The indexes that might speed up a statement, and the means to measure them.
package struct IndexSearch {
  /// What the family counts, in the singular: `page read`.
  package var unit: String
  /// What the statement has read; nil if that has to be measured on the copy.
  package var readCount: Int?
  /// A statement that reads less needs no index.
  package var readCountMin: Int
  /// Of two candidates that help equally, the earlier one is advised.
  package var candidates: [IndexCandidate]
  /// The state that the copy must be in.
  package var start = Experiment.Start.beforeLast
  /// A sentence on how the trial differs from the statement's own run.
  package var premise: String?
  /// Prepares the trial, given the copy of the session. All other sessions have been closed.
  package var open: (any Session) throws(EngineError) -> any IndexTrial

  package init(
    unit: String, readCount: Int?, readCountMin: Int, candidates: [IndexCandidate],
    open: @escaping (any Session) throws(EngineError) -> any IndexTrial
  ) {
    (self.unit, self.readCount, self.readCountMin) = (unit, readCount, readCountMin)
    (self.candidates, self.open) = (candidates, open)
  }
}

/// An index that may help.
package struct IndexCandidate: Equatable, Sendable {
  /// The statements that create it, as a user would type them.
  package var statements: [String]
  /// Names it without being a statement, because only a measured index is printed as one.
  package var summary: String
  /// The expected cost of the build. It is computed from the data's size, so that the same indexes
  /// are tried on every machine.
  package var buildMicroseconds: Int
  /// What the real system needs besides the index.
  package var caveat: String?

  package init(
    _ statements: [String], summary: String, buildMicroseconds: Int, caveat: String? = nil
  ) {
    (self.statements, self.summary) = (statements, summary)
    (self.buildMicroseconds, self.caveat) = (buildMicroseconds, caveat)
  }
}

/// Runs one statement repeatedly on a copy of an engine. Candidates are named by their positions in
/// ``IndexSearch/candidates``.
package protocol IndexTrial: AnyObject {
  func build(_ candidate: Int) throws(EngineError)
  /// Runs the statement as if only these of the built indexes existed, and undoes its writes.
  /// - Returns: those that it used.
  func run(with candidates: Set<Int>) throws(EngineError) -> Set<Int>
  /// What the current or last run has read so far.
  var readCount: Int { get }
}
