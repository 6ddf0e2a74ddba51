import CSockets
import POSIX

/// A thread with all signals blocked, so that signals interrupt the main thread's waits.
public struct QuietThread {
  private static let stackSizeBytes = 1 << 20

  private final class Work {
    let run: @Sendable () -> Void

    init(_ run: @escaping @Sendable () -> Void) { self.run = run }
  }

  private let thread: pthread_t

  /// - Returns: nil if the thread cannot be created.
  public init?(_ run: @escaping @Sendable () -> Void) {
    var (all, before) = (sigset_t(), sigset_t())
    sigfillset(&all)
    pthread_sigmask(SIG_SETMASK, &all, &before)
    defer { pthread_sigmask(SIG_SETMASK, &before, nil) }
    var attributes = pthread_attr_t()
    pthread_attr_init(&attributes)
    defer { pthread_attr_destroy(&attributes) }
    pthread_attr_setstacksize(&attributes, Self.stackSizeBytes)
    var made = zeroed(ThreadIDStorage.self)
    let work = Unmanaged.passRetained(Work(run))
    let status = pthread_create(&made, &attributes, { QuietThread.run($0) }, work.toOpaque())
    guard status == 0, let thread = made as pthread_t? else {
      work.release()
      return nil
    }
    self.thread = thread
  }

  private static func run(_ work: UnsafeMutableRawPointer?) -> UnsafeMutableRawPointer? {
    if let work { Unmanaged<Work>.fromOpaque(work).takeRetainedValue().run() }
    return nil
  }

  /// Lets the thread end on its own, instead of being joined.
  public func detach() { pthread_detach(thread) }

  /// Waits for the thread to exit.
  public func join() { pthread_join(thread, nil) }
}
