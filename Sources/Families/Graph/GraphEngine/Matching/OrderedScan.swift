import EngineAPI

/// A top-N requirement of the clause after a MATCH: `ORDER BY n.key LIMIT 5`, `min(n.key)` or
/// `max(n.key)`.
struct WantedOrder {
  var variable: String
  var key: String
  /// Whether each pass is descending. `min` and `max` together need two.
  var passes: [Bool]
  /// SKIP and LIMIT; empty for `min` and `max`, which need one row and ignore nulls.
  var rowCounts: [Expression] = []
  /// Whether all rows that tie with the last value are needed, because further sort keys decide
  /// among them.
  var needsTies = false

  init?(of clause: Clause?) {
    guard case .project(let projection)? = clause else { return nil }
    if let first = projection.order.first {
      guard let limit = projection.limit, !projection.isDistinct,
        !(projection.items.map(\.expression) + projection.order.map(\.expression))
          .contains(where: \.hasAggregate),
        let property = Self.source(of: first.expression, projection).variableProperty
      else { return nil }
      (variable, key, passes) = (property.variable, property.key, [first.isDescending])
      rowCounts = [projection.skip, limit].compactMap { $0 }
      needsTies = projection.order.count > 1
      guard rowCounts.allSatisfy(\.isRepeatable) else { return nil }
      return
    }
    var extremes: [(variable: String, key: String, isMax: Bool)] = []
    for item in projection.items {
      guard case .function(let name, let arguments, _) = item.expression.kind,
        ["min", "max"].contains(name.lowercased()), let property = arguments.first?.variableProperty
      else { return nil }
      extremes.append((property.variable, property.key, name.lowercased() == "max"))
    }
    guard !projection.includesStar, let first = extremes.first,
      extremes.allSatisfy({ $0.variable == first.variable && $0.key.isSameName(as: first.key) })
    else { return nil }
    (variable, key) = (first.variable, first.key)
    passes = [false, true].filter { isMax in extremes.contains { $0.isMax == isMax } }
  }

  /// A sort key in terms of the variables before the projection.
  private static func source(of key: Expression, _ projection: Projection) -> Expression {
    key.replacing { part in
      guard case .variable(let name) = part.kind else { return nil }
      return projection.items.first { $0.name == name }?.expression
    }
  }
}

/// Reads the first node of a MATCH in index order, and stops when the MATCH has produced enough
/// rows for a ``WantedOrder``. The next clause still sorts or aggregates these rows. Nodes with
/// equal values come in the order of their IDs, as in a scan, so the result is the same.
struct OrderedScan {
  /// For a label with more nodes, the first queries scan, because sorting the index costs more.
  private static let nodeCountMax = 10_000
  private static let scanCountMax = 4

  let order: WantedOrder
  let index: Int
  /// The seek that bounds the values; nil for all nodes of the label.
  let seek: IndexSeek?
  /// Whether nodes without the property, which the index lacks, can be in the result.
  let includesNulls: Bool
  let rowCounts: [QueryCompiler.RowNumber]
  /// The slot that counts the rows of the MATCH.
  let counter: Int
  /// The fallback finder, for when the index order cannot be used.
  let unordered: NodeFinder

  /// The last stage of the MATCH, which counts its rows.
  var counting: Stage {
    rowStage { (frame, next) throws(EngineError) in
      if case .integer(let count) = frame.slots[counter] {
        frame.slots[counter] = .integer(count + 1)
      }
      return try next(frame)
    }
  }

