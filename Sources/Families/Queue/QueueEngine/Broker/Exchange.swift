import UnicodeText

/// Where messages are published to: it keeps none, and passes each on by its bindings.
final class Exchange {
  /// How a message's way is found.
  enum Kind: String, CaseIterable, Sendable {
    case direct, fanout, topic, headers
  }

  /// The type of the plugin that holds messages back: the header `x-delay` says for how long.
  static let delayedType = "x-delayed-message"

  let name: String
  let kind: Kind
  /// Messages wait here for as long as they say.
  let isDelayed: Bool
  let isDurable: Bool
  let isAutoDelete: Bool
  /// Only other exchanges may publish to it.
  let isInternal: Bool
  let arguments: FieldTable
  /// Gets what no binding matches; from the arguments or a policy.
  var alternate: String?
  var policy: String?

  private(set) var bindings: [Binding.ID: Binding] = [:]
  /// What is bound to this exchange as a destination.
  var sources = OrderedObjects<Binding>()
  private var byKey: NameTable<BindingList> = [:]
  private var trie = TopicTrie()
  private var all = BindingList()
  /// The queues of a fanout exchange in order; nil when they must be sorted anew.
  private var sortedQueues: [Queue]?
  /// The newest routing that came by.
  var routingMark = 0
  /// How many messages came in, for views.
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

  /// As declared.
  var typeName: String { isDelayed ? Self.delayedType : kind.rawValue }

  /// It is there from the start.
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

  /// The bindings that match a message, in no order.
  func visitMatches(of message: Message, _ visit: (Binding) -> Void) {
    switch kind {
    case .fanout: all.bindings.forEach(visit)
    case .direct:
      byKey[message.routingKey]?.bindings.forEach(visit)
      for key in message.otherKeys { byKey[key]?.bindings.forEach(visit) }
    case .topic:
      trie.matches(message.routingKey, visit)
      for key in message.otherKeys { trie.matches(key, visit) }
    case .headers:
      let headers = message.properties.headers
      for binding in all.bindings where binding.headers.matches(headers) { visit(binding) }
    }
  }

  /// All queues of a fanout exchange, each once and in order; nil if it is something else, or leads
  /// to other exchanges.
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
