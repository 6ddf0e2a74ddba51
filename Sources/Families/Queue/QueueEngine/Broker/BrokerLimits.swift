import EngineAPI

/// The limits that `rabbitmqctl eval` can change. As in RabbitMQ, a change lasts until the node
/// restarts. **Differs:** it also applies to channels that are already open.
struct BrokerLimits {
  private static let messageSizeBytesMax: Int64 = 128 << 20

  /// `consumer_timeout`: how long a delivery can stay unacknowledged.
  private(set) var consumerTimeoutMilliseconds: Int64 = 1_800_000
  /// `max_message_size`
  private(set) var messageSizeBytes = messageSizeBytesMax

  private var values: [(name: String, value: Int64)] {
    [("consumer_timeout", consumerTimeoutMilliseconds), ("max_message_size", messageSizeBytes)]
  }

  static func statement(setting name: String, to value: String) -> String {
    "rabbitmqctl eval 'application:set_env(rabbit, \(name), \(value)).'"
  }

  var restoreStatements: [String] {
    zip(values, BrokerLimits().values).filter { $0.value != $1.value }.map { own, _ in
      Self.statement(setting: own.name, to: String(own.value))
    }
  }

  /// Evaluates an Erlang call of `application:get_env` or `application:set_env`.
  /// - Returns: the result, as Erlang prints it.
  mutating func evaluate(_ expression: String) throws(EngineError) -> String {
    let text = expression.filter { !$0.isWhitespace }
    for (name, value) in values {
      if text == "application:get_env(rabbit,\(name))." { return "{ok,\(value)}" }
      let start = "application:set_env(rabbit,\(name),"
      guard text.hasPrefix(start), text.hasSuffix(").") else { continue }
      let isTimeout = name == "consumer_timeout"
      let most: Int64 = isTimeout ? 1 << 40 : Self.messageSizeBytesMax
      guard let new = Int64(text.dropFirst(start.count).dropLast(2)), (1...most).contains(new)
      else {
        throw .usage("\(name) must be an integer from 1 to \(most)")
      }
      if isTimeout { consumerTimeoutMilliseconds = new } else { messageSizeBytes = new }
      return "ok"
    }
    throw EngineError(
      "unsupported", .unsupported,
      "Loupe runs no Erlang, so eval only reads and sets consumer_timeout and max_message_size",
      hint: Self.statement(setting: "consumer_timeout", to: "60000"))
  }
}
