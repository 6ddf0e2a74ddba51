/// The connections of one run that send no request at which a fault could close them: listeners,
/// and those of workers. Their faults are placed at another connection's request.
struct IdleConnections {
  /// The numbers of the clients that listen for messages.
  var listeners: Set<Int> = []
  var worker: (Client) -> Int? = { _ in nil }
  /// Whether a fault has closed any, so that they need time to return.
  private(set) var hasClosedAny = false
  private var offered: [ClientFault.Action] = []
  /// The reconnections to refuse.
  private var refusals: [(familyIndex: Int, worker: Int?)] = []

  private func others(than client: Client, onlyListeners: Bool) -> [Client] {
    client.hub.clients.filter { other in
      guard other !== client, !other.isLost, !other.hasLeft else { return false }
      // A connection that serves only one request is open now by chance.
      let isKept = other.statementCount > 1 || other.isWaiting
      return listeners.contains(other.number) || !onlyListeners && isKept && worker(other) != nil
    }
  }

  /// The faults that can close a connection now, and could not at an earlier request.
  mutating func newFaults(at client: Client) -> [ClientFault.Action] {
    guard offered.count < 3 else { return [] }
    let listenerCount = others(than: client, onlyListeners: true).count
    var faults: [ClientFault.Action] =
      listenerCount > 0 ? [.dropListeners(twice: false), .dropListeners(twice: true)] : []
    if others(than: client, onlyListeners: false).count > listenerCount { faults.append(.dropIdle) }
    faults.removeAll(where: offered.contains)
    offered += faults
    return faults
  }

  mutating func apply(_ fault: ClientFault.Action, at client: Client) {
    for other in others(than: client, onlyListeners: fault != .dropIdle) {
      if fault == .dropListeners(twice: true) {
        refusals.append((other.familyIndex, worker(other)))
      }
      other.disconnect()
      hasClosedAny = true
    }
  }

  /// Call it once for each new connection.
  mutating func refuses(_ client: Client) -> Bool {
    guard let index = refusals.firstIndex(where: { $0 == (client.familyIndex, worker(client)) })
    else { return false }
    refusals.remove(at: index)
    return true
  }
}
