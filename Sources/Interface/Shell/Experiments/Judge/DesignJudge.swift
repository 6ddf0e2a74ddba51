import Experiments
import EngineAPI
import EngineHost
import Simulation
import Topologies
import Workbench

/// Runs a workload on a copy of the user's databases, and on the workload's reference.
///
/// Invariants:
/// 1. The user's databases do not change.
/// 2. The reference gets exactly the calls that the design acknowledged, once each.
/// 3. After a wrong result the two states may differ, so no later requirement is tested.
/// 4. Races and retries run on further copies. The main run makes the same calls one at a time.
final class DesignJudge {
  /// A sudden lag can start an election, during which even a sound design fails some calls.
  private static let lagSettlingSeconds = 5

  private let workload: DesignWorkload
  let operations: [String: [OperationStep]]
  private let families: [Int]
  let design: DesignClients
  let reference: DesignReference
  private var coverage = DesignCoverage()
  private var report: DesignReport
  /// The nodes of `report.load`, in the same order.
  private var nodes: [(family: Int, node: Int)] = []
  private var stopped: [Int: Int] = [:]
  private var isLagging = false
  private var hasDiverged = false
  /// The evidence for the whole design, and for the current requirement.
  private var whole = Check(.serialOrder, of: "call")
  private var current = Check(.serialOrder, of: "test")

  init(
    _ workload: DesignWorkload, operations: [String: [OperationStep]], on original: Workbench,
    seed: UInt64
  ) throws(EngineError) {
    let missing = workload.operations.map(\.name).filter { operations[$0] == nil }
    guard missing.isEmpty else {
      throw .usage(
        "the workload calls operations that are not defined: \(missing.joined(separator: ", "))",
        hint: "Define each with \\operation NAME STATEMENT.")
    }
    self.workload = workload
    self.operations = operations
    families = Set(workload.operations.flatMap { operations[$0.name] ?? [] }.map(\.family)).sorted()
    design = try DesignClients(try original.copied(), families: families)
    reference = try DesignReference(workload, like: original, seed: seed)
    report = DesignReport(seed: seed, parSharePercent: workload.parSharePercent)
    for family in families {
      let engine = try design.workbench.engines.host(family).engine
      if let setup = LoadMeter.unsupportedSetup(of: engine) {
        throw .usage("\\judge does not support \(setup)", hint: "Change it with \\topology.")
      }
      for node in LoadMeter.nodes(of: engine) {
        nodes.append((family, node))
        let name = "\(original.familyNames[family]) n\(node + 1)"
        report.load.nodes.append(.init(name: name, rowCount: 0))
      }
    }
  }

  func run() throws(EngineError) -> DesignReport {
    for requirement in workload.requirements {
      current = Check(.serialOrder, of: "test")
      let isSkipped = hasDiverged
      for index in requirement.actions.indices where !hasDiverged {
        let isOpen = !current.conclude().isViolated
        guard let found = try violation(at: index, of: requirement, searches: isOpen) else {
          continue
        }
        current.report(found)
        whole.report(found)
      }
      let judgment = current.conclude(ifEmpty: "no call has succeeded, and there is no limit")
      var verdict = DesignReport.Verdict(requirement: requirement.text)
      if let first = judgment.anomalies.first {
        verdict.status = .violated
        verdict.reason = "\(first.witness). \(requirement.advice)".trimmed
      } else if let reason = judgment.reason {
        verdict.status = .untested
        if !isSkipped { verdict.reason = reason }
        whole.withhold(because: reason)
      }
      report.verdicts.append(verdict)
    }
    report.judgment = whole.conclude(ifEmpty: "the workload makes no call")
    report.notTested = coverage.gaps(
      in: workload, families: families.map { design.workbench.families[$0] })
    return report
  }

