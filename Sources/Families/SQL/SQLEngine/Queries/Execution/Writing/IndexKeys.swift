import EngineAPI
import SQLSyntax

/// Computes an index's keys for table rows and applies its partial-index predicate.
struct IndexKeys {
  let definition: IndexDefinition
  private let columnCount: Int
  /// The columns that the keys and the predicate read.
  private let attributes: [Int]
  private let evaluators: [any Evaluator]
  private let predicate: (any Evaluator)?
  private let order: KeyOrder

  init(_ definition: IndexDefinition, _ relation: Relation, _ session: any RunContext)
    throws(EngineError)
  {
    self.definition = definition
    columnCount = relation.columns.count
    let compiler = ExpressionCompiler(Array(relation.columns.indices), session.plainPlanner())
    evaluators = try compiler.compile(definition.keys.map(\.bound))
    predicate = try compiler.compile(ifAny: definition.predicate?.bound)
    order = definition.order
    var named: Set<ColumnID> = []
    for key in definition.keys { key.bound.collectDeep(into: &named) }
    definition.predicate?.bound.collectDeep(into: &named)
    attributes = relation.columns.indices.filter(named.contains)
  }

  /// Returns the index key of `row`, or nil if the index predicate excludes the row.
  func key(of row: [SQLValue], _ context: ExecutionContext) throws(EngineError) -> [SQLValue]? {
    let missing = max(0, columnCount - row.count)
    let batch = Batch(row: row + [SQLValue](repeating: .null, count: missing))
    if let predicate, try !predicate.evaluate(batch, context).isTrue(at: 0) { return nil }
    return try evaluators.evaluate(batch, context).map { $0[0] }
  }

  /// Appends the index entries for the row versions in the given slots of a page.
  /// - Parameter slots: slot numbers within the page, in ascending order.
  func append(
    _ slots: [Int], ofPage number: Int, of heap: Heap, _ context: ExecutionContext,
    to entries: inout [TreeKey]
  ) throws(EngineError) {
    let (columns, slots) = try keys(slots, ofPage: number, of: heap, context)
    let first = number * HeapPage.rowCountMax
    var bytes: [UInt8] = []
    for (row, slot) in slots.enumerated() {
      bytes.removeAll(keepingCapacity: true)
      for index in columns.indices {
        columns[index].appendOrdered(row, order.terms[index], to: &bytes)
      }
      entries.append(TreeKey(bytes, version: first + slot))
    }
  }

  /// Computes the keys of the row versions in the given slots of a page.
  /// - Returns: one column for each key, and the slots that satisfy the index predicate.
  func keys(_ slots: [Int], ofPage number: Int, of heap: Heap, _ context: ExecutionContext)
    throws(EngineError) -> (columns: [ColumnVector], slots: [Int])
  {
    let page = heap.pages[number]
    var slots = slots
    let isWhole = slots.count == page.count
    var batch = Batch.empty(columnCount: columnCount)
    batch.count = slots.count
    for attribute in attributes {
      batch.columns[attribute] =
        isWhole ? page.column(attribute) : page.column(attribute, at: slots)
    }
    if let predicate {
      let isIn = try predicate.evaluate(batch, context)
      let kept = slots.indices.filter { isIn.isTrue(at: $0) }
      batch = batch.gathering(kept, only: attributes)
      slots = kept.map { slots[$0] }
    }
    guard !slots.isEmpty else { return ([], []) }
    let columns = try evaluators.evaluate(batch, context)
    return (columns, slots)
  }
}

extension IndexDefinition {
  /// The key names as they appear in error messages.
  func columnNames(of relation: Relation, _ session: any RunContext) -> String {
    keys.map { key in
      key.attribute.map { relation.columns[$0].name }
        ?? key.syntax.map { session.keyText($0, key.bound, in: relation) }
        ?? "expr"
    }.joined(separator: ", ")
  }
}
