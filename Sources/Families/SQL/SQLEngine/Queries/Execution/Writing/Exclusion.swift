import EngineAPI
import SQLSyntax

/// A compiled EXCLUDE constraint: no two rows may satisfy all of its operators.
///
/// Keys compared with `=` come first in the index, so only rows with equal values in them are
/// examined. If the only other key is a range that must not overlap, the search stops early,
/// because stored ranges are disjoint and sorted by lower bound.
///
///     [1,3) [3,5) [7,9) [9,12)      does [4,8) conflict?
///               ◄─── ▲ ───►         scan both ways until a range does not overlap
///
/// **Source:** PostgreSQL 15, execIndexing.c (check_exclusion_or_unique_constraint). Differs:
/// PostgreSQL searches a GiST index. Here, other operators scan all rows with the same `=` keys.
struct Exclusion {
  /// Callbacks that read the candidate row versions and test whether they are live.
  struct Rows {
    var values: (_ version: Int) -> [SQLValue]
    var mayBeLive: (_ version: Int) -> Bool
    var isCertainlyLive: (_ version: Int) -> Bool
  }

  /// The constraint's operators, applied to an existing key and the new key.
  private let condition: any Evaluator
  private let equalCount: Int
  private let hasDisjointRanges: Bool

  /// - Parameter isImmediate: whether every row is checked as it is written.
  /// - Returns: nil if the index does not back an exclusion constraint.
  init?(_ index: IndexDefinition, isImmediate: Bool, _ session: any RunContext) throws(EngineError)
  {
    guard !index.exclusion.isEmpty else { return nil }
    let binder = Binder(session: session)
    let count = index.keys.count
    var parts: [BoundExpression] = []
    for (keyPosition, part) in index.exclusion.enumerated() where keyPosition < count {
      let type = index.keys[keyPosition].bound.type
      parts.append(
        try binder.calls.resolveOperator(
          part.symbol, .column(keyPosition, type), .column(count + keyPosition, type), at: .none))
    }
    condition = try ExpressionCompiler(Array(0..<(2 * count)), session.plainPlanner())
      .compile(parts.count == 1 ? parts[0] : .and(parts))
    equalCount = index.exclusion.prefix { $0.symbol == "=" }.count
    let last = index.keys.last.map { session.typeCatalog.baseType(of: $0.bound.type) }
    var isRange = false
    if let last, case .range? = session.typeCatalog.typeInfo(last.id)?.kind { isRange = true }
    hasDisjointRanges =
      isImmediate && isRange && equalCount == count - 1 && index.exclusion.last?.symbol == "&&"
  }

  /// Finds a row version that conflicts with `key`.
  /// - Parameters:
  ///   - key: the new key. A key that contains NULL never conflicts.
  ///   - old: the row version being replaced, which is ignored.
  func findConflict(
    of key: [SQLValue], _ index: WritePlan.Index, except old: Int?, _ rows: Rows,
    _ context: ExecutionContext
  ) throws(EngineError) -> Int? {
    guard !key.contains(where: \.isNull) else { return nil }
    let tree = index.tree
    func conflicts(_ version: Int) throws(EngineError) -> Bool {
      guard let other = try index.key(rows.values(version), context) else { return false }
      if case .bool(true) = try condition.value(other + key, context) { return true }
      return false
    }
    let prefix = KeyEncoding.encode(key.prefix(equalCount), tree.order)
    let own = tree.key(key, version: -1)
    var found: [Int] = []
    var next: TreeKey? = hasDisjointRanges ? own : .below(prefix)
    up: while let from = next {
      try context.checkInterrupt()
      found.removeAll(keepingCapacity: true)
      next = tree.collect(from: from, to: .above(prefix), limit: Int.max, into: &found)
      for version in found where version != old {
        if try conflicts(version) {
          if rows.mayBeLive(version) { return version }
        } else if hasDisjointRanges {
          break up
        }
      }
    }
    next = hasDisjointRanges ? own : nil
    while let from = next {
      found.removeAll(keepingCapacity: true)
      next = tree.collectDescending(
        below: from, downTo: .below(prefix), limit: Int.max, into: &found)
      for version in found {
        if try conflicts(version) {
          if version != old, rows.mayBeLive(version) { return version }
        } else if version == old || rows.isCertainlyLive(version) {
          return nil
        }
      }
    }
    return nil
  }
}

extension RowWriter {
  private var currentRows: Exclusion.Rows {
    Exclusion.Rows(
      values: { self.stored($0) },
      mayBeLive: mayBeLive,
      isCertainlyLive: { version in
        let found = self.heap.version(version)
        return self.effectiveStatus(of: found.xmin) == .committed
          && (found.xmax == TransactionManager.none
            || self.effectiveStatus(of: found.xmax) == .aborted)
      })
  }

  /// Finds a row version that conflicts with `row` under the index's exclusion constraint.
  func findConflict(of row: [SQLValue], _ index: WritePlan.Index, except old: Int?)
    throws(EngineError) -> Int?
  {
    guard let exclusion = index.exclusion, let key = try index.key(row, context) else { return nil }
    try database.remote?.fetchAll(heap.id)
    return try exclusion.findConflict(of: key, index, except: old, currentRows, context)
  }

  /// The error for a row that conflicts with an existing row version.
  func exclusionViolation(_ row: [SQLValue], _ rival: Int, _ index: WritePlan.Index)
    throws(EngineError) -> EngineError
  {
    let names = index.definition.declaredKeyNames(of: relation)
    return EngineError.sql(
      .exclusionViolation,
      "conflicting key value violates exclusion constraint \"\(index.definition.name)\"",
      detail: "Key (\(names))=(\(try keyDescription(row, index))) conflicts with existing key "
        + "(\(names))=(\(try keyDescription(stored(rival), index)))."
    ).about(relation, in: context.session, constraint: index.definition.name)
  }

  private func keyDescription(_ row: [SQLValue], _ index: WritePlan.Index) throws(EngineError)
    -> String
  {
    try index.definition.declaredKeyTexts(try index.key(row, context) ?? [], context)
  }
}

extension IndexDefinition {
  /// The key positions in declaration order. An exclusion index stores its `=` keys first.
  var declaredKeyOrder: [Int] {
    exclusion.isEmpty
      ? Array(keys.indices)
      : keys.indices.sorted { exclusion[$0].declaredPosition < exclusion[$1].declaredPosition }
  }

  /// The key names in declaration order, such as `room, int4range(a, b)`.
  func declaredKeyNames(of relation: Relation) -> String {
    declaredKeyOrder.map { keyPosition in
      keys[keyPosition].attribute.map { relation.columns[$0].name }
        ?? keys[keyPosition].syntax.map { Deparser.text($0) } ?? "expr"
    }.joined(separator: ", ")
  }

  func declaredKeyTexts(_ key: [SQLValue], _ context: ExecutionContext)
    throws(EngineError) -> String
  {
    var texts: [String] = []
    for keyPosition in declaredKeyOrder where keyPosition < key.count {
      texts.append(
        try RowWriter.displayText(key[keyPosition], keys[keyPosition].bound.type, context))
    }
    return texts.joined(separator: ", ")
  }
}
