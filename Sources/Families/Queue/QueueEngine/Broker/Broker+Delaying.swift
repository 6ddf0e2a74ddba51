import EngineAPI

/// The exchanges of the delayed message plugin.
extension Broker {
  /// Holds a message in its exchange until the delay has elapsed.
  func hold(_ message: Message, in exchange: Exchange, of host: VirtualHost) {
    guard let delay = DelayedMessage.delay(of: message) else { return }
    let number = delayed.lastNumber + 1
    let held = DelayedMessage(
      message: message, exchange: exchange.name, host: host.name, due: clock.now + delay)
    add(held, number: number)
    if exchange.isDurable { wal.write { $0.delay(held, number: number) } }
  }

  func add(_ message: DelayedMessage, number: UInt64) {
    delayed.add(message, number: number)
    clock.schedule(.delay(number: number), due: message.due)
    changeCount += 1
  }

  /// Routes a delayed message as if it were published now.
  func release(delayed number: UInt64) throws(EngineError) {
    guard let waiting = delayed.remove(number) else { return }
    changeCount += 1
    guard let host = metadata.hosts[waiting.host], let exchange = host.exchanges[waiting.exchange]
    else {
      return
    }
    if exchange.isDurable { wal.write { $0.release(delayed: number) } }
    let message = waiting.released
    lastPublication.note(.init(original: waiting.message, message: message))
    _ = try deliver(message, by: route(message, from: exchange, in: host), in: host)
  }
}
