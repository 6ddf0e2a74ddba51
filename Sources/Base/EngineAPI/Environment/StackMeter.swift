/// Measures how far the stack has grown since a statement began, to prevent a stack overflow.
///
/// Code that recurses over a user's input checks it at every level, so nesting is limited by the
/// actual stack rather than by an estimate of the frame size. Code that walks the same tree with
/// smaller frames, such as its deallocation, needs no check.
public struct StackMeter: Sendable {
  private let base: UInt
  private let sizeBytes: UInt

  /// Starts measuring at the caller's stack frame.
  /// - Parameter sizeBytes: the stack space available below that frame.
  public init(sizeBytes: Int) {
    base = Self.stackAddress()
    self.sizeBytes = UInt(sizeBytes)
  }

  /// Whether the stack allowance is used up. Stacks grow downward, so a caller above the base has
  /// its full allowance. The server's stacks start multiples of 256 MiB apart, so a meter kept by a
  /// cursor is valid on all of them.
  public var isExhausted: Bool {
    let depth = (base &- Self.stackAddress()) % (256 << 20)
    return depth > sizeBytes && depth < 128 << 20
  }

  @inline(never)
  private static func stackAddress() -> UInt {
    var mark: UInt8 = 0
    return withUnsafeMutablePointer(to: &mark) { UInt(bitPattern: $0) }
  }
}
