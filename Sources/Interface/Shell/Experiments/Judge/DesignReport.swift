import EngineAPI
import Experiments
import Workbench

/// The result of `\judge`: the measured costs beside the workload's par, and a verdict on each
/// requirement.
struct DesignReport: ViewModel {
  struct Verdict: Equatable, Sendable {
    enum Status: String, Sendable { case held, violated, untested }

    var requirement: String
    var status = Status.held
    var reason = ""
  }

  /// The totals over an operation's measured calls.
  struct Cost: Equatable, Sendable {
    var operation: String
    var par: [Double]
    var callCount = 0, readCount = 0, writtenCount = 0, nodeCount = 0, messageCount = 0

    func mean(_ metric: DesignWorkload.Metric) -> (value: Double, unit: String) {
      let (total, unit) =
        switch metric {
        case .read: (readCount, "rows read")
        case .written: (writtenCount, "rows written")
        case .nodes: (nodeCount, "nodes")
        case .messages: (messageCount, "messages")
        }
      return (Double(total) / Double(callCount), unit)
    }
  }

  var seed: UInt64
  var parSharePercent: Int?
  var judgment = Judgment.unchecked(reason: "no requirement was tested")
  /// The orders of all races, and those of them in which a call was aborted to break a deadlock.
  var orderCount = 0, deadlockCount = 0
  var verdicts: [Verdict] = []
  var costs: [Cost] = []
  /// The costs after the data has grown.
  var grownCosts: [Cost] = []
  var notTested: [String] = []
  var load = CapacityViewModel()

  var hasPassed: Bool { judgment.evidence != nil }

  private var headline: FigureText {
    var text = judgment.text(pass: "no violation")
    if hasPassed, orderCount > 0 { text.append(" and \(counted(orderCount, "order"))", .good) }
    if deadlockCount > 0 {
      text.append("; a deadlock forced a retry in \(counted(deadlockCount, "order"))", .warning)
    }
    return text
  }

  func excess(of name: String, _ metric: DesignWorkload.Metric, over bound: Int) -> String? {
    let means = [("", costs), ("With more data, ", grownCosts)].compactMap { prefix, costs in
      costs.first { $0.operation == name }.map { (prefix, $0.mean(metric)) }
    }
    guard !means.isEmpty else { return "The workload has not measured \(name)" }
    return means.first { $1.value > Double(bound) }.map {
      "\($0)\(name) averages \(Self.text($1.value)) \($1.unit); the limit is \(bound)"
    }
  }

  var overload: String? {
    guard !costs.isEmpty else { return "The workload has not measured any calls" }
    guard let node = load.hottest, let limit = load.capacity, node.rowCount > limit else {
      return nil
    }
    return "\(node.name) handles \(node.rowCount) rows; its simulated capacity is \(limit)"
  }

  private static func text(_ value: Double) -> String {
    let tenths = Int((value * 10).rounded())
    return "\(tenths / 10)" + (tenths % 10 == 0 ? "" : ".\(tenths % 10)")
  }

  func figure() -> Figure {
    let metrics = DesignWorkload.Metric.allCases
    func row(_ title: String, _ cost: Cost) -> FigureTable.Row {
      .init([title] + metrics.map { Self.text(cost.mean($0).value) })
    }
    let rows = costs.flatMap { cost -> [FigureTable.Row] in
      let par = FigureTable.Row(["  par"] + cost.par.map(Self.text), role: .dim)
      let grown = grownCosts.filter { $0.operation == cost.operation }
      return [row(cost.operation, cost)] + (cost.par.isEmpty ? [] : [par])
        + grown.map { row("  more data", $0) }
    }
    let headings = ["rows read", "written", "nodes", "messages"].map {
      FigureTable.Heading($0, alignsRight: true)
    }
    var (parts, notes) = ([Figure](), [FigureNote]())
    if let node = load.hottest, node.rowCount > 0 {
      parts = [.table(FigureTable([.init("per call")] + headings, rows: rows)), load.bars]
      let par = parSharePercent.map { " (par \($0)%)" } ?? ""
      let share = "\(node.name) does \(100 * node.rowCount / load.totalRowCount)% of the work\(par)"
      if load.nodes.count > 1 { notes.append(FigureNote("hottest", FigureText(share))) }
    }
    for verdict in verdicts {
      let role: Figure.Role =
        verdict.status == .held ? .good : verdict.status == .violated ? .bad : .dim
      notes.append(FigureNote(verdict.status.rawValue, FigureText(verdict.requirement, role)))
      if !verdict.reason.isEmpty {
        notes.append(FigureNote("  because", FigureText(verdict.reason)))
      }
    }
    if hasPassed {
      notes.append(FigureNote("not tested", FigureText(notTested.joined(separator: "; "), .dim)))
    }
    let tally =
      "\(verdicts.count { $0.status == .held }) of \(counted(verdicts.count, "requirement")) held"
    let label = hasPassed ? "PASSED" : judgment.isViolated ? "FAILED" : "UNTESTED"
    notes.append(FigureNote(label, FigureText(tally, hasPassed ? .good : .bad)))
    parts.insert(.notes([FigureNote("", headline)]), at: 0)
    return .panel(
      Figure.Panel(
        title: "judge", subject: "seed \(seed)", body: .stack(parts + [.notes(notes)]), claim: nil))
  }
}
