import EngineAPI
import Experiments
import Simulation

/// One attempt to get a request's result.
struct LoadAttempt: Sendable {
  typealias Kind = Workload.Operation.Role

  let number: Int
  let key: Int
  /// The index of its operation in the workload.
  let operation: Int
  let kind: Kind
  /// The ``LoadStatistics/generation`` of its load.
  let generation: Int
  /// When the request's first attempt was due.
  let arrival: Tick
  /// When this attempt was due.
  var start: Tick
  var retryCount = 0
  /// Those of the previous attempt.
  var arguments: WorkloadRequest.Arguments?
  /// Whether it has had to wait for a client.
  var hasWaited = false
}

/// The requests of one load that no client has yet.
struct LoadSchedule: Sendable {
  private static let backlogCountMax = 1000
  private static let retryCountMax = 100_000

  let definition: LoadDefinition
  /// The index of its history in the ``LoadChecks``.
  let history: Int
  let generation: Int
  private let start: Tick
  var isSending = true
  private var arrivedCount = 0
  private var dueTime: Tick
  /// When the next request would arrive if it were not in a group.
  private var ownTime: Tick
  /// By pool: the attempts that wait for a client, oldest first.
  var backlogs: [[LoadAttempt]]
  /// The attempts that wait for the end of their backoff, the next one last.
  private(set) var retries: [LoadAttempt] = []

  init(
    _ definition: LoadDefinition, history: Int, generation: Int, at time: Tick,
    _ random: inout SeededRandom
  ) {
    self.definition = definition
    self.history = history
    self.generation = generation
    start = time
    dueTime = time
    ownTime = time
    // With pools of their own, writes that wait for a replica do not hold up the reads.
    let isSplit = definition.clientCount == nil || definition.readRoute != nil
    backlogs = isSplit && definition.workload.read != nil ? [[], []] : [[]]
    scheduleArrival(&random)
  }

  /// The most clients of each pool.
  var poolSize: Int { (definition.clientCount ?? definition.connectionCountMax) / backlogs.count }

  /// The number of requests that arrive together. On one node, a statement takes no time, so only
  /// such requests can interleave.
  var groupSize: Int {
    definition.arrivesInPairs ? 2 * definition.workload.operations.count : 1
  }

  /// The next arrival, retry or timeout in a backlog.
  var nextTime: Tick {
    let time = min(isSending ? dueTime : .max, retries.last?.start ?? .max)
    guard let timeout = definition.timeout else { return time }
    return backlogs.reduce(time) { min($0, $1.first.map { $0.start + timeout } ?? .max) }
  }

  mutating func dropWaiting() { (backlogs, retries) = (backlogs.map { _ in [] }, []) }

  func pool(of attempt: LoadAttempt) -> Int { backlogs.count > 1 && attempt.kind == .read ? 1 : 0 }

  mutating func takeArrival(until time: Tick, _ random: inout SeededRandom) -> LoadAttempt? {
    guard isSending, dueTime <= time else { return nil }
    arrivedCount += 1
    let operation = definition.operation(ofRequest: arrivedCount)
    let kind = definition.workload.operations[operation].role
    defer { scheduleArrival(&random) }
    let key = definition.writesNewKeys ? nextKey(for: kind, &random) : definition.drawKey(&random)
    return LoadAttempt(
      number: arrivedCount, key: key, operation: operation, kind: kind, generation: generation,
      arrival: dueTime, start: dueTime)
  }

  /// The writes go around a ring of keys, and a read takes one of the last ten.
  private func nextKey(for kind: LoadAttempt.Kind, _ random: inout SeededRandom) -> Int {
    let writeCount = (arrivedCount + 1) / 2
    let age = kind == .read ? random.below(min(writeCount, 10)) : 0
    return (writeCount - age - 1) % LoadRunner.newKeyCountMax + 1
  }

  private mutating func scheduleArrival(_ random: inout SeededRandom) {
    if definition.hasRandomArrivals {
      ownTime += Latency.exponential(mean: Ticks.second / definition.rate).draw(&random)
    } else {
      ownTime = start + (2 * arrivedCount + 1) * (Ticks.second / 2) / definition.rate
    }
    if arrivedCount.isMultiple(of: groupSize) { dueTime = ownTime }
  }

  mutating func takeRetry(until time: Tick) -> LoadAttempt? {
    retries.last?.start ?? .max <= time ? retries.popLast() : nil
  }

  /// An attempt whose timeout has passed before it got a client.
  mutating func takeExpired(until time: Tick) -> LoadAttempt? {
    guard let timeout = definition.timeout,
      let pool = backlogs.firstIndex(where: { $0.first.map { $0.start + timeout <= time } == true })
    else { return nil }
    return backlogs[pool].removeFirst()
  }

  /// - Returns: false if the backlog is full.
  mutating func admit(_ attempt: LoadAttempt) -> Bool {
    guard backlogs[pool(of: attempt)].count < Self.backlogCountMax else { return false }
    backlogs[pool(of: attempt)].append(attempt)
    return true
  }

  /// Schedules another attempt after a random part of the backoff, which doubles each time.
  ///
  /// **Source:** M. Brooker, "Exponential Backoff and Jitter", 2015, where it is *full jitter*.
  /// - Returns: false if the request has no attempts left.
  mutating func retry(_ attempt: LoadAttempt, at time: Tick, _ random: inout SeededRandom) -> Bool {
    guard attempt.retryCount < definition.retryCount, retries.count < Self.retryCountMax else {
      return false
    }
    var next = attempt
    let limit = definition.backoff << attempt.retryCount
    (next.start, next.retryCount) = (
      time + (limit > 0 ? random.below(limit) : 0), next.retryCount + 1
    )
    retries.insert(next, at: retries.lastIndex { $0.start > next.start }.map { $0 + 1 } ?? 0)
    return true
  }
}
