import EngineAPI
import Testing

/// Checks a property for `seeds` seeds, times `SEEDS`, and reports the first one that breaks it.
///
///     forAll(seeds: 500) { random in
///       let bytes = Gen.bytes(&random, countMax: 40)
///       return decode(encode(bytes)) == bytes ? nil : "\(bytes)"
///     }
///
/// - Parameter check: generates its input from the generator, and returns nil if the property holds
///   or a failure message otherwise. A thrown error counts as a failure.
public func forAll(
  seeds: Int, from first: UInt64 = 0, sourceLocation: SourceLocation = #_sourceLocation,
  _ check: (inout SeededRandom) throws -> String?
) {
  for seed in Effort.seeds(seeds, from: first) {
    var random = SeededRandom(seed: seed)
    guard let failure = failure({ try check(&random) }) else { continue }
    Issue.record("seed \(seed): \(failure)", sourceLocation: sourceLocation)
    return
  }
}

/// Checks a property of operation lists for many seeds. A failing list is shrunk before it is
/// reported with its seed.
///
///     forAll(seeds: 200, generate: { Gen.array(&$0, countMax: 100, Gen.operation) }) {
///       operations in run(operations, against: model)
///     }
///
/// - Parameters:
///   - generate: generates a random list.
///   - check: runs a list on a fresh structure, and returns nil or a failure message. It must
///     accept any subsequence of a generated list.
public func forAll<Operation>(
  seeds: Int, from first: UInt64 = 0, sourceLocation: SourceLocation = #_sourceLocation,
  generate: (inout SeededRandom) -> [Operation], holds check: ([Operation]) throws -> String?
) {
  for seed in Effort.seeds(seeds, from: first) {
    var random = SeededRandom(seed: seed)
    let operations = generate(&random)
    guard let found = failure({ try check(operations) }) else { continue }
    let shortest = shrinking(operations) { part in failure { try check(part) } != nil }
    let reason = failure { try check(shortest) } ?? found
    let listing = shortest.map { "  \($0)" }.joined(separator: "\n")
    Issue.record(
      Comment(
        rawValue: """
          seed \(seed): \(reason)
          \(shortest.count) of \(operations.count) operations are enough:
          \(listing)
          """), sourceLocation: sourceLocation)
    return
  }
}

private func failure(_ check: () throws -> String?) -> String? {
  do { return try check() } catch { return "threw \(error)" }
}