  /// A ``NodeFinder``.
  func run(_ frame: Frame, _ take: (UInt32) throws(EngineError) -> Bool) throws(EngineError) -> Bool
  {
    let store = frame.store
    if seek == nil, store.indexes[index].ordered == nil,
      store.indexes[index].entries.count > Self.nodeCountMax,
      store.indexes[index].unorderedScanCount < Self.scanCountMax
    {
      store.indexes[index].unorderedScanCount += 1
      return try unordered(frame, take)
    }
    guard let keys = seek == nil ? ([], [0xFF]) : try seek?.keyRange(frame) else { return true }
    let entries = store.orderedEntries(of: index)
    var isOrdered = true
    entries.forEach(in: keys) { first in
      isOrdered = GraphValue.isOrdered(key: first.key)
      return false
    }
    guard isOrdered else { return try unordered(frame, take) }
    var wanted = rowCounts.isEmpty ? 1 : 0
    for count in rowCounts { wanted += min(try count(frame), .max / 2) }
    var wantsMore = true
    for isDescending in order.passes where wantsMore {
      frame.slots[counter] = .integer(0)
      var lastKey: [UInt8]?
      var lastNode: UInt32?
      try forEach(in: keys, of: entries, isDescending: isDescending, frame) {
        (entry) throws(EngineError) in
        if case .integer(let count) = frame.slots[counter], count >= wanted,
          !order.needsTies || entry.key != lastKey
        {
          return false
        }
        assert(
          lastNode.map { isInOrder($0, entry.number, isDescending: isDescending, store) } ?? true,
          "an index scan is out of order")
        (lastKey, lastNode) = (entry.key, entry.number)
        wantsMore = try take(entry.number)
        return wantsMore
      }
    }
    return wantsMore
  }

  /// Whether ORDER BY can put the first node before the second.
  private func isInOrder(_ first: UInt32, _ second: UInt32, isDescending: Bool, _ store: GraphStore)
    -> Bool
  {
    let values = [first, second].map {
      store.nodeProperties[Int($0)].find(store.indexes[index].keys[0])?.pointee.value ?? .null
    }
    let order = GraphValue.compare(values[0], values[1])
    return order == 0 || (order > 0) == isDescending
  }

  /// Visits the nodes in the order of ORDER BY, where null is the greatest value. Nodes without the
  /// property get an empty key.
  private func forEach(
    in keys: OrderedEntries.KeyRange, of entries: OrderedEntries, isDescending: Bool,
    _ frame: Frame, _ body: (OrderedEntries.Entry) throws(EngineError) -> Bool
  ) throws(EngineError) {
    if !isDescending, !(try entries.forEach(in: keys, body)) { return }
    if includesNulls {
      let store = frame.store
      let (nodes, key) = (
        store.scans[Int(store.indexes[index].label)], store.indexes[index].keys[0]
      )
      var missingCount = nodes.count - entries.count
      for node in nodes {
        if missingCount == 0 { break }
        guard store.nodeProperties[Int(node)].find(key) == nil else { continue }
        missingCount -= 1
        guard try body(.init(key: [], number: node)) else { return }
      }
    }
    if isDescending { try entries.forEachDescending(in: keys, body) }
  }
}

extension QueryCompiler {
  /// - Returns: nil unless the plan starts at the ordered variable, and an index has its property.
  func orderedScan(for order: WantedOrder, _ steps: [MatchStep], of graph: PatternGraph)
    throws(EngineError) -> OrderedScan?
  {
    guard choices.usesIndexes, case .start(let node, let access)? = steps.first,
      graph.nodes[node].name == order.variable
    else { return nil }
    let (index, seek): (Int?, IndexSeek?) =
      switch access {
      case .scan(let label?, let join) where join?.isCorrelated != true:
        (store.index(onLabel: label, key: order.key), nil)
      case .seek(let seek) where seek.isOrdered: (seek.index, seek)
      default: (nil, nil)
      }
    guard let index, store.indexes[index].definition.keys.areSameNames(as: [order.key]) else {
      return nil
    }
    let rejectsNulls = graph.conditions.contains { condition in
      switch condition.expression.kind {
      case .isNull(_, isNegated: true), .comparison:
        condition.expression.parts.contains {
          $0.variableProperty.map {
            $0.variable == order.variable && $0.key.isSameName(as: order.key)
          } == true
        }
      default: false
      }
    }
    var rowCounts: [RowNumber] = []
    for (count, word) in zip(order.rowCounts, ["SKIP", "LIMIT"].suffix(order.rowCounts.count)) {
      if let number = try rowNumber(count, word) { rowCounts.append(number) }
    }
    return OrderedScan(
      order: order, index: index, seek: seek,
      includesNulls: seek == nil && !rejectsNulls && !rowCounts.isEmpty, rowCounts: rowCounts,
      counter: makeSlot(), unordered: finder(for: access, into: graph.nodes[node].slot))
  }
}
