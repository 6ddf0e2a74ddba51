import EngineAPI
import Simulation

/// Persists the cluster's metadata on the environment's disk, next to the shards' files.
///
///     cluster   the map, the shards, unapplied commits, and the target of an unfinished move
///     n1.…      the files of the first shard
extension ShardedEngine {
  private static let fileName = "cluster"

  /// A shard's branch of a transaction that was decided as committed but not yet applied there.
  struct Debt {
    var node: Int
    var deeds: [ShardClient.ReplayableStatement]
    /// The sizes of the shard's files just before it commits; nil until then. The commit and the
    /// update of the `cluster` file are two writes, and the process can be killed between them. If
    /// a file has grown, the commit record was written and the statements must not run again.
    var sizesBeforeCommit: [String: Int]?
  }

  struct KeptState {
    var map: ShardMap
    /// The numbers of the serving shards.
    var serving: [Int]
    var debts: [Debt]
    var movingTo: Int?
  }

  /// - Returns: nil if the disk holds an unsharded database.
  func keptState() throws(EngineError) -> KeptState? {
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
      serving.allSatisfy((0..<Self.placeCount).contains),
      map.shards.allSatisfy(serving.contains),
      case let debts = owed.compactMap(Self.debt), debts.count == owed.count,
      debts.allSatisfy({ serving.contains($0.node) })
    else {
      let problem = bytes == nil ? "missing" : "damaged"
      throw EngineError("corruption", .corruption, "the file '\(Self.fileName)' is \(problem)")
    }
    return KeptState(map: map, serving: serving, debts: debts, movingTo: json["moving"]?.intValue)
  }

  package func keepState() throws(EngineError) {
    let debts = shards.indices.flatMap { node in
      shards[node].parts.filter { part in
        world.members.contains { $0.node.outcomes[part.transaction] == .committed }
      }.map { Debt(node: node, deeds: $0.deeds) }
    }
    let json = JSON.object([
      .init("shards", .array(serving.map { .int($0) })), .init("map", map.json),
      .init("debts", .array((pendingDebts + debts).map(Self.json))),
      .init("moving", movingTo.map { .int($0) } ?? .null),
    ])
    do throws(DiskError) {
      try environment.disk.replace(Self.fileName, with: Array(json.serialized().utf8))
    } catch { throw .device(error) }
  }

  /// Starts the shards, and completes any commit or move that a crash or a kill interrupted.
  func recover(_ kept: KeptState) throws(EngineError) {
    for debt in kept.debts where try !isCommitted(debt) {
      pendingDebts.append(Debt(node: debt.node, deeds: debt.deeds))
    }
    movingTo = kept.movingTo
    // Starting a shard can write to its files, after which their sizes prove nothing.
    if !kept.debts.isEmpty { try keepState() }
    for node in serving { try start(node) }
    while let debt = pendingDebts.first {
      let session = try repeated(debt.deeds, as: "debt", at: debt.node)
      pendingDebts.removeFirst()
      try commit(debt, in: session)
      shards[debt.node].running?.giveBack(session, to: nil)
    }
    for node in serving { try removeWhatHasMoved(from: node) }
    if let target = movingTo, serving.contains(target) {
      try router.welcome(target, of: self)
      try settle(target)
    }
    movingTo = nil
    try removeAbandonedFiles()
  }

  /// Removes the files of shards that were being filled or removed.
  private func removeAbandonedFiles() throws(EngineError) {
    let prefixes = (0..<Self.placeCount).filter { !serving.contains($0) }.map(Shard.prefix)
    do throws(DiskError) {
      for name in try environment.disk.names() where prefixes.contains(where: name.hasPrefix) {
        try environment.disk.remove(name)
      }
    } catch { throw .device(error) }
  }

  /// Commits a shard's branch of a decided transaction, so that recovery applies it exactly once.
  /// - Throws: a disk error. The commit is then still unapplied, and the shard must not continue.
  func commit(_ debt: Debt, in session: any Session) throws(EngineError) {
    var debt = debt
    try settle(debt.node)
    debt.sizesBeforeCommit = try fileSizes(of: debt.node)
    do {
      pendingDebts.append(debt)
      defer { pendingDebts.removeLast() }
      try keepState()
      _ = try session.execute(router.words(for: .committed))
      try settle(debt.node)
    }
    // If this fails, the entry stays in the file, and the file sizes show that it has been
    // committed.
    try? keepState()
  }

  private func isCommitted(_ debt: Debt) throws(EngineError) -> Bool {
    guard let before = debt.sizesBeforeCommit else { return false }
    return try fileSizes(of: debt.node).contains { $0.value > before[$0.key] ?? 0 }
  }

  private func fileSizes(of node: Int) throws(EngineError) -> [String: Int] {
    var sizes: [String: Int] = [:]
    do throws(DiskError) {
      let disk = shards[node].folder
      for name in try disk.names() { sizes[name] = try disk.open(name, create: false).sizeBytes }
    } catch { throw .device(error) }
    return sizes
  }

  private static func json(of debt: Debt) -> JSON {
    .array([
      .int(debt.node),
      .array(
        debt.deeds.map { replayable in
          .array([
            replayable.statement.json, .int(replayable.milliseconds),
            .string(String(replayable.seed)),
            .bool(replayable.end == .failed),
          ])
        }),
      debt.sizesBeforeCommit.map { sizes in
        .object(sizes.sorted { $0.key < $1.key }.map { .init($0.key, .int($0.value)) })
      } ?? .null,
    ])
  }

  private static func debt(_ json: JSON) -> Debt? {
    guard case .array(let parts) = json, parts.count == 3, let node = parts[0].intValue,
      case .array(let deeds) = parts[1]
    else { return nil }
    var sizes: [String: Int]?
    if case .object(let members) = parts[2] {
      sizes = members.reduce(into: [:]) { $0[$1.name] = $1.value.intValue }
    }
    return Debt(
      node: node,
      deeds: deeds.compactMap { replayable in
        guard case .array(let parts) = replayable, parts.count == 4,
          let statement = ClientStatement(json: parts[0]), let time = parts[1].intValue,
          let seed = parts[2].stringValue.flatMap({ UInt64($0) })
        else { return nil }
        return ShardClient.ReplayableStatement(
          statement: statement, milliseconds: Int64(time), seed: seed,
          end: parts[3] == .bool(true) ? .failed : .done)
      }, sizesBeforeCommit: sizes)
  }
}
