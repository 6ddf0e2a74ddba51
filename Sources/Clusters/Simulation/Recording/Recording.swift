import EngineAPI

/// The node states, messages, faults and client operations of one simulated run, from which
/// ``frames(limit:)`` draws a playback.
package struct Recording: Equatable, Sendable {
  /// A node's state at one point in time.
  package struct NodeState: Equatable, Sendable {
    package var status: FigureCluster.State
    /// The nodes that this node's messages cannot reach.
    package var unreachable: [Int]
    /// The node's protocol state, such as `leader, term 2`.
    package var text: FigureText

    package init(_ status: FigureCluster.State, unreachable: [Int], text: FigureText) {
      (self.status, self.unreachable, self.text) = (status, unreachable, text)
    }
  }

  /// A client's request and its response.
  package struct Operation: Equatable, Sendable {
    /// The client's name.
    package var client: String
    /// The request text, such as `write k1=5`.
    package var request: String
    package var start: Tick
    /// The time of the response; nil if there was none.
    package var end: Tick?
    package var response: String
    package var hasSucceeded: Bool

    package init(
      client: String, request: String, start: Tick, end: Tick? = nil, response: String = "",
      hasSucceeded: Bool = false
    ) {
      (self.client, self.request, self.start, self.end) = (client, request, start, end)
      (self.response, self.hasSucceeded) = (response, hasSucceeded)
    }
  }

  struct Change: Equatable, Sendable {
    var time: Tick
    var node: Int
    var state: NodeState
  }

  /// A run can last an hour. Messages beyond this number are not kept; faults always are.
  private static let lineCountMax = 50_000

  /// The configuration that ran. Each frame shows it.
  let title: String
  /// The state changes in time order. Each node's first entry is its initial state.
  private(set) var changes: [Change] = []
  private(set) var lines: [Trace.Line] = []
  /// The faults and remarks among the lines.
  private(set) var actions: [Trace.Line] = []
  private var latest: [Int: NodeState] = [:]
  package var operations: [Operation] = []

  package init(_ title: String) { self.title = title }

  var nodeCount: Int { latest.count }

  /// Records a node's state, if it has changed.
  package mutating func record(_ state: NodeState, of node: Int, at time: Tick) {
    guard latest.updateValue(state, forKey: node) != state else { return }
    changes.append(Change(time: time, node: node, state: state))
  }

  /// Records messages, faults and remarks.
  package mutating func record(_ new: [Trace.Line]) {
    actions += new.filter { if case .remark = $0.kind { true } else { $0.kind == .fault } }
    lines += lines.count < Self.lineCountMax ? new : new.filter { $0.kind == .fault }
  }
}
