import EngineAPI
import UnicodeText

/// Where an exchange passes messages on to.
enum Destination {
  case queue(Queue)
  case exchange(Exchange)

  var name: String {
    switch self {
    case .queue(let queue): queue.name
    case .exchange(let exchange): exchange.name
    }
  }

  /// As in RabbitMQ's messages and definitions.
  var kind: String { if case .queue = self { "queue" } else { "exchange" } }

  var isDurable: Bool {
    switch self {
    case .queue(let queue): queue.isDurable
    case .exchange(let exchange): exchange.isDurable
    }
  }

  var description: String { "\(kind) '\(name)'" }
}

/// A rule of an exchange: messages that match go to a queue, or to another exchange.
final class Binding {
  /// What tells the bindings of an exchange apart.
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
  /// What a headers exchange compares.
  let headers: HeaderMatch
  /// Its place in the list that holds it.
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

/// Bindings in no order, so that one of many is removed as quickly as one of few.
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
