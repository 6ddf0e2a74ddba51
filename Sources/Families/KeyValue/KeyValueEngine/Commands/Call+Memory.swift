import EngineAPI

/// Checks the memory budget before a command allocates far more than the size of its arguments.
extension Call {
  /// A value is also copied into its reply and into a snapshot, so reserve three times its size.
  private static let copyCount = 3
  /// The per-element overhead of a reply.
  private static let elementSizeBytes = 64

  /// Must be called before the command changes anything. Recovery is never refused.
  /// - Throws: `OOM` if there is no memory for a value of this size, or if the command is canceled.
  func reserve(_ sizeBytes: Int) throws(EngineError) {
    guard !keyspace.isReplaying,
      let stop = keyspace.budget.poll(taking: Self.copyCount * sizeBytes)
    else { return }
    guard case .memory(let wanted, let free) = stop else { throw .interrupted() }
    // A replay might have more memory, so the journal must leave the command out. A script gets an
    // ordinary error.
    throw .reply(
      "OOM the command needs more memory than is available (\(wanted) bytes needed, \(free) free)",
      client.isScripted ? .limit : .interrupted)
  }

  /// Like ``reserve(_:)``, but a small size costs only a comparison.
  @inline(__always)
  func reserveIfLarge(_ sizeBytes: Int) throws(EngineError) {
    if sizeBytes > 4096 { try reserve(sizeBytes) }
  }

  /// Reserves memory for one more element of a reply whose length the client controls.
  func reserveElement(_ sizeBytes: Int) throws(EngineError) {
    try reserve(sizeBytes + Self.elementSizeBytes)
  }
}

extension Reply {
  /// The approximate memory size of the reply.
  var sizeBytes: Int {
    switch self {
    case .bulk(let bytes): bytes.count + 32
    case .array(let parts), .map(let parts), .set(let parts): parts.reduce(32) { $0 + $1.sizeBytes }
    default: 32
    }
  }
}
