import EngineAPI

/// A command of the prompt: its syntax, and the AMQP method or local action that it runs.
struct Command: Sendable {
  /// The role of a positional word, for error messages and completion.
  enum Word: String, Sendable {
    case queue, exchange, body, tag, destination, source, mode
    case consumer = "consumer_tag"
  }

  /// A `name=value` option. Options follow the positional words, in any order.
  struct Option: Sendable {
    /// The type of an option's value.
    enum Kind: Sendable {
      /// A Boolean flag: a bare `durable` means `durable=true`.
      case flag
      case text, number, table, queue, exchange
    }

    var name: String
    var kind: Kind
    var summary: String

    static func flag(_ name: String, _ summary: String) -> Option {
      Option(name: name, kind: .flag, summary: summary)
    }

    static func text(_ name: String, _ summary: String) -> Option {
      Option(name: name, kind: .text, summary: summary)
    }

    static func number(_ name: String, _ summary: String) -> Option {
      Option(name: name, kind: .number, summary: summary)
    }

    static let arguments = Option(name: "arguments", kind: .table, summary: "a table, as JSON")
    static let exchange = Option(
      name: "exchange", kind: .exchange,
      summary: "the exchange to publish to; omit it for the default exchange"
    )
    static let routingKey = text("routing_key", "the key that is matched against bindings")
    /// Accepted but ignored: the prompt always returns a reply.
    static let noWait = flag("nowait", "ignored")
  }

  typealias LocalAction = @Sendable (Call, Broker, Channel) throws(EngineError) -> Outcome

  enum Action: Sendable {
    case method(AMQPMethod)
    case local(LocalAction)
  }

  /// The command name, such as `queue.declare`.
  let name: String
  let words: [Word]
  /// The number of trailing positional words that are optional.
  let optionalCount: Int
  let options: [Option]
  let action: Action

  /// - Parameter name: the name of a short form, such as `get`.
  init(
    _ method: AMQPMethod, as name: String? = nil, _ words: [Word] = [], optionalCount: Int = 0,
    _ options: [Option] = []
  ) {
    (self.name, self.words, self.options) = (name ?? method.rawValue, words, options)
    (self.optionalCount, action) = (optionalCount, .method(method))
  }

  init(
    _ name: String, _ words: [Word] = [], optionalCount: Int = 0, _ options: [Option] = [],
    run: @escaping LocalAction
  ) {
    (self.name, self.words, self.options) = (name, words, options)
    (self.optionalCount, action) = (optionalCount, .local(run))
  }

  /// Whether an option such as `x-max-length=10` is shorthand for a field of `arguments`.
  var takesArguments: Bool { hasOption("arguments") }

  /// Whether message properties are options too.
  var takesProperties: Bool { hasOption("properties") }

  func option(_ name: String) -> Option? { options.first { $0.name == name } }

  func hasOption(_ name: String) -> Bool { options.indices.contains { options[$0].name == name } }

  /// The name of the flag that `word` spells, or nil if it is not a flag.
  func flag(spelled word: [UInt8]) -> String? {
    options.indices.first { index in
      options[index].kind == .flag && options[index].name.utf8.count == word.count
        && options[index].name.utf8.elementsEqual(word)
    }.map { options[$0].name }
  }
}
