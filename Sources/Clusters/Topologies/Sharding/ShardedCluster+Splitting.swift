import EngineAPI
import Simulation

extension ShardedCluster {
  /// The bandwidth between two shards in bytes per second, set low so that a split is observable.
  private static let bandwidth = 128 << 10
  /// The cut-over, which blocks clients, starts once the remaining log can be sent within this
  /// time.
  private static let pauseMax = 5 * Ticks.millisecond
  private static let retryInterval = 20 * Ticks.millisecond
  private static let pastCountMax = 4
  /// Without clients, a split has three phases left at most.
  private static let finishingRoundCountMax = 8

  private func duration(ofSizeBytes size: Int) -> Tick {
    Int(Double(size) / Double(Self.bandwidth) * Double(Ticks.second))
  }

  private func requireNoSplitInProgress() throws(EngineError) {
    guard let split else { return }
    throw .cluster(
      "n\(split.source + 1) is already moving rows; only one split or merge can run at a time")
  }

  /// Starts moving part of a shard to a new one.
  /// - Parameter key: the split point; nil for the median of the requested keys, or else of the
  ///   stored keys.
  func beginSplit(of source: Int, at key: String?) throws(EngineError) {
    try requireNoSplitInProgress()
    _ = try running(at: source)
    let cut = try cut(of: source, at: key)
    let target = try addShard()
    do throws(EngineError) {
      let image = try image(of: source)
      do throws(DiskError) { try shards[target].folder.restore(image) } catch {
        throw .device(error)
      }
      begin(from: source, to: target, cut, copying: image)
    } catch {
      removeShard(target)
      throw error
    }
  }

  /// Starts merging two shards.
  /// - Parameter source: the shard that gives up all of its rows and is removed.
  func beginMerge(of source: Int, into target: Int) throws(EngineError) {
    try requireNoSplitInProgress()
    guard source != target else { throw .cluster("a merge needs two different shards") }
    // The first shard serves subscribers and statements that use no sharded rows.
    guard source != serving.first else {
      throw .cluster(
        "n\(source + 1) cannot be removed, because it runs the statements that use no "
          + "sharded rows",
        hint: "`\\merge n\(source + 1) n\(target + 1)` merges the shards in the other direction.")
    }
    for node in [source, target] { _ = try running(at: node) }
    begin(from: source, to: target, .all, copying: try image(of: source))
  }

  package func image(of node: Int) throws(EngineError) -> DiskImage {
    try flush(node)
    do throws(DiskError) { return try shards[node].disk.image() } catch { throw .device(error) }
  }

  private func begin(
    from source: Int, to target: Int, _ cut: ShardSplit.Cut, copying image: DiskImage
  ) {
    split = ShardSplit(
      source: source, target: target, cut: cut, start: network.now,
      due: network.now + duration(ofSizeBytes: image.sizeBytes), copiedSizeBytes: image.sizeBytes)
    wakeForSplit()
    changes += 1
  }

  private func wakeForSplit() {
    if let split { network.at(split.due, on: nil) { [unowned self] in continueSplit() } }
  }

  private func cut(of source: Int, at key: String?) throws(EngineError) -> ShardSplit.Cut {
    if map.partitioning == .list { return try listCut(of: source, at: key) }
    let keys = try router.keys(at: source, of: self)
    let points = keys.map { map.point(of: $0) }.sorted()
    if let key {
      let point = map.point(of: ShardKey(key))
      guard map.shard(at: point) == source else {
        throw .cluster(
          "'\(key)' is not on n\(source + 1)", hint: "\\nodes shows the keys of each shard.")
      }
      return .from(point)
    }
    let middle = load.median(of: source) ?? (points.isEmpty ? nil : points[points.count / 2])
    // At least one key must remain below the split point.
    guard let middle, let first = points.first, let last = points.last, first < last else {
      throw .cluster(
        "n\(source + 1) has fewer than two shard keys, so it cannot be split",
        hint: "To spread a hot key, salt it: key#1, key#2, …")
    }
    return .from(middle > first ? middle : points.first { $0 > first } ?? last)
  }

  private func listCut(of source: Int, at key: String?) throws(EngineError) -> ShardSplit.Cut {
    let own = map.shardsByValue.filter { $0.value == source }.keys.sorted()
    if let key {
      guard map.shard(of: ShardKey(key)) == source else {
        throw .cluster(
          "'\(key)' is not on n\(source + 1)", hint: "\\nodes shows the keys of each shard.")
      }
      return .values([key])
    }
    guard own.count > 1 else {
      throw .cluster(
        "n\(source + 1) holds a single listed value, which cannot be split",
        hint: "`\\split n\(source + 1) at VALUE` moves another value to a new shard.")
    }
    return .values(Array(own[(own.count / 2)...]))
  }

  // MARK: - Phases

  /// Advances the split to its next phase once the current one is over.
  func continueSplit() {
    guard var split, network.now >= split.due else { return }
    for node in [split.source, split.target] where network.state(of: node) == .stopped {
      return abortSplit("n\(node + 1) went down")
    }
    guard [split.source, split.target].allSatisfy({ network.state(of: $0) == .running }) else {
      self.split?.due = network.now + Self.retryInterval
      return wakeForSplit()
    }
    let size = split.captured.reduce(0) { $0 + $1.sizeBytes }
    let rest = duration(ofSizeBytes: size)
    do throws(EngineError) {
      if rest > Self.pauseMax {
        try replay(&split)
        (split.phase, split.due) = (.catchingUp, network.now + rest)
      } else if case let clients = openClients(of: split), !clients.isEmpty {
        (split.phase, split.due) = (.waiting(for: clients), network.now + Self.retryInterval)
      } else if isExecuting {
        // The split resumes as soon as the statement finishes.
        return
      } else {
        if let stateRouter {
          try stateRouter.sendBufferedWrites(at: split.source, of: self)
          try flush(split.source)
          guard let current = self.split else { return }
          split = current
        }
        try replay(&split)
        // The pause covers sending the rest of the log and a round trip to announce the new map.
        split.pause = rest + 2 * Ticks.millisecond
        self.split = split
        return try cutOver(split)
      }
    } catch { return abortSplit(error.message) }
    self.split = split
    wakeForSplit()
  }

