import CSockets
import EngineAPI
import POSIX
import Synchronization

/// A connection that a thread is opening, because resolving a name blocks too.
public final class PendingSocket: Sendable {
  /// Nil until the thread has finished, and after the socket has been taken.
  private let result = Mutex<Result<Int32, SocketError>?>(nil)

  public init(to host: String, port: Int, timeoutMilliseconds: Int) {
    let work: @Sendable () -> Void = { [self] in
      let made = loupe_connect(host, Int32(port), Int32(clamping: timeoutMilliseconds))
      let outcome: Result<Int32, SocketError> = made >= 0 ? .success(made) : .failure(SocketError())
      result.withLock { $0 = outcome }
    }
    if let thread = QuietThread(work) { thread.detach() } else { work() }
  }

  deinit { if case .success(let descriptor)? = result.withLock({ $0 }) { close(descriptor) } }

  /// - Returns: nil while the connection is not open yet.
  public func take(interrupt: InterruptFlag) throws(SocketError) -> ClientSocket? {
    try result.withLock { $0.take() }?.map { ClientSocket($0, interrupt: interrupt) }.get()
  }
}
