import EngineAPI
import EngineHost
import Simulation

/// Holds an application's requests during one run, and releases them in the order of a `RaceRun`.
///
///     request ─► held ─► chosen ─► runs, or blocks ─► response ─► the actor computes ─► request
///
/// Invariants:
/// 1. A step is chosen only while no actor computes.
/// 2. The response to a request that was blocked is delayed in the same way.
///
/// One actor therefore computes at a time, and a request is its request, even on a connection from
/// a shared pool. Only an actor that wakes up after it was silent can break this rule. Its request
/// may then be listed under another actor, but the run is still one that the application allows.
final class RequestGate {
  /// `T` in a schedule: time passes until a lease has expired.
  static let clockIndex = 19
  /// How long a worker may take to wake up after a step that could have given it a job.
  private static let wakeMilliseconds: Int64 = 40
  /// In a cluster every request waits for messages, so only a longer wait means that it is blocked.
  private static let replicationMilliseconds: Int64 = 500
  /// After this long without a step, an actor that uses the processor may be in a spin lock.
  private static let computingMillisecondsMax: Int64 = 30_000

  unowned let workbench: Workbench
  let log = RequestLog()
  let profile: ProgramProfile
  let processes: ApplicationProcesses
  let isWarmUp: Bool
  private(set) var run: RaceRun
  var actors: [ProgramActor]
  /// By client number.
  var connections: [Int: ConnectionState] = [:]
  var gathering = Gathering()
  private(set) var stepCount = 0
  /// The actor that the caller must start.
  var dueLaunch: Int?
  /// Whether a grace period, and not the actor's own request or end, ended a turn.
  private(set) var dependsOnTiming = false
  /// Whether an actor could not be chosen for a step, because it was polling.
  private(set) var hasSkippedPoller = false
  /// Whether an actor had requests on two connections at once. They run in their order of arrival.
  var hasConcurrentActor = false
  private(set) var failure: EngineError?
  private(set) var previous: ProgramActor?
  /// False until the first poll, while the caller starts the workers.
  private var hasBegun = false
  private var hasMovedClock = false
  private var stepMilliseconds: Int64 = 0
  /// The time of the last ``poll(busy:)``. Timeouts use it, so none expires on a busy process.
  private(set) var polledMilliseconds: Int64 = 0

  init(
    _ workbench: Workbench, _ run: RaceRun, _ processes: ApplicationProcesses,
    _ profile: ProgramProfile, isWarmUp: Bool
  ) {
    self.workbench = workbench
    self.run = run
    self.processes = processes
    self.profile = profile
    self.isWarmUp = isWarmUp
    actors = (0..<processes.programCount).map {
      ProgramActor(processes.actorCount > 0 ? .launched : .inferred, process: $0, index: $0)
    }
    actors += processes.workers.map { ProgramActor(.worker, process: $0, index: nil) }
    for member in actors { member.knownLoops = profile.loops }
    log.gate = { [weak self] in self?.hold($1, of: $0, run: $2) ?? false }
    workbench.hub.injection.requestLog = log
  }

  /// Real time, which the application follows even if the workbench's clock is virtual.
  var now: Int64 { workbench.engines.scheduler?.nowMilliseconds ?? workbench.clock.nowMilliseconds }

  /// An unchanged program's first run only measures its pauses.
  var holdsRequests: Bool { !isWarmUp || processes.actorCount > 0 }

  /// Whether an actor took a step between two steps of another.
  var isInterleaved: Bool {
    let steps = run.steps
    return zip(steps, steps.dropFirst()).count { $0 != $1 } >= max(1, Set(steps).count)
  }

  /// After the run: whether a turn of its schedule was skipped or never reached.
  var hasLeftSchedule: Bool {
    // No schedule names this actor, so choosing it skips all remaining turns.
    var probe = run
    _ = probe.choose(from: [RaceSchedule.actorCountMax])
    return probe.hasDiverged
  }

  /// Notes which processes use the processor, and ends the grace periods of the others.
  func poll(busy: Set<Int>) {
    if !hasBegun {
      hasBegun = true
      stepMilliseconds = now
      polledMilliseconds = now
    }
    let elapsed = now - exchange(&polledMilliseconds, with: now)
    let busy = now - stepMilliseconds < Self.computingMillisecondsMax ? busy : []
    if busy.contains(0) { gathering.extend(by: elapsed) }
    for member in actors where member.isComputing {
      if busy.contains(member.process) {
        member.activeMilliseconds = min(now, member.activeMilliseconds + elapsed)
      } else if now - member.activeMilliseconds > member.graceMilliseconds {
        member.phase = .silent
        member.isFirstStepDue = false
        if member.kind == .launched { dependsOnTiming = true }
      }
    }
  }

  func noteExit(of process: Int) {
    for member in actors where member.process == process { member.phase = .ended }
  }

  /// Releases all requests and responses.
  func open() {
    log.gate = nil
    for entry in log.entries {
      guard let worker = entry.routine?.worker else { continue }
      entry.column = actors.first { $0.process == worker }?.name ?? "worker"
    }
    for member in actors {
      member.runningStep?.client.isResponseHeld = false
      while !member.heldSteps.isEmpty { releaseStep(of: member) }
    }
  }

