import EngineAPI
import SQLSyntax

/// Explains, from the table's data, why a statement found no rows.
///
/// It runs only for `\why`. It reads the heap directly with the statement's own snapshot, so it
/// takes no locks and changes no counters. It evaluates only conditions that have no side effects,
/// on tables of at most ``versionCountMax`` row versions.
struct EmptyResult {
  struct Finding: Equatable, Sendable {
    var cause: String
    /// Supporting facts, such as the number of rows that each condition leaves.
    var evidence: [String] = []
  }

  static let versionCountMax = 20_000
  private static let scanCountMax = 8
  private static let valueLengthMax = 60

  /// Nodes that return no rows if their input has none.
  private static let transparent: Set<String> = [
    "Project", "Filter", "Sort", "Incremental Sort", "Limit", "Unique", "HashAggregate",
    "GroupAggregate", "WindowAgg", "LockRows", "Materialize", "Result", "Update", "Delete",
  ]

  private let last: LastPlan
  private let session: SQLSession
  private let context: ExecutionContext

  /// Nil if the statement found rows, or if the data may have changed since it ran.
  init?(_ last: LastPlan, _ session: SQLSession) {
    guard let visibility = last.visibility, last.work.written == 0,
      last.step == session.engine.stepCount, !session.recorder.last.hasWaited,
      last.plan.planContext.catalogVersion == session.catalogVersion
    else { return nil }
    self.last = last
    self.session = session
    context = ExecutionContext(
      session: session, visibility: visibility, parameters: last.parameters)
  }

  var finding: Finding? {
    for node in Self.requiredScans(last.plan.node).prefix(Self.scanCountMax) {
      guard let scan = Scan(node, session) else { continue }
      if let found = nullComparison(scan) ?? nullInSubquery(scan) ?? (try? examine(scan)) {
        return found
      }
    }
    return nil
  }

  /// The scans that make the whole result empty if they find nothing.
  private static func requiredScans(_ node: PlanNode) -> [PlanNode] {
    if node.detail.name.hasSuffix(" Scan") { return [node] }
    guard let join = node.detail.join else {
      return transparent.contains(node.detail.name) ? node.inputs.flatMap(requiredScans) : []
    }
    switch join {
    case .inner, .semi: return node.inputs.flatMap(requiredScans)
    case .left, .anti: return node.inputs.prefix(1).flatMap(requiredScans)
    case .right: return node.inputs.suffix(1).flatMap(requiredScans)
    case .full: return []
    }
  }

  /// A table scan and the conditions that depend only on its own columns.
  private struct Scan {
    let node: PlanNode
    let name: String
    let heap: Heap
    let outputs: [TableScan.Output]
    let conditions: [BoundExpression]
    /// Whether ``conditions`` include every condition that the node tests.
    let isComplete: Bool

    init?(_ node: PlanNode, _ session: SQLSession) {
      // A diagnosis must not reveal rows that a policy hides.
      guard let scan = node.detail.target?.scan,
        let relation = session.catalog.relation(scan.relation),
        session.privileges.accessRules(of: relation.id)?.hasRowSecurity != true,
        relation.kind != .sequence, let heap = session.database.heaps[relation.heap]
      else { return nil }
      let own = Set(scan.outputs.filter { $0.attribute >= 0 }.map(\.id))
      let all = node.detail.indexConditions + node.detail.recheckConditions + node.detail.filter
      let conditions = all.filter { $0.isPure && $0.columns.isSubset(of: own) }
      let used = Set(conditions.flatMap(\.columns))
      self.node = node
      self.heap = heap
      self.conditions = conditions
      name = relation.name
      outputs = scan.outputs.filter { used.contains($0.id) }
      isComplete = conditions.count == all.count
    }

    var isSmall: Bool { heap.versionCount <= EmptyResult.versionCountMax }

    func attribute(of expression: BoundExpression) -> Int? {
      guard case .column(let id, _) = expression.withoutRelabeling else { return nil }
      return node.detail.target?.scan?.outputs.first { $0.id == id && $0.attribute >= 0 }?.attribute
    }
  }

