import EngineAPI

/// Size limits for user types. A user type embeds its field types by value and is traversed
/// recursively, so a chain of definitions that each use the previous one twice would grow
/// exponentially.
extension UserType {
  private static let partCountMax = 20_000
  private static let depthMax = 200

  /// - Throws: `InvalidRequestException` if the fully expanded type is too large or too deep.
  func checkSize() throws(EngineError) {
    var pending = [(type: CQLType.user(self), depth: 0)]
    var count = 0
    while let (type, depth) = pending.popLast() {
      count += 1
      guard count <= Self.partCountMax, depth <= Self.depthMax else {
        throw .invalidRequest(
          "Type \(name) is too complex: with its nested types it may have at most "
            + "\(Self.partCountMax) parts, \(Self.depthMax) levels deep")
      }
      let parts: [CQLType] =
        switch type {
        case .list(let element, _), .set(let element, _), .vector(let element, _): [element]
        case .map(let key, let value, _): [key, value]
        case .tuple(let fields): fields
        case .user(let user): user.fields.map(\.type)
        default: []
        }
      pending += parts.map { ($0, depth + 1) }
    }
  }
}
