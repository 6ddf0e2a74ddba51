/// Measures how far the stack has grown since a statement began, to prevent a stack overflow.
///
/// Code that recurses over a user's input checks it at every level, so nesting is limited by the
/// actual stack rather than by an estimate of the frame size. Code that walks the same tree with
/// smaller frames, such as its deallocation, needs no check.
public struct StackMeter: Sendable {
  private let base: UInt
  private let sizeBytes: UInt

  /// Counts from the caller on.
  /// - Parameter sizeBytes: what may be used below it.
  public init(sizeBytes: Int) {
    base = Self.place()
    self.sizeBytes = UInt(sizeBytes)
  }

  /// Stacks grow downwards; a caller above the base has all of it left. The server's stacks start
  /// at multiples of 256 MiB from each other, so a meter that a cursor keeps is valid on all.
  public var isExhausted: Bool {
    let depth = (base &- Self.place()) % (256 << 20)
    return depth > sizeBytes && depth < 128 << 20
  }

  @inline(never)
  private static func place() -> UInt {
    var mark: UInt8 = 0
    return withUnsafeMutablePointer(to: &mark) { UInt(bitPattern: $0) }
  }
}
