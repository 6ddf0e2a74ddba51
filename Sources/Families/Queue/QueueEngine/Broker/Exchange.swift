import UnicodeText

/// An exchange. It stores no messages, and routes each one by its bindings.
final class Exchange {
  /// The exchange type, which determines the routing algorithm.
  enum Kind: String, CaseIterable, Sendable {
    case direct, fanout, topic, headers
  }

  /// The exchange type of the delayed message plugin. The `x-delay` header sets each message's
  /// delay.
  static let delayedType = "x-delayed-message"

  let name: String
  let kind: Kind
  /// Whether the exchange holds messages for their `x-delay`.
  let isDelayed: Bool
  let isDurable: Bool
  let isAutoDelete: Bool
  /// Whether only other exchanges may publish to it.
  let isInternal: Bool
  let arguments: FieldTable
  /// The alternate exchange for unroutable messages, from the arguments or a policy.
  var alternate: String?
  var policy: String?

  private(set) var bindings: [Binding.ID: Binding] = [:]
  /// The bindings whose destination is this exchange.
  var sources = OrderedObjects<Binding>()
  private var byKey: NameTable<BindingList> = [:]
  private var trie = TopicTrie()
  private var all = BindingList()
  /// The cached, sorted queues of a fanout exchange; nil when invalidated.
  private var sortedQueues: [Queue]?
  /// The last routing pass that visited this exchange.
  var routingMark = 0
  /// The number of messages published to this exchange, for views.
  var publishedCount = 0

  init(
    name: String, kind: Kind, isDelayed: Bool = false, isDurable: Bool, isAutoDelete: Bool = false,
    isInternal: Bool = false, arguments: FieldTable = []
  ) {
    self.name = name
    self.kind = kind
    self.isDelayed = isDelayed
    self.isDurable = isDurable
    self.isAutoDelete = isAutoDelete
    self.isInternal = isInternal
    self.arguments = arguments
  }

  /// The exchange type as declared.
  var typeName: String { isDelayed ? Self.delayedType : kind.rawValue }

  /// Whether this is the default exchange or a built-in `amq.*` exchange.
  var isPredeclared: Bool { name.isEmpty || name.hasPrefix("amq.") }

  func add(_ binding: Binding) {
    bindings[binding.id] = binding
    sortedQueues = nil
    switch kind {
    case .direct: byKey[ExactText(binding.routingKey), default: BindingList()].add(binding)
    case .topic: trie.add(binding)
    case .fanout, .headers: all.add(binding)
    }
  }

  func remove(_ binding: Binding) {
    guard bindings.removeValue(forKey: binding.id) != nil else { return }
    sortedQueues = nil
    switch kind {
    case .direct:
      byKey[binding.routingKey]?.remove(binding)
      if byKey[binding.routingKey]?.isEmpty == true { byKey[binding.routingKey] = nil }
    case .topic: trie.remove(binding)
    case .fanout, .headers: all.remove(binding)
    }
  }

  /// Calls `visit` for each binding that matches a message, in no particular order.
  func visitMatches(of message: Message, _ visit: (Binding) -> Void) {
    switch kind {
    case .fanout: all.bindings.forEach(visit)
    case .direct:
      byKey[message.routingKey]?.bindings.forEach(visit)
      for key in message.additionalKeys { byKey[key]?.bindings.forEach(visit) }
    case .topic:
      trie.matches(message.routingKey, visit)
      for key in message.additionalKeys { trie.matches(key, visit) }
    case .headers:
      let headers = message.properties.headers
      for binding in all.bindings where binding.headers.matches(headers) { visit(binding) }
    }
  }

  /// The distinct, sorted queues of a fanout exchange. Returns nil for other types, or if an
  /// exchange is bound to it.
  func queuesOfFanout() -> [Queue]? {
    guard kind == .fanout else { return nil }
    if let sortedQueues { return sortedQueues }
    var queues: NameTable<Queue> = [:]
    for binding in all.bindings {
      guard case .queue(let queue) = binding.destination else { return nil }
      queues[queue.name] = queue
    }
    let sorted = queues.sortedValues
    sortedQueues = sorted
    return sorted
  }

  var sortedBindings: [Binding] { bindings.sorted { $0.key < $1.key }.map(\.value) }
}
