/// The messages that delayed exchanges hold, by the number under which the journal and the timers
/// refer to them.
///
/// Invariant: ``lastNumber`` never decreases, so the timer of a removed message finds nothing.
struct DelayedMessageStore {
  private var byNumber: [UInt64: DelayedMessage] = [:]
  private(set) var lastNumber: UInt64 = 0

  /// The messages in the order in which they were published.
  var sorted: [(key: UInt64, value: DelayedMessage)] { byNumber.sorted { $0.key < $1.key } }

  mutating func add(_ message: DelayedMessage, number: UInt64) {
    skipNumbers(to: number)
    byNumber[number] = message
  }

  /// Marks all numbers up to `number` as used.
  mutating func skipNumbers(to number: UInt64) { lastNumber = max(lastNumber, number) }

  mutating func remove(_ number: UInt64) -> DelayedMessage? { byNumber.removeValue(forKey: number) }

  mutating func removeAll(heldBy exchange: Exchange, in host: VirtualHost) {
    for (number, message) in byNumber
    where message.exchange == exchange.name && message.host == host.name {
      byNumber[number] = nil
    }
  }
}
