import EngineAPI
import RegularExpressions

extension QueryCompiler {
  func negated(_ operand: Expression, in scope: Scope) throws(EngineError) -> CompiledExpression {
    let compiled = try compile(operand, in: scope)
    guard compiled.type.mayBe(.integer, .float, .temporal) else {
      throw mismatch("Float or Integer", compiled.type, at: operand.span)
    }
    return CompiledExpression(compiled.type) { (frame) throws(EngineError) in
      switch try compiled.evaluate(frame) {
      case .null: return .null
      case .integer(let value):
        guard value != .min else { throw .arithmetic("long overflow: -(\(value))") }
        return .integer(-value)
      case .float(let value): return .float(-value)
      case .temporal(.duration(let duration)): return .temporal(.duration(-duration))
      case let other: throw .type("Cannot negate \(other.typeNameWithArticle)")
      }
    }
  }

  func binary(
    _ operation: BinaryOperator, _ left: Expression, _ right: Expression, at span: CypherSpan,
    in scope: Scope
  ) throws(EngineError) -> CompiledExpression {
    let (first, second) = (try compile(left, in: scope), try compile(right, in: scope))
    switch operation {
    case .isIn: return try membership(first, second, right)
    case .startsWith, .endsWith, .contains: return search(operation, first, second)
    case .matches: return matches(first, second)
    default: break
    }
    let numbers: [ValueType] = [.integer, .float]
    if operation != .add, operation != .concatenate {
      for (operand, source) in [(first, left), (second, right)]
      where !operand.type.mayBe(.integer, .float, .temporal) {
        throw mismatch("Float, Integer or Duration", operand.type, at: source.span)
      }
    }
    let type: ValueType =
      numbers.contains(first.type) && numbers.contains(second.type)
      ? (first.type == .float || second.type == .float || operation == .power ? .float : .integer)
      : first.type == .text && second.type == .text
        ? .text
        : first.type == .list || second.type == .list ? .list : .any
    let (a, b) = (first.evaluate, second.evaluate)
    return CompiledExpression(type) { (frame) throws(EngineError) in
      try Arithmetic.apply(operation, try a(frame), try b(frame), frame.context)
    }
  }

  private func membership(
    _ value: CompiledExpression, _ list: CompiledExpression, _ source: Expression
  ) throws(EngineError) -> CompiledExpression {
    guard list.type.mayBe(.list) else { throw mismatch("List<Any>", list.type, at: source.span) }
    let isConstant =
      !parametersHoldEntities && source.freeVariables.isEmpty && source.isRepeatable
      && !source.callsGraphReader
    let key = makeSlot()
    return CompiledExpression(.boolean) { (frame) throws(EngineError) in
      func index() -> ListIndex {
        if let known = frame.context.listIndexes[key] { return known }
        let new = ListIndex()
        frame.context.listIndexes[key] = new
        return new
      }
      let cache = isConstant ? index() : nil
      let elements = if let known = cache?.constant { known } else { try list.evaluate(frame) }
      cache?.constant = elements
      guard let values = try Lists.values(of: elements) else { return .null }
      let wanted = try value.evaluate(frame)
      if wanted.isContainer { try frame.context.measure(wanted) }
      try frame.context.checkInterrupt()
      let isMember =
        values.count < ListIndex.countMin
        ? Lists.contains(values, wanted)
        : try (cache ?? index()).contains(wanted, in: values, frame.context)
      return isMember.map { .boolean($0) } ?? .null
    }
  }

  /// Compiles STARTS WITH, ENDS WITH or CONTAINS. The result is null unless both operands are
  /// strings.
  private func search(
    _ operation: BinaryOperator, _ text: CompiledExpression, _ part: CompiledExpression
  ) -> CompiledExpression {
    CompiledExpression(.boolean) { (frame) throws(EngineError) in
      guard case .text(let text) = try text.evaluate(frame),
        case .text(let part) = try part.evaluate(frame)
      else { return .null }
      switch operation {
      case .startsWith: return .boolean(text.starts(with: part))
      case .endsWith:
        return .boolean(text.count >= part.count && text.suffix(part.count).elementsEqual(part))
      default: return .boolean(try Texts.find(part, in: text, frame.context) != nil)
      }
    }
  }

  private func matches(_ text: CompiledExpression, _ pattern: CompiledExpression)
    -> CompiledExpression
  {
    let cache = PatternCache()
    return CompiledExpression(.boolean) { (frame) throws(EngineError) in
      guard case .text(let text) = try text.evaluate(frame),
        case .text(let pattern) = try pattern.evaluate(frame)
      else { return .null }
      return .boolean(try cache.matches(text, pattern, frame.context))
    }
  }
}

/// Keeps the last compiled pattern of `=~`, which has Java's syntax.
final class PatternCache {
  private var source: [UInt8] = []
  private var compiled: PCREPattern?

  /// Whether the pattern matches the whole text.
  func matches(_ text: [UInt8], _ pattern: [UInt8], _ context: QueryContext?) throws(EngineError)
    -> Bool
  {
    try context?.charge(text.count)
    if compiled == nil || source != pattern {
      let written = String(decoding: pattern, as: UTF8.self)
      do throws(RegularExpressionError) {
        compiled = try PCREPattern(written, .java, matchesWhole: true)
      } catch { throw .syntax("Invalid Regex: \(written): \(error.message)") }
      source = pattern
    }
    do throws(RegularExpressionError) {
      return try compiled?.matches(in: text, limit: 1, budget: context?.budget).isEmpty == false
    } catch {
      try context?.checkInterrupt()
      throw .argument("The regular expression failed: \(error.message)")
    }
  }
}
