import EngineAPI
import SQLSyntax

/// Finds the partition of a row, and says whether a row may lie where it is.
final class PartitionRouter {
  let relation: Relation
  let partitioning: Partitioning
  private let keys: [any Evaluator]
  /// Where the key's parts are in a row, if all are columns.
  private let places: [Int]?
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
    places = attributes.count == partitioning.keys.count ? attributes : nil
    partitions = session.writePlans.partitionIndex(of: relation, partitioning, session)
  }

  func key(of row: [SQLValue]) throws(EngineError) -> [SQLValue] {
    if let places { return places.map { $0 < row.count ? row[$0] : .null } }
    let batch = Batch(columns: row.map { ColumnVector(.values([$0])) }, count: 1)
    var key: [SQLValue] = []
    for evaluator in keys { key.append(try evaluator.evaluate(batch, context)[0]) }
    return key
  }

  /// The partition of a row.
  func partition(of row: [SQLValue]) throws(EngineError) -> ObjectID {
    let key = try key(of: row)
    if let found = partitions.partition(of: key) ?? partitions.defaultID { return found }
    throw EngineError.sql(
      "23514", "no partition of relation \"\(relation.name)\" found for row",
      detail: "Partition key of the failing row contains "
        + "(\(names)) = (\(try shown(key)))."
    ).about(relation, in: context.session)
  }

  /// Whether a row belongs to one partition.
  func accepts(_ row: [SQLValue], in bound: Partitioning.Bound) throws(EngineError) -> Bool {
    let key = try key(of: row)
    guard bound.isDefault else { return partitioning.holds(key, bound) }
    return partitions.partition(of: key) == nil
  }

  private var names: String {
    partitioning.keys.map { key in
      key.attribute.map { relation.columns[$0].name } ?? Deparser.text(key.syntax)
    }.joined(separator: ", ")
  }

  private func shown(_ key: [SQLValue]) throws(EngineError) -> String {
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

/// Whether rows may lie in a partition, as it and the partitioned tables above it say.
final class PartitionGuard {
  private typealias Step = (
    router: PartitionRouter, bound: Partitioning.Bound, attributes: [Int?]
  )

  private let relation: Relation
  private let context: ExecutionContext
  /// Made for the first row: most rows have come by way of the table above.
  private var steps: [Step]?

  /// - Returns: nil for what is no partition.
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
