import EngineAPI

extension QueryCompiler {
  /// Compiles `n.key = value` to a filter that compares the stored property in place, without
  /// materializing it.
  /// - Returns: nil for any other condition.
  func propertyTest(_ condition: Expression, in scope: Scope) throws(EngineError) -> Filter? {
    guard !isProfiling, case .comparison(let left, let others) = condition.kind, others.count == 1,
      let part = batchPart(of: left, in: scope), let key = part.key, others[0].right.isTrivial
    else { return nil }
    let (operation, right) = (
      others[0].operation, try compile(others[0].right, in: scope).evaluate
    )
    let evaluate = try compile(left, in: scope).evaluate
    return { (frame) throws(EngineError) in
      let found: UnsafePointer<StoredValue>?
      switch frame.slots[part.slot] {
      case .node(let id):
        guard frame.store.contains(id) else {
          return Self.compare(operation, try evaluate(frame), try right(frame)) == true
        }
        found = frame.store.nodeProperties[Int(id.number)].find(key)
      case .relationship(let id):
        guard frame.store.contains(id) else {
          return Self.compare(operation, try evaluate(frame), try right(frame)) == true
        }
        found = frame.store.relationshipProperties[Int(id.number)].find(key)
      default: return false
      }
      let value = try right(frame)
      guard let found else { return false }
      if let plain = StoredValue(plain: value) { return found.pointee.satisfies(operation, plain) }
      return Self.compare(operation, found.pointee.value, value) == true
    }
  }
}

extension Expression {
  /// Whether the expression is trivial, so that compiling it a second time is cheap.
  fileprivate var isTrivial: Bool {
    switch kind {
    case .boolean, .integer, .float, .text, .parameter, .variable: true
    case .property(let owner, _): owner.isPlain
    case .index(let owner, let index): owner.isPlain && index.isTrivial && index.parts.isEmpty
    default: false
    }
  }
}
