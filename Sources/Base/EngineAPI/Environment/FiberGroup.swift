/// Makes the fibers of an ``Environment``, and keeps those that are suspended.
///
/// A suspended stack retains its engine. Code that drops an engine without closing its sessions, as
/// `\undo` and `\crash` do, must therefore call ``abandon(ownedBy:)``.
public final class FiberGroup {
  let stackSizeBytes: Int
  /// Keyed by the order of suspension.
  private var suspended: [Int: Fiber] = [:]
  private var suspensionCount = 0

  /// - Parameter callDepthMax: see ``Environment/callDepthMax``.
  public init(callDepthMax: Int) {
    stackSizeBytes = (callDepthMax + 24) * Environment.callSizeBytes
  }

  /// - Parameter owner: the engine or node whose end also ends the fiber's waits.
  public func makeFiber(ownedBy owner: AnyObject? = nil) -> Fiber {
    Fiber(self, owner: owner.map { ObjectIdentifier($0) })
  }

  public var suspendedCount: Int { suspended.count }

  /// Unwinds suspended fibers with ``EngineError/abandoned``, oldest first. They must not write to
  /// the disk as they end, because it may already belong to another engine.
  /// - Parameter owner: nil for all fibers.
  public func abandon(ownedBy owner: AnyObject? = nil) {
    guard !suspended.isEmpty else { return }
    let owner = owner.map { ObjectIdentifier($0) }
    for number in suspended.keys.sorted() {
      if let fiber = suspended[number], owner == nil || fiber.owner == owner { fiber.unwind() }
    }
  }

  func add(_ fiber: Fiber) -> Int {
    suspensionCount += 1
    suspended[suspensionCount] = fiber
    return suspensionCount
  }

  func remove(_ number: Int) { suspended[number] = nil }
}
