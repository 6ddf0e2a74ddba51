import EngineAPI
import SQLSyntax

/// Caches statements that differ only in their literals.
///
///     INSERT INTO t VALUES (1, 'a')   seen
///     INSERT INTO t VALUES (2, 'b')   parsed, bound with $1 and $2 for its literals, cached
///     INSERT INTO t VALUES (3, 'c')   cache hit: skips the parser and the binder
///
/// ``CachedStatement`` decides whether they also share a plan.
final class PlanCache {
  /// The cache is cleared when it reaches this many shapes, since a session repeats few statements.
  static let shapeCountMax = 1024

  /// The cache state of a statement shape.
  private enum ShapeState {
    /// The shape has occurred once and has no plan yet.
    case seen
    /// Statements of this shape cannot be bound with parameters.
    case unsuitable
    case planned(Entry)
  }

  private final class Entry {
    let key: [UInt8]
    let cached: CachedStatement<StatementPlan>
    let slots: [LiteralSlots.Slot]
    /// The literals that are built into the plan, with their positions in the statement.
    let fixed: [(number: Int, text: [UInt8])]

    init(
      _ key: [UInt8], _ bound: BoundStatement, _ slots: [LiteralSlots.Slot],
      fixed: [(number: Int, text: [UInt8])]
    ) {
      self.key = key
      cached = CachedStatement(bound)
      self.slots = slots
      self.fixed = fixed
    }
  }

  /// Shapes by a hash of their key that is cheaper than Swift's. Entries also store the full key.
  private var shapes: [Int: ShapeState] = [:]
  /// Recently parsed transaction control statements, which can be as frequent as all others
  /// combined.
  private var controls: [(text: [UInt8], statement: Statement)] = []
  private var shape = StatementShape()
  /// The number of cache hits, for tests.
  private(set) var hitCount = 0
  /// Whether ``find(_:_:)`` is binding a statement, or its literals, before the statement runs.
  private(set) var isBinding = false

  /// Returns a cached plan for a statement, along with the values of its literals.
  func find(_ text: UnsafeBufferPointer<UInt8>, _ session: SQLSession)
    -> (cached: CachedStatement<StatementPlan>, values: [SQLValue])?
  {
    guard !session.engine.environment.budget.forces(.general), shape.read(text) else { return nil }
    let key = shape.key.withUnsafeBytes { Int(truncatingIfNeeded: StableHash.hash($0, seed: 0)) }
    isBinding = true
    defer { isBinding = false }
    switch shapes[key] {
    case .planned(let entry)?:
      guard TextBytes.areEqual(entry.key, shape.key), entry.cached.isCurrent(for: session),
        entry.cached.bound.hasCurrentTime(in: session)
      else {
        return make(text, key, session)
      }
      guard entry.fixed.allSatisfy({ self.text(of: $0.number, text).elementsEqual($0.text) }),
        let values = values(entry, text, session)
      else { return nil }
      hitCount += 1
      return (entry.cached, values)
    case .seen?: return make(text, key, session)
    case .unsuitable?: return nil
    case nil:
      if shapes.count >= Self.shapeCountMax { shapes.removeAll() }
      if session.engine.environment.budget.forces(.cachedPlans) { return make(text, key, session) }
      shapes[key] = .seen
      return nil
    }
  }

  /// The transaction control statement that ``store(control:_:)`` cached for this text.
  func control(_ text: UnsafeBufferPointer<UInt8>) -> Statement? {
    for index in controls.indices
    where controls[index].text.count == text.count && controls[index].text.elementsEqual(text) {
      return controls[index].statement
    }
    return nil
  }

  func store(control statement: Statement, _ text: UnsafeBufferPointer<UInt8>) {
    guard statement.isPlainControl, text.count < 100 else { return }
    controls = controls.suffix(3) + [(Array(text), statement)]
  }

