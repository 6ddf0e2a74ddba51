import DocumentEngine
import EngineAPI
import Simulation
import Topologies

extension DocumentCluster {
  var status: ClusterStatus {
    var nodes: [Int: ClusterStatus.Node] = [:]
    for (id, member) in members {
      let (last, committed) = (member.store.last, member.store.commitPoint)
      var cells = ["\(member.term)", last.text, lag(of: member)]
      if isSharded { cells.insert(member.configuration.name, at: 0) }
      var node = ClusterStatus.Node(
        role: member.state.name.lowercased(), isLeader: member.isPrimary,
        cells: cells.map { FigureText($0) })
      node.position = (
        member.term, Int(clamping: last.timestamp.word), Int(clamping: committed.timestamp.word)
      )
      nodes[id] = node
    }
    var headings: [FigureTable.Heading] = [
      .init("term", alignsRight: true),
      .init("last optime", meaning: "the timestamp and the term of its newest oplog entry"),
      .init("behind", meaning: "the operations of the primary that it lacks"),
    ]
    if isSharded { headings.insert(.init("shard"), at: 0) }
    let kind = isSharded ? counted(shards.count, "shard") : "replica set rs0"
    return ClusterStatus(
      configuration: "\(kind), \(concernText)", headings: headings, nodes: nodes,
      conclusion: conclusion)
  }

  private var concernText: String { settings.defaultConcernText(of: nodes(of: 0).count) }

  private func lag(of member: ReplicaMember) -> String {
    guard let primary = primary(of: member.configuration.shard), primary !== member else {
      return ""
    }
    let last = member.store.last
    if primary.store.contains(last) { return "\(primary.store.operationCount(after: last))" }
    return member.store.hasData ? "diverged" : "all"
  }

  private var conclusion: String {
    let problems = shards.compactMap(problem)
    guard problems.isEmpty else { return problems.joined(separator: "; ") }
    guard !isSharded, let primary = primary(of: 0) else { return "every shard has a primary" }
    let running = primary.configuration.voters.count { canCommunicate(primary.id, $0) }
    let spare = running - primary.configuration.majority
    let tolerance = spare == 0 ? "no more failures" : "the failure of \(counted(spare, "member"))"
    return "n\(primary.id + 1) is the primary, and the set tolerates \(tolerance)"
  }

  /// Why a replica set cannot commit writes; nil if it can.
  private func problem(of shard: Int) -> String? {
    let (name, all) = (ReplicaSetConfiguration.name(ofShard: shard), members(of: shard))
    if let stale = all.first(where: { $0.isPrimary && cluster.isRunning($0.id) && !hasMajority($0) }
    ) {
      return "n\(stale.id + 1) cannot reach a majority of \(name), and will step down"
    }
    guard !all.contains(where: { $0.isPrimary && hasMajority($0) }) else { return nil }
    guard all.contains(where: hasMajority) else {
      return "\(name) cannot elect a primary without a majority of its members"
    }
    let seconds = (settings.electionTimeout * 6 / 5 + Ticks.second - 1) / Ticks.second
    return "\(name) has no running primary; run \\advance \(seconds)s to let it elect one"
  }

  // MARK: - Views

  var topics: [Topic] {
    var topics = [
      Topic(
        "doc.replication", "each member's term, optime and commit point, and the newest writes",
        pane: 2),
      Topic("doc.rollback", "the writes that members have rolled back"),
    ]
    if isSharded {
      topics.append(Topic("doc.shards", "the chunks of each sharded collection", pane: 3))
    }
    return topics
  }

  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    guard arguments.isEmpty else { throw .cluster("the view \(topic) takes no arguments") }
    switch topic {
    case "doc.rollback":
      var rows: [OplogRow] = []
      for node in cluster.present {
        rows += try RollbackFile.operations(on: node).map { OplogRow($0, nodes: [node.id]) }
      }
      return RollbackViewModel(
        operationCount: rows.count, operations: Array(rows.suffix(RollbackViewModel.shownCountMax)))
    case "doc.shards": return ChunksViewModel(rows: catalog.layouts.flatMap(chunkRows))
    default:
      let rows = cluster.present.map { node -> OplogReplicationViewModel.Member in
        let set = ReplicaSetConfiguration.name(ofShard: shardOfNode[node.id] ?? 0)
        guard let member = members[node.id] else {
          return .init(name: node.name, set: set, state: "DOWN")
        }
        return .init(
          name: node.name, set: set, state: member.state.name, term: "\(member.term)",
          last: member.store.last.text, commitPoint: member.store.commitPoint.text)
      }
      return OplogReplicationViewModel(
        concern: concernText, members: rows, operations: shards.flatMap(newestOperations),
        words: shards.lazy.compactMap(commitProblem).first ?? conclusion)
    }
  }

  private func commitProblem(of shard: Int) -> String? {
    for member in members(of: shard) where member.isPrimary && member.store.commitPoint != .zero {
      let count = member.store.operationCount(after: member.store.commitPoint)
      guard count > 0 else { continue }
      return "\(counted(count, "operation")) on n\(member.id + 1) could still be rolled back"
    }
    return nil
  }

  private func newestOperations(of shard: Int) -> [OplogRow] {
    guard let source = freshestMember(of: shard) else { return [] }
    return source.store.newestOperations(max(2, 6 / shards.count)).map { entry in
      let (time, term) = (entry["ts"]?.asTimestamp ?? BSONTimestamp(0), entry["t"]?.integer)
      let holders = members(of: shard).filter { $0.store.hasOperation(at: time, term: term) }
      return OplogRow(entry, nodes: holders.map(\.id))
    }
  }

  private func chunkRows(_ layout: ShardLayout) -> [ChunksViewModel.Row] {
    func text(_ bound: BSONValue) -> String {
      bound == .minKey ? "MinKey" : bound == .maxKey ? "MaxKey" : ExtendedJSONWriter.text(of: bound)
    }
    func text(_ point: [BSONValue]) -> String {
      point.count == 1 ? text(point[0]) : "{\(point.map { text($0) }.joined(separator: ", "))}"
    }
    let fields = layout.key.fields.map { $0 + ($0 == layout.key.hashedField ? " (hashed)" : "") }
    return layout.shards.map { shard in
      let ranges = layout.chunks.enumerated().filter { $1.shard == shard }.map { index, chunk in
        "[\(text(chunk.lowerBound)), \(text(layout.upperBound(ofChunk: index))))"
      }
      return ChunksViewModel.Row(
        collection: layout.namespace.text, key: fields.joined(separator: ", "),
        shard: ReplicaSetConfiguration.name(ofShard: shard), ranges: ranges.joined(separator: " "),
        documentCount: freshestMember(of: shard)?.store.collection(layout.namespace)?.storedCount)
    }
  }
}
