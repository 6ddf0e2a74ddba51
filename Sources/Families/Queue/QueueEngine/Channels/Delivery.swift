/// A message that was handed out and is not settled yet.
struct Delivery {
  /// Counts on each channel from 1, with what needs no acknowledgement too.
  var tag: UInt64
  var entry: QueuedMessage
  var queue: Queue
  /// Nil for what was fetched by `basic.get`.
  var consumer: Consumer?
  /// When it was handed out, in milliseconds since 1970.
  var time: Int64
}

/// What a channel holds, in the order of its tags.
///
/// A delivery that is settled out of turn leaves a gap, which goes when all before it are settled.
struct UnackedList {
  private enum Place {
    case held(Delivery)
    case gap(tag: UInt64)

    var tag: UInt64 {
      switch self {
      case .held(let delivery): delivery.tag
      case .gap(let tag): tag
      }
    }
  }

  private var places = Deque<Place>()
  private(set) var count = 0

  var isEmpty: Bool { count == 0 }

  mutating func append(_ delivery: Delivery) {
    places.append(.held(delivery))
    count += 1
  }

  /// The one that has been held the longest.
  var oldest: Delivery? {
    if case .held(let delivery)? = places.first { delivery } else { nil }
  }

  /// - Returns: nil if no such delivery is held.
  mutating func take(_ tag: UInt64) -> Delivery? {
    let index = places.partition { $0.tag < tag }
    guard case .held(let delivery)? = places[index], delivery.tag == tag else { return nil }
    places[index] = .gap(tag: tag)
    count -= 1
    dropGaps()
    return delivery
  }

  /// All up to a tag, which must be held itself.
  mutating func take(upTo tag: UInt64) -> [Delivery]? {
    let index = places.partition { $0.tag < tag }
    guard case .held(let last)? = places[index], last.tag == tag else { return nil }
    var taken: [Delivery] = []
    for _ in 0...index {
      if case .held(let delivery)? = places.popFirst() { taken.append(delivery) }
    }
    count -= taken.count
    dropGaps()
    return taken
  }

  mutating func takeAll() -> [Delivery] {
    defer { self = UnackedList() }
    return all
  }

  /// Puts back what a transaction had taken.
  mutating func putBack(_ deliveries: [Delivery]) {
    let merged = (all + deliveries).sorted { $0.tag < $1.tag }
    places = Deque(merged.map { .held($0) })
    count = merged.count
  }

  /// The number of deliveries and of the gaps between them.
  var span: Int { places.count }

  var all: [Delivery] { prefix(span) }

  /// The deliveries in the first part of the ``span``.
  func prefix(_ spanMax: Int) -> [Delivery] {
    places.prefix(spanMax).compactMap { if case .held(let delivery) = $0 { delivery } else { nil } }
  }

  private mutating func dropGaps() {
    while case .gap? = places.first { _ = places.popFirst() }
  }
}
