import EngineAPI
import POSIX
import Sockets
import Synchronization

/// Runs submitted jobs on a second core, in FIFO order.
///
/// While the main thread waits for a result, it runs queued jobs itself. A second core that is busy
/// with other programs therefore delays it by at most one job.
///
/// The thread starts with the first job, and short statements submit none.
final class SecondThread: SecondCore {
  private let queue = JobQueue()
  /// Whether the worker thread was started. It is not under `ulimit -v`, where its heap would use
  /// address space that statements need.
  private lazy var isRunning =
    Self.hasTwoCores && ProcessMemory.addressSpaceLimit() == .max && queue.startThread()

  private static var hasTwoCores: Bool {
    let mask = SystemFile.lines(of: "/proc/self/status").first { $0.hasPrefix("Cpus_allowed_list") }
    return mask?.contains { $0 == "," || $0 == "-" } ?? (sysconf(Int32(_SC_NPROCESSORS_ONLN)) > 1)
  }

  func offer<Result: Sendable>(_ work: @escaping @Sendable () -> Result) -> () -> Result {
    guard isRunning else { return work }
    let promise = Promise(work)
    let ticket = Ticket(promise, queue)
    return {
      if ticket.withdraw() { return work() }
      while true {
        if let result = promise.result.withLock({ $0 }) { return result }
        if let other = ticket.queue.takeOldest() { other.run() } else { sched_yield() }
      }
    }
  }
}

private protocol Job: AnyObject, Sendable {
  func run()
}

private final class Promise<Result: Sendable>: Job {
  let result = Mutex<Result?>(nil)
  private let work: @Sendable () -> Result

  init(_ work: @escaping @Sendable () -> Result) { self.work = work }

  func run() {
    let made = work()
    result.withLock { $0 = made }
  }
}

/// Keeps a job queued, and withdraws it on deinitialization.
private final class Ticket {
  let queue: JobQueue
  private let job: any Job

  init(_ job: any Job, _ queue: JobQueue) {
    (self.job, self.queue) = (job, queue)
    queue.add(job)
  }

  deinit { _ = withdraw() }

  /// - Returns: false if the job has already started.
  func withdraw() -> Bool { queue.remove(job) }
}

/// The queue of jobs that have not started, and the pipe that wakes the worker thread.
private final class JobQueue: Sendable {
  /// Waking the worker costs a system call, so it is woken only when this many jobs are queued.
  private static let wakeThreshold = 3

  private struct State {
    var jobs: [any Job] = []
    var isAsleep = false
    var wakeDescriptor: Int32 = -1
  }

  private let state = Mutex(State())

  func startThread() -> Bool {
    var ends: [Int32] = [-1, -1]
    guard pipe(&ends) == 0 else { return false }
    for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
    state.withLock { $0.wakeDescriptor = ends[1] }
    return QuietThread { [self, end = ends[0]] in serve(wokenBy: end) } != nil
  }

  private func serve(wokenBy end: Int32) {
    var byte: UInt8 = 0
    while true {
      let job = state.withLock { state -> (any Job)? in
        state.isAsleep = state.jobs.isEmpty
        return state.isAsleep ? nil : state.jobs.removeFirst()
      }
      if let job { job.run() } else if systemRead(end, &byte, 1) <= 0 { return }
    }
  }

  func add(_ job: any Job) {
    let end = state.withLock { state -> Int32? in
      state.jobs.append(job)
      guard state.isAsleep, state.jobs.count >= Self.wakeThreshold else { return nil }
      state.isAsleep = false
      return state.wakeDescriptor
    }
    var byte: UInt8 = 0
    if let end { _ = write(end, &byte, 1) }
  }

  func takeOldest() -> (any Job)? {
    state.withLock { $0.jobs.isEmpty ? nil : $0.jobs.removeFirst() }
  }

  /// - Returns: whether the job was still queued.
  func remove(_ job: any Job) -> Bool {
    state.withLock { state in
      guard let index = state.jobs.firstIndex(where: { $0 === job }) else { return false }
      state.jobs.remove(at: index)
      return true
    }
  }
}
