/// The queues of all virtual hosts by number, which is how the journal and timers refer to them.
///
/// Invariants:
/// 1. A queue is listed here exactly while its virtual host lists it.
/// 2. ``lastNumber`` never decreases, and no queue has a higher number.
struct QueueDirectory {
  private var byNumber: [UInt64: Queue] = [:]
  private(set) var lastNumber: UInt64 = 0
  /// The queue that a command used last. It may have been deleted since.
  private(set) var lastUsedNumber: UInt64 = 0
  /// The queue that ``hasTransientPages()`` found last.
  private var pagedNumber: UInt64 = 0
  /// A placeholder virtual host for deleted queues in a copied broker.
  let detachedHost = VirtualHost(name: "")

  subscript(number: UInt64) -> Queue? { byNumber[number] }

  /// All queues, unordered.
  var all: [UInt64: Queue].Values { byNumber.values }

  var sorted: [Queue] { all.sorted { $0.number < $1.number } }

  var nextNumber: UInt64 { lastNumber + 1 }

  mutating func add(_ queue: Queue) {
    skipNumbers(to: queue.number)
    queue.host.add(queue)
    byNumber[queue.number] = queue
  }

  mutating func remove(_ queue: Queue) {
    queue.host.removeQueue(queue.name)
    byNumber[queue.number] = nil
  }

  /// Marks all numbers up to `number` as used.
  mutating func skipNumbers(to number: UInt64) { lastNumber = max(lastNumber, number) }

  // MARK: - The last used queue

  /// The queue that views show when they are given no argument.
  var defaultForViews: Queue? { byNumber[lastUsedNumber] ?? all.max { $0.number < $1.number } }

  mutating func noteUse(of queue: Queue) { lastUsedNumber = queue.number }

  /// Keeps the last used queue if it is among `queues`, and otherwise takes the first.
  mutating func noteUse(ofOneOf queues: [Queue]) {
    let number = lastUsedNumber
    guard let first = queues.first, !queues.contains(where: { $0.number == number }) else { return }
    lastUsedNumber = first.number
  }

  mutating func restore(lastUsedNumber number: UInt64) { lastUsedNumber = number }

  // MARK: - Pages

  /// Whether any queue has paged out transient messages, which a ``TransientState`` cannot include.
  /// It checks the last such queue first, so a repeated call does not scan all queues.
  mutating func hasTransientPages() -> Bool {
    if byNumber[pagedNumber].map(Self.hasTransientPages) == true { return true }
    guard let queue = all.first(where: Self.hasTransientPages) else { return false }
    pagedNumber = queue.number
    return true
  }

  private static func hasTransientPages(_ queue: Queue) -> Bool {
    queue.levels.contains { level in
      level.pages.elements.contains { !queue.isDurable || $0.persistentCount < $0.count }
    }
  }
}
