import EngineAPI

/// A timeout whose default at the prompt is longer than in Kafka's clients, except in strict mode.
struct ClientTimeout {
  let key: ConfigurationKey
  let kafkaDefaultMilliseconds: Int64
  let errorName: String
  let consequence: String

  static let poll = ClientTimeout(
    key: ClientKeys.maxPollInterval, kafkaDefaultMilliseconds: 300_000,
    errorName: "CommitFailedException", consequence: "The consumer is removed from its group")
  static let transaction = ClientTimeout(
    key: ClientKeys.transactionTimeout, kafkaDefaultMilliseconds: 60_000,
    errorName: "ProducerFencedException", consequence: "The transaction is aborted")
}

extension StreamEngine {
  func timeout(_ timeout: ClientTimeout, in configuration: Configuration) -> Int64 {
    environment.strictness.isOn && configuration[timeout.key.name] == nil
      ? timeout.kafkaDefaultMilliseconds : configuration.number(timeout.key)
  }

  /// Warns if only the longer default has kept a client from timing out.
  func warnIfExceeded(_ timeout: ClientTimeout, since start: Int64, in configuration: Configuration)
  {
    let limit = timeout.kafkaDefaultMilliseconds
    guard configuration[timeout.key.name] == nil, now >= start.later(by: limit) else { return }
    environment.strictness.warn(
      of: .kafka(
        timeout.errorName, .conflict,
        "\(timeout.consequence) after \(timeout.key.name) (\(limit) by default)."))
  }
}

extension Broker {
  func sessionTimeoutError(_ milliseconds: Int64) -> EngineError? {
    let least = configuration.number(BrokerKeys.minSessionTimeout)
    let most = configuration.number(BrokerKeys.maxSessionTimeout)
    guard milliseconds < least || milliseconds > most else { return nil }
    return .kafka(
      "InvalidSessionTimeoutException", .constraint,
      "session.timeout.ms must be from \(least) to \(most)",
      hint: "The broker's group.min.session.timeout.ms and group.max.session.timeout.ms set this.")
  }

  func transactionTimeoutError(_ milliseconds: Int64) -> EngineError? {
    let most = configuration.number(BrokerKeys.maxTransactionTimeout)
    guard milliseconds < 1 || milliseconds > most else { return nil }
    return .kafka(
      "InvalidTxnTimeoutException", .constraint, "transaction.timeout.ms must be from 1 to \(most)",
      hint: "The broker's transaction.max.timeout.ms sets this.")
  }
}
