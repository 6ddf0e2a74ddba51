import CAllocator

/// Has the heap of a large process lie in pages of 2 MiB, where the system gives those on request.
///
/// With pages of 4 KiB, a join over gigabytes spends a sixth of its time on finding and faulting
/// pages. A small process gains nothing, and would clear 2 MiB to start.
///
/// A request holds for what the heap is then. So the heap grows in large steps, and the request is
/// renewed as statements look at their memory.
struct HugePages {
  /// A process that may hold less keeps its small pages.
  static let limitBytesMin = 2 << 30
  private static let residentBytesMin = 24 << 20
  /// Between these, a step is a sixteenth of what the process holds.
  private static let stepBytes = (min: 64 << 20, max: 256 << 20)

  /// What has been asked for; nil while the process is small.
  private var heap: (start: UInt, end: UInt)?

  mutating func advise(residentBytes: Int) {
    guard heap != nil || residentBytes >= Self.residentBytesMin else { return }
    let end = allocator_heap_end()
    guard end != heap?.end else { return }
    allocator_set_step(Int32(min(max(residentBytes / 16, Self.stepBytes.min), Self.stepBytes.max)))
    let start = min(heap?.start ?? end, end)
    allocator_advise_huge_pages(start, end)
    heap = (start, end)
  }
}
