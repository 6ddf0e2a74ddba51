internal import CFibers

/// Measures how far the stack has grown since a statement began, to prevent a stack overflow.
///
/// Code that recurses over a user's input checks it at every level, so nesting is limited by the
/// actual stack rather than by an estimate of the frame size. Code that walks the same tree with
/// smaller frames, such as its deallocation, needs no check.
public struct StackMeter: Sendable {
  private let base: Int
  private let sizeBytes: Int

  /// Starts measuring at the caller's stack frame.
  /// - Parameter sizeBytes: the stack space available below that frame.
  public init(sizeBytes: Int) {
    base = loupe_stack_depth()
    self.sizeBytes = sizeBytes
  }

  /// Whether the stack allowance is used up. Depths count from the top of the current stack, so a
  /// meter that a cursor keeps is valid on every ``Fiber``.
  public var isExhausted: Bool { loupe_stack_depth() - base > sizeBytes }
}
