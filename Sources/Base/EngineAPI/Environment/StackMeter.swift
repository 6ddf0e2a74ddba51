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

  /// Stacks grow downwards; a caller above the base has all of it left.
  public var isExhausted: Bool {
    let place = Self.place()
    return place < base && base - place > sizeBytes
  }

  @inline(never)
  private static func place() -> UInt {
    var mark: UInt8 = 0
    return withUnsafeMutablePointer(to: &mark) { UInt(bitPattern: $0) }
  }
}
