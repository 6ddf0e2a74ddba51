import EngineAPI
import Foundation
import TestKit
import Testing

/// Runs each family's cases in its modes; see docs/internals/modes.md.
struct ModeTests {
  private static func pattern(in variable: String) -> TextPattern? {
    ProcessInfo.processInfo.environment[variable].map { TextPattern(stringLiteral: $0) }
  }

  private static let chosenModes = pattern(in: "MODES")
  private static let chosenCases = pattern(in: "CASES")
  private static let isSample = !Effort.isLong && chosenCases == nil

  @Test func `a case gives the same results in every mode`() throws {
    var runCount = 0
    for subject in FamilyModes.all {
      let (report, failures) = try Fuzzing.onLargeStack { Result { try Self.run(subject) } }.get()
      for failure in failures { Issue.record(Comment(rawValue: failure)) }
      for line in report.lines { print("modes: \(subject.family.name) \(line)") }
      runCount += subject.modes.count { report.hasRun($0.name) }
    }
    #expect(runCount > 0, "MODES and CASES choose nothing that runs")
  }

  @Test func `each golden case with a known difference exists`() throws {
    let names = try FamilyModes.all.flatMap { try $0.goldenCases().map(\.name) }
    let listed = try KnownDifferences().entries.keys.filter { $0.contains(".golden:") }
    #expect(Set(listed).subtracting(names) == [])
  }

  private static let largeNumber: TextPattern = #"\d000|\de\d|\*\*|<<"#

  /// A sample has no time for long cases, or for those that may generate many rows.
  private static func isSmall(_ testCase: ModeCase) -> Bool {
    for case .statement(let statement) in testCase.steps where largeNumber.matches(statement.text) {
      return false
    }
    return testCase.steps.count <= 15
  }

  /// Unlike a shuffle, an order by hash keeps the rest of the sample when a case is added.
  private static func inSampleOrder(_ cases: [ModeCase]) -> [ModeCase] {
    let seed = Effort.seeds(1).lowerBound
    return cases.sorted {
      StableHash.hash($0.name, seed: seed) < StableHash.hash($1.name, seed: seed)
    }
  }

  private static func run(_ subject: FamilyModes) throws -> (ModeReport, failures: [String]) {
    var modes = subject.modes.filter { chosenModes?.matches($0.name) ?? true }
    let known = try KnownDifferences()
    var (report, failures) = (ModeReport(), [String]())
    var cases = try subject.goldenCases() + (isSample ? [] : subject.conformanceCases())
    cases = cases.filter { chosenCases?.matches($0.name) ?? true }
    if isSample { cases = inSampleOrder(cases.filter(isSmall)) }
    for (index, testCase) in cases.enumerated() {
      // A sample goes on until each mode has reached the floors.
      if isSample, index >= subject.sampleCount {
        modes.removeAll { report.reachesFloors($0.name) }
      }
      if modes.isEmpty { break }
      // Unbuffered, so that the log names the case that crashed.
      FileHandle.standardError.write(Data("running \(testCase.name)\n".utf8))
      let harness = try ModeHarness(testCase, of: subject.family, ordering: subject.ordering)
      for mode in modes {
        let verdict = try harness.verdict(in: mode)
        let entry = known.entries[testCase.name]?[mode.name]
        let reason = entry.flatMap {
          verdict.difference?.hasPrefix("step \($0.step):") == false ? nil : $0.reason
        }
        report.add(verdict, in: mode.name, knownAs: reason)
        let label = "MODES='^\(mode.name)$' CASES='\(testCase.name)'"
        switch (verdict.difference, reason) {
        case (let difference?, nil): failures.append("\(label), \(difference)")
        case (nil, _?): failures.append("\(label) agrees now; remove it from differences.txt")
        default: break
        }
      }
    }
    for mode in modes where chosenCases == nil && !report.hasRun(mode.name) {
      failures.append("the mode \(mode.name) applies to no case of \(subject.family.name)")
    }
    for mode in modes where isSample && !report.reachesFloors(mode.name) {
      let (compared, leftOut) = report.stepCounts(of: mode.name)
      failures.append(
        "the mode \(mode.name) of \(subject.family.name) is below its floors: "
          + "it compares \(compared) steps, and leaves out \(leftOut)")
    }
    return (report, failures)
  }

  @Test(arguments: [(9, 0, false), (10, 15, true), (100, 151, false)])
  func `a mode that compares too few steps is caught`(compared: Int, leftOut: Int, passes: Bool) {
    var (verdict, report) = (ModeHarness.Verdict(), ModeReport())
    (verdict.sameCount, verdict.leftOut, verdict.hadEffect) = (compared, ["refused": leftOut], true)
    report.add(verdict, in: "mode", knownAs: nil)
    #expect(report.reachesFloors("mode") == passes)
  }

  @Test func `a mode that loses a write is caught`() throws {
    let script = GoldenScript("SET a 1\nGET a\n---\n")
    let harness = try ModeHarness(
      ModeCase.all(in: script, named: "")[0], of: FamilyModes.keyValue.family, ordering: ".")
    let lossy = Mode("lossy") { statement, _, run in
      defer { run.executeAside("DEL a") }
      return run.execute(statement)
    }
    #expect(try harness.verdict(in: lossy).difference?.hasPrefix("step 2: GET a") == true)
    #expect(try harness.verdict(in: .undone).sameCount == 2)
  }
}
