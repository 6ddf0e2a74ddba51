import EngineAPI

/// Separates the jobs of `--worker` processes from their routine: startup, heartbeats and polls.
///
/// Workers start before the program, when they have no job. Any kind of request that they send
/// until they are idle is routine. Timers decide how many of those a run has, so they are neither
/// counted, failed nor held.
package final class WorkerTraffic {
  /// A worker is idle after this long with only routine requests.
  package static let idleMilliseconds: Int64 = 1500

  private struct Signature: Hashable {
    var familyIndex: Int
    var shape: UInt64
    /// The first words, since a shape may omit the key. Words with digits are often random.
    var words: [Substring]
  }

  /// Whether the program has yet to start.
  package var isStarting = false {
    didSet { (started, working, hasStartedOnce) = ([], [], hasStartedOnce || oldValue) }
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
  /// The routine requests of the current startup.
  private var started: Set<Signature> = []
  /// The families that each worker uses without a job.
  private var families: [Int: Set<Int>] = [:]
  /// The clients that have sent a job's request since their last commit.
  private var working: Set<Int> = []

  init(_ processes: ApplicationProcesses) { self.processes = processes }

  /// How long the workers must be idle. The first startup takes longer, to see slow heartbeats.
  package var requiredIdleMilliseconds: Int64 { hasStartedOnce ? Self.idleMilliseconds : 5500 }

  func noteOutage(of familyIndex: Int) {
    unconnected.formUnion(processes.workers.filter { families[$0]?.contains(familyIndex) == true })
  }

  func isRoutine(_ entry: RequestLog.Entry, of client: Client) -> Bool {
    guard let worker = processes.worker(of: client) else { return false }
    if unconnected.remove(worker) != nil { progress += 1 }
    let words = entry.requestText.split(separator: " ", maxSplits: 2).prefix(2)
    let signature = Signature(
      familyIndex: client.familyIndex, shape: entry.shape.hash,
      words: words.filter { !$0.contains(where: \.isNumber) })
    if isStarting {
      routine.insert(signature)
      families[worker, default: []].insert(client.familyIndex)
      if started.insert(signature).inserted { progress += 1 }
      return true
    }
    // A job's transaction ends with the same request as a poll's.
    let support = client.workbench.families[client.familyIndex].support(ProgramRaceSupport.self)
    let role = support?.role(words.map(String.init), nil)
    if role == .commits, working.remove(client.number) != nil { return false }
    guard !routine.contains(signature), entry.shape.kind != .background else { return true }
    if entry.shape.kind == .application { (progress, hasSeenJob) = (progress + 1, true) }
    working.insert(client.number)
    return false
  }
}
