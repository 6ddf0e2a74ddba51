import EngineAPI
import Simulation

/// Persists the cluster's metadata on the environment's disk, next to the shards' files.
///
///     cluster   the map, the shards, unapplied commits, and the target of an unfinished move
///     n1.…      the files of the first shard
extension ShardedCluster {
  private static let fileName = "cluster"

  /// A shard's branch of a transaction that was decided as committed but not yet applied there.
  struct UnappliedCommit {
    var node: Int
    var statements: [ShardClient.ReplayableStatement]
    /// The sizes of the shard's files just before it commits; nil until then. The commit and the
    /// update of the `cluster` file are two writes, and the process can be killed between them. If
    /// a file has grown, the commit record was written and the statements must not run again.
    var sizesBeforeCommit: [String: Int]?
  }

  struct PersistedState {
    var map: ShardMap
    /// The numbers of the serving shards.
    var serving: [Int]
    var unappliedCommits: [UnappliedCommit]
    var movingTo: Int?
  }

  /// - Returns: nil if the disk holds an unsharded database.
  func loadState() throws(EngineError) -> PersistedState? {
    let bytes: [UInt8]?
    let hasShards: Bool
    do throws(DiskError) {
      bytes = try environment.disk.bytes(of: Self.fileName)
      hasShards = try environment.disk.names().contains { $0.hasPrefix(Shard.prefix(of: 0)) }
    } catch { throw .device(error) }
    guard bytes != nil || hasShards else { return nil }
    guard let bytes, let json = try? JSON(parsing: bytes),
      let map = json["map"].flatMap({ ShardMap(json: $0) }),
      case .array(let numbers)? = json["shards"], case .array(let owed)? = json["debts"],
      case let serving = numbers.compactMap(\.intValue), !serving.isEmpty,
      serving.allSatisfy((0..<Self.shardSlotCount).contains),
      map.shards.allSatisfy(serving.contains),
      case let unappliedCommits = owed.compactMap(Self.unappliedCommit),
      unappliedCommits.count == owed.count,
      unappliedCommits.allSatisfy({ serving.contains($0.node) })
    else {
      let problem = bytes == nil ? "missing" : "damaged"
      throw EngineError("corruption", .corruption, "the file '\(Self.fileName)' is \(problem)")
    }
    return PersistedState(
      map: map, serving: serving, unappliedCommits: unappliedCommits,
      movingTo: json["moving"]?.intValue)
  }

  package func saveState() throws(EngineError) {
    let unappliedCommits = shards.indices.flatMap { node in
      shards[node].branches.filter { part in
        commitNodes.nodes.contains { commitNodes[$0].outcomes[part.transaction] == .committed }
      }.map { UnappliedCommit(node: node, statements: $0.statements) }
    }
    let json = JSON.object([
      .init("shards", .array(serving.map { .int($0) })), .init("map", map.json),
      .init("debts", .array((pendingCommits + unappliedCommits).map(Self.json))),
      .init("moving", movingTo.map { .int($0) } ?? .null),
    ])
    do throws(DiskError) {
      try environment.disk.replace(Self.fileName, with: Array(json.serialized().utf8))
    } catch { throw .device(error) }
  }

  /// Starts the shards, and completes any commit or move that a crash or a kill interrupted.
  func recover(_ kept: PersistedState) throws(EngineError) {
    for unapplied in kept.unappliedCommits where try !isCommitted(unapplied) {
      pendingCommits.append(UnappliedCommit(node: unapplied.node, statements: unapplied.statements))
    }
    movingTo = kept.movingTo
    // Starting a shard can write to its files, after which their sizes prove nothing.
    if !kept.unappliedCommits.isEmpty { try saveState() }
    for node in serving { try openEngine(of: node) }
    while let unapplied = pendingCommits.first {
      let session = try replayedSession(unapplied.statements, as: "debt", at: unapplied.node)
      pendingCommits.removeFirst()
      try commit(unapplied, in: session)
      shards[unapplied.node].running?.release(session, to: nil)
    }
    for node in serving { try removeMovedRows(from: node) }
    if let target = movingTo, serving.contains(target) {
      try router.didReceiveRows(target, of: self)
      try flush(target)
    }
    movingTo = nil
    try removeAbandonedFiles()
  }

  /// Removes the files of shards that were being filled or removed.
  private func removeAbandonedFiles() throws(EngineError) {
    let prefixes = (0..<Self.shardSlotCount).filter { !serving.contains($0) }.map(Shard.prefix)
    do throws(DiskError) {
      for name in try environment.disk.names() where prefixes.contains(where: name.hasPrefix) {
        try environment.disk.remove(name)
      }
    } catch { throw .device(error) }
  }

  /// Commits a shard's branch of a decided transaction, so that recovery applies it exactly once.
  /// - Throws: a disk error. The commit is then still unapplied, and the shard must not continue.
  func commit(_ unapplied: UnappliedCommit, in session: any Session) throws(EngineError) {
    var unapplied = unapplied
    try flush(unapplied.node)
    unapplied.sizesBeforeCommit = try fileSizes(of: unapplied.node)
    do {
      pendingCommits.append(unapplied)
      defer { pendingCommits.removeLast() }
      try saveState()
      _ = try session.execute(router.statement(for: .committed))
      try flush(unapplied.node)
    }
    // If this fails, the entry stays in the file, and the file sizes show that it has been
    // committed.
    try? saveState()
  }

  private func isCommitted(_ unapplied: UnappliedCommit) throws(EngineError) -> Bool {
    guard let before = unapplied.sizesBeforeCommit else { return false }
    return try fileSizes(of: unapplied.node).contains { $0.value > before[$0.key] ?? 0 }
  }

  private func fileSizes(of node: Int) throws(EngineError) -> [String: Int] {
    var sizes: [String: Int] = [:]
    do throws(DiskError) {
      let disk = shards[node].folder
      for name in try disk.names() { sizes[name] = try disk.open(name, create: false).sizeBytes }
    } catch { throw .device(error) }
    return sizes
  }

  private static func json(of unapplied: UnappliedCommit) -> JSON {
    .array([
      .int(unapplied.node),
      .array(
        unapplied.statements.map { replayable in
          .array([
            replayable.statement.json, .int(replayable.milliseconds),
            .string(String(replayable.seed)),
            .bool(replayable.status == .failed),
          ])
        }),
      unapplied.sizesBeforeCommit.map { sizes in
        .object(sizes.sorted { $0.key < $1.key }.map { .init($0.key, .int($0.value)) })
      } ?? .null,
    ])
  }

  private static func unappliedCommit(_ json: JSON) -> UnappliedCommit? {
    guard case .array(let parts) = json, parts.count == 3, let node = parts[0].intValue,
      case .array(let statements) = parts[1]
    else { return nil }
    var sizes: [String: Int]?
    if case .object(let members) = parts[2] {
      sizes = members.reduce(into: [:]) { $0[$1.name] = $1.value.intValue }
    }
    return UnappliedCommit(
      node: node,
      statements: statements.compactMap { replayable in
        guard case .array(let parts) = replayable, parts.count == 4,
          let statement = ClientStatement(json: parts[0]), let time = parts[1].intValue,
          let seed = parts[2].stringValue.flatMap({ UInt64($0) })
        else { return nil }
        return ShardClient.ReplayableStatement(
          statement: statement, milliseconds: Int64(time), seed: seed,
          status: parts[3] == .bool(true) ? .failed : .done)
      }, sizesBeforeCommit: sizes)
  }
}
