import EngineAPI
import EngineHost

/// A copy of a family's data, taken when the first client requested it.
struct ClientCopy {
  var name: String
  var familyIndex: Int
  var host: EngineHost
  var clientCount: Int
}

extension Workbench {
  /// Adds a client to a copy, creating the copy if necessary.
  func joinCopy(named name: String, of familyIndex: Int) throws(EngineError) {
    if let index = copyIndex(name, familyIndex) {
      copies[index].clientCount += 1
      return
    }
    guard slots[familyIndex].current?.isBusy != true else {
      _ = try localHost(familyIndex)
      // Another client may have made the copy during that wait.
      return try joinCopy(named: name, of: familyIndex)
    }
    let host = try copyOfData(familyIndex)
    copies.append(
      ClientCopy(name: name, familyIndex: familyIndex, host: host, clientCount: 1))
  }

  private func copyOfData(_ familyIndex: Int) throws(EngineError) -> EngineHost {
    let copy = try start(try localHost(familyIndex).snapshotOfData())
    copy.closeSessions()
    return copy
  }

  /// Removes a client from a copy, and discards the copy when its last client leaves.
  func leaveCopy(named name: String, of familyIndex: Int) {
    guard let index = copyIndex(name, familyIndex) else { return }
    copies[index].clientCount -= 1
    if copies[index].clientCount == 0 { copies.remove(at: index).host.dropSessions() }
  }

  private func copyIndex(_ name: String, _ familyIndex: Int) -> Int? {
    copies.firstIndex { $0.name == name && $0.familyIndex == familyIndex }
  }

  /// The host of the named copy, or the family's current host if there is none.
  func host(of familyIndex: Int, copy name: String?) throws(EngineError) -> EngineHost {
    if let name, let index = copyIndex(name, familyIndex) { return copies[index].host }
    return try openedHost(familyIndex)
  }

  /// Every engine that may have pending work or events.
  var liveHosts: [EngineHost] { copies.isEmpty ? openHosts : openHosts + copies.map(\.host) }

  /// Delivers the clients' events.
  public func notifyClients() {
    for host in liveHosts { host.notifyListeners() }
  }

  /// Returns the sessions that `\undo` or `\fork` has restored to their clients, and closes those
  /// whose client has disconnected. They would otherwise keep their locks and exclusive queues,
  /// swallow messages, and continue blocked statements that no client is waiting for.
  public func closeAbandonedSessions() {
    guard hasHadClients else { return }
    for client in clients { client.refreshSessions() }
    for host in liveHosts where !host.isBusy {
      for hosted in host.hostedSessions where hosted.listener == nil && hosted.client.isDriver {
        host.close(hosted)
      }
    }
  }
}
