import EngineAPI
import POSIX

/// Manages the process's stack size limit (`RLIMIT_STACK`).
enum StackLimit {
  /// The desired stack size. It is smaller than the gap that the kernel leaves below the stack.
  private static let desiredBytes: rlim_t = 64 << 20
  /// The call depth that fits in `desiredBytes` of stack, even in a debug build.
  private static let callDepth = 1_000

  private static let kind = SystemConstant.stackLimit

  /// The limit that the process started with.
  private static let inherited = current

  private static var current: rlimit? {
    var limit = rlimit()
    return getrlimit(kind, &limit) == 0 ? limit : nil
  }

  /// Restores the original limit while `body` starts a child process.
  static func withInherited<Result>(_ body: () -> Result) -> Result {
    guard var original = inherited, var raised = current else { return body() }
    setrlimit(kind, &original)
    defer { setrlimit(kind, &raised) }
    return body()
  }

  /// Raises the stack limit if possible.
  /// - Returns: the maximum call depth under the resulting limit.
  static func callDepthMax() -> Int {
    guard var limit = inherited else { return Environment.smallCallDepthMax }
    if limit.rlim_cur < desiredBytes {
      limit.rlim_cur = min(desiredBytes, limit.rlim_max)
      // QEMU reports success without changing the limit.
      guard setrlimit(kind, &limit) == 0, current?.rlim_cur == desiredBytes else {
        return Environment.smallCallDepthMax
      }
    }
    return callDepth
  }
}
