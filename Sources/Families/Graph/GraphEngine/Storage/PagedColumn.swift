/// Plain values by ID, in pages that exist only while an ID in them is in use.
///
///     pages  [0] ─► IDs 0–1023     [1] ─► blank     [2] ─► IDs 2048–3071
///
/// All unused pages share one blank page, so a read needs no check.
///
/// Invariant: only the values of allocated pages change.
struct PagedColumn<Value: BitwiseCopyable> {
  private var pages = RawColumn<UnsafeMutablePointer<Value>>()
  private let blank: UnsafeMutablePointer<Value>

  init(blank value: Value) {
    blank = .allocate(capacity: IDSpace.pageSize)
    blank.initialize(repeating: value, count: IDSpace.pageSize)
  }

  @inline(__always)
  private func address(of number: Int) -> UnsafeMutablePointer<Value> {
    assert(number >> IDSpace.pageBits < pages.count)
    return pages.base[number &>> IDSpace.pageBits] + number & (IDSpace.pageSize - 1)
  }

  subscript(number: Int) -> Value {
    @inline(__always) unsafeAddress { UnsafePointer(address(of: number)) }
    @inline(__always) nonmutating unsafeMutableAddress { address(of: number) }
  }

  /// Makes the IDs in the first `pageCount` pages readable.
  mutating func cover(pageCount: Int) {
    while pages.count < pageCount { pages.append(blank) }
  }

  func allocate(page: Int) {
    guard pages[page] == blank else { return }
    pages[page] = .allocate(capacity: IDSpace.pageSize)
    pages[page].initialize(from: blank, count: IDSpace.pageSize)
  }

  func release(page: Int) {
    guard pages[page] != blank else { return }
    pages[page].deallocate()
    pages[page] = blank
  }

  var allocatedPageCount: Int { (0..<pages.count).count { pages[$0] != blank } }

  func free() {
    for page in 0..<pages.count { release(page: page) }
    pages.free()
    blank.deallocate()
  }
}
