import EngineAPI
import UnicodeText

/// The target of a binding: a queue or another exchange.
enum Destination {
  case queue(Queue)
  case exchange(Exchange)

  var name: String {
    switch self {
    case .queue(let queue): queue.name
    case .exchange(let exchange): exchange.name
    }
  }

  /// The destination type, as named in RabbitMQ's errors and definitions.
  var kind: String { if case .queue = self { "queue" } else { "exchange" } }

  var isDurable: Bool {
    switch self {
    case .queue(let queue): queue.isDurable
    case .exchange(let exchange): exchange.isDurable
    }
  }

  var description: String { "\(kind) '\(name)'" }
}

/// A routing rule of an exchange: matching messages go to a queue or to another exchange.
final class Binding {
  /// Uniquely identifies a binding within its exchange.
  struct ID: Hashable, Comparable {
    var kind: String
    var destination: ExactText
    var routingKey: ExactText
    /// The sorted arguments with their types; empty if there are none.
    var arguments: ExactText

    static func < (a: ID, b: ID) -> Bool {
      (a.destination, a.routingKey, a.arguments, a.kind)
        < (b.destination, b.routingKey, b.arguments, b.kind)
    }
  }

  unowned let source: Exchange
  let destination: Destination
  let routingKey: String
  let arguments: FieldTable
  /// The match rule used by a headers exchange.
  let headers: HeaderMatch
  /// The binding's index in its ``BindingList``.
  fileprivate(set) var slot = 0

  init(
    source: Exchange, destination: Destination, routingKey: String, arguments: FieldTable
  ) {
    self.source = source
    self.destination = destination
    self.routingKey = routingKey
    self.arguments = arguments
    headers = HeaderMatch(arguments)
  }

  var id: ID { Self.id(destination, routingKey, arguments) }

  static func id(_ destination: Destination, _ key: String, _ arguments: FieldTable) -> ID {
    var sorted = arguments
    sorted.sortByName()
    let text = sorted.isEmpty ? "" : sorted.isJSON ? sorted.json.serialized() : sorted.typedText
    return ID(
      kind: destination.kind, destination: ExactText(destination.name), routingKey: ExactText(key),
      arguments: ExactText(text))
  }

  var isDurable: Bool { source.isDurable && destination.isDurable }
}

/// An unordered list of bindings with O(1) removal.
struct BindingList {
  private(set) var bindings: [Binding] = []

  var isEmpty: Bool { bindings.isEmpty }

  mutating func add(_ binding: Binding) {
    binding.slot = bindings.count
    bindings.append(binding)
  }

  mutating func remove(_ binding: Binding) {
    guard let last = bindings.popLast(), last !== binding else { return }
    last.slot = binding.slot
    bindings[binding.slot] = last
  }
}
