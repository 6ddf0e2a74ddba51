import EngineAPI
import Experiments
import Simulation

/// The rules of one ``Workload/Model``.
protocol WorkloadChecker: Sendable {
  /// The keys that the final read needs.
  var keys: [Int] { get }
  /// Takes the initial values of further keys.
  mutating func adopt(_ initial: [Int: [Int]])
  mutating func beginWrite(_ request: WorkloadRequest, _ findings: inout LoadFindings)
  mutating func acknowledge(_ request: WorkloadRequest, at time: Tick)
  /// The database has said that no attempt of the write has taken effect.
  mutating func refuse(_ request: WorkloadRequest)
  mutating func judge(_ read: WorkloadRequest, at time: Tick, _ findings: inout LoadFindings)
  /// - Parameter readers: each returns the numbers of a key, or nil if the read fails.
  /// - Returns: nil if a read fails.
  func finalRead(by readers: [(Int) -> ReadNumbers?], _ findings: inout LoadFindings) -> FinalCount?
}

extension WorkloadChecker {
  mutating func adopt(_ initial: [Int: [Int]]) {}
  mutating func refuse(_ request: WorkloadRequest) {}
}

/// Follows the requests of a ``Workload`` and judges them. Any loop of clients can feed it:
///
///     begin ─► nextStatement ─► take ─┬─► finish        readFinal ─► verdicts
///                   ▲─────────────────┴─► fail
///
/// Invariants:
/// 1. A write that neither finishes nor is refused may take effect at any time, or never.
/// 2. Only operations that did not overlap are ordered, so a linearizable store is never accused.
/// 3. Memory is bounded. Once writes or keys are left out, the findings are partial.
package struct WorkloadHistory: Sendable {
  static let keyCountMax = 10_000
  static let writeCountMax = 1 << 16

  package let workload: Workload
  package private(set) var findings = LoadFindings()
  private var checker: (any WorkloadChecker)?
  private var lastValue: Int
  private var serial = 0

  /// - Parameter initial: by key, the result of the final read before the first request. The
  ///   accounts and the messages are under key 1. It is empty for new data, and nil if unknown.
  package init(_ workload: Workload, initial: [Int: [Int]]? = [:]) {
    self.workload = workload
    lastValue = workload.model?.hasSums == true ? 0 : max(0, initial?.values.joined().max() ?? 0)
    guard let model = workload.model else { return }
    guard let initial else {
      findings.uncheckedReason = "the data could not be read before the load"
      return
    }
    switch model {
    case .registers: checker = RegisterChecker(allowsAbsentKeys: workload.allowsAbsentKeys)
    case .counters, .bank: checker = SumChecker(workload, initial: initial)
    case .sets: checker = SetChecker(workload, initial: initial)
    case .log, .queue: checker = MessageChecker(workload)
    }
  }

  /// Admits another load on the same data, which may have more keys.
  mutating func adopt(_ initial: [Int: [Int]]?) {
    guard let initial else { return }
    checker?.adopt(initial)
    if workload.model?.hasSums != true {
      lastValue = max(lastValue, initial.values.joined().max() ?? 0)
    }
  }

  /// The keys that have been written.
  package var keys: [Int] { checker?.keys ?? [] }

  /// - Parameters:
  ///   - workload: the operation's own, if that shares its data with this history's.
  ///   - key: from 1 to the workload's number of keys.
  ///   - number: the request's number, which is its `:n` unless that has been written before.
  ///   - earlier: the arguments of the attempt that this one repeats.
  package mutating func begin(
    _ operation: Workload.Operation, of workload: Workload? = nil, key: Int, number: Int = 0,
    repeating earlier: WorkloadRequest.Arguments? = nil, at time: Tick
  ) -> WorkloadRequest {
    let workload = workload ?? self.workload
    var arguments = earlier ?? WorkloadRequest.Arguments(key: key, value: number)
    if operation.role != .other, let count = workload.checkedKeyCount {
      arguments.key = (key - 1) % count + 1
    }
    // A write can take effect after its retry, so each attempt has its own value. A message keeps
    // its value, because a consumer should get it once.
    if operation.role == .write, !workload.format.isTotal,
      earlier == nil || workload.model == .registers || workload.model == .sets
    {
      lastValue = max(lastValue &+ 1, number)
      arguments.value = lastValue
      if workload.model == .bank {
        let (hash, count) = (Int(StableHash.hash(UInt64(lastValue)) >> 1), Workload.accounts.count)
        arguments.target = (key + hash % (count - 1)) % count + 1
        arguments.amount = 1 + hash / count % 99
      }
    }
    serial += 1
    let request = WorkloadRequest(operation, of: workload, arguments, serial: serial, at: time)
    if operation.role == .write { checker?.beginWrite(request, &findings) }
    return request
  }

  /// Takes the result of a statement that has succeeded.
  package mutating func take(
    _ result: RecordedValue, for request: inout WorkloadRequest, at time: Tick
  ) {
    // A consumer has its message even if its acknowledgment fails.
    guard request.take(result), request.operation.role == .read, workload.model == .queue else {
      return
    }
    checker?.judge(request, at: time, &findings)
  }

  /// Ends a request whose statements have all succeeded.
  package mutating func finish(_ request: WorkloadRequest, at time: Tick) {
    switch request.operation.role {
    case .write: checker?.acknowledge(request, at: time)
    case .read where workload.model != .queue: checker?.judge(request, at: time, &findings)
    default: break
    }
  }

  /// Ends a request after an error.
  /// - Returns: the arguments for another attempt.
  @discardableResult
  package mutating func fail(_ request: WorkloadRequest, _ disposition: Disposition)
    -> WorkloadRequest.Arguments
  {
    var arguments = request.arguments
    // A user's statements may have committed before the one that was refused.
    if disposition != .refused(.conflict) || workload.format.isTotal { arguments.isInDoubt = true }
    if request.operation.role == .write, !arguments.isInDoubt { checker?.refuse(request) }
    return arguments
  }

  /// Compares the acknowledged writes with the data, once all faults have ended.
  /// - Parameter readers: one for each replica that can differ for good. A write is missing only
  ///   if none of them finds it.
  /// - Returns: false if a read has failed. It can then be called again.
  @discardableResult
  package mutating func readFinal(by readers: [WorkloadReader]) -> Bool {
    readFinal(
      numbers: readers.map { [workload] reader in { workload.numbers(of: $0, readBy: reader) } })
  }

  mutating func readFinal(numbers readers: [(Int) -> ReadNumbers?]) -> Bool {
    guard let checker, findings.missingWrites == nil else { return true }
    var completed = findings
    guard let count = checker.finalRead(by: readers, &completed) else { return false }
    findings = completed
    findings.add(count)
    return true
  }

  mutating func attributeStaleReads(toLosses losses: [Int: Int]) -> [Tick] {
    findings.attribute(toLosses: losses)
  }

  /// Durability first, and then the guarantees of the workload's reads.
  package var verdicts: [GuaranteeVerdict] {
    [findings.durability(hasMessages: workload.model?.hasMessages == true)]
      + findings.readVerdicts(of: workload)
  }
}
