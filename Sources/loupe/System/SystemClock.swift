import EngineAPI
import POSIX

/// The operating system's wall clock and monotonic clock.
final class SystemClock: WaitingClock {
  var nowMilliseconds: Int64 {
    var time = timespec()
    clock_gettime(CLOCK_REALTIME, &time)
    return Int64(time.tv_sec) * 1000 + Int64(time.tv_nsec) / 1_000_000
  }

  func wait(milliseconds: Int64) { usleep(UInt32(clamping: milliseconds * 1000)) }

  var monotonicNanoseconds: UInt64 {
    var time = timespec()
    clock_gettime(CLOCK_MONOTONIC, &time)
    return UInt64(time.tv_sec) * 1_000_000_000 + UInt64(time.tv_nsec)
  }
}
