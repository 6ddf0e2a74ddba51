import TestKit

/// Counts what each mode has compared and left out.
struct ModeReport {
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

  var lines: [String] {
    counts.sorted { $0.key < $1.key }.flatMap { mode, counts in
      counts.sorted { $0.key < $1.key }.map { "\(mode): \($0.value) \($0.key)" }
    }
  }
}