  // MARK: - Comparisons with NULL

  private func nullComparison(_ scan: Scan) -> Finding? {
    for condition in scan.conditions {
      if case .quantified(let list) = condition, list.isAll, list.call.name == "<>",
        case .array(let elements, _, _) = list.array,
        elements.contains(where: { value(of: $0)?.isNull == true })
      {
        return Finding(cause: "the NOT IN list contains NULL, so the condition is never true")
      }
      guard case .call(let call) = condition, call.isOperator, call.isStrict,
        call.arguments.contains(where: { value(of: $0)?.isNull == true })
      else { continue }
      let advice =
        switch call.name {
        case "=": "; use IS NULL"
        case "<>": "; use IS NOT NULL, or remove the NULL from a NOT IN list"
        default: ""
        }
      return Finding(
        cause: "\(text([condition], scan)) is never true, because a comparison with NULL yields "
          + "NULL\(advice)")
    }
    return nil
  }

  private func nullInSubquery(_ scan: Scan) -> Finding? {
    for case .not(.subquery(let query)) in scan.node.detail.filter
    where query.kind == .any && query.columns.count == 1 {
      guard case .call(let test)? = query.test, test.isStrict,
        var node = last.plan.subplans.first(where: { $0.query === query.plan })?.node
      else { continue }
      while node.detail.name == "Project", let input = node.inputs.first { node = input }
      var column = BoundExpression.column(query.columns[0], query.type)
      while case .column(let id, _) = column,
        case .expression(let source)? = last.plan.columnOrigins[id], !source.matches(column)
      {
        column = source
      }
      guard let inner = Scan(node, session), inner.isComplete, inner.isSmall,
        let attribute = inner.attribute(of: column)
      else { continue }
      let nulls = visibleVersions(inner).filter { inner.heap.value($0, attribute).isNull }
      guard (try? matching(inner.conditions, among: nulls, inner))?.isEmpty == false else {
        continue
      }
      return Finding(
        cause: "the subquery returns a NULL from \(inner.name), so NOT IN is never true; use NOT "
          + "EXISTS, or exclude NULLs from the subquery")
    }
    return nil
  }

  // MARK: - Table data

  private func examine(_ scan: Scan) throws(EngineError) -> Finding? {
    guard scan.isSmall else { return nil }
    var rows = visibleVersions(scan)
    guard !rows.isEmpty else {
      return invisibleMatch(scan) ?? Finding(cause: "table \(scan.name) is empty")
    }
    var evidence = ["\(scan.name) has \(counted(rows.count, "visible row"))"]
    for (index, condition) in scan.conditions.enumerated() {
      let left = try matching([condition], among: rows, scan)
      evidence.append("\(text([condition], scan)) leaves \(counted(left.count, "row"))")
      guard left.isEmpty else {
        rows = left
        continue
      }
      let earlier = text(Array(scan.conditions[..<index]), scan)
      var finding =
        invisibleMatch(scan) ?? nearMatch(condition, among: rows, scan)
        ?? Finding(
          cause: "no row in \(scan.name) matches " + (index == 0 ? "" : "both \(earlier) and ")
            + text([condition], scan))
      finding.evidence = evidence + finding.evidence
      return finding
    }
    return nil
  }

  /// Finds a matching row that another transaction wrote and the snapshot does not include.
  private func invisibleMatch(_ scan: Scan) -> Finding? {
    let (visibility, manager) = (context.visibility, session.database.transactions)
    let hidden = (0..<scan.heap.versionCount).filter { index in
      let version = scan.heap.version(index)
      guard !version.isRemoved, manager.status(of: version.xmin) != .aborted,
        version.xmax == 0 || manager.status(of: version.xmax) == .aborted
      else { return false }
      return manager.topLevelID(of: version.xmin) != visibility.transactionID
        && !visibility.sees(version)
    }
    guard let index = (try? matching(scan.conditions, among: hidden, scan))?.first else {
      return nil
    }
    let writer = scan.heap.version(index).xmin
    let row = scan.conditions.isEmpty ? "" : " that matches \(text(scan.conditions, scan))"
    let state =
      manager.status(of: writer) == .committed
      ? "committed after this transaction took its snapshot" : "has not committed"
    return Finding(
      cause: "a row in \(scan.name)\(row) is not visible because its writer, "
        + "T\(manager.topLevelID(of: writer)), \(state)")
  }

