import EngineAPI

/// A model's description of its nodes, for `\nodes`.
package struct ClusterStatus {
  package struct Node {
    /// The node's role in the real system's terms: `primary`, `standby`, `broker`.
    package var role: String
    /// Whether the role is highlighted as the one that accepts writes.
    package var isLeader: Bool
    /// One cell for each of the ``ClusterStatus/headings``.
    package var cells: [FigureText]
    /// For programs that read the view as JSON: the term, timeline or epoch, the position of the
    /// last write, and the position up to which writes are committed or applied.
    package var position = (term: 0, last: 0, committed: 0)

    package init(role: String, isLeader: Bool = false, cells: [FigureText] = []) {
      (self.role, self.isLeader, self.cells) = (role, isLeader, cells)
    }
  }

  /// The configuration in a few words, for the title: `streaming replication, async`.
  package var configuration: String
  /// The columns after the node's name, state and role.
  package var headings: [FigureTable.Heading]
  /// The status of each node, by node number. Stopped nodes can be omitted.
  package var nodes: [Int: Node]
  /// A one-clause summary of the state's effect on clients.
  package var conclusion: String

  package init(
    configuration: String, headings: [FigureTable.Heading], nodes: [Int: Node], conclusion: String
  ) {
    (self.configuration, self.headings) = (configuration, headings)
    (self.nodes, self.conclusion) = (nodes, conclusion)
  }
}
