import EngineAPI

/// Separates the jobs of `--worker` processes from their routine: startup, heartbeats and polls.
///
/// Workers start before the program, when they have no job. Any kind of request that they send
/// until they are idle is routine. Timers decide how many of those a run has, so they are neither
/// counted, failed nor held.
///
/// One command or script often serves both purposes, so a kind is a template: the names and
/// keywords of a request. A routine request that changes data, although it changed none without a
/// job, is listed afterward.
package final class WorkerTraffic {
  /// A worker is idle after this long with only routine requests.
  package static let idleMilliseconds: Int64 = 1500

  /// The time that a slow heartbeat or a reconnection may need.
  static let longIdleMilliseconds: Int64 = 5500
  private static let templateWordCountMax = 12

  private struct Signature: Hashable {
    var familyIndex: Int
    var shape: UInt64
    /// The first words, since a shape may omit the key. Words with digits are often random.
    var words: [Substring]
  }

  /// Whether the program has yet to start.
  package var isStarting = false {
    didSet {
      started = []
      working = []
      hasStartedOnce = hasStartedOnce || oldValue
    }
  }
  private var hasStartedOnce = false
  /// Rises with each request of a job, and with each new kind of request during startup.
  package private(set) var progress = 0
  /// The workers that have sent no request since their start, or since an outage.
  package var unconnected: Set<Int> = []
  /// Whether a worker has sent a job's request in any run.
  private(set) var hasSeenJob = false
  private let processes: ApplicationProcesses
  private var routine: Set<Signature> = []
  private var routineTemplates: Set<Int> = []
  private var jobTemplates: Set<Int> = []
  /// The routine templates that change data even without a job.
  private var writingTemplates: Set<Int> = []
  /// The routine requests of the current startup.
  private var started: Set<Signature> = []
  /// The families that each worker uses without a job.
  private var families: [Int: Set<Int>] = [:]
  /// The clients that have sent a job's request since their last commit.
  private var working: Set<Int> = []

  init(_ processes: ApplicationProcesses) { self.processes = processes }

  /// How long the workers must be idle. The first startup takes longer, to see slow heartbeats.
  var requiredIdleMilliseconds: Int64 {
    hasStartedOnce ? Self.idleMilliseconds : Self.longIdleMilliseconds
  }

  func noteOutage(of familyIndex: Int) {
    unconnected.formUnion(processes.workers.filter { families[$0]?.contains(familyIndex) == true })
  }

  func isRoutine(_ entry: RequestLog.Entry, of client: Client) -> Bool {
    guard let worker = processes.worker(of: client) else { return false }
    entry.isFromWorker = true
    if unconnected.remove(worker) != nil { progress += 1 }
    let text = entry.ownText()
    let words = text.split(separator: " ", maxSplits: 2).prefix(2)
    let signature = Signature(
      familyIndex: client.familyIndex, shape: entry.shape.hash,
      words: words.filter { !$0.contains(where: \.isNumber) })
    let template = Self.template(of: text, signature)
    func routineRequest() -> Bool {
      entry.isWatched = entry.shape.kind == .application && entry.queued.isEmpty && !entry.isQueued
      entry.routine = (worker, template)
      return true
    }
    if isStarting {
      routine.insert(signature)
      routineTemplates.insert(template)
      families[worker, default: []].insert(client.familyIndex)
      if started.insert(signature).inserted { progress += 1 }
      return routineRequest()
    }
    // A job's transaction ends with the same request as a poll's.
    let support = client.family.support(ProgramRaceSupport.self)
    let role = support?.role(words.map(String.init), nil)
    if role == .commits, working.remove(client.number) != nil { return false }
    guard entry.shape.kind != .background else { return true }
    if routine.contains(signature) {
      guard entry.shape.kind == .application,
        !routineTemplates.contains(template)
      else { return routineRequest() }
      // It is no progress, because a heartbeat with a new text would keep the run from ending.
      // A job repeats in each run, but a heartbeat's random text does not.
      if !jobTemplates.insert(template).inserted { hasSeenJob = true }
    } else if entry.shape.kind == .application {
      progress += 1
      hasSeenJob = true
    }
    working.insert(client.number)
    return false
  }

  /// Whether a finished routine request has changed data, as the poll that takes a job does.
  func hasUnusualEffect(_ entry: RequestLog.Entry) -> Bool {
    guard entry.isWrite, let template = entry.routine?.template else { return false }
    if isStarting { writingTemplates.insert(template) }
    return !writingTemplates.contains(template)
  }

  /// Leaves out what may be an ID, a time or encoded data: words with digits, or only hex digits.
  private static func template(of text: String, _ signature: Signature) -> Int {
    var hasher = Hasher()
    hasher.combine(signature)
    for word in text.split(separator: " ").prefix(templateWordCountMax) where word.first != "\"" {
      for part in word.split(whereSeparator: { !$0.isLetter && !$0.isNumber })
      where !part.contains(where: \.isNumber) && !part.allSatisfy(\.isHexDigit) {
        hasher.combine(part)
      }
    }
    return hasher.finalize()
  }
}
