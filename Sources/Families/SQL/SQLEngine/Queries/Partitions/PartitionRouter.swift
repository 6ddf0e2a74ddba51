import EngineAPI
import SQLSyntax

/// Routes a row to its partition, and checks rows against partition bounds.
final class PartitionRouter {
  let relation: Relation
  let partitioning: Partitioning
  private let keys: [any Evaluator]
  /// The attribute indices of the partition key; nil if the key includes an expression.
  private let keyAttributes: [Int]?
  private let partitions: PartitionIndex
  private let context: ExecutionContext

  init(_ relation: Relation, _ partitioning: Partitioning, _ context: ExecutionContext)
    throws(EngineError)
  {
    self.relation = relation
    self.partitioning = partitioning
    self.context = context
    let session = context.session
    keys = try ExpressionCompiler(Array(relation.columns.indices), session.plainPlanner())
      .compile(partitioning.keys.map(\.bound))
    let attributes = partitioning.keys.compactMap(\.attribute)
    keyAttributes = attributes.count == partitioning.keys.count ? attributes : nil
    partitions = session.writePlans.partitionIndex(of: relation, partitioning, session)
  }

  func key(of row: [SQLValue]) throws(EngineError) -> [SQLValue] {
    if let keyAttributes { return keyAttributes.map { $0 < row.count ? row[$0] : .null } }
    let batch = Batch(columns: row.map { ColumnVector(.values([$0])) }, count: 1)
    return try keys.evaluate(batch, context).map { $0[0] }
  }

  /// The partition for a row. Throws 23514 if there is none.
  func partition(of row: [SQLValue]) throws(EngineError) -> ObjectID {
    let key = try key(of: row)
    if let found = partitions.partition(of: key) ?? partitions.defaultID { return found }
    throw EngineError.sql(
      .checkViolation, "no partition of relation \"\(relation.name)\" found for row",
      detail: "Partition key of the failing row contains "
        + "(\(names)) = (\(try formatted(key)))."
    ).about(relation, in: context.session)
  }

  /// Whether a row belongs in the partition with the given bound.
  func accepts(_ row: [SQLValue], in bound: Partitioning.Bound) throws(EngineError) -> Bool {
    let key = try key(of: row)
    guard bound.isDefault else { return partitioning.isWithin(key, bound) }
    return partitions.partition(of: key) == nil
  }

  private var names: String {
    partitioning.keys.map { key in
      key.attribute.map { relation.columns[$0].name } ?? Deparser.text(key.syntax)
    }.joined(separator: ", ")
  }

  private func formatted(_ key: [SQLValue]) throws(EngineError) -> String {
    var parts: [String] = []
    for (value, part) in zip(key, partitioning.keys) {
      parts.append(
        value.isNull
          ? "null"
          : String(
            decoding: try TextForm.printed(
              value, as: part.bound.type, &context.session.evaluation), as: UTF8.self))
    }
    return parts.joined(separator: ", ")
  }
}

/// Checks rows against a partition's constraint, including the bounds of its ancestors.
final class PartitionGuard {
  private typealias Step = (
    router: PartitionRouter, bound: Partitioning.Bound, attributes: [Int?]
  )

  private let relation: Relation
  private let context: ExecutionContext
  /// The bound checks, built lazily: most rows are routed through the parent and need no check.
  private var steps: [Step]?

  /// - Returns: nil if the relation is not a partition.
  init?(_ relation: Relation, _ context: ExecutionContext) {
    guard relation.isPartition else { return nil }
    self.relation = relation
    self.context = context
  }

  private func makeSteps() throws(EngineError) -> [Step] {
    var steps: [Step] = []
    var current = relation
    for ancestor in context.session.catalog.ancestors(of: relation) {
      guard let bound = current.partitionBound, let partitioning = ancestor.partitioning else {
        break
      }
      let router = try PartitionRouter(ancestor, partitioning, context)
      steps.append((router, bound, relation.attributes(matching: ancestor)))
      current = ancestor
    }
    return steps
  }

  func accepts(_ row: [SQLValue]) throws(EngineError) -> Bool {
    let steps = if let known = self.steps { known } else { try makeSteps() }
    self.steps = steps
    for step in steps {
      let mapped = step.attributes.map { $0.map { row[$0] } ?? .null }
      guard try step.router.accepts(mapped, in: step.bound) else { return false }
    }
    return true
  }
}
