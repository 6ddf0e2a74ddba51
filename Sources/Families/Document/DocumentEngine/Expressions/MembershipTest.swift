import EngineAPI

/// The expression `$in`. It builds a hash set when it is given the same long array repeatedly: a
/// constant, a variable, or a field inside a loop.
final class MembershipTest {
  private static let countMin = 16
  /// Building the set costs about as much as this many searches.
  private static let searchCountMax = 32

  private let collation: Collation?
  /// The array from the previous call. Retaining it keeps its address from being reused and its
  /// elements from changing.
  private var last: [BSONValue] = []
  private var searchCount = 0
  private var set: ValueSet?

  init(_ collation: Collation?) { self.collation = collation }

  /// - Returns: nil if the array must be searched.
  func contains(_ value: BSONValue?, in elements: [BSONValue]) -> Bool? {
    guard elements.count >= Self.countMin else { return nil }
    let isSame = last.withUnsafeBufferPointer { last in
      elements.withUnsafeBufferPointer { $0.baseAddress == last.baseAddress }
    }
    if !isSame { (last, searchCount, set) = (elements, 0, nil) }
    searchCount += 1
    if set == nil, searchCount > Self.searchCountMax { set = ValueSet(elements, collation) }
    return set?.contains(value ?? .undefined)
  }
}
