import EngineAPI

/// A family's support for `\topology FAMILY quorum`.
package struct LeaderlessSupport: Sendable {
  /// Analyzes a statement, given the ``Session/preamble`` of the session that runs it.
  /// - Throws: `unsupported` for a statement that needs a leader.
  package typealias Analyzer =
    @Sendable (ClientStatement, _ preamble: [String], Topology) throws(EngineError)
    -> LeaderlessStatement

  /// R and W when the topology sets neither; nil for a majority.
  let defaultCount: Int?
  let analyze: Analyzer

  package init(defaultCount: Int? = nil, analyze: @escaping Analyzer) {
    (self.defaultCount, self.analyze) = (defaultCount, analyze)
  }
}

/// A statement with what it requires of a leaderless cluster.
package struct LeaderlessStatement: Sendable {
  let statement: ClientStatement
  /// Nil for the topology's R or W.
  package var consistency: ConsistencyLevel?
  /// For a lightweight transaction: the write that replicas apply once Paxos has chosen it.
  package var decided: ClientStatement?
  /// A read must first complete any unfinished Paxos round.
  package var isSerialRead = false
  /// The result lists the messages between the nodes.
  package var isTraced = false
  /// It may store random values, so each replica reseeds its engine before running it.
  package var isRandom = true
  /// Added to the result of a successful write.
  package var notices: [String] = []

  package init(_ statement: ClientStatement) { self.statement = statement }
}
