import EngineAPI

/// Creation and deletion of exchanges and bindings.
extension Broker {
  func add(_ exchange: Exchange, to host: VirtualHost) {
    host.add(exchange)
    host.applyPolicies(to: exchange)
    cluster?.noteAdded(.exchange(exchange, in: host), isDurable: exchange.isDurable, at: clock.now)
    changeCount += 1
  }

  func delete(_ exchange: Exchange, of host: VirtualHost) {
    guard host.exchanges[exchange.name] === exchange else { return }
    host.removeExchange(exchange.name)
    cluster?.noteDeleted(.exchange(exchange, in: host))
    changeCount += 1
    if exchange.isDurable { wal.drop(.exchange(exchange, in: host)) }
    for binding in exchange.sortedBindings { remove(binding, of: host, deletesSource: false) }
    for binding in exchange.sources { remove(binding, of: host) }
    if exchange.isDelayed { delayed.removeAll(heldBy: exchange, in: host) }
  }

  func add(_ binding: Binding, in host: VirtualHost) {
    if binding.isDurable { wal.define(.binding(binding, in: host)) }
    cluster?.noteAdded(.binding(binding, in: host), isDurable: binding.isDurable, at: clock.now)
    binding.source.add(binding)
    switch binding.destination {
    case .queue(let queue): queue.sources.append(binding)
    case .exchange(let exchange): exchange.sources.append(binding)
    }
    changeCount += 1
  }

  /// - Parameter deletesSource: whether to delete an auto-delete exchange along with its last
  ///   binding.
  func remove(_ binding: Binding, of host: VirtualHost, deletesSource: Bool = true) {
    let source = binding.source
    source.remove(binding)
    switch binding.destination {
    case .queue(let queue): queue.sources.remove(binding)
    case .exchange(let exchange): exchange.sources.remove(binding)
    }
    changeCount += 1
    if binding.isDurable { wal.drop(.binding(binding, in: host)) }
    cluster?.noteDeleted(.binding(binding, in: host))
    // A replay lacks the transient bindings that may have kept the exchange, so only the journal's
    // own entry deletes it.
    guard deletesSource, !wal.isReplaying else { return }
    // A deletion that the catalog does not record would remove the exchange from this node only.
    guard cluster?.recording != .nothing else { return }
    if source.isAutoDelete, source.bindings.isEmpty { delete(source, of: host) }
  }
}
