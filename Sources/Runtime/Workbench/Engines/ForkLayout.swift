import Topologies

/// The forks and the cluster of one family, each named by its host's lineage.
///
/// Invariants:
/// 1. Each of ``changes`` starts where the one before it ended, and the applied ones come first.
/// 2. A change is applied exactly if its step is in the journal of the host that it left.
struct ForkLayout {
  /// The fork that `\topology` created. There is at most one.
  struct Cluster {
    var lineage: Int
    var topology: Topology
    /// Whether the cluster started from the main fork, in which case a data folder saves it.
    var isFromMain: Bool

    /// A cluster is listed among the forks, under a name that no fork can have.
    var name: String { "@" + topology.name }
  }

  /// The part of a layout that `\topology` changes.
  struct Selection {
    var current = 0
    var cluster: Cluster?
    /// The fork that the cluster started from, and to which the family returns when it leaves.
    var origin = 0
  }

  struct TopologyChange {
    var step: UInt64
    var before: Selection
    var after: Selection
    var isApplied = true
  }

  /// The main fork comes first.
  var forks: [(name: String, lineage: Int)] = []
  var changes: [TopologyChange] = []
  var selection = Selection() {
    didSet {
      guard selection.cluster?.lineage != oldValue.cluster?.lineage else { return }
      forks.removeAll { $0.lineage == oldValue.cluster?.lineage }
      if let cluster = selection.cluster { forks.append((cluster.name, cluster.lineage)) }
    }
  }

  func name(of lineage: Int) -> String? { forks.first { $0.lineage == lineage }?.name }

  /// The standalone data that a cluster was started from.
  var source: Int? { name(of: selection.origin) == nil ? forks.first?.lineage : selection.origin }

  /// Where the applied changes have led.
  var changedSelection: Selection? {
    changes.last(where: \.isApplied)?.after ?? changes.first?.before
  }

  /// The hosts that the family has run on, or will after a redo.
  var changedLineages: [Int] {
    Set(changes.flatMap { [$0.before.current, $0.after.current] }).sorted()
  }

  /// The hosts whose steps make up the family's timeline.
  var timeline: [Int] {
    guard !forks.isEmpty else { return [] }
    return changedSelection?.current == selection.current ? changedLineages : [selection.current]
  }

  /// The hosts that run, or that an undo or a redo can bring back.
  var usedLineages: Set<Int> {
    let clusters = changes.flatMap { [$0.before.cluster, $0.after.cluster] }
    return Set(forks.map(\.lineage) + clusters.compactMap { $0?.lineage })
  }

  /// A layout with only the current data and, for a cluster, the data that it started from.
  /// - Parameter topology: nil unless the current data is a cluster or a fork of one.
  func reduced(replicatedOn topology: Topology?) -> ForkLayout {
    var reduced = ForkLayout()
    guard let source else { return reduced }
    reduced.forks = [(Workbench.mainFork, topology == nil ? selection.current : source)]
    reduced.selection = Selection(
      current: selection.current,
      cluster: topology.map { Cluster(lineage: selection.current, topology: $0, isFromMain: true) })
    return reduced
  }
}
