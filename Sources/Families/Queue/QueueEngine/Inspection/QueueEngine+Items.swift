import EngineAPI

/// The messages of `queue.queue` as a list.
extension QueueEngine: BrowsableEngine {
  var itemRecorder: ItemRecorder? {
    get { broker.itemRecorder }
    set { broker.itemRecorder = newValue }
  }

  func itemList(of topic: String, arguments: [String]) throws(EngineError) -> ItemList? {
    if topic == "queue.journal" { return try logItemList() }
    do throws(EngineError) {
      switch topic {
      case "queue.queue": return try messageList(arguments)
      default: return nil
      }
    } catch {
      // A failed view does not close the channel.
      var error = error
      error.scope = nil
      throw error
    }
  }

  private func messageList(_ arguments: [String]) throws(EngineError) -> ItemList? {
    guard let viewed = try viewedQueue(arguments) else { return nil }
    let (queue, holder) = try ClusterLookup(broker).reachableHolder(of: viewed)
    let (count, collection) = (queue.readyCount + queue.unackedCount, viewed.collection)
    // A queue that has just lost its last messages still shows them as removed.
    var removed: [String] { itemRecorder?.keys(in: collection, marked: [.removed]) ?? [] }
    guard count > 0 || !removed.isEmpty else { return nil }
    let panel =
      if let log = queue.stream {
        StreamViewModel(log, of: queue).listPanel
      } else {
        try QueueViewModel(queue, holder, now: broker.clock.now, showsReady: false).listPanel
      }
    let messages = QueueMessages(queue, holder)
    func sequence(_ key: String) -> UInt64? { UInt64(key.drop { $0 == "#" }) }
    return ItemList(
      panel, collection: collection, headings: ListedMessage.headings(of: queue), count: count,
      scan: { (key, isBackward, visit) throws(EngineError) in
        try messages.scan(from: key.flatMap(sequence), isBackward: isBackward, visit)
      },
      open: { (key) throws(EngineError) in
        guard let sequence = sequence(key) else { return nil }
        return try messages.message(sequence)?.contents(in: queue)
      })
  }
}
