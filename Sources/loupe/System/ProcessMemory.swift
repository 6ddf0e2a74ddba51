import CAllocator
import EngineAPI
import POSIX

/// Measures the process's memory use against its limits.
///
///     address space   RLIMIT_AS (`ulimit -v`)                        limits mapped memory
///     memory          --memory, the container's limit, the machine   limits resident memory
///
/// The limit with less headroom applies. A sixteenth is reserved for rolling back a statement that
/// ran out of memory, and for untracked allocations. Limits are read at the first measurement,
/// which short statements never reach.
final class ProcessMemory: MemoryGauge {
  private static let reserveBytesMax = 512 << 20
  private static let keptBytesMax = 32 << 20
  /// The fraction of the machine's free memory that Loupe may use. The remainder is left for other
  /// programs.
  private static let machineShare = 0.9

  private let userLimitBytes: Int?
  private let status = systemOpen("/proc/self/statm", O_RDONLY | O_CLOEXEC)
  private let pageSizeBytes = Int(sysconf(Int32(_SC_PAGESIZE)))
  private lazy var addressLimitBytes = Self.addressSpaceLimit()
  private lazy var residentLimitBytes =
    [userLimitBytes, ContainerLimit.memoryBytes()].compactMap { $0 }.min() ?? .max
  /// The machine's free memory and this process's resident size at the last check.
  private var machine: (freeBytes: Int, residentBytes: Int)?
  private var hugePages = HugePages()
  /// Frees something dispensable if that can yield the missing bytes, and returns whether it has.
  var reclaim: (_ missingBytes: Int) -> Bool = { _ in false }

  /// Such a statement must leave a part of the user's limit for reads and deletions.
  var isAddingData: () -> Bool = { false }

  /// - Parameter userLimitBytes: the limit that the user set; nil to use the system's limits.
  init(userLimitBytes: Int?) { self.userLimitBytes = userLimitBytes }

  deinit { systemClose(status) }

  func freeBytes(wanted: Int) -> Int {
    let kept = userLimitBytes.map { min($0 / 8, Self.keptBytesMax) } ?? 0
    let free = freeBytes(reclaimingUpTo: wanted)
    guard free - kept < wanted, free >= wanted, isAddingData() else { return free }
    return freeBytes(reclaimingUpTo: wanted + kept) - kept
  }

  private func freeBytes(reclaimingUpTo wanted: Int) -> Int {
    var free = freeBytes(unusedBytes: 0)
    if free >= wanted { return free }
    // The allocator may still hold freed memory. Return it to the system before reporting a
    // shortage.
    repeat {
      allocator_trim()
      machine = nil
      free = freeBytes(unusedBytes: Int(allocator_unused_bytes()))
    } while free < wanted && reclaim(wanted - max(0, free))
    return free
  }

  func processStatus() -> ProcessStatus? {
    var result = ProcessStatus()
    result.id = Int(getpid())
    result.residentBytes = usage()?.residentBytes ?? 0
    result.machineMemoryBytes = Int(sysconf(Int32(_SC_PHYS_PAGES))) * pageSizeBytes
    result.processorMicroseconds = Self.processorMicroseconds(ofChildren: false)
    result.childrenMicroseconds = Self.processorMicroseconds(ofChildren: true)
    return result
  }

  private static func processorMicroseconds(ofChildren: Bool) -> (user: Int, system: Int) {
    var used = rusage()
    getrusage(ofChildren ? SystemConstant.childrenUsage : SystemConstant.ownUsage, &used)
    func microseconds(_ time: timeval) -> Int { Int(time.tv_sec) * 1_000_000 + Int(time.tv_usec) }
    return (microseconds(used.ru_utime), microseconds(used.ru_stime))
  }

  /// - Parameter unusedBytes: memory that the allocator has mapped but not allocated.
  private func freeBytes(unusedBytes: Int) -> Int {
    guard let used = usage() else { return .max }
    // Huge pages grow the heap in large steps, so avoid them under a tight limit.
    if addressLimitBytes == .max, residentLimitBytes > HugePages.limitBytesMin {
      hugePages.advise(residentBytes: used.residentBytes)
    }
    var free = Self.headroom(of: addressLimitBytes, used.mappedBytes - unusedBytes)
    free = min(free, Self.headroom(of: residentLimitBytes, used.residentBytes))
    return min(free, machineHeadroom(used.residentBytes))
  }

  private static func headroom(of limitBytes: Int, _ usedBytes: Int) -> Int {
    limitBytes == .max
      ? .max : limitBytes - min(limitBytes / 16, reserveBytesMax) - usedBytes
  }

  /// Estimates the machine's free memory. It is measured again once the resident size has changed
  /// by an eighth of it.
  private func machineHeadroom(_ residentBytes: Int) -> Int {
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
    let kind = SystemConstant.addressSpaceLimit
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

/// Reads the memory limit of the container (cgroup) that the process runs in.
enum ContainerLimit {
  /// The lowest memory limit of the process's cgroup and its ancestors; nil if there is none.
  ///
  /// **Source:** cgroups(7), and the kernel's cgroup-v2.rst and cgroup-v1/memory.rst.
  static func memoryBytes() -> Int? {
    var least: Int?
    for line in SystemFile.lines(of: "/proc/self/cgroup") {
      let parts = line.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
      guard parts.count == 3 else { continue }
      let isV2 = parts[0] == "0"
      guard isV2 || parts[1].split(separator: ",").contains("memory") else { continue }
      let root = isV2 ? "/sys/fs/cgroup" : "/sys/fs/cgroup/memory"
      let name = isV2 ? "memory.max" : "memory.limit_in_bytes"
      var path = parts[2]
      while true {
        let text = SystemFile.lines(of: "\(root)\(path == "/" ? "" : path)/\(name)").first
        // cgroup v1 reports "no limit" as a huge number.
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

/// Reads small kernel status files, such as those in /proc and /sys.
enum SystemFile {
  /// The lines in the file's first 4 KiB; empty if the file cannot be read.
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
