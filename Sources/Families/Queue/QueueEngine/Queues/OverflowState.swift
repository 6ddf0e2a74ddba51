/// Decides when a quorum queue with `x-overflow=reject-publish` rejects messages.
///
/// The queue accepts the message that takes it over its limit. It then blocks every channel that
/// has published to it, until it has drained to 80% of the limit. A channel that publishes for the
/// first time is rejected only while the queue is over the limit.
///
/// **Source:** RabbitMQ 3.10, rabbit_fifo, `evaluate_limit` and `register_enqueuer`.
struct OverflowState: Equatable {
  var isBlocking = false
  /// The number of times the queue was found over its limit. A channel records the value at its
  /// first publish, and is blocked once the value has grown.
  var mark = 0
}

extension Queue {
  var isOverLimit: Bool { exceeds { $0 } }

  private func exceeds(_ scaled: (Int) -> Int) -> Bool {
    if let countMax = settings.countMax, readyCount > scaled(countMax) { return true }
    return settings.sizeBytesMax.map { readySizeBytes > scaled($0) } ?? false
  }

  /// Call this before and after the number of ready messages grows.
  func updateOverflow() {
    guard kind == .quorum, settings.overflow == .rejectPublish else { return }
    if isOverLimit {
      overflow = OverflowState(isBlocking: true, mark: overflow.mark + 1)
    } else if overflow.isBlocking, !exceeds({ $0 / 5 * 4 + $0 % 5 * 4 / 5 }) {
      overflow.isBlocking = false
    }
  }

  /// Call this before each publish to a quorum queue.
  func register(_ publisher: Channel) {
    if publisher.overflowMarks[number] == nil { publisher.overflowMarks[number] = overflow.mark }
  }

  /// Whether a quorum queue rejects a publish.
  /// - Parameter publisher: nil if the channel is on another node.
  func blocks(_ publisher: Channel?) -> Bool {
    let seenMark = publisher?.overflowMarks[number] ?? 0
    updateOverflow()
    return overflow.isBlocking && seenMark < overflow.mark
  }
}
