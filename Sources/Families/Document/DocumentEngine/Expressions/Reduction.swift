import EngineAPI

/// One evaluation of `$reduce`. A step that appends to `$$value` does so in place, since copying
/// the value in every step would take quadratic time:
///
///     {$concatArrays: ["$$value", …]}   {$concat: ["$$value", …]}   or either in a `$cond`
struct Reduction {
  private let scope: ExpressionScope
  /// The slot of `$$value`.
  private let slot: Int
  /// The size of the array in the slot, as ``ValueLimits`` measures it; nil if it is not known.
  private var arraySizeBytes: Int?

  init(_ initial: BSONValue?, in slot: Int, _ scope: ExpressionScope) {
    (self.scope, self.slot) = (scope, slot)
    scope.set(slot, initial)
  }

  var value: BSONValue? { scope.variable(slot) }

  mutating func step(_ body: Expression) throws(EngineError) {
    switch body.form {
    case .variable(slot): return
    case .condition(let test, let first, let second):
      return try step(try test.evaluate(scope)?.isTrue ?? false ? first : second)
    case .appending(slot, .array, let suffix) where value?.type == .array:
      if try append(array: try suffix.evaluate(scope)) { return }
    case .appending(slot, .string, let suffix) where value?.type == .string:
      if try append(text: try suffix.evaluate(scope)) { return }
    default: break
    }
    scope.set(slot, try body.evaluate(scope))
    arraySizeBytes = nil
  }

  /// - Returns: false if the result is null or exceeds a limit, which the operator must handle.
  private mutating func append(array suffix: BSONValue?) throws(EngineError) -> Bool {
    guard let suffix, let added = suffix.array else { return false }
    var elements = value?.array ?? []
    guard elements.count + added.count <= ExpressionLibrary.elementCountMax else { return false }
    var sizeBytes = arraySizeBytes ?? 0
    if arraySizeBytes == nil { try ValueLimits.measure(.array(elements), adding: &sizeBytes) }
    try ValueLimits.measure(suffix, adding: &sizeBytes)
    try scope.context.spend(bytes: suffix.shallowSizeBytes)
    arraySizeBytes = sizeBytes
    // Drop the variable's reference so that the array is uniquely referenced and is not copied.
    scope.set(slot, nil)
    elements += added
    scope.set(slot, .array(elements))
    return true
  }

  private func append(text suffix: BSONValue?) throws(EngineError) -> Bool {
    guard let added = suffix?.text else { return false }
    try scope.context.spend(bytes: added.utf8.count)
    var text = value?.text ?? ""
    guard text.utf8.count + added.utf8.count <= ExpressionLibrary.textSizeBytesMax else {
      return false
    }
    scope.set(slot, nil)
    text += added
    scope.set(slot, .string(text))
    return true
  }
}
