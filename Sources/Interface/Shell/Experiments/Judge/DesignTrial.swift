import EngineAPI
import Simulation

/// Runs a few calls on copies of a design, in many orders or with a client crash at each step.
///
/// A run is correct if some serial order of the calls, on the reference, gives the same results for
/// them and for the checks that follow them.
final class DesignTrial {
  /// The reference's results for one serial order.
  private struct Expectation {
    /// By the index of the request.
    var results: [Int: [String]] = [:]
    var checks: [(request: DesignRequest, result: [String])] = []
  }

  private typealias Play = (DesignClients) throws(EngineError) -> [OperationCall]

  /// The search ends here if it has tried every order with one forced switch.
  private static let usualRunCount = 8
  private static let runCountMax = 200
  /// More calls than this are compared with only one serial order, which has the winners first.
  private static let permutedCountMax = 4

  private let design: DesignClients
  private let reference: DesignReference
  private let operations: [String: [OperationStep]]
  private let requests: [DesignRequest]
  private let waitSeconds: Int?
  private let checks: [DesignWorkload.Calls]
  private let toleratedErrorPercent: Int
  private var expectations: [[Int]: Expectation] = [:]
  private(set) var search = RaceSearch()
  /// The orders of the race that have run, and those of them with a deadlock.
  private(set) var orderCount = 0, deadlockCount = 0
  /// Whether a call was interrupted in some order.
  private(set) var hasOverlap = false

  init(
    _ requests: [DesignRequest], waitSeconds: Int?, checks: [DesignWorkload.Calls],
    toleratedErrorPercent: Int, of judge: DesignJudge
  ) {
    (design, reference, operations) = (judge.design, judge.reference, judge.operations)
    (self.requests, self.waitSeconds) = (requests, waitSeconds)
    (self.checks, self.toleratedErrorPercent) = (checks, toleratedErrorPercent)
    for side in [design, reference.clients] { side.workbench.prepareForCopies() }
  }

  /// - Returns: the smallest order that goes wrong, and how; nil if none does.
  func race() throws(EngineError) -> String? {
    while search.runCount
      < (search.completedBound ?? 0 < 1 ? Self.runCountMax : Self.usualRunCount),
      var run = search.nextRun()
    {
      if let reason = try violation(in: &run) { return reason }
      search.finish(run)
    }
    guard !search.isExhaustive else { return nil }
    // Strict alternation has the most switches, so the search would reach it last.
    let turns = (0..<Self.runCountMax).flatMap { _ in requests.indices }
    var alternating = RaceRun(following: RaceSchedule(steps: turns))
    return try violation(in: &alternating)
  }

  private func violation(in run: inout RaceRun) throws(EngineError) -> String? {
    let start = run
    var interruption: String?
    var hasDeadlocked = false
    let reason = try violation { (copy) throws(EngineError) in
      let clients = requests.enumerated().map {
        DesignClient($1.call(in: operations), number: $0, of: copy, isStepwise: true)
      }
      var previous = 0
      run = start
      try copy.run(clients, waitSeconds: waitSeconds) { ready in
        guard let next = run.choose(from: ready) else { return nil }
        if run.forcedSwitchCount > 0, interruption == nil {
          let event =
            next < requests.count
            ? "another client ran \(requests[next].name)" : "\(waitSeconds ?? 0) seconds passed"
          interruption =
            "\(requests[previous].name) paused \(clients[previous].position), and \(event)"
        }
        previous = next
        return next
      }
      hasDeadlocked = copy.hasDeadlocked
      return clients.map(\.call)
    }
    orderCount += 1
    if hasDeadlocked { deadlockCount += 1 }
    if interruption != nil { hasOverlap = true }
    return reason.map { reason in interruption.map { "\($0). Then \(reason)" } ?? reason }
  }

  /// Crashes the clients of the first requests after one step, then after two, and so on. The other
  /// requests run before the crashed ones are repeated.
  func retry(first count: Int) throws(EngineError) -> String? {
    for stepCount in 1...Self.runCountMax {
      var (position, isCutShort) = ("", false)
      let reason = try violation { (copy) throws(EngineError) in
        for request in requests.prefix(count) {
          let client = DesignClient(
            request.call(in: operations), number: 0, of: copy, isStepwise: true)
          var left = stepCount
          try copy.run([client]) { ready in
            left -= 1
            return left < 0 ? nil : ready.first
          }
          client.crash()
          (position, isCutShort) = (client.position, isCutShort || left < 0)
        }
        let calls = requests.map { $0.call(in: operations) }
        for call in calls[count...] { try copy.run(call) }
        if let waitSeconds { try copy.wait(waitSeconds) }
        for call in calls[..<count] { try copy.run(call) }
        return calls
      }
      if let reason {
        return "\(requests[count - 1].name) crashed \(position), and was repeated. Then \(reason)"
      }
      if !isCutShort { break }
    }
    return nil
  }

  private func violation(of play: Play) throws(EngineError) -> String? {
    var copy = try design.copied()
    let calls = try play(copy)
    let failed = calls.indices.filter { calls[$0].failure != nil }
    if 100 * failed.count > toleratedErrorPercent * calls.count {
      return requests[failed[0]].fault(of: calls[failed[0]], expecting: [])
    }
    let live = calls.indices.filter { calls[$0].failure == nil }
    let likeliest =
      live.filter { calls[$0].isYes } + live.filter { !calls[$0].isYes }
      + (waitSeconds == nil ? [] : [calls.count])
    var (wrongResult, wrongCheck): (String?, String?)
    for order in likeliest.count > Self.permutedCountMax ? [likeliest] : likeliest.permutations {
      let expected = try expectation(of: order)
      let faults = live.compactMap {
        requests[$0].fault(of: calls[$0], expecting: expected.results[$0] ?? [])
      }
      wrongResult = wrongResult ?? faults.first
      guard faults.isEmpty else { continue }
      // Checks can write, so those of another order need a fresh copy.
      if wrongCheck != nil {
        copy = try design.copied()
        _ = try play(copy)
      }
      guard let fault = try failedCheck(of: expected, on: copy) else { return nil }
      wrongCheck = wrongCheck ?? fault
    }
    return wrongCheck ?? wrongResult
  }

  private func failedCheck(of expected: Expectation, on copy: DesignClients) throws(EngineError)
    -> String?
  {
    for (request, result) in expected.checks {
      let call = request.call(in: operations)
      try copy.run(call)
      if call.failure != nil, toleratedErrorPercent > 0 { break }
      if let fault = request.fault(of: call, expecting: result) { return fault }
    }
    return nil
  }

  private func expectation(of order: [Int]) throws(EngineError) -> Expectation {
    if let known = expectations[order] { return known }
    let copy = try reference.copied()
    var expected = Expectation()
    for index in order {
      if index < requests.count {
        expected.results[index] = try copy.result(of: requests[index])
      } else {
        try copy.clients.wait(waitSeconds ?? 0)
      }
    }
    for calls in checks {
      for request in try copy.requests(calls) {
        expected.checks.append((request, try copy.result(of: request)))
      }
    }
    expectations[order] = expected
    return expected
  }
}
