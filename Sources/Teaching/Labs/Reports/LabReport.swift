import EngineAPI
import Experiments
import Simulation

/// One measure of a program's efficiency, from a run without faults.
package struct LabCost: Equatable, Sendable {
  /// The setting that limits it.
  package var name: String
  package var value: Double
  var unit: String
  var limit: Double?
  /// The value of a lab's own solution.
  package var par: Double?

  init(_ name: String, _ total: Int, per count: Int = 1, _ unit: String) {
    (self.name, self.unit) = (name, unit)
    value = (Double(total) / Double(max(1, count)) * 10).rounded() / 10
  }

  var isOverBudget: Bool { value > limit ?? .infinity }

  static func text(_ number: Double?) -> String {
    number.map { Math.format($0, decimals: $0 == $0.rounded() ? 0 : 1) } ?? ""
  }
}

/// The verdict on a learner's program.
package struct LabReport: ViewModel {
  let file: String
  let workload: String
  var runCount = 0
  var operationCount = 0
  var violation: LabViolation?
  /// The seed of the failing schedule, and its number of nodes.
  var seed: UInt64?
  var nodeCount: Int?
  /// The events of the shrunk schedule.
  var events: [LabEvent] = []
  /// The number of those that are faults, operations, or messages that a fault was aimed at.
  var essentialEventCount = 0
  /// For an application: the failing run's requests, or what was tried.
  var requests: [String] = []
  package var costs: [LabCost] = []
  /// What a pass says nothing about.
  var untested: String?
  /// What the user can type next.
  package var advice: String?
  package var isReplay = false
  var frames: DeferredFrames?
  private(set) var judgment = Judgment.unchecked(reason: "no schedule has run")

  package var hasPassed: Bool { judgment.evidence != nil }
  package var canReplay: Bool { frames != nil }

  /// Whether the program has a typo, and so says nothing about the schedules.
  package var hasInvalidCode: Bool {
    violation?.name == "ReferenceError" || violation?.name == "SyntaxError" && events.isEmpty
  }

  /// How hard the failure was to find and how small it is, for the author of a lab.
  package var effortText: String {
    seed.map { "found with seed \($0), and shrunk to \(counted(essentialEventCount, "event"))" }
      ?? ""
  }

  /// The verdict in one line.
  package var summary: String {
    violation.map { "\($0.name): \($0.explanation)" } ?? judgment.reason.map {
      "not checked: \($0)"
    } ?? "passed"
  }

  /// - Parameter check: has examined the runs.
  mutating func conclude(_ check: Check, ifEmpty reason: String) {
    var check = check
    if let violation { check.report(Anomaly(violation.name, witness: violation.explanation)) }
    judgment = check.conclude(ifEmpty: reason)
  }

  package var playback: Playback? {
    guard isReplay, let frames else { return nil }
    return Playback(replaying: file, frames.compute(), result: figure())
  }

  package func figure() -> Figure {
    var parts: [Figure] = []
    if !events.isEmpty {
      let run = seed == nil ? "run that measures the cost" : "shrunk schedule"
      let title = "The main events of the \(run) (\(counted(nodeCount ?? 1, "node"))):"
      parts += [.text(title), .notes(events.map(note)), .text("")]
    }
    if !requests.isEmpty { parts += (requests + [""]).map { .text($0) } }
    if !costs.isEmpty { parts += [.table(costTable), .text("")] }
    if let violation {
      let text: FigureText = "\("FAILED: \(violation.name).", .bad) \(violation.explanation)"
      parts.append(.notes([FigureNote("", text)]))
      parts += violation.stack.map { .text("  \($0)") }
    } else {
      let schedules = requests.isEmpty ? " under \(counted(runCount, "schedule"))" : ""
      let verdict = judgment.text(pass: "no violation\(schedules)")
      parts.append(.notes([FigureNote("", hasPassed ? "\("PASSED.", .good) \(verdict)" : verdict)]))
      if let untested { parts.append(.notes([FigureNote("", "Not tested: \(untested).")])) }
    }
    if let advice, canReplay, !isReplay { parts.append(.text(advice)) }
    return .panel(
      Figure.Panel(
        title: isReplay ? "replay" : "verdict", subject: file,
        facts: [workload] + (seed.map { ["seed \($0)"] } ?? []), body: .stack(parts), claim: nil,
        participants: (0..<(nodeCount ?? 0)).map(World<Mailbox>.name)))
  }

  private func note(of event: LabEvent) -> FigureNote {
    let isCited = event.operation.map { violation?.operations.contains($0) == true } ?? false
    let (mark, role): (String, Figure.Role) =
      switch event.kind {
      case _ where isCited: ("*", .accent)
      case .fault: ("!", .warning)
      case .detail, .disk, .routine: (" ", .dim)
      default: (" ", .plain)
      }
    let time = Ticks.clockText(event.nanoseconds)
    return FigureNote("\(time.count < 8 ? " " : "")\(time) \(mark)", FigureText(event.text, role))
  }

  private var costTable: FigureTable {
    let all: [(String, (LabCost) -> Double?)] = [
      ("value", \.value), ("limit", \.limit), ("par", \.par),
    ]
    let columns = all.filter { !costs.compactMap($1).isEmpty }
    return FigureTable(
      [.init("cost")] + columns.map { .init($0.0, alignsRight: true) } + [.init("without faults")],
      rows: costs.map { cost in
        .init(
          [cost.name] + columns.map { LabCost.text($1(cost)) } + [cost.unit],
          role: cost.isOverBudget ? .bad : .plain)
      })
  }
}

extension LabReport {
  /// - Parameter isTested: whether faults have reached the program.
  package init(
    application: NodeProgram, _ requests: [String], _ violation: LabViolation?, runCount: Int,
    isTested: Bool
  ) {
    self.init(file: application.path, workload: "application")
    (self.requests, self.violation, self.runCount) = (requests, violation, runCount)
    var check = Check(.schedules, of: "run")
    // The harness has checked each run, also one without a fault.
    check.examine(runCount)
    if !isTested { check.skip("faults, which did not reach the program") }
    conclude(check, ifEmpty: "the program has not run")
  }
}
