import Core

/// Consumers in delivery order: by priority, then round-robin.
///
/// The consumers of one priority form a circular doubly linked list, so rotating them does not
/// allocate. The links are unowned; ``Queue/subscribers`` owns every consumer in the ring.
struct ConsumerRing {
  /// The first consumer of each priority, the highest priority first.
  private var heads: [Consumer] = []

  var first: Consumer? { heads.first }

  /// Removes and returns the next consumer in the rotation.
  mutating func popFirst() -> Consumer? {
    guard let consumer = heads.first else { return nil }
    remove(consumer)
    return consumer
  }

  /// Adds a consumer after the others of its priority, unless it is already in the ring.
  mutating func append(_ consumer: Consumer) {
    guard consumer.next == nil else { return }
    let level = level(of: consumer)
    guard level < heads.count, heads[level].priority == consumer.priority else {
      (consumer.previous, consumer.next) = (consumer, consumer)
      return heads.insert(consumer, at: level)
    }
    let head = heads[level]
    (consumer.previous, consumer.next) = (head.previous, head)
    head.previous?.next = consumer
    head.previous = consumer
  }

  mutating func remove(_ consumer: Consumer) {
    guard let next = consumer.next, let previous = consumer.previous else { return }
    (previous.next, next.previous) = (next, previous)
    (consumer.previous, consumer.next) = (nil, nil)
    let level = level(of: consumer)
    if next === consumer {
      heads.remove(at: level)
    } else if heads[level] === consumer {
      heads[level] = next
    }
  }

  mutating func removeAll() { while popFirst() != nil {} }

  var all: [Consumer] {
    heads.flatMap { head in sequence(first: head) { $0.next === head ? nil : $0.next } }
  }

  private func level(of consumer: Consumer) -> Int {
    heads.indices.partitionPoint { heads[$0].priority > consumer.priority }
  }
}