  /// Binds the statement with its literals as parameters. Errors are ignored here; the uncached
  /// path raises them again.
  /// - Parameter kept: the literals that stay in the plan, because an index definition has them.
  private func make(
    _ text: UnsafeBufferPointer<UInt8>, _ key: Int, _ session: SQLSession,
    keeping kept: Set<Int> = []
  ) -> (cached: CachedStatement<StatementPlan>, values: [SQLValue])? {
    shapes[key] = .unsuitable
    let slots = LiteralSlots(shape.literals, keeping: kept)
    let binder = Binder(session: session, parameterTypes: slots.parameterTypes)
    binder.inputs.literals = slots
    guard let parsed = try? SQLText.parse(Span(_unsafeElements: text), for: session),
      let bound = try? BoundStatement(parsed.statement, binder),
      !slots.isContradictory
    else { return nil }
    var fixed: [(number: Int, text: [UInt8])] = []
    for (number, slot) in slots.slots.enumerated() where !slot.isParameter {
      fixed.append((number, Array(self.text(of: number, text))))
    }
    let entry = Entry(shape.key, bound, slots.slots, fixed: fixed)
    guard let values = values(entry, text, session) else { return nil }
    if kept.isEmpty {
      let needed = bound.parameters(completingIndexesWith: values, session)
      if !needed.isEmpty { return make(text, key, session, keeping: needed) }
    }
    shapes[key] = .planned(entry)
    return (entry.cached, values)
  }

  private func text(of number: Int, _ text: UnsafeBufferPointer<UInt8>)
    -> Slice<UnsafeBufferPointer<UInt8>>
  {
    text[shape.literals[number].start..<shape.literals[number].end]
  }

  /// Parses the literals into values; nil if one is invalid for its parameter's type.
  private func values(
    _ entry: Entry, _ text: UnsafeBufferPointer<UInt8>, _ session: SQLSession
  ) -> [SQLValue]? {
    var values: [SQLValue] = []
    values.reserveCapacity(shape.literals.count)
    for (number, literal) in shape.literals.enumerated() {
      let slot = entry.slots[number]
      guard slot.isParameter else {
        values.append(.null)
        continue
      }
      switch literal.kind {
      case .integer, .bigInteger:
        values.append(.int(slot.isNegated ? -literal.integer : literal.integer))
      case .numeric:
        guard let value = Self.numeric(self.text(of: number, text), slot.isNegated, session) else {
          return nil
        }
        values.append(value)
      case .string:
        let inner = text[(literal.start + 1)..<(literal.end - 1)]
        let bytes = literal.hasQuotes ? Self.unquoted(inner) : Array(inner)
        guard let type = entry.cached.bound.parameterTypes[number] else {
          values.append(.text(bytes))
          continue
        }
        guard let value = Self.read(bytes, type, session) else { return nil }
        values.append(value)
      }
    }
    return values
  }

  private static func read(_ bytes: [UInt8], _ type: SQLType, _ session: SQLSession)
    -> SQLValue?
  {
    switch type.id {
    case .text, .varchar: return .text(bytes)
    case .firstUserDefined...:
      // A domain check nested in the type uses the session's own context, so work on a copy.
      var copy = session.evaluation
      return try? TextForm.parse(bytes, as: type, &copy)
    default: break
    }
    return try? TextForm.parse(bytes, as: type, &session.evaluation)
  }

  private static func unquoted(_ text: Slice<UnsafeBufferPointer<UInt8>>) -> [UInt8] {
    var bytes: [UInt8] = []
    var isSecond = false
    for byte in text {
      isSecond = byte == UInt8(ascii: "'") && !isSecond
      if !isSecond || byte != UInt8(ascii: "'") { bytes.append(byte) }
    }
    return bytes
  }

  /// Parses a literal with a decimal point.
  private static func numeric(
    _ text: Slice<UnsafeBufferPointer<UInt8>>, _ isNegated: Bool, _ session: SQLSession
  ) -> SQLValue? {
    if text.count <= Numeric.smallScaleMax {
      var coefficient: Int64 = 0
      var scale: Int16 = 0
      var isAfterPoint = false
      for byte in text {
        if byte == UInt8(ascii: ".") {
          isAfterPoint = true
        } else {
          coefficient = coefficient * 10 + Int64(byte & 15)
          if isAfterPoint { scale += 1 }
        }
      }
      return .numeric(.small(isNegated ? -coefficient : coefficient, scale: scale))
    }
    let digits = (isNegated ? [UInt8(ascii: "-")] : []) + Array(text)
    return try? TextForm.parse(digits, as: .numeric, &session.evaluation)
  }
}
