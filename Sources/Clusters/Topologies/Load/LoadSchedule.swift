import EngineAPI
import Experiments
import Simulation

/// One attempt to get a request's result.
struct LoadAttempt: Sendable {
  /// Only the requests of a default load are known to be reads or writes.
  enum Kind: Int, CaseIterable, Sendable { case write, read, other }

  let number: Int
  let key: Int
  let kind: Kind
  /// When the request's first attempt was due.
  let arrival: Tick
  /// When this attempt was due.
  var start: Tick
  var retryCount = 0
  /// The value of `:n`.
  var value: Int
  /// Whether the history has made that value unique.
  var hasValue = false
  /// Whether it has had to wait for a client.
  var hasWaited = false
}

/// The requests of one load that no client has yet.
struct LoadSchedule: Sendable {
  private static let backlogCountMax = 1000
  private static let retryCountMax = 100_000

  let definition: LoadDefinition
  private let start: Tick
  var isSending = true
  private var arrivedCount = 0
  private var dueTime: Tick
  /// By pool: the attempts that wait for a client, oldest first.
  var backlogs: [[LoadAttempt]]
  /// The attempts that wait for the end of their backoff, the next one last.
  private(set) var retries: [LoadAttempt] = []

  init(_ definition: LoadDefinition, at time: Tick, _ random: inout SeededRandom) {
    (self.definition, start, dueTime) = (definition, time, time)
    // With pools of their own, writes that wait for a replica do not hold up the reads.
    backlogs = definition.clientCount == nil && definition.check != nil ? [[], []] : [[]]
    scheduleArrival(&random)
  }

  /// The most clients of each pool.
  var poolSize: Int { definition.clientCount ?? definition.connectionCountMax / backlogs.count }

  /// The next arrival, retry or timeout in a backlog.
  var nextTime: Tick {
    let time = min(isSending ? dueTime : .max, retries.last?.start ?? .max)
    guard let timeout = definition.timeout else { return time }
    return backlogs.reduce(time) { min($0, $1.first.map { $0.start + timeout } ?? .max) }
  }

  /// Whether no write has replaced another one.
  var hasOnlyNewKeys: Bool {
    definition.writesNewKeys && (arrivedCount + 1) / 2 <= LoadRunner.newKeyCountMax
  }

  mutating func dropWaiting() { (backlogs, retries) = (backlogs.map { _ in [] }, []) }

  func pool(of attempt: LoadAttempt) -> Int { backlogs.count == 1 ? 0 : attempt.kind.rawValue }

  mutating func takeArrival(until time: Tick, _ random: inout SeededRandom) -> LoadAttempt? {
    guard isSending, dueTime <= time else { return nil }
    arrivedCount += 1
    let kind: LoadAttempt.Kind =
      definition.check == nil ? .other : arrivedCount.isMultiple(of: 2) ? .read : .write
    defer { scheduleArrival(&random) }
    let key = definition.writesNewKeys ? nextKey(for: kind, &random) : definition.drawKey(&random)
    return LoadAttempt(
      number: arrivedCount, key: key, kind: kind, arrival: dueTime,
      start: dueTime, value: arrivedCount)
  }

  /// The writes go around a ring of keys, and a read takes one of the last ten.
  private func nextKey(for kind: LoadAttempt.Kind, _ random: inout SeededRandom) -> Int {
    let writeCount = (arrivedCount + 1) / 2
    let age = kind == .read ? random.below(min(writeCount, 10)) : 0
    return (writeCount - age - 1) % LoadRunner.newKeyCountMax + 1
  }

  private mutating func scheduleArrival(_ random: inout SeededRandom) {
    guard definition.hasRandomArrivals else {
      return dueTime = start + (2 * arrivedCount + 1) * (Ticks.second / 2) / definition.rate
    }
    dueTime += Latency.exponential(mean: Ticks.second / definition.rate).draw(&random)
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
