import EngineAPI
import Simulation

/// Where the replicas of a table differ: `\view replicas`. Stopped nodes cannot be compared.
struct DivergenceViewModel: ViewModel {
  private static let listedCountMax = 10

  struct Version: Equatable, Sendable {
    var node: String
    /// Nil while the node is stopped.
    var value: String?
    /// Cells that other replicas have, and this one lacks or has in an older version.
    var missingCellCount: Int
    var hintCount: Int
  }

  struct Partition: Equatable, Sendable {
    var key: String
    var token: Int64
    var versions: [Version]

    var stale: [String] { versions.filter { $0.missingCellCount > 0 }.map(\.node) }
    var current: [String] {
      versions.filter { $0.value != nil && $0.missingCellCount == 0 }.map(\.node)
    }
  }

  var family: String
  var subject: String
  var arguments: [String]
  var hasKey: Bool
  var partitionCount = 0
  var differingCount = 0
  /// The selected partition, or the first ones that differ.
  var partitions: [Partition] = []
  var stoppedNodes: [String]
  /// The key that the claim is about, and a read of it that tests the claim.
  var exampleKey: String?
  var exampleRead: ReadForecast?
  var isRepairedByRead = false

  init(_ view: RingSubject) throws(EngineError) {
    let cluster = view.cluster
    guard let table = view.table else {
      throw EngineError("view", .reference, "there are no tables yet", hint: "Create one first.")
    }
    (family, subject, arguments) = (cluster.family.name, view.title, view.arguments)
    hasKey = view.partition != nil
    stoppedNodes = cluster.present.filter { $0.process == nil }.map(\.name)
    var (listed, example) = (view.partition.map { [$0] } ?? [], view.partition)
    if !hasKey { (listed, example) = try compare(table, in: cluster) }
    for partition in listed { partitions.append(try Self.describe(partition, of: table, view)) }
    if hasKey { (partitionCount, differingCount) = (1, partitions[0].stale.isEmpty ? 0 : 1) }
    if let example = listed.first ?? example { chooseRead(of: example, in: table, view) }
  }

  /// Compares digests, one token range at a time.
  /// - Returns: the first partitions that differ, and the first of all partitions.
  private mutating func compare(_ table: RingTable, in cluster: RingCluster) throws(EngineError)
    -> ([PartitionData], PartitionData?)
  {
    var (listed, first) = ([PartitionData](), PartitionData?.none)
    for range in cluster.placement.ring.ranges {
      let replicas = cluster.placement.replicas(of: range.upperBound, table.strategy)
        .compactMap { cluster.members[$0].replica }
      var seen: [[UInt8]: (token: Int64, digest: UInt64, equalCount: Int)] = [:]
      for replica in replicas {
        try replica.forEachPartition(of: table.id, in: [range]) { partition in
          if first == nil { first = partition }
          let digest = partition.digest
          let known = seen[partition.key] ?? (partition.token, digest, 0)
          seen[partition.key] =
            (known.token, known.digest, known.equalCount + (known.digest == digest ? 1 : 0))
        }
      }
      let differing = seen.filter { $0.value.equalCount < replicas.count }
      partitionCount += seen.count
      differingCount += differing.count
      guard listed.count < Self.listedCountMax else { continue }
      listed += differing.map { PartitionData(table: table.id, token: $0.value.token, key: $0.key) }
        .sorted { $0.precedes($1) }.prefix(Self.listedCountMax - listed.count)
    }
    return (listed, first)
  }

  private static func describe(_ partition: PartitionData, of table: RingTable, _ view: RingSubject)
    throws(EngineError) -> Partition
  {
    let cluster = view.cluster
    let nodes = cluster.placement.replicas(of: partition.token, table.strategy)
    let stored = try nodes.map { (node) throws(EngineError) in
      try cluster.version(of: partition, on: node)
    }
    let merged = stored.compactMap(\.self).filter { !$0.cells.isEmpty }
      .reduce([PartitionData]()) { cluster.merge($0, [$1]) }
    let hints = try cluster.hints(about: partition)
    let versions = zip(nodes, stored).map { node, own in
      let missing = own.flatMap { RingCluster.cells(of: merged, missingFrom: [$0]).first }
      return Version(
        node: cluster.members[node].name,
        value: own.map {
          $0.cells.isEmpty ? "no data" : view.inspection.valueText(of: $0, in: cluster)
        },
        missingCellCount: missing?.cells.count ?? 0, hintCount: hints.count { $0.target == node })
    }
    return Partition(key: view.keyText(of: partition), token: partition.token, versions: versions)
  }