  /// - Parameter searches: whether to try the orders of a race and the crashes of a retry.
  private func violation(at index: Int, of owner: DesignWorkload.Requirement, searches: Bool)
    throws(EngineError) -> Anomaly?
  {
    switch owner.actions[index] {
    case .calls(let schedule, let calls, let rivals):
      let own = try reference.requests(calls)
      var (requests, found) = (own, Anomaly?.none)
      for other in rivals.calls { requests += try reference.requests(other) }
      if searches, schedule == .race || schedule == .retry {
        let trial = DesignTrial(
          requests, waitSeconds: rivals.waitSeconds, checks: owner.checks(after: index),
          toleratedErrorPercent: owner.toleratedErrorPercent, of: self)
        if schedule == .race {
          found = try race(requests, in: trial)
        } else {
          found = try trial.retry(first: own.count).map { Anomaly("unsafe retry", witness: $0) }
          coverage.retried.insert(calls.operation.name)
        }
      }
      let wrong = try call(requests, schedule, owner.toleratedErrorPercent)
      if let seconds = rivals.waitSeconds { try wait(seconds) }
      hasDiverged = wrong != nil
      return wrong ?? found
    case .fault(.evict):
      try evict()
      return nil
    case .fault(let fault):
      let reason = try inject(fault)
      if fault == .lag, reason == nil { try wait(Self.lagSettlingSeconds) }
      hasDiverged = reason != nil
      return reason.map { Anomaly("outage", witness: $0) }
    case .wait(let seconds):
      try wait(seconds)
      return nil
    case .rowSize(let bytes): return checkedLimit(try oversizedRow(limitBytes: bytes))
    case .nodes(let count):
      return checkedLimit(
        nodes.count > count ? "The design uses \(counted(nodes.count, "node"))" : nil)
    case .limit(let name, let metric, let bound):
      return checkedLimit(unmeasured ?? report.excess(of: name, metric, over: bound))
    case .capacity(let count):
      report.load.capacity = count
      return checkedLimit(unmeasured ?? report.overload)
    }
  }

  private func checkedLimit(_ excess: String?) -> Anomaly? {
    current.examine()
    return excess.map { Anomaly("unmet limit", witness: $0) }
  }

  private func race(_ requests: [DesignRequest], in trial: DesignTrial) throws(EngineError)
    -> Anomaly?
  {
    let statements = requests.enumerated().flatMap { index, request in
      (operations[request.operation.name] ?? []).map {
        (family: $0.family, client: "\(index)", text: $0.text)
      }
    }
    let overlap = try StatementOverlap(statements, on: design.workbench)
    let reason = try trial.race()
    coverage.noteRace(of: requests, trial.search, overlap)
    report.orderCount += trial.orderCount
    report.deadlockCount += trial.deadlockCount
    if overlap.isSerializedByOneWriter || overlap.hasHiddenRace && !trial.hasOverlap {
      current.withhold(because: StatementOverlap.oneWriterReason)
    }
    return reason.map { Anomaly("race condition", witness: $0) }
  }

  private func wait(_ seconds: Int) throws(EngineError) {
    coverage.seconds += seconds
    for side in [design, reference.clients] { try side.wait(seconds) }
  }

  private func oversizedRow(limitBytes: Int) throws(EngineError) -> String? {
    coverage.hasCheckedRowSize = true
    for family in families {
      let session = try design.session(family)
      for (name, text) in try session.host.family.raceSupport.dataQueries(of: session.host.engine) {
        let result = RecordedResult { () throws(EngineError) in
          try design.execute(text, in: session)
        }
        if result.failure != nil { coverage.hasCheckedRowSize = false }
        let size = result.value.rows.map { $0.scalars.reduce(0) { $0 + $1.utf8.count } }.max() ?? 0
        if size > limitBytes {
          return "A row of \(name) has \(size) bytes; the limit is \(limitBytes)"
        }
      }
    }
    return nil
  }

  /// Work that cannot be counted must not pass as free.
  private var unmeasured: String? {
    let workbench = design.workbench
    let family = families.first {
      !LoadMeter.canMeasure(try? workbench.engines.host($0).engine, of: workbench.families[$0])
    }
    return family.map { "The judge cannot count rows in this \(workbench.familyNames[$0]) setup" }
  }

  private func evict() throws(EngineError) {
    var hasFailed = false
    for family in families {
      try design.workbench.families[family].raceSupport.eviction? { (text) throws(EngineError) in
        let call = OperationCall([.init(condition: .then, family: family, text: text)], [])
        try design.run(call)
        hasFailed = hasFailed || call.failure != nil
        return call.values
      }
    }
    if !hasFailed { coverage.faults.insert(.evict) }
  }

