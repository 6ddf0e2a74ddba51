import CAllocator

/// Requests 2 MiB transparent huge pages for the heap of a large process, where the system supports
/// that.
///
/// With 4 KiB pages, a join over gigabytes spends a sixth of its time on TLB misses and page
/// faults. A small process gains nothing, and would have to zero 2 MiB at startup.
///
/// The request covers only the current heap. The heap therefore grows in large steps, and the
/// request is renewed when statements check their memory use.
struct HugePages {
  /// A process with a lower memory limit does not use huge pages.
  static let limitBytesMin = 2 << 30
  private static let residentBytesMin = 24 << 20
  /// The bounds of a heap growth step, which is otherwise a sixteenth of the resident size.
  private static let stepBytes = (min: 64 << 20, max: 256 << 20)

  /// The address range for which huge pages were requested; nil while the process is small.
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