  /// Finds a value that an equality misses only because of letter case or surrounding spaces.
  private func nearMatch(_ condition: BoundExpression, among rows: [Int], _ scan: Scan) -> Finding?
  {
    guard case .call(let call) = condition, call.name == "=", call.arguments.count == 2,
      call.arguments.allSatisfy({ [.text, .varchar].contains($0.type.id) }),
      let attribute = call.arguments.lazy.compactMap(scan.attribute).first,
      case .text(let bytes)? = call.arguments.lazy.compactMap(value).first,
      bytes.count <= Self.valueLengthMax
    else { return nil }
    let wanted = String(decoding: bytes, as: UTF8.self)
    let folded = Self.trimmed(wanted).lowercased()
    for index in rows {
      guard case .text(let bytes) = scan.heap.value(index, attribute),
        bytes.count <= 2 * Self.valueLengthMax
      else { continue }
      let stored = String(decoding: bytes, as: UTF8.self)
      guard stored != wanted, Self.trimmed(stored).lowercased() == folded else { continue }
      let difference =
        stored.lowercased() == wanted.lowercased()
        ? "letter case"
        : Self.trimmed(stored) == Self.trimmed(wanted) ? "whitespace" : "letter case and whitespace"
      return Finding(
        cause: "\(scan.name) contains the value \(Deparser.literal(stored)), which differs from "
          + "\(Deparser.literal(wanted)) only in \(difference); = requires an exact match"
      )
    }
    return nil
  }

  private static func trimmed(_ text: String) -> Substring {
    var rest = text.drop(while: \.isWhitespace)
    while rest.last?.isWhitespace == true { rest.removeLast() }
    return rest
  }

  // MARK: - Evaluation

  private func visibleVersions(_ scan: Scan) -> [Int] {
    (0..<scan.heap.versionCount).filter { context.visibility.sees(scan.heap.version($0)) }
  }

  private func matching(_ conditions: [BoundExpression], among versions: [Int], _ scan: Scan)
    throws(EngineError) -> [Int]
  {
    let compiler = ExpressionCompiler(scan.outputs.map(\.id), session.plainPlanner())
    var versions = versions
    for condition in conditions {
      let evaluator = try compiler.compile(condition)
      var kept: [Int] = []
      for index in versions {
        let row = scan.outputs.map { scan.heap.value(index, $0.attribute) }
        if case .bool(true) = try evaluator.value(row, context) { kept.append(index) }
      }
      versions = kept
    }
    return versions
  }

  /// The value of an expression that is the same for every row.
  private func value(of expression: BoundExpression) -> SQLValue? {
    guard expression.isFixed, expression.isPure else { return nil }
    return try? ExpressionCompiler([], session.plainPlanner()).compile(expression)
      .value([], context)
  }

  private func text(_ conditions: [BoundExpression], _ scan: Scan) -> String {
    last.text(of: conditions, at: scan.node, session)
  }
}

extension BoundExpression {
  /// Whether the expression can be reevaluated outside a statement without side effects.
  fileprivate var isPure: Bool {
    !contains { part in
      switch part {
      case .subquery, .domain: return true
      case .call(let call):
        switch call.body {
        case .scalar, .typed: return call.volatility == .volatile
        case .reentrant, .set, .routine: return true
        }
      case .quantified(let list):
        if case .routine = list.call.body { return true }
        return false
      default: return false
      }
    }
  }
}
