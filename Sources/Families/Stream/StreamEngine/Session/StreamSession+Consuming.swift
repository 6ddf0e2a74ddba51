import EngineAPI

/// A session's consumer subscriptions.
extension StreamSession {
  /// Subscribes the session's consumer in a group to topics. It joins the group if it is new or its
  /// subscription has changed.
  func subscribe(
    to topics: [String], group: String, _ configuration: Configuration, isExactly: Bool = false
  ) throws(EngineError) -> Consumer {
    guard !group.isEmpty else {
      throw .kafka(
        "InvalidGroupIdException", .usage, "a consumer needs a group", hint: "Add group=NAME.")
    }
    try engine.broker.offsetsLog?.checkLeader()
    for topic in topics { _ = try engine.broker.topic(topic) }
    if let consumer = consumers[group] {
      consumer.configuration = configuration
      currentGroup = group
      let all =
        isExactly ? topics : consumer.topics + topics.filter { !consumer.topics.contains($0) }
      if all.sorted() != consumer.topics.sorted() {
        consumer.topics = all.sorted()
        if let known = engine.broker.groups[group], let index = known.index(of: consumer.memberID) {
          known.change(index) { $0.topics = consumer.topics }
          try engine.beginRebalance(known, "\(name) changed its subscription")
        }
      }
      return consumer
    }
    let timeout = configuration.number(ClientKeys.sessionTimeout)
    if let error = engine.broker.sessionTimeoutError(timeout) {
      try engine.environment.strictness.refuse(error)
    }
    let consumer = Consumer(
      group: group, memberID: "", topics: topics.sorted(), configuration: configuration,
      nextCommit: engine.now.later(by: configuration.number(ClientKeys.autoCommitInterval)))
    consumers[group] = consumer
    do throws(EngineError) { try engine.join(consumer, session: self) } catch {
      consumers[group] = nil
      throw error
    }
    currentGroup = group
    return consumer
  }

  /// Closes the session's consumer in a group.
  func unsubscribe(from group: String, isCommitting: Bool = true) throws(EngineError) {
    guard let consumer = consumers.removeValue(forKey: group) else { return }
    if currentGroup == group { currentGroup = consumers.sortedNames.first }
    try engine.leave(consumer, isCommitting: isCommitting)
  }
}
