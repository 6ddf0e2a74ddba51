import EngineAPI

#if DEBUG
  extension Listpack {
    /// Checks that forward and backward traversal agree.
    func checkInvariants() {
      var offset = 0
      var found = 0
      while offset < endOffset {
        let nextOffset = next(offset)
        precondition(previous(nextOffset) == offset, "an element can be decoded backward")
        offset = nextOffset
        found += 1
      }
      precondition(offset == endOffset, "the last element ends where the pack does")
      precondition(found == count, "the count is the number of elements")
    }
  }
#endif
