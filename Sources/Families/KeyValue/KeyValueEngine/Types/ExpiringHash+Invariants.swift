import EngineAPI

#if DEBUG
  extension ExpiringHash {
    /// Checks the invariants.
    func checkInvariants() {
      fields.table.pointee.checkInvariants()
      queue.checkInvariants()
      let count = fields.table.pointee.entries.count { $0.hasExpiry && queue.entries.contains($0) }
      precondition(count == queue.count, "the queue holds the fields that have an expiry")
      precondition(count > 0, "a hash without TTLs is a plain table")
    }
  }
#endif
