import EngineAPI

/// A cache of plans, keyed by statement shape: the tokens without their constant values.
///
///     INSERT INTO t (k, v) VALUES (1, 'a')    miss: parsed, validated and cached
///     INSERT INTO t (k, v) VALUES (2, 'b')    hit: only 2 and 'b' are parsed
///
/// A plan is valid until the schema changes. Caching never affects a result.
struct PlanCache {
  /// The cache is cleared when it holds this many shapes. Clients usually repeat only a few.
  private static let shapeCountMax = 256
  /// Longer statements are not cached, since evaluating their values dominates the cost.
  private static let tokenCountMax = 400

  private struct Entry {
    let shape: [UInt8]
    /// Nil if statements of this shape cannot share a plan.
    let plan: CachedPlan?
  }

  /// Entries keyed by a hash of the shape that is cheaper to compute than Swift's `Hasher`.
  private var entries: [UInt64: Entry] = [:]
  /// The most recently computed shape.
  private var shape: [UInt8] = []
  /// The number of cache hits, for tests.
  private(set) var hitCount = 0

  mutating func find(_ parser: CQLParser, _ context: StatementContext) -> CachedPlan? {
    guard let hash = computeShape(parser, context), let entry = entries[hash], entry.shape == shape,
      let plan = entry.plan
    else { return nil }
    hitCount += 1
    return plan
  }

  mutating func insert(_ parser: CQLParser, _ context: StatementContext, _ make: () -> CachedPlan?)
  {
    guard context.isPlanCacheable, let hash = computeShape(parser, context), entries[hash] == nil
    else { return }
    if entries.count >= Self.shapeCountMax { removeAll() }
    entries[hash] = Entry(shape: shape, plan: make())
  }

  mutating func removeAll() { entries.removeAll() }

  /// Computes a statement's shape, which includes the current keyspace.
  /// - Returns: the shape's hash; nil if the statement cannot be cached.
  private mutating func computeShape(_ parser: CQLParser, _ context: StatementContext) -> UInt64? {
    guard parser.tokens.count <= Self.tokenCountMax else { return nil }
    shape.removeAll(keepingCapacity: true)
    shape += (context.evaluation.keyspace ?? "").utf8
    let room = parser.tokens.reduce(1) {
      $0 + 1 + ($1.isValue ? 0 : Varint.sizeBytesMax + $1.range.count)
    }
    parser.text.withUnsafeBytes { text in
      shape.append(atMost: room) { shape in
        shape.put(0)
        for token in parser.tokens {
          shape.put(token.kind.rawValue)
          if !token.isValue {
            shape.put(sized: UnsafeRawBufferPointer(rebasing: text[token.range]))
          }
        }
      }
    }
    return shape.withUnsafeBytes { StableHash.hash($0, seed: 0) }
  }
}

extension CQLToken {
  /// Whether the token is `?` or a constant that is not a keyword.
  var isValue: Bool {
    switch kind {
    case .string, .integer, .float, .uuid, .hexadecimal, .duration, .marker: true
    case .word, .quotedName, .symbol, .end, .unclosed, .unknown: false
    }
  }
}
