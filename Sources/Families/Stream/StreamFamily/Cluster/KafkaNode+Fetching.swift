import EngineAPI
import Simulation
import StreamEngine
import Topologies

/// The last fetch that a leader has received from a follower.
struct ReceivedFetch {
  /// The follower's incarnation, and the number of the fetch in it.
  var id: (incarnation: Int, number: Int)
  /// The pending request; nil once the leader has responded.
  var request: ReplicaFetch?
  var arrivalMilliseconds: Int
}

/// Long polling between followers and leaders. A leader holds a fetch until it has an update. After
/// `replica.fetch.wait.max.ms` the follower replaces it, which also recovers from a lost message.
extension KafkaNode {
  func renewFetches() {
    for leader in broker.leaders
    where network.now - (sentFetches[leader]?.time ?? 0) > Self.fetchWait / 2 {
      sendFetch(to: leader, verb: "heartbeat Fetch")
    }
  }

  func sendFetch(to leader: Int, verb: String = "Fetch") {
    let fetch = model.cluster.attempt(on: id) { () throws(EngineError) in
      try broker.fetch(from: leader)
    }
    guard let request = fetch ?? nil else { return }
    fetchCount += 1
    sentFetches[leader] = (fetchCount, network.now)
    let (follower, fetchID) = (id, (incarnation: incarnation, number: fetchCount))
    send(verb, to: leader) { node in
      if let last = node.receivedFetches[follower]?.id, fetchID <= last { return }
      node.receivedFetches[follower] = ReceivedFetch(
        id: fetchID, request: request, arrivalMilliseconds: node.network.now / Ticks.millisecond)
      node.completeFetch(of: follower)
    }
  }

  /// Completes the waiting fetches that now have updates, and sends new ISR proposals.
  func sendUpdates() {
    while broker.mayCompleteFetches {
      broker.mayCompleteFetches = false
      for follower in receivedFetches.keys.sorted() { completeFetch(of: follower) }
      broker.cleanUpLogs()
    }
    if broker.hasNewProposal { sendISRRequest() }
  }

  private func completeFetch(of follower: Int) {
    guard let fetch = receivedFetches[follower], let request = fetch.request else { return }
    // A restarted broker may have lost the records that its earlier fetch claims (KIP-903).
    guard fetch.id.incarnation >= metadata.brokers[follower]?.incarnation ?? 0 else { return }
    let result = model.cluster.attempt(on: id) { () throws(EngineError) in
      try broker.respond(to: request, arrival: fetch.arrivalMilliseconds)
    }
    guard let response = result ?? nil else { return }
    receivedFetches[follower]?.request = nil
    let leader = id
    send(response.hasNoRecords ? "FetchResponse (no records)" : "FetchResponse", to: follower) {
      guard $0.incarnation == fetch.id.incarnation else { return }
      $0.receive(response, to: fetch.id.number, from: leader)
    }
  }

  private func receive(_ response: ReplicaFetchResponse, to number: Int, from leader: Int) {
    let result = model.cluster.attempt(on: id) { () throws(EngineError) in
      try broker.accept(response)
    }
    guard let result else { return }
    for note in result.notes { network.note(note, at: id, isLoss: true) }
    if result.hasProgress || sentFetches[leader]?.number == number { sendFetch(to: leader) }
  }
}
