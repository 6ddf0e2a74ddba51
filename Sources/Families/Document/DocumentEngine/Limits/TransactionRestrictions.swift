import EngineAPI

/// Operations that Loupe can run in a transaction, but MongoDB refuses.
///
/// **Source:** MongoDB 7.0 manual, "Transactions and Operations".
enum TransactionRestrictions {
  private static let excludedStages: Set<String> = [
    "$unionWith", "$collStats", "$currentOp", "$indexStats", "$planCacheStats",
  ]
  private static let hint = "A transaction cannot contain this operation. Run it before or after."

  static func check(_ command: Command) throws(EngineError) {
    guard let transaction = command.client.transaction, !transaction.isInternal,
      !command.document.endsTransaction
    else { return }
    let strictness = command.context.budget.strictness
    try checkStages(of: command.document, strictness)
    if let error = violation(of: command, in: transaction) { try strictness.refuse(error) }
  }

  static func checkStages(of command: BSONDocument, _ strictness: Strictness) throws(EngineError) {
    for (name, _) in command["pipeline"]?.stages ?? [] where excludedStages.contains(name) {
      try strictness.refuse(
        .server(
          .operationNotSupportedInTransaction,
          "Stage not supported inside of a multi-document transaction: \(name)", hint: hint))
    }
  }

  private static func violation(of command: Command, in transaction: Transaction) -> EngineError? {
    if command.database == "config" || command.database == "local" {
      return .server(
        .operationNotSupportedInTransaction,
        "Cannot run command against the '\(command.database)' database in a transaction.",
        hint: hint)
    }
    if let level = transaction.readLevel, level != "local", command.document.isDefinitionCommand {
      return .server(
        .invalidOptions,
        "Command \(command.name) does not support this transaction's { readConcern: { level:"
          + " \"\(level)\" } } :: caused by :: read concern not supported",
        hint: "Only a transaction with the read concern 'local' can run \(command.name).")
    }
    if let name = command[command.name]?.text, name.hasPrefix("system."),
      command.document.isWriteCommand
    {
      return .server(
        50791,
        "Cannot write to system collection \(command.database).\(name) within a transaction.",
        hint: hint)
    }
    // mongosh removes the concerns from a transaction's commands, so only drivers send them.
    guard command["$db"] != nil else { return nil }
    let remedy = "Pass the concern to startTransaction."
    if command["writeConcern"] != nil {
      return .server(
        .invalidOptions, "writeConcern is not allowed within a multi-statement transaction",
        hint: remedy)
    }
    guard command["readConcern"] != nil, command["startTransaction"] == nil else { return nil }
    return .server(
      .invalidOptions, "Only the first command in a transaction may specify a readConcern",
      hint: remedy)
  }
}
