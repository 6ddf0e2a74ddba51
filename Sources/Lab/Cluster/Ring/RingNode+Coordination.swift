import Core

extension RingNode {
  mutating func take(_ request: Request, _ effects: inout Changes) {
    let key = request.command.key ?? 0
    let preferences = ring.preferences(at: HashRing.position(ofKey: key))
    var replicas = Array(preferences.prefix(options.replicaCount))
    let neededCount =
      demandedCount ?? (request.command.isRead ? options.readCount : options.writeCount)
    if options.asksOnlyNeeded {
      effects.random.shuffle(&replicas)
      replicas.removeSubrange(min(neededCount, replicas.count)...)
    }
    var pending = Pending(
      request: request, key: key, start: effects.now, neededCount: neededCount,
      asked: NodeSet(replicas))
    if !request.command.isRead {
      let old = cell(of: key)
      guard
        let cell = Cell.written(
          request.command, over: old, by: id, at: effects.now, options.merging)
      else { return effects.reply(.refused("this store has no such command"), to: request.number) }
      pending.cell = cell
      // What other writes are told apart from is what this node has written before, so it has to
      // know that, replica or not.
      if options.merging != .lastWriteWins,
        !preferences.prefix(options.replicaCount).contains(id)
      {
        keep(cell, under: key, &effects)
      }
    }
    self.pending[request.number] = pending
    pendingNumbers.append(request.number)
    if pendingNumbers.count == 1 {
      effects.setTimer(Self.sweepTimer, after: options.standInDelay)
    }
    for replica in replicas { ask(replica, for: pending, &effects) }
  }

  /// Asks a replica, which may be this node: then its answer is there at once, unless storing takes
  /// time.
  private mutating func ask(_ replica: Int, for pending: Pending, _ effects: inout Changes) {
    let number = pending.request.number
    guard let cell = pending.cell, !pending.request.command.isRead else {
      guard replica != id else {
        return noteFetched(number, self.cell(of: pending.key), from: id, &effects)
      }
      return answer(.fetch(number: number, key: pending.key), to: replica, &effects)
    }
    if replica == id, options.storingTime == .zero {
      keep(cell, under: pending.key, &effects)
      return noteStored(number, by: id, &effects)
    }
    let delay = options.storingTime.draw(&effects.random)
    effects.send(
      .store(number: number, key: pending.key, cell, hintedFor: nil), to: replica, after: delay)
  }

  mutating func noteStored(_ number: Int, by node: Int, _ effects: inout Changes) {
    guard var request = pending[number] else { return }
    request.asked.remove(node)
    request.answered.insert(node)
    if !request.isAnswered, request.answered.count >= request.neededCount {
      request.isAnswered = true
      effects.reply(.done, to: number)
    }
    pending[number] = request
    forgetIfOver(number)
  }

  mutating func noteFetched(
    _ number: Int, _ cell: Cell?, from node: Int, _ effects: inout Changes
  ) {
    guard var request = pending[number] else { return }
    request.asked.remove(node)
    request.answered.insert(node)
    request.found.append((node, cell))
    if let cell { request.cell = request.cell.map { $0.merged(with: cell) } ?? cell }
    if !request.isAnswered, request.answered.count >= request.neededCount {
      request.isAnswered = true
      effects.reply(request.cell?.answer ?? .value(nil), to: number)
    }
    pending[number] = request
    if request.asked.isEmpty { repair(request, &effects) }
    forgetIfOver(number)
  }

  /// Sends the newest version to replicas that had an older one.
  private mutating func repair(_ request: Pending, _ effects: inout Changes) {
    guard options.repairsReads, let newest = request.cell else { return }
    for (node, cell) in request.found where cell != newest {
      if node == id {
        keep(newest, under: request.key, &effects)
      } else {
        effects.tell("repairs k\(request.key) at n\(node + 1)")
        effects.send(.store(number: 0, key: request.key, newest, hintedFor: nil), to: node)
      }
    }
  }

  private mutating func forgetIfOver(_ number: Int) {
    guard let request = pending[number], request.isAnswered, request.asked.isEmpty else { return }
    pending[number] = nil
    pendingNumbers.removeAll { $0 == number }
  }

  // Silence.

  /// Looks at requests that wait: others stand in for silent replicas, and in the end the client is
  /// told.
  mutating func sweep(_ effects: inout Changes) {
    for number in pendingNumbers {
      guard let request = pending[number] else { continue }
      let age = effects.now - request.start
      if age >= options.patience {
        end(request, &effects)
      } else if age >= options.standInDelay, options.isSloppy,
        request.standInCount == 0 || !request.isAnswered
      {
        askStandIns(for: request, &effects)
      }
    }
    if !pendingNumbers.isEmpty { effects.setTimer(Self.sweepTimer, after: options.standInDelay) }
  }

  /// Asks the next nodes of the ring in place of those that are silent: one for each, and the next
  /// ones if they are silent, too.
  private mutating func askStandIns(for request: Pending, _ effects: inout Changes) {
    let preferences = ring.preferences(at: HashRing.position(ofKey: request.key))
    let silent = request.asked.nodes
    let others = preferences.dropFirst(options.replicaCount + request.standInCount)
      .prefix(silent.count)
    guard !others.isEmpty else { return }
    let number = request.request.number
    pending[number]?.standInCount += others.count
    effects.tell("asks others in place of \(silent.map { "n\($0 + 1)" }.joined(separator: " "))")
    for (replica, standIn) in zip(silent, others) {
      guard let cell = request.cell, !request.request.command.isRead else {
        ask(standIn, for: request, &effects)
        continue
      }
      if standIn == id {
        keepHint(for: replica, request.key, cell, &effects)
        noteStored(number, by: id, &effects)
      } else {
        effects.send(
          .store(number: number, key: request.key, cell, hintedFor: replica), to: standIn)
      }
    }
  }

  /// Gives up on replicas that have not answered.
  private mutating func end(_ request: Pending, _ effects: inout Changes) {
    let number = request.request.number
    if !request.isAnswered {
      effects.reply(
        .unreachable(answered: request.answered.count, needed: request.neededCount), to: number)
    }
    if let cell = request.cell {
      if request.request.command.isRead {
        repair(request, &effects)
      } else if request.standInCount == 0 {
        for replica in request.asked.nodes where replica != id {
          keepHint(for: replica, request.key, cell, &effects)
        }
      }
    }
    pending[number] = nil
    pendingNumbers.removeAll { $0 == number }
  }
}
