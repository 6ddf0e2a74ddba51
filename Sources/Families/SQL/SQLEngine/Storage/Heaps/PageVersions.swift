/// The version headers of a page.
///
/// The rows of a bulk insert have the same header but for ``RowVersion/next``, which is their own
/// index. A packed page stores only the first of these, until one of them changes.
struct PageVersions: RandomAccessCollection {
  /// Empty while the headers are packed.
  private var stored: [RowVersion] = []
  /// The first header, from which the others are derived while the page is packed.
  private var shared = RowVersion(xmin: TransactionManager.none, cmin: 0, next: 0)
  private(set) var endIndex = 0

  init() { stored.reserveCapacity(HeapPage.rowCountMax) }

  var startIndex: Int { 0 }

  subscript(index: Int) -> RowVersion {
    @inline(__always) get {
      guard stored.isEmpty else { return stored[index] }
      precondition(index >= 0 && index < endIndex)
      var version = shared
      version.next &+= index
      return version
    }
    @inline(__always) set {
      if stored.isEmpty { unpack() }
      stored[index] = newValue
    }
  }

  /// - Precondition: the headers are not packed.
  mutating func append(_ version: RowVersion) {
    stored.append(version)
    endIndex += 1
  }

  func prefetch(_ slot: Int) { if !stored.isEmpty { stored.prefetch(slot) } }

  /// Packs the headers if they can all be derived from the first.
  mutating func pack() {
    guard let first = stored.first else { return }
    var expected = first
    for version in stored {
      guard version == expected else { return }
      expected.next &+= 1
    }
    (shared, stored) = (first, [])
  }

  private mutating func unpack() { stored = Array(self) }
}
