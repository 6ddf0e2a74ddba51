/// How far the stack has grown since a statement began, and whether it may grow on.
///
/// Whoever goes down a tree that a user wrote asks at every level, so that the depth of a statement
/// is bounded by the stack that there is, not by a guess of what a level takes. Those who go down
/// the same tree with less on the stack, as the release of its memory does, need not ask.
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
