/// A delivered message that has not been acknowledged or rejected yet.
struct Delivery {
  /// The delivery tag. It counts from 1 on each channel, including auto-acknowledged deliveries.
  var tag: UInt64
  var entry: QueuedMessage
  var queue: Queue
  /// The receiving consumer, or nil for `basic.get`.
  var consumer: Consumer?
  /// The delivery time, in milliseconds since the Unix epoch.
  var time: Int64
}

/// A channel's unacknowledged deliveries, in tag order.
///
/// A delivery settled out of order leaves a gap, which is removed once all earlier deliveries are
/// settled.
struct UnackedList {
  private enum DeliverySlot {
    case held(Delivery)
    case gap(tag: UInt64)

    var tag: UInt64 {
      switch self {
      case .held(let delivery): delivery.tag
      case .gap(let tag): tag
      }
    }
  }

  private var slots = Deque<DeliverySlot>()
  private(set) var count = 0

  var isEmpty: Bool { count == 0 }

  mutating func append(_ delivery: Delivery) {
    slots.append(.held(delivery))
    count += 1
  }

  /// The oldest unacknowledged delivery.
  var oldest: Delivery? {
    if case .held(let delivery)? = slots.first { delivery } else { nil }
  }

  /// Removes the delivery with this tag. Returns nil if there is none.
  mutating func take(_ tag: UInt64) -> Delivery? {
    let index = slots.partition { $0.tag < tag }
    guard case .held(let delivery)? = slots[index], delivery.tag == tag else { return nil }
    slots[index] = .gap(tag: tag)
    count -= 1
    dropGaps()
    return delivery
  }

  /// Removes all deliveries up to and including `tag`. Returns nil if `tag` is not in the list.
  mutating func take(upTo tag: UInt64) -> [Delivery]? {
    let index = slots.partition { $0.tag < tag }
    guard case .held(let last)? = slots[index], last.tag == tag else { return nil }
    var taken: [Delivery] = []
    for _ in 0...index {
      if case .held(let delivery)? = slots.popFirst() { taken.append(delivery) }
    }
    count -= taken.count
    dropGaps()
    return taken
  }

  mutating func takeAll() -> [Delivery] {
    defer { self = UnackedList() }
    return all
  }

  /// Reinserts deliveries that were removed, such as those of a rolled-back transaction.
  mutating func restore(_ deliveries: [Delivery]) {
    let merged = (all + deliveries).sorted { $0.tag < $1.tag }
    slots = Deque(merged.map { .held($0) })
    count = merged.count
  }

  /// The number of slots: deliveries plus gaps.
  var span: Int { slots.count }

  /// The delivery in a slot, or nil for a gap.
  subscript(slot slot: Int) -> Delivery? {
    if case .held(let delivery)? = slots[slot] { delivery } else { nil }
  }

  var all: [Delivery] { prefix(span) }

  /// The deliveries in the first `spanMax` slots.
  func prefix(_ spanMax: Int) -> [Delivery] {
    slots.prefix(spanMax).compactMap { if case .held(let delivery) = $0 { delivery } else { nil } }
  }

  private mutating func dropGaps() {
    while case .gap? = slots.first { _ = slots.popFirst() }
  }
}
