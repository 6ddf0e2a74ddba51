/// Array construction for batches, without the overhead of the standard library's methods.
extension Array {
  /// Like `init(unsafeUninitializedCapacity:initializingWith:)`, which looks up type metadata on
  /// every call.
  @inline(__always)
  init(
    uninitializedCapacity capacity: Int,
    _ initialize: (_ target: UnsafeMutableBufferPointer<Element>, _ count: inout Int) -> Void
  ) {
    // A cross build uses an older standard library (Scripts/sysroot).
    #if !SWIFT_6_2_LIBRARY
      self.init()
      append(addingCapacity: capacity) { span in
        span.withUnsafeMutableBufferPointer { target, count in
          // A local count can stay in a register.
          var initializedCount = 0
          initialize(target, &initializedCount)
          count = initializedCount
        }
      }
    #else
      self.init(unsafeUninitializedCapacity: capacity) { initialize($0, &$1) }
    #endif
  }

  /// Like `map`, which checks the result's capacity for every element.
  @inline(__always)
  func mapped<Result>(_ transform: (Element) -> Result) -> [Result] {
    withUnsafeBufferPointer { source in
      [Result](uninitializedCapacity: source.count) { target, count in
        for index in 0..<source.count {
          target.initializeElement(at: index, to: transform(source[index]))
        }
        count = source.count
      }
    }
  }
}
