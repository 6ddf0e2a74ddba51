import Core

/// One command: what may follow its name, and what it does.
struct Command: Sendable {
  /// What a word behind the name is, for messages and completion.
  enum Word: String, Sendable {
    case queue, exchange, body, tag, host, user, destination, source, mode
    case consumer = "consumer_tag"
  }

  /// `name=value` in any order behind the words.
  struct Option: Sendable {
    /// What the value is.
    enum Kind: Sendable {
      /// `durable` alone means `durable=true`.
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
      name: "exchange", kind: .exchange, summary: "where to publish to; the default one if left out"
    )
    static let routingKey = text("routing_key", "what bindings are compared with")
    /// Clients may leave the answer out; here there always is one.
    static let noWait = flag("nowait", "has no meaning here")
  }

  /// As typed: `queue.declare`.
  var name: String
  var words: [Word]
  /// How many of the words may be left out, from the end.
  var optionalCount = 0
  var options: [Option] = []
  /// Names of options that are made up: `x-max-length=10` stands for a member of `arguments`.
  var takesArguments = false
  /// Properties of a message are options too.
  var takesProperties = false
  var run: @Sendable (Call) throws(EngineError) -> Outcome

  func option(_ name: String) -> Option? { options.first { $0.name == name } }

  func hasOption(_ name: String) -> Bool { options.indices.contains { options[$0].name == name } }

  /// The name of the flag that a word is.
  func flag(spelled word: [UInt8]) -> String? {
    options.indices.first { index in
      options[index].kind == .flag && options[index].name.utf8.count == word.count
        && options[index].name.utf8.elementsEqual(word)
    }.map { options[$0].name }
  }
}

/// All commands but the lines for RabbitMQ's own tools.
enum CommandTable {
  static let commands: [Command] =
    exchangeCommands + queueCommands + publishingCommands + consumingCommands + settlingCommands
    + channelCommands + listingCommands
  private static let byName: [String: Command] = {
    var table: [String: Command] = [:]
    for command in commands { table[command.name] = command }
    return table
  }()

  static func command(_ name: String) -> Command? { byName[name] }

  /// The command that some words begin with, and how many of them are its name: a dot and a blank
  /// are the same.
  static func find(_ words: [[UInt8]]) -> (command: Command, wordCount: Int)? {
    guard let first = words.first else { return nil }
    let name = String(decoding: first, as: UTF8.self)
    if let command = byName[name] { return (command, 1) }
    if words.count > 1, let command = byName["\(name).\(String(decoding: words[1], as: UTF8.self))"]
    {
      return (command, 2)
    }
    // `queue declare tasks` comes as `declare tasks`: the family's name is a route.
    return (byName[name.lowercased()] ?? byName["queue.\(name)"]).map { ($0, 1) }
  }
}
