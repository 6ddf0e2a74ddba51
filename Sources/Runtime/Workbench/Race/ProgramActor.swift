import Simulation

/// One of the concurrent parts of an application, during one run of an ``ApplicationRace``.
final class ProgramActor {
  enum Kind {
    /// A command or function. The caller starts it on request, and reports its end.
    case launched
    /// A process that waits for work and never ends.
    case worker
    /// A thread or task of an unchanged program, which is known only by its requests.
    case inferred
  }

  enum Phase {
    case unstarted, running
    /// It sent nothing for a grace period: it sleeps, waits for its own mutex, or has no more work.
    case silent
    case ended
  }

  /// A request before which the search may switch to another actor.
  struct Step {
    let client: Client
    let entry: RequestLog.Entry
    let role: ProgramRaceSupport.Role
    /// The local requests that came before it on its connection.
    let leadingEntries: [RequestLog.Entry]
  }

  /// An actor is polling after this many reads in a row that it has sent before.
  private static let repeatCountMax = 5
  /// The same for reads that differ in their values, which a loop over rows also sends.
  private static let similarCountMax = 200

  let kind: Kind
  /// The caller's number for the process or function.
  let process: Int
  /// Its number in schedules. A worker gets one with its first step, so that a schedule does not
  /// depend on which worker receives a job.
  var index: Int?
  var phase: Phase
  var heldSteps: [Step] = []
  /// The step that it took last, until the response is sent.
  var runningStep: Step?
  /// Starting an actor includes its first step.
  var isFirstStepDue = false
  /// The time of its last request or response, plus the time that it has computed since.
  var activeMilliseconds: Int64 = 0
  /// How long it may be inactive before it counts as silent.
  var graceMilliseconds: Int64 = 0
  /// The TTL of each key that it has given one and has not deleted.
  var expiries: [String: Int64] = [:]
  private(set) var stepCount = 0
  private var texts: Set<String> = []
  private var shapes: Set<UInt64> = []
  private var (repeatCount, similarCount) = (0, 0)

  init(_ kind: Kind, process: Int, index: Int?) {
    (self.kind, self.process, self.index) = (kind, process, index)
    phase = kind == .launched ? .unstarted : .silent
  }

  var name: String? {
    index.map { RaceSchedule.name(ofActor: $0) + (kind == .worker ? " (worker)" : "") }
  }

  var isReady: Bool { phase == .unstarted || !heldSteps.isEmpty }

  var hasRequest: Bool { runningStep != nil || !heldSteps.isEmpty }

  /// Whether its own code is running, so that it may send a request at any time.
  var isComputing: Bool { phase == .running && !hasRequest }

  var isPolling: Bool {
    guard let next = heldSteps.first?.entry else { return false }
    return repeatCount >= Self.repeatCountMax && texts.contains(next.requestText)
      || similarCount >= Self.similarCountMax
  }

  func noteCompletion(of entry: RequestLog.Entry) {
    stepCount += 1
    repeatCount = texts.insert(entry.requestText).inserted ? 0 : repeatCount + 1
    similarCount = shapes.insert(entry.shape.hash).inserted ? 0 : similarCount + 1
    if entry.isWrite { endPolling() }
  }

  /// Called when the data that it polls may have changed.
  func endPolling() { (repeatCount, similarCount) = (0, 0) }
}