  private func replay(_ split: inout ShardSplit) throws(EngineError) {
    for step in split.captured {
      // A merge reads its rows from the source at cut-over, so it need not apply the log.
      if split.cut != .all {
        do throws(DiskError) { try step.apply(to: shards[split.target].folder) } catch {
          throw .device(error)
        }
      }
      split.capturedCount += 1
    }
    split.captured = []
  }

  /// The clients whose open work blocks the cut-over, because uncommitted data is not on disk.
  private func openClients(of split: ShardSplit) -> [String] {
    // A merge also needs the target to be free of locks.
    let nodes = split.cut == .all ? [split.source, split.target] : [split.source]
    // A suspended statement may have chosen the shards for its next step.
    var names = Set(
      clients.values.filter { transactional != nil && $0.blocked != nil }.map(\.name))
    for node in nodes {
      names.formUnion(shards[node].running?.waiting ?? [])
      for client in clients.values where hasOpenTransaction(client, at: node) {
        names.insert(client.name)
      }
      names.formUnion(shards[node].prepared.map { "T\($0)" })
      names.formUnion(transactional?.clients(using: node) ?? [])
    }
    return names.sorted()
  }

  private func hasOpenTransaction(_ client: ShardClient, at node: Int) -> Bool {
    if client.queue?.node == node { return true }
    // For a directly connected client, only the shard's session has the transaction state.
    guard client.node == node, let session = shards[node].running?.sessions[client.name] else {
      return false
    }
    return session.restoreStatements == nil
  }

  private func cutOver(_ split: ShardSplit) throws(EngineError) {
    try discardCapturePositions()
    movingTo = split.target
    defer { movingTo = nil }
    if split.cut == .all { try completeMerge(split) } else { try completeSplit(split) }
    movingTo = nil
    try saveState()
    assert(
      [split.source, split.target].allSatisfy { node in
        ((try? router.keys(at: node, of: self)) ?? []).allSatisfy { map.shard(of: $0) == node }
      }, "a row is stored only on the shard that owns its key")
    var past = split
    (past.phase, past.end) = (.done, network.now + split.pause)
    archive(past)
    load = ShardLoad()
    network.note(
      "now owns \(map.summary(for: split.target)); clients waited \(Ticks.text(split.pause))",
      at: split.target)
  }

  /// Completes a split: starts the new shard and reassigns its keys.
  private func completeSplit(_ split: ShardSplit) throws(EngineError) {
    try openEngine(of: split.target)
    shards[split.target].status = .serving
    switch split.cut {
    case .from(let point): map.move(from: point, of: split.source, to: split.target)
    case .values(let values): map.move(values, to: split.target)
    case .all: break
    }
    try saveState()
    self.split = nil
    holdSessions(of: split.source, for: split.target)
    for node in [split.source, split.target] { applyMapOrCrash(node) }
  }

  /// Queries would count moved rows twice, so a shard that cannot delete them stops. It deletes
  /// them when it starts again.
  private func applyMapOrCrash(_ node: Int) {
    do throws(EngineError) {
      try cluster.uninterrupted { () throws(EngineError) in
        try removeMovedRows(from: node)
        try resumeSessions(at: node)
      }
    } catch { cluster.crash(node, because: error) }
  }

  /// Completes a merge by adding the source's rows to the target. They are invisible there until
  /// the map changes.
  private func completeMerge(_ split: ShardSplit) throws(EngineError) {
    try saveState()
    do throws(EngineError) {
      try cluster.strictness.run(in: .exempt) { () throws(EngineError) in
        try router.addRows(of: split.source, to: split.target, of: self)
      }
      // Make the rows durable on the target before the source is removed.
      _ = try running(at: split.target).engine.perform(.checkpoint)
      try flush(split.target)
    } catch {
      abortSplit(error.message)
      // From its second epoch on, a map makes each starting shard look for foreign rows.
      map.move([], to: split.target)
      applyMapOrCrash(split.target)
      throw error
    }
    map.moveAll(of: split.source, to: split.target)
    self.split = nil
    // The source's files must stay until the stored map no longer needs them.
    shards[split.source].status = .removed
    try saveState()
    removeShard(split.source)
  }

  private func archive(_ past: ShardSplit) {
    if pastSplits.count == Self.pastCountMax { pastSplits.removeFirst() }
    pastSplits.append(past)
  }

  func abortSplit(_ reason: String) {
    guard var past = split else { return }
    (past.phase, past.end, past.captured) = (.givenUp(reason), network.now, [])
    split = nil
    archive(past)
    if shards[past.target].status == .staging { removeShard(past.target) }
    network.note("keeps all its rows: \(reason)", at: past.source)
  }

  /// Lets a split or merge run to its end, unless an open transaction or a paused shard blocks it.
  func finishSplit() {
    var roundCount = 0
    while let due = split?.due, roundCount < Self.finishingRoundCountMax {
      drive(until: max(due, network.now))
      continueSplit()
      roundCount += 1
    }
  }

  /// Delays a request that arrives during a cut-over until the cut-over ends.
  func waitForSplit(of node: Int) {
    guard let last = pastSplits.last, last.involves(node), let end = last.end, network.now < end
    else { return }
    drive(until: end)
  }
}
