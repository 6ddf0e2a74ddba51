import TestKit

/// Counts what each mode has compared and left out.
struct ModeReport {
  /// The floors of a mode in a sample: the steps that it compares, and their share of all steps.
  /// Without them, a mode that refuses nearly every statement would pass.
  static let comparedCountMin = 10
  static let comparedPercentMin = 40

  private var counts: [String: [String: Int]] = [:]

  mutating func add(_ verdict: ModeHarness.Verdict, in mode: String, knownAs reason: String?) {
    func count(_ what: String, _ number: Int = 1) {
      counts[mode, default: [:]][what, default: 0] += number
    }
    guard verdict.hadEffect || verdict.difference != nil else {
      return count("cases left out: the mode applies to no statement")
    }
    count("cases run")
    count("steps agree", verdict.sameCount)
    for (reason, number) in verdict.leftOut { count("steps left out: \(reason)", number) }
    if verdict.difference != nil { count("cases differ: \(reason ?? "unexpected")") }
  }

  func hasRun(_ mode: String) -> Bool { counts[mode]?["steps agree"] ?? 0 > 0 }

  /// The number of steps that a mode has compared and left out.
  func stepCounts(of mode: String) -> (compared: Int, leftOut: Int) {
    let counts = counts[mode] ?? [:]
    let leftOut = counts.filter { $0.key.hasPrefix("steps left out") }.values.reduce(0, +)
    return (counts["steps agree"] ?? 0, leftOut)
  }

  func reachesFloors(_ mode: String) -> Bool {
    let (compared, leftOut) = stepCounts(of: mode)
    return compared >= Self.comparedCountMin
      && 100 * compared >= Self.comparedPercentMin * (compared + leftOut)
  }

  var lines: [String] {
    counts.sorted { $0.key < $1.key }.flatMap { mode, counts in
      counts.sorted { $0.key < $1.key }.map { "\(mode): \($0.value) \($0.key)" }
    }
  }
}
