extension RingNode {
  /// Coordinates a get or put: contacts the first N nodes of the key's preference list (§4.3) and
  /// waits for R or W responses (§4.5).
  package mutating func handle(_ request: ClientRequest, _ effects: inout Changes) {
    let key = request.command.key ?? 0
    let preferenceList = preferenceList(of: key)
    assert(NodeSet(preferenceList).count == preferenceList.count, "replicas are distinct (§4.3)")
    var replicas = Array(preferenceList.prefix(options.replicaCount))
    let quorum =
      quorumOverride ?? (request.command.isRead ? options.readCount : options.writeCount)
    if options.contactsOnlyQuorum {
      effects.random.shuffle(&replicas)
      replicas.removeSubrange(min(quorum, replicas.count)...)
    }
    var pending = PendingRequest(
      request: request, key: key, start: effects.now, quorum: quorum,
      awaited: NodeSet(replicas))
    if !request.command.isRead {
      let old = cell(of: key)
      guard
        let cell = Cell.written(
          request.command, over: old, by: id, at: effects.now, options.merging)
      else {
        return effects.reply(
          .refused("this store does not support the command"), to: request.number)
      }
      pending.cell = cell
      // The next version is derived from this node's earlier writes, so it stores them even if it
      // is not a replica.
      if options.merging != .lastWriteWins,
        !preferenceList.prefix(options.replicaCount).contains(id)
      {
        store(cell, under: key, &effects)
      }
    }
    self.pending[request.number] = pending
    pendingNumbers.append(request.number)
    if pendingNumbers.count == 1 {
      effects.setTimer(Self.timeoutTimer, after: options.fallbackDelay)
    }
    for replica in replicas { sendRequest(replica, for: pending, &effects) }
  }

  /// Sends a request to a replica. A local request completes immediately unless storing takes time.
  private mutating func sendRequest(
    _ replica: Int, for pending: PendingRequest, _ effects: inout Changes
  ) {
    let number = pending.request.number
    guard let cell = pending.cell, !pending.request.command.isRead else {
      guard replica != id else {
        return handleGetResponse(number, self.cell(of: pending.key), from: id, &effects)
      }
      return respond(.get(number: number, key: pending.key), to: replica, &effects)
    }
    if replica == id, options.storingTime == .zero {
      store(cell, under: pending.key, &effects)
      return handlePutResponse(number, by: id, &effects)
    }
    let delay = options.storingTime.draw(&effects.random)
    effects.send(
      .put(number: number, key: pending.key, cell, hintedFor: nil), to: replica, after: delay)
  }

  /// A write succeeds after W responses (§4.5).
  mutating func handlePutResponse(_ number: Int, by node: Int, _ effects: inout Changes) {
    guard var request = pending[number] else { return }
    request.awaited.remove(node)
    request.responded.insert(node)
    if !request.hasReplied, request.responded.count >= request.quorum {
      request.hasReplied = true
      effects.reply(.done, to: number)
    }
    pending[number] = request
    removeIfComplete(number)
  }

  /// A read returns the reconciled versions after R responses (§4.5). Later responses still count
  /// for read repair.
  mutating func handleGetResponse(
    _ number: Int, _ cell: Cell?, from node: Int, _ effects: inout Changes
  ) {
    guard var request = pending[number] else { return }
    request.awaited.remove(node)
    request.responded.insert(node)
    request.versions.append((node, cell))
    if let cell { request.cell = request.cell.map { $0.merged(with: cell) } ?? cell }
    if !request.hasReplied, request.responded.count >= request.quorum {
      request.hasReplied = true
      effects.reply(request.cell?.readResult ?? .value(nil), to: number)
    }
    pending[number] = request
    if request.awaited.isEmpty { readRepair(request, &effects) }
    removeIfComplete(number)
  }

  /// Read repair: sends the reconciled version to the replicas that returned a stale one (§5).
  private mutating func readRepair(_ request: PendingRequest, _ effects: inout Changes) {
    guard options.usesReadRepair, let newest = request.cell else { return }
    assert(request.request.command.isRead, "only a read starts read repair (§5)")
    for (node, cell) in request.versions where cell != newest {
      if node == id {
        store(newest, under: request.key, &effects)
      } else {
        effects.trace("repairs k\(request.key) at n\(node + 1)")
        effects.send(.put(number: 0, key: request.key, newest, hintedFor: nil), to: node)
      }
    }
  }

  private mutating func removeIfComplete(_ number: Int) {
    guard let request = pending[number] else { return }
    assert(
      request.hasReplied == (request.responded.count >= request.quorum),
      "a request succeeds exactly when a quorum has responded (§4.5)")
    guard request.hasReplied, request.awaited.isEmpty else { return }
    pending[number] = nil
    pendingNumbers.removeAll { $0 == number }
  }

  // Timeouts.

  /// Contacts fallback nodes for slow requests, and fails requests that have timed out.
  mutating func checkTimeouts(_ effects: inout Changes) {
    for number in pendingNumbers {
      guard let request = pending[number] else { continue }
      let age = effects.now - request.start
      if age >= options.requestTimeout {
        timeOut(request, &effects)
      } else if age >= options.fallbackDelay, options.usesSloppyQuorum,
        request.fallbackCount == 0 || !request.hasReplied
      {
        contactFallbacks(for: request, &effects)
      }
    }
    if !pendingNumbers.isEmpty { effects.setTimer(Self.timeoutTimer, after: options.fallbackDelay) }
  }

  /// Sloppy quorum: replaces each unresponsive replica with the next node of the preference list. A
  /// write carries a hint that names the intended replica (§4.6).
  private mutating func contactFallbacks(for request: PendingRequest, _ effects: inout Changes) {
    let preferenceList = preferenceList(of: request.key)
    let unresponsive = request.awaited.nodes
    let others = preferenceList.dropFirst(options.replicaCount + request.fallbackCount)
      .prefix(unresponsive.count)
    assert(!others.contains(where: request.awaited.contains), "a fallback is not a replica (§4.6)")
    guard !others.isEmpty else { return }
    let number = request.request.number
    pending[number]?.fallbackCount += others.count
    effects.trace(
      "tries fallback nodes for \(unresponsive.map { "n\($0 + 1)" }.joined(separator: " "))")
    for (replica, fallback) in zip(unresponsive, others) {
      guard let cell = request.cell, !request.request.command.isRead else {
        sendRequest(fallback, for: request, &effects)
        continue
      }
      if fallback == id {
        storeHint(for: replica, request.key, cell, &effects)
        handlePutResponse(number, by: id, &effects)
      } else {
        effects.send(
          .put(number: number, key: request.key, cell, hintedFor: replica), to: fallback)
      }
    }
  }

  /// Stops waiting for the remaining replicas. As in Cassandra, the coordinator stores hints for
  /// those that missed a write.
  private mutating func timeOut(_ request: PendingRequest, _ effects: inout Changes) {
    let number = request.request.number
    if !request.hasReplied {
      effects.reply(
        .unreachable(answered: request.responded.count, needed: request.quorum), to: number)
    }
    if let cell = request.cell {
      if request.request.command.isRead {
        readRepair(request, &effects)
      } else if request.fallbackCount == 0 {
        for replica in request.awaited.nodes where replica != id {
          storeHint(for: replica, request.key, cell, &effects)
        }
      }
    }
    pending[number] = nil
    pendingNumbers.removeAll { $0 == number }
  }
}