  private func inject(_ fault: DesignWorkload.Fault) throws(EngineError) -> String? {
    let workbench = design.workbench
    if fault != .crash { design.disconnect() }
    design.hasHadFault = true
    coverage.faults.insert(fault)
    defer { isLagging = fault == .lag || isLagging && fault == .stop }
    for family in families {
      workbench.current.switchTo(family: family)
      if fault == .crash {
        let host = try workbench.engines.host(family)
        let settings = ServerSettings(of: host.engine)
        try host.crash()
        try settings.apply(to: host.engine)
        for text in host.family.raceSupport.statementsAfterCrash {
          let call = OperationCall([.init(condition: .then, family: family, text: text)], [])
          try design.run(call)
          if let failure = call.failure { return "Recovery failed: \(failure)" }
        }
      } else if !workbench.engines.isReplicated(family) {
        return "The only \(workbench.familyNames[family]) node failed"
      } else {
        let busiest = zip(nodes, report.load.nodes).filter { $0.0.family == family }
          .max { $0.1.rowCount < $1.1.rowCount }
        let node = stopped[family] ?? busiest?.0.node ?? 0
        stopped[family] = fault == .stop ? node : nil
        // The cut drops the messages that the node has sent but not delivered.
        if isLagging, fault != .lag {
          _ = try workbench.clusters.run(.fault(fault == .stop ? .partition([[node]]) : .heal))
        }
        let change: Fault = fault == .stop ? .stop(node) : .start(node)
        _ = try workbench.clusters.run(
          .fault(fault == .lag ? .slow(node, by: 200 * Ticks.millisecond) : change))
      }
    }
    return nil
  }

  // MARK: - Calls

  private func call(
    _ requests: [DesignRequest], _ schedule: DesignWorkload.Schedule, _ toleratedErrorPercent: Int
  ) throws(EngineError) -> Anomaly? {
    let isMeasured = schedule == .measure || schedule == .remeasure
    var meters: [(family: Int, meter: LoadMeter)] = []
    defer { for (_, meter) in meters { meter.close() } }
    for family in families where isMeasured {
      guard let support = design.workbench.families[family].support(MeterSupport.self) else {
        continue
      }
      meters.append(
        (family, try LoadMeter(try design.workbench.engines.host(family).engine, support)))
    }
    var errorCount = 0
    for request in requests {
      let (call, sentCount) = (request.call(in: operations), design.messageCount)
      try design.run(call)
      if request.operation.kind.isWrite { coverage.writeCount += 1 }
      if isMeasured {
        try measure(
          request.operation, meters, design.messageCount - sentCount, isGrown: schedule != .measure)
      }
      if let failure = call.failure {
        errorCount += 1
        guard 100 * errorCount > toleratedErrorPercent * requests.count else { continue }
        let calls = request.name + (errorCount > 1 ? " and earlier calls" : "")
        return Anomaly("failed call", witness: "\(calls) failed: \(failure)")
      }
      current.examine()
      whole.examine()
      if let fault = request.fault(of: call, expecting: try reference.result(of: request)) {
        return Anomaly("wrong result", witness: fault)
      }
    }
    return nil
  }

  private func measure(
    _ operation: DesignWorkload.Operation, _ meters: [(family: Int, meter: LoadMeter)],
    _ messageCount: Int, isGrown: Bool
  ) throws(EngineError) {
    var costs = isGrown ? report.grownCosts : report.costs
    defer { if isGrown { report.grownCosts = costs } else { report.costs = costs } }
    let index = costs.firstIndex { $0.operation == operation.name } ?? costs.count
    if index == costs.count { costs.append(.init(operation: operation.name, par: operation.par)) }
    costs[index].callCount += 1
    costs[index].messageCount += messageCount
    for (family, meter) in meters {
      for (node, read, written) in try meter.take() {
        costs[index].readCount += read
        costs[index].writtenCount += written
        costs[index].nodeCount += 1
        guard !isGrown else { continue }
        report.load.nodes[nodes.firstIndex { $0 == (family, node) } ?? 0].rowCount += read + written
      }
    }
  }
}