  private mutating func chooseRead(
    of partition: PartitionData, in table: RingTable, _ view: RingSubject
  ) {
    let cluster = view.cluster
    func reads(through node: Int) -> [ReadForecast] {
      view.forecasts(of: partition, through: node).filter {
        $0.isTestable && $0.outcome == .success
      }
    }
    exampleKey = view.keyText(of: partition)
    exampleRead = reads(through: view.coordinator).last
    guard differingCount > 0, let first = partitions.first else { return }
    let isFullRead = exampleRead?.requiredCount == first.versions.count && stoppedNodes.isEmpty
    let reachesAll = cluster.placement.replicas(of: partition.token, table.strategy).allSatisfy {
      cluster.canReach($0, from: view.coordinator)
        && cluster.gossip.liveNodes[view.coordinator].contains($0)
    }
    isRepairedByRead =
      isFullRead && reachesAll && cluster.settings.repairsOnRead && table.repairsOnRead
    guard !isRepairedByRead else { return }
    exampleRead =
      cluster.present.lazy.filter { first.stale.contains($0.name) }
      .compactMap { reads(through: $0.id).first { $0.requiredCount == 1 } }.first
  }

  var claim: Claim? {
    guard let read = exampleRead, let key = exampleKey else { return nil }
    guard differingCount > 0, let first = partitions.first else {
      guard read.requiredCount > 1 else { return nil }
      return Claim(
        "reading key \(key) at consistency level \(read.level) would find no stale replicas",
        shownBy: read.steps + [read.check("operations.0.stale.count", is: "0")])
    }
    guard isRepairedByRead else {
      return Claim(
        "reading key \(key) at consistency level \(read.level) through \(read.coordinator) "
          + "would return that node's stale version",
        shownBy: read.steps + [
          read.check("operations.0.counted.count", is: "1"),
          read.check("operations.0.counted.0", is: read.coordinator), viewStep(differingCount),
        ])
    }
    return Claim(
      "reading key \(key) at consistency level \(read.level) would repair "
        + first.stale.inProse,
      shownBy: [viewStep(differingCount)] + read.steps + [viewStep(differingCount - 1)])
  }

  private func viewStep(_ count: Int) -> Experiment.Step {
    .inspect("differingCount", of: "\(family).replicas", arguments, due: count)
  }

  func figure() -> Figure {
    var parts = [hasKey ? versionTable : partitionTable]
    if !hasKey, !stoppedNodes.isEmpty {
      parts.append(.text("Stopped, and so not compared: \(stoppedNodes.inProse)."))
    }
    let fact =
      hasKey
      ? (differingCount == 0 ? "no differences" : "versions differ")
      : "\(differingCount) of \(counted(partitionCount, "partition")) "
        + (differingCount == 1 ? "differs" : "differ")
    return .panel(
      Figure.Panel(
        title: "replicas", subject: subject, facts: [fact], body: .stack(parts), claim: claim,
        keys: [.init("k", "key", "\\view replicas ", isDraft: true), .wait],
        participants: partitions.flatMap(\.versions).map(\.node)))
  }

  private var versionTable: Figure {
    let rows = partitions.flatMap(\.versions).map { version -> FigureTable.Row in
      let hints = "\(version.hintCount)"
      guard let value = version.value else {
        return .init([version.node, "stopped", hints, "unknown"], role: .bad)
      }
      let isStale = version.missingCellCount > 0
      return .init(
        [version.node, isStale ? "stale" : "current", hints, value],
        role: isStale ? .warning : .good)
    }
    return .table(
      FigureTable(
        [.init("replica"), .init("status"), .init("hints", alignsRight: true), .init("version")],
        rows: rows))
  }

  private var partitionTable: Figure {
    guard differingCount > 0 else { return .text("The replicas hold the same data.") }
    let rows = partitions.map { partition in
      FigureTable.Row(
        [
          partition.key, partition.stale.joined(separator: " "),
          partition.current.isEmpty ? "none" : partition.current.joined(separator: " "),
          "\(partition.versions.reduce(0) { $0 + $1.hintCount })",
        ], role: .warning)
    }
    return .table(
      FigureTable(
        [.init("key"), .init("stale"), .init("current"), .init("hints", alignsRight: true)],
        rows: rows, omittedCount: differingCount - rows.count, omittedWhat: "more partitions"))
  }
}
