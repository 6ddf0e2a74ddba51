/// The digests with which a replay proves that it wrote what the original run wrote.
extension UndoHistory {
  /// What is known about the engine after an event: 30 bits of a digest, and two flags.
  struct Check {
    private static let digestFlag: UInt32 = 1 << 31
    private static let flushFlag: UInt32 = 1 << 30

    private var bits: UInt32 = 0

    /// Whether the engine's buffers were flushed before the next event.
    var isFlushed: Bool { bits & Self.flushFlag != 0 }

    mutating func noteFlush() { bits |= Self.flushFlag }

    /// - Parameter digest: nil to accept any.
    mutating func expect(_ digest: UInt64?) {
      bits &= Self.flushFlag
      if let digest { bits |= Self.bits(of: digest) }
    }

    func accepts(_ digest: UInt64) -> Bool {
      bits & Self.digestFlag == 0 || bits & ~Self.flushFlag == Self.bits(of: digest)
    }

    private static func bits(of digest: UInt64) -> UInt32 { UInt32(digest >> 34) | digestFlag }
  }

  /// Adds the digest of the last event's writes.
  mutating func record(written: UInt64) {
    guard let sum = digest.map({ $0 &+ written }) else { return }
    digest = sum
    updateLastCheck { $0.expect(sum) }
  }

  mutating func markLastFlushed() { updateLastCheck { $0.noteFlush() } }

  /// Removes all digests, for a replay that is meant to differ.
  package mutating func removeDigests() {
    for segment in segments.indices {
      for event in segments[segment].checks.indices { segments[segment].checks[event].expect(nil) }
    }
  }

  @inline(__always)
  private mutating func updateLastCheck(_ update: (inout Check) -> Void) {
    let last = segments.count - 1
    guard last >= 0, !isPaused, let event = segments[last].checks.indices.last else { return }
    update(&segments[last].checks[event])
  }
}
