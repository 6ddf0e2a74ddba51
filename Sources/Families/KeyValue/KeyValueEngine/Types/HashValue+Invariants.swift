import EngineAPI

#if DEBUG
  extension HashValue {
    /// Checks the invariants.
    func checkInvariants() {
      if entry.kind != .packedHash {
        table.pointee.checkInvariants()
        return
      }
      let pack = Listpack(payload: entry.payload)
      pack.checkInvariants()
      precondition(pack.count % 2 == 0, "each field has a value")
      precondition(count <= packedCountMax, "big hashes are tables")
      visit { field, value in
        precondition(max(field.count, value.count) <= packedSizeMax, "long words are in tables")
      }
    }
  }
#endif
