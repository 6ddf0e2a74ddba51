import EngineAPI
import Simulation

/// A command that controls a cluster: a fault, a change of its members, or a move of its time.
///
/// A node is a name such as `n2`, a role or a region, which the cluster resolves when it runs the
/// command.
package enum ClusterCommand: Equatable, Sendable {
  /// A duration or a size. It keeps its spelling, so that the timeline shows `60s` as typed.
  package struct Amount: Equatable, Sendable {
    package let value: Int
    package let text: String

    /// - Parameter text: by default, the value as a duration.
    package init(_ value: Int, spelled text: String? = nil) {
      self.value = value
      self.text = text ?? Ticks.exactText(value)
    }
  }

  /// What `\disk` does to a node's disk.
  package enum DiskFault: Equatable, Sendable {
    case full, wipe, ok
    case size(Amount)
    case slow(Amount)
  }

  case inject(NamedFault)
  /// A partition in which `clients` is one of the endpoints.
  case partitionClients(NamedFault)
  case stop(String, StopMode)
  case stopDuringCommit(String, CommitTrap.Phase)
  case disk(String, DiskFault)
  case loseMessage(from: String, to: String)
  case align([String])
  case join
  case leave(String)
  /// Splits a node's shard, or a table's range.
  case split(String, at: String?)
  case lead(table: String, at: String?, on: String)
  case merge(String, into: String)
  case step(count: Int?)
  case advance(Amount)
  case settle(limit: Amount?)

  // Only the workbench sends the remaining commands.

  /// Advances time for the time controls. A preview counts as no change, so undone steps can still
  /// be redone. With `holdsClocks`, timers and messages run while the nodes' clocks stand still.
  case run(Tick, stopsAtEvent: Bool = false, isPreview: Bool = false, holdsClocks: Bool = false)
  /// Puts the nodes' clocks this far ahead of the workbench's. No event runs.
  case setClocks(ahead: Tick)
  case unplug(String)
  case failOver(from: String)
  /// Sets the nodes' addresses, and starts or stops the clock. It changes no data, and it is a
  /// command so that the undo journal replays it.
  case serve(ServedCluster.TimeMode, [NodeAddress])

  /// A fault on known nodes.
  package static func fault(_ fault: Fault) -> ClusterCommand { .inject(NamedFault(fault)) }

  /// The session that runs cluster commands. They are journaled like any other statement, so they
  /// can be undone.
  package static let sessionName = ClientIdentity.control.name

  /// The longest time that one command simulates.
  package static let advanceMax = 3600 * Ticks.second

  /// How long `\settle` waits by default.
  static let settleLimit = 300 * Ticks.second

  /// Every command of the prompt, with its syntax.
  package static let all: [(name: String, syntax: String, summary: String)] =
    Fault.commands.filter { $0.name != "stop" && $0.name != "lose" } + [
      (
        "lose", "(SHARE% | NODE ['>'] NODE)",
        "lose a percentage of packets, or one Raft message in flight"
      ),
      (
        "stop", "NODE [clean | kill | power | when (prepared | decided)]",
        "crash a node, or shut it down"
      ),
      ("disk", "NODE (full | size SIZE | slow DELAY | wipe | ok)", "make a node's disk fail"),
      ("settle", "[DURATION]", "advance time until the cluster accepts writes and has caught up"),
      ("align", "[NODE …]", "make Raft election timers expire: all together, or those named now"),
      ("join", "", "add a node and copy data to it"),
      ("leave", "NODE", "remove a node from the cluster permanently"),
      (
        "split", "NODE [at KEY] | TABLE at KEY",
        "split a shard or a range in two, without downtime"
      ),
      ("lead", "TABLE [at KEY] on NODE", "move the leader of a range, and keep it there"),
      ("merge", "NODE NODE", "merge two shards into one, without downtime"),
      ("step", "[COUNT]", "run and show the next COUNT cluster events (default 1)"),
      ("advance", "DURATION", "advance cluster time and show what happened"),
    ]

  /// Whether the command causes a failure of a node, a link or a clock.
  package var isFailure: Bool {
    switch self {
    case .inject(let fault): !fault.pattern.isRepair
    case .partitionClients, .stop, .stopDuringCommit, .loseMessage, .align: true
    default: false
    }
  }
}
