import EngineAPI
import SQLSyntax

/// Measures the size that a nested value would have if fully expanded.
///
/// Arrays, rows and jsonb values share their parts in memory, so a few steps can build a value that
/// is too large to print or too deep to walk. Checking values where they are built protects all the
/// code that walks them later.
struct ExpandedSize {
  private static let nodeSizeBytes = 16
  private static let pollIntervalBytes = 1 << 20

  private let budget: StatementBudget
  private(set) var sizeBytes = 0
  /// The sum of the depths of all jsonb nodes, which determines the size of their indentation.
  private(set) var depthTotal = 0
  private var nextPollBytes = pollIntervalBytes

  /// - Throws: 54001 if the value is nested too deeply; see also ``LargeValues``.
  @discardableResult
  init(checking value: SQLValue, _ budget: StatementBudget) throws(EngineError) {
    self.budget = budget
    try add(value, depth: 0)
    try LargeValues.check(sizeBytes, budget)
  }

  private mutating func add(_ value: SQLValue, depth: Int) throws(EngineError) {
    switch value {
    case .text(let text): try count(text.count)
    case .bits(let bits): try count(bits.count)
    case .numeric(.big(let number)): try count(Self.sizeBytes(of: number))
    // A jsonb value has a separate depth limit.
    case .jsonb(let node): try add(node, depth: 0)
    case .array(let array):
      try enter(depth)
      for element in array.elements { try add(element, depth: depth + 1) }
    case .record(let record):
      try enter(depth)
      for field in record.values { try add(field, depth: depth + 1) }
    default: try count(0)
    }
  }

  private mutating func add(_ node: JSONNode, depth: Int) throws(EngineError) {
    depthTotal += depth
    switch node {
    case .string(let text): try count(text.count)
    case .number(.big(let number)): try count(Self.sizeBytes(of: number))
    case .array(let elements):
      try enter(depth)
      for element in elements { try add(element, depth: depth + 1) }
    case .object(let members):
      try enter(depth)
      for member in members {
        try count(member.key.count)
        try add(member.value, depth: depth + 1)
      }
    default: try count(0)
    }
  }

  private static func sizeBytes(of number: BigDecimal) -> Int {
    4 * max(0, number.weight) + number.displayScale
  }

  private mutating func enter(_ depth: Int) throws(EngineError) {
    guard depth < JSONText.depthMax else {
      throw .sql(.statementTooComplex, "stack depth limit exceeded")
    }
    try count(0)
  }

  private mutating func count(_ bytes: Int) throws(EngineError) {
    sizeBytes += Self.nodeSizeBytes + bytes
    guard sizeBytes >= nextPollBytes else { return }
    nextPollBytes = sizeBytes + Self.pollIntervalBytes
    try LargeValues.check(sizeBytes, budget)
  }
}