  /// Takes the next step if it is due.
  /// - Returns: whether a connection has new work.
  func advance() -> Bool {
    guard workbench.hub.injection.requestLog === log, log.gate != nil, holdsRequests, hasBegun
    else {
      return false
    }
    for member in actors {
      guard let client = member.runningStep?.client, !client.isResponseHeld else { continue }
      guard client.heldRequest == nil, !client.isRunning, !client.isQueued else { return false }
      if !client.isWaiting {
        completeStep(of: member)
      } else if workbench.engines.isReplicated(client.familyIndex),
        now - stepMilliseconds < Self.replicationMilliseconds
      {
        return false
      } else {
        client.isResponseHeld = true
      }
    }
    if let member = actors.first(where: { $0.isFirstStepDue && $0.isReady }) {
      releaseStep(of: member)
      return true
    }
    guard !actors.contains(where: \.isComputing) else { return false }
    if let member = actors.first(where: { $0.runningStep?.client.isWaiting == false }) {
      completeStep(of: member)
      return true
    }
    return hasGatheredThreads() && takeStep()
  }

  private func takeStep() -> Bool {
    var ready = actors.filter(\.isReady)
    if ready.contains(where: { !$0.isPolling }) {
      ready.removeAll(where: \.isPolling)
    } else if ready.count > 1 {
      ready.removeAll { $0 === previous }
    }
    if ready.count < actors.count(where: \.isReady) { hasSkippedPoller = true }
    var indexes = ready.compactMap(\.index).sorted()
    let lease = ready.count > 1 && ready.contains { $0 === previous } ? expirableLease : nil
    if lease != nil { indexes.append(Self.clockIndex) }
    let forcedSwitchCount = run.forcedSwitchCount
    guard !waitsForScheduledActor(besides: indexes), var index = run.choose(from: indexes) else {
      return false
    }
    if index == Self.clockIndex, let lease {
      expire(RedactedText(lease.key).line, after: lease.value)
      index = run.choose(from: indexes.dropLast().filter { $0 != previous?.index }) ?? index
    }
    guard let member = ready.first(where: { $0.index == index }) else { return false }
    if run.forcedSwitchCount > forcedSwitchCount {
      previous?.lastEntry?.isBeforeForcedSwitch = true
    }
    if !member.isPolling { for other in actors where other !== member { other.endPolling() } }
    previous = member
    stepCount += 1
    stepMilliseconds = now
    if member.phase == .unstarted {
      dueLaunch = member.process
      member.isFirstStepDue = true
      wake(member)
    } else {
      releaseStep(of: member)
    }
    return true
  }

  /// Whether the schedule needs an actor that may only be late.
  private func waitsForScheduledActor(besides ready: [Int]) -> Bool {
    guard !run.hasDiverged, actors.contains(where: { $0.phase == .silent }),
      polledMilliseconds - stepMilliseconds < ProgramProfile.pauseMillisecondsMax
    else { return false }
    var probe = run
    _ = probe.choose(from: ready)
    return probe.hasDiverged
  }

  private func releaseStep(of member: ProgramActor) {
    // An actor with several threads can have a blocked request and a held one.
    member.runningStep?.client.isResponseHeld = false
    let step = member.heldSteps.removeFirst()
    for entry in step.leadingEntries + [step.entry] { entry.column = member.name }
    connections[step.client.number]?.owner = member
    step.client.heldRequest?.dueMilliseconds = 0
    member.runningStep = step
    member.isFirstStepDue = false
    stepMilliseconds = now
  }

  func completeStep(of member: ProgramActor) {
    guard let step = member.runningStep.take() else { return }
    step.client.isResponseHeld = false
    member.noteCompletion(of: step.entry)
    if step.entry.isWrite {
      for entry in step.leadingEntries + [step.entry] { noteLeases(in: entry, of: member) }
    }
    wake(member)
    for worker in actors where worker.kind == .worker && worker.phase == .silent {
      wake(worker)
      // A worker that is not blocked on a request may find its job only with its next poll.
      let mayPoll =
        step.entry.isWrite
        && !workbench.hub.clients.contains {
          $0.isWaiting && processes.worker(of: $0) == worker.process
        }
      worker.graceMilliseconds = mayPoll ? WorkerTraffic.idleMilliseconds : Self.wakeMilliseconds
    }
  }

  func wake(_ member: ProgramActor) {
    guard member.phase != .ended else { return }
    member.phase = .running
    member.activeMilliseconds = now
    member.graceMilliseconds = profile.graceMilliseconds(of: member.kind, isWarmUp: isWarmUp)
  }

  // MARK: - Leases

  func noteLeases(in entry: RequestLog.Entry, of member: ProgramActor) {
    let role = roleOutsideBatch(of: entry)
    if case .setsExpiry(let key, let milliseconds) = role { member.expiries[key] = milliseconds }
    guard case .mayDelete(let keys) = role else { return }
    for key in keys {
      if let milliseconds = member.expiries.removeValue(forKey: key), isWarmUp {
        profile.leases[key] = milliseconds
      }
    }
  }

  /// The shortest lease of the actor that took the last step. One lease expires in a run.
  private var expirableLease: (key: String, value: Int64)? {
    guard !hasMovedClock, !isWarmUp else { return nil }
    return previous?.expiries
      .filter { profile.leases[$0.key] != nil && $0.value <= ProgramProfile.leaseMillisecondsMax }
      .min { ($0.value, $0.key) < ($1.value, $1.key) }
  }

  private func expire(_ key: String, after milliseconds: Int64) {
    hasMovedClock = true
    let duration = milliseconds % 1000 == 0 ? "\(milliseconds / 1000) s" : "\(milliseconds) ms"
    log.note("T: \(previous?.name ?? "") pauses for \(duration), and its lease on \(key) expires")
    let timekeeper = workbench.timekeeper
    do throws(EngineError) { try timekeeper.moveClock(byMilliseconds: milliseconds + 1) } catch {
      failure = error
    }
  }
}
