import EngineAPI

#if DEBUG
  extension Heap {
    /// Checks the heap's invariants.
    /// - Returns: the first violation; nil if there is none.
    func checkInvariants() -> String? {
      var count = 0
      for (number, page) in pages.enumerated() {
        if number < pages.count - 1, page.count != HeapPage.rowCountMax {
          return "page \(number) has \(page.count) versions"
        }
        if let broken = page.checkInvariants(firstIndex: count) {
          return "page \(number): \(broken)"
        }
        count += page.count
      }
      return count == versionCount ? nil : "\(count) versions, \(versionCount) counted"
    }
  }
#endif
