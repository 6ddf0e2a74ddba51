import Experiments
import EngineAPI

/// Runs transactions one after another on the reference, and compares the results with the
/// recorded ones.
final class SerialRun {
  /// State shared by all runs for one history.
  final class Context {
    /// The limits apply to the check of one new transaction.
    private static let engineCountMax = 1500
    private static let nanosecondsMax: UInt64 = 10_000_000_000

    let origin: ReferenceEngine.Origin
    /// Operations whose results are not compared, by ``RecordedOperation/time``.
    var exempt: Set<Int> = []
    /// Operations that have matched in at least one order.
    var matched: Set<Int> = []
    /// Generated values that clients have seen, and that the reference cannot reproduce.
    var identifiers: Set<String> = []
    /// Off for a check whose number of runs is fixed, and whose time depends only on the data.
    var hasTimeLimit = true
    private var engineCount = 0
    private var startNanoseconds: UInt64 = 0

    init(origin: ReferenceEngine.Origin) { self.origin = origin }

    func resetLimits() {
      (engineCount, startNanoseconds) = (0, origin.stopwatch.monotonicNanoseconds)
    }

    func makeEngine(variant: Int) throws(EngineError) -> ReferenceEngine {
      engineCount += 1
      guard engineCount <= Self.engineCountMax,
        !hasTimeLimit
          || origin.stopwatch.monotonicNanoseconds - startNanoseconds <= Self.nanosecondsMax
      else { throw EngineError("limit", .limit, "there are too many possible orders to try") }
      return try ReferenceEngine(from: origin, variant: variant)
    }
  }

  private let context: Context
  private let variantCount: Int
  let reference: ReferenceEngine
  /// Additional reference engines, started at the first mismatch.
  private var variants: [ReferenceEngine] = []
  private(set) var transactions: [RecordedTransaction] = []
  /// For each transaction, whether it changed data.
  private(set) var writes: [Bool] = []

  /// Runs `earlier` as setup transactions, whose results are not compared.
  init(_ context: Context, after earlier: [RecordedTransaction] = [], variantCount: Int = 1)
    throws(EngineError)
  {
    (self.context, self.variantCount) = (context, variantCount)
    reference = try context.makeEngine(variant: 0)
    for transaction in earlier { _ = try append(transaction) }
  }

  /// - Returns: the operations whose recorded results are impossible at this point.
  func run(_ transaction: RecordedTransaction) throws(EngineError) -> [RecordedOperation] {
    let expected = try append(transaction)
    let compared = transaction.operations.indices.filter { index in
      let operation = transaction.operations[index]
      return !operation.wasDisrupted && !context.exempt.contains(operation.time)
    }
    func matches(_ index: Int, _ pattern: RecordedValue?) -> Bool {
      pattern?.matches(transaction.operations[index].completion?.value ?? .any) ?? true
    }
    var different = compared.filter { !matches($0, expected[$0]) }
    if !different.isEmpty, variants.isEmpty { try startVariants() }
    var patterns = expected
    for variant in variants {
      patterns = zip(patterns, try variant.run(transaction)).map {
        $0?.generalized(with: $1 ?? .any)
      }
    }
    different.removeAll { index in
      guard matches(index, patterns[index]) else { return false }
      let value = transaction.operations[index].completion?.value
      context.identifiers.formUnion(value?.identifiers(missingFrom: patterns[index] ?? .any) ?? [])
      return true
    }
    context.matched.formUnion(
      compared.filter { !different.contains($0) }.map { transaction.operations[$0].time })
    return different.map { transaction.operations[$0] }
  }

  /// The transactions that have changed data.
  var writers: [RecordedTransaction] { zip(transactions, writes).filter(\.1).map(\.0) }

  private func append(_ transaction: RecordedTransaction) throws(EngineError) -> [RecordedValue?] {
    try reference.refresh(transaction.last.family)
    let before = reference.changeCount
    let values = try reference.run(transaction)
    transactions.append(transaction)
    writes.append(reference.changeCount != before)
    return values
  }

  private func startVariants() throws(EngineError) {
    for number in 1...variantCount {
      let variant = try context.makeEngine(variant: number)
      for transaction in transactions.dropLast() { _ = try variant.run(transaction) }
      variants.append(variant)
    }
  }
}
