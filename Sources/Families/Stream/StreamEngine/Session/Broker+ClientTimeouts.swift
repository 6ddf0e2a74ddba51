import EngineAPI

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
