import CAllocator
import EngineAPI

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// What the process holds of memory, and what it may hold.
///
///     address space   RLIMIT_AS (`ulimit -v`)                        counts what is mapped
///     memory          --memory, the container's limit, the machine   counts what is resident
///
/// Whichever leaves less decides. A sixteenth is kept back: for undoing a statement that came to
/// the end, and for what takes memory without asking. Limits are looked up at the first reading,
/// which no short statement comes to.
final class ProcessMemory: MemoryGauge {
  private static let reserveBytesMax = 512 << 20
  /// Of the memory that the machine has left, other programs want some too.
  private static let machineShare = 0.9

  private let wishedBytes: Int?
  private let status = systemOpen("/proc/self/statm", O_RDONLY | O_CLOEXEC)
  private let pageSizeBytes = Int(sysconf(Int32(_SC_PAGESIZE)))
  private lazy var addressLimitBytes = Self.addressSpaceLimit()
  private lazy var residentLimitBytes =
    [wishedBytes, ContainerLimit.memoryBytes()].compactMap { $0 }.min() ?? .max
  /// What the machine had left when it was last looked at, and what was resident then.
  private var machine: (freeBytes: Int, residentBytes: Int)?
  private var hugePages = HugePages()

  /// - Parameter wishedBytes: what the user allows; nil leaves it to the system.
  init(wishedBytes: Int?) { self.wishedBytes = wishedBytes }

  deinit { systemClose(status) }

  func freeBytes(wanted: Int) -> Int {
    let free = freeBytes(unusedBytes: 0)
    if free >= wanted { return free }
    // Freed memory may still be the process's: nothing is short before that is given back.
    allocator_trim()
    machine = nil
    return freeBytes(unusedBytes: Int(allocator_unused_bytes()))
  }

  /// - Parameter unusedBytes: mapped, and free for allocations.
  private func freeBytes(unusedBytes: Int) -> Int {
    guard let used = usage() else { return .max }
    // Under a tight limit, memory is taken in the smallest steps.
    if addressLimitBytes == .max, residentLimitBytes > HugePages.limitBytesMin {
      hugePages.advise(residentBytes: used.residentBytes)
    }
    var free = Self.rest(of: addressLimitBytes, used.mappedBytes - unusedBytes)
    free = min(free, Self.rest(of: residentLimitBytes, used.residentBytes))
    return min(free, machineRest(used.residentBytes))
  }

  private static func rest(of limitBytes: Int, _ usedBytes: Int) -> Int {
    limitBytes == .max
      ? .max : limitBytes - min(limitBytes / 16, reserveBytesMax) - usedBytes
  }

  /// What the machine has left; looked at again when an eighth of it may be gone.
  private func machineRest(_ residentBytes: Int) -> Int {
    if let machine {
      let grown = residentBytes - machine.residentBytes
      if abs(grown) < machine.freeBytes / 8 { return machine.freeBytes - grown }
    }
    guard let free = Self.machineFreeBytes() else { return .max }
    machine = (free, residentBytes)
    return free
  }

  private func usage() -> (mappedBytes: Int, residentBytes: Int)? {
    guard status >= 0 else {
      // Without /proc, only the heap is counted.
      let heapBytes = Int(allocator_total_bytes())
      return (heapBytes, heapBytes)
    }
    var text = [UInt8](repeating: 0, count: 64)
    let count = pread(status, &text, text.count, 0)
    guard count > 0 else { return nil }
    let words = text[..<count].split(separator: 32).prefix(2).map(Self.number)
    guard words.count == 2 else { return nil }
    return (words[0] * pageSizeBytes, words[1] * pageSizeBytes)
  }

  private static func number(_ digits: ArraySlice<UInt8>) -> Int {
    digits.reduce(0) { $0 * 10 + Int($1) - 48 }
  }

  static func addressSpaceLimit() -> Int {
    #if canImport(Glibc)
      let kind = __rlimit_resource_t(RLIMIT_AS.rawValue)
    #else
      let kind = RLIMIT_AS
    #endif
    var limit = rlimit()
    guard getrlimit(kind, &limit) == 0, limit.rlim_cur < rlim_t(Int64.max) else { return .max }
    return Int(limit.rlim_cur)
  }

  private static func machineFreeBytes() -> Int? {
    for line in SystemFile.lines(of: "/proc/meminfo") where line.hasPrefix("MemAvailable:") {
      let digits = line.utf8.filter { (48...57).contains($0) }
      return Int(Double(number(digits[...])) * 1024 * machineShare)
    }
    return nil
  }
}

/// What a container gives its processes.
enum ContainerLimit {
  /// The least of the limits of the process's control group and those around it; nil if it has
  /// none.
  ///
  /// **Source:** cgroups(7), and the kernel's cgroup-v2.rst and cgroup-v1/memory.rst.
  static func memoryBytes() -> Int? {
    var least: Int?
    for line in SystemFile.lines(of: "/proc/self/cgroup") {
      let parts = line.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
      guard parts.count == 3 else { continue }
      let isSecond = parts[0] == "0"
      guard isSecond || parts[1].split(separator: ",").contains("memory") else { continue }
      let root = isSecond ? "/sys/fs/cgroup" : "/sys/fs/cgroup/memory"
      let name = isSecond ? "memory.max" : "memory.limit_in_bytes"
      var path = parts[2]
      while true {
        let text = SystemFile.lines(of: "\(root)\(path == "/" ? "" : path)/\(name)").first
        // Without a limit the first version tells a number that no machine has.
        if let limit = text.flatMap({ Int($0) }), limit < 1 << 60 {
          least = min(least ?? limit, limit)
        }
        guard let slash = path.lastIndex(of: "/"), path != "/" else { break }
        path = slash == path.startIndex ? "/" : path[..<slash]
      }
    }
    return least
  }
}

/// Small files in which the system tells of itself.
enum SystemFile {
  /// The first lines; none if it cannot be read.
  static func lines(of path: String) -> [String] {
    let descriptor = systemOpen(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { return [] }
    defer { systemClose(descriptor) }
    var bytes = [UInt8](repeating: 0, count: 4096)
    let count = systemRead(descriptor, &bytes, bytes.count)
    guard count > 0 else { return [] }
    return String(decoding: bytes[..<count], as: UTF8.self).split(separator: "\n").map(String.init)
  }
}
