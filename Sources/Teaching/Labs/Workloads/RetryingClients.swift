import EngineAPI
import Simulation

/// The clients of `retries=on`. Each has one operation at a time, and repeats it until it succeeds
/// (D. Ongaro, "Consensus: Bridging Theory and Practice", 2014, section 6.3).
struct RetryingClients {
  static let count = 8

  let run: LabRun

  /// A client's latest operation, and whether an attempt has succeeded.
  private func current(of client: Int) -> (request: LabOperation.Request, isDone: Bool)? {
    guard let attempts = run.attempts[client].last else { return nil }
    return (
      run.operations[attempts[0]].request, attempts.contains { run.operations[$0].result != nil }
    )
  }

  /// The client's unfinished operation, or else `new` with its next sequence number.
  func next(_ new: LabOperation.Request, of client: Int) -> LabOperation.Request {
    if let current = current(of: client), !current.isDone { return current.request }
    var request = new
    request.session = (client, run.attempts[client].count + 1)
    return request
  }

  /// Sends a new operation, often together with the retry of an earlier one.
  func send(_ new: LabOperation.Request, to node: Int, choice: Int) {
    var random = SeededRandom(seed: UInt64(choice))
    var idle = (0..<Self.count).filter { current(of: $0)?.isDone != false }
    if random.chance(1, in: idle.count < 4 ? 1 : 3) {
      let client = random.below(Self.count)
      let all = run.attempts[client]
      let attempts = all.suffix(random.chance(1, in: 4) ? 2 + random.below(3) : 1).first
      if let attempts { run.submit(run.operations[attempts[0]].request, to: node) }
      idle.removeAll { $0 == client }
    }
    // Most clients are quiet for long, so that only a snapshot has their last operation.
    if random.chance(1, in: new.name == "read" ? 16 : 3) { random.shuffle(&idle) }
    guard let client = idle.first else { return }
    let request = next(new, of: client)
    for _ in 0..<(random.chance(1, in: 8) ? 2 : 1) { run.submit(request, to: node) }
  }

  /// Retries the last write of each client, as if its reply had been lost.
  /// - Returns: an attempt whose operation succeeded at no node.
  func retryAll(timeout: Tick) throws(LabViolation) -> LabOperation? {
    let latest = (0..<Self.count).compactMap(current).filter { $0.request.name != "read" }
    var nodes = run.roles.filter(run.runningNodes.contains)
    // The unfinished writes come first, so that they cannot hide one that is applied twice.
    for (request, _) in latest.filter({ !$0.isDone }) + latest.filter(\.isDone) {
      for number in nodes.indices {
        let attempt = try run.ask(request, at: nodes[number], timeout: timeout, isProbe: false)
        guard attempt.result == nil else {
          nodes.swapAt(0, number)
          break
        }
        if !attempt.hasFailed || number == nodes.count - 1 { return attempt }
      }
    }
    return nil
  }

  /// The operations as the clients see them, each from its first attempt to its first result.
  func history() throws(LabViolation) -> [LabOperation] {
    var history: [LabOperation] = []
    for all in run.attempts {
      for (number, attempts) in all.enumerated() {
        let next = number + 1 < all.count ? run.operations[all[number + 1][0]].call.order : .max
        var open = run.operations[attempts[0]]
        (open.outcome, open.end) = (nil, nil)
        var replies = attempts.map { run.operations[$0] }
          .filter { $0.result != nil && $0.end?.order ?? .max < next }
          .sorted { $0.end?.order ?? 0 < $1.end?.order ?? 0 }
        for index in replies.indices { replies[index].call = open.call }
        if open.request.name == "cas",
          let other = replies.first(where: { $0.result != replies[0].result })
        {
          throw LabViolation(
            "retry has another result",
            "\(replies[0].story), but another attempt \(other.outcomeText). A retry must get the "
              + "original result.", [replies[0], other])
        }
        history += open.request.name == "read" ? replies : [replies.first ?? open]
      }
    }
    return history.sorted { $0.call.order < $1.call.order }
  }
}
