import Experiments
import Simulation

/// One attempt at an operation of a ``Workload``. A ``WorkloadHistory`` begins it.
package struct WorkloadRequest: Sendable {
  /// What all attempts of a request have in common.
  package struct Arguments: Sendable {
    package var key: Int
    /// The value of `:n`.
    package var value: Int
    /// The account that receives a transfer, and the amount.
    package var target = 0
    package var amount = 1
    /// Whether an earlier attempt may have taken effect.
    var isInDoubt = false
  }

  package let operation: Workload.Operation
  package internal(set) var arguments: Arguments
  package let start: Tick
  package private(set) var numbers = ReadNumbers()
  /// The number of statements that ``nextStatement()`` has returned.
  package private(set) var sentCount = 0
  private var placeholders: [(String, String)]
  private let format: NumberFormat

  init(
    _ operation: Workload.Operation, of workload: Workload, _ arguments: Arguments, serial: Int,
    at time: Tick
  ) {
    self.operation = operation
    self.arguments = arguments
    start = time
    format = workload.format
    var numbers = [("n", arguments.value), ("key", arguments.key)]
    if let count = workload.partitionCount { numbers.append(("partition", arguments.key % count)) }
    if workload.model?.hasSums == true, !workload.format.isTotal {
      numbers += [("serial", serial), ("to", arguments.target), ("amount", arguments.amount)]
    }
    placeholders = numbers.map { ($0, "\($1)") }
  }

  package var isComplete: Bool { sentCount == operation.statements.count }

  /// Call it only after the history has taken the result of the previous statement.
  package mutating func nextStatement() -> String? {
    guard !isComplete else { return nil }
    sentCount += 1
    return Workload.filling(operation.statements[sentCount - 1], with: placeholders)
  }

  /// Sets variables for the remaining statements.
  /// - Parameter defaults: they apply only to names that have no other value.
  mutating func define(_ values: [(String, String)], defaults: [(String, String)] = []) {
    placeholders = values + placeholders + defaults
  }

  /// - Returns: whether the last statement is one that returns numbers.
  mutating func take(_ result: RecordedValue) -> Bool {
    guard operation.results.contains(sentCount - 1) else { return false }
    numbers.add(result, in: format)
    if operation.role == .write { define([("next", "\((numbers.values.max() ?? 0) &+ 1)")]) }
    return true
  }
}
