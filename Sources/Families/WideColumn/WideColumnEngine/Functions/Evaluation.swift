import EngineAPI

/// The target of a value, such as a column, a collection element or a function argument.
struct Receiver: Equatable, Sendable {
  /// The name in error messages: `v`, `value(l)`, `key(m)`, `[ttl]`, `[limit]`.
  var name: String
  var type: CQLType
}

/// The engine's generator of random UUIDs and timeuuids. Each engine has one.
final class ValueSources {
  var random: SeededRandom
  /// The timestamp of the last timeuuid, in 100 ns units since 1582. The next one is always
  /// greater.
  var lastTimeUUIDTicks: UInt64 = 0
  /// The lower 8 bytes of every generated timeuuid: the clock sequence and the node.
  let node: UInt64

  init(random: SeededRandom) {
    var random = random
    node = 0x8000_0100_0000_0000 | random.next() & 0x3FFF_00FF_FFFF_FFFF
    self.random = random
  }

  /// Generates a timeuuid for the given time that sorts after all earlier ones.
  func timeUUID(atMilliseconds milliseconds: Int64) -> [UInt8] {
    let ticks = UInt64(bitPattern: milliseconds &* 10_000 &+ UUIDValue.ticksTo1970)
    lastTimeUUIDTicks = max(ticks, lastTimeUUIDTicks + 1)
    return UUIDValue.timeUUID(ticks: lastTimeUUIDTicks, lower: node)
  }

  /// Generates a random (version 4) UUID.
  func uuid() -> [UInt8] {
    let high = random.next() & 0xFFFF_FFFF_FFFF_0FFF | 0x4000
    let low = random.next() & 0x3FFF_FFFF_FFFF_FFFF | 1 << 63
    return BigEndian.bytes(high) + BigEndian.bytes(low)
  }

  /// Generates the ID of a table or view: random bytes, marked as a version 1 UUID.
  func tableUUID() -> [UInt8] {
    var bytes: [UInt8] = []
    for _ in 0..<2 {
      withUnsafeBytes(of: random.next().bigEndian) { bytes.append(contentsOf: $0) }
    }
    bytes[6] = bytes[6] & 0x0F | 0x10
    bytes[8] = bytes[8] & 0x3F | 0x80
    return bytes
  }
}

/// The inputs for evaluating terms during one execution of a statement.
struct EvaluationContext {
  /// The keyspace in which unqualified function and user type names are resolved.
  var keyspace: String?
  /// The values of the bind markers.
  var markers = MarkerSource.none
  var nowMilliseconds: Int64
  var sources: ValueSources
  var userType: CQLType.UserTypeLookup
  /// The partition key columns, which determine the arguments of `token()`.
  var tokenColumns: ArraySlice<ColumnSchema> = []
  var budget: StatementBudget?

  /// Reserves the memory to convert values of this size to text, which takes several copies.
  func reserve(_ sizeBytes: Int) throws(EngineError) {
    if sizeBytes > 1 << 16 { try budget?.checkLimits(taking: 8 * sizeBytes) }
  }
}

extension StatementContext {
  /// The context of terms that are compared with, or written to, the columns of a table.
  func on(_ table: TableSchema) -> StatementContext {
    var context = self
    context.evaluation.tokenColumns = table.columns.prefix(table.partitionCount)
    return context
  }
}

extension Term {
  /// Evaluates the term for a receiver of a known type. Returns nil for null.
  ///
  /// A list, set, map or user type value is returned in serialized form, even if the column stores
  /// it as multiple cells. Sets and maps are sorted and deduplicated.
  /// - Throws: `InvalidRequestException` for a type mismatch, an unknown function or an unbound
  ///   marker; `OperationExecutionException` or `FunctionExecutionException` if evaluation fails.
  func value(
    for receiver: Receiver, in context: EvaluationContext
  ) throws(EngineError) -> [UInt8]? {
    var compiler = ExpressionCompiler(context: context, scope: nil)
    let expression = try compiler.compile(Selector(term: self), for: receiver)
    // During PREPARE the bind values are unknown, so return a sample value without calling any
    // function.
    if case .preparing = context.markers { return receiver.type.sample }
    return try expression.node.value(in: EvaluationRow(context: context))
  }

  /// The term's text for error messages.
  var text: String { Selector(term: self).text }
}
