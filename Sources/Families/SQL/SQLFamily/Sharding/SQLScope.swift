import SQLSyntax

/// Analyzes a statement's joins and filters: which sharded tables are joined on their shard keys,
/// and which values the keys can have.
///
///     FROM orders o JOIN items i ON i.customer = o.customer WHERE o.customer = 7
///          └────────── one group ──────────┘                       └─ its value
///
/// The right side of a LEFT JOIN may be null-extended. So the join's condition does not restrict
/// the rows on the left, and matters only where it links the two sides.
struct SQLScope {
  struct Item {
    var alias: String
    var table: SQLTables.Table
    /// The item's equivalence class. In each result row, the items of a group have the same key or
    /// are null-extended.
    var group: Int
    /// Whether the table is on the nullable side of a LEFT JOIN.
    var isOptional: Bool
  }

  /// The restrictions on a group's shard key.
  struct Bound {
    /// The values that the key can have; nil if there is no equality or IN condition.
    var values: [Expression]?
    var low: Expression?
    var high: Expression?
  }

  private let tables: SQLTables
  private(set) var items: [Item] = []
  private(set) var bounds: [Int: Bound] = [:]
  /// False if the FROM clause has anything that this analysis does not support, such as a RIGHT or
  /// FULL JOIN.
  private(set) var isSimple = true

  init(_ from: [TableExpression], where filter: Expression?, in tables: SQLTables) {
    self.tables = tables
    for element in from { add(element, isOptional: false) }
    if Set(items.map(\.alias)).count < items.count { isSimple = false }
    if let filter { analyze(filter, isBinding: true, from: 0) }
  }

  /// Whether all tables have the same shard key in every result row, so that the join is colocated.
  var isOneGroup: Bool { Set(items.map(\.group)).count == 1 }

  private mutating func add(_ element: TableExpression, isOptional: Bool) {
    switch element {
    case .table(let reference): add(reference, isOptional: isOptional)
    // Tables in subqueries and functions are omitted. Callers detect them by comparing with
    // ``SQLReferences``.
    case .query, .function: break
    case .join(let join):
      let start = items.count
      add(join.left, isOptional: isOptional)
      let middle = items.count
      let isOuter = join.kind == .left
      add(join.right, isOptional: isOptional || isOuter)
      switch join.kind {
      case .inner, .cross, .left: break
      case .right, .full: isSimple = false
      }
      switch join.condition {
      case .on(let condition):
        analyze(condition, isBinding: !isOptional && !isOuter, from: isOuter ? middle : 0)
      case .using(let names, _): link(items.indices[start...], by: names.map(\.text))
      case .none, .natural: break
      }
    }
  }

  private mutating func add(_ reference: TableReference, isOptional: Bool) {
    guard let table = tables.table(reference.name), table.isSharded else { return }
    // Column aliases may rename the shard key.
    if reference.alias?.columns.isEmpty == false { isSimple = false }
    items.append(
      Item(
        alias: reference.alias?.name?.text ?? reference.name.name.text, table: table,
        group: items.count, isOptional: isOptional))
  }

  /// USING links only the tables on the two sides of its own join.
  private mutating func link(_ indices: Range<Int>, by names: [String]) {
    let tied = indices.filter { names.contains(items[$0].table.keyName ?? "") }
    for index in tied.dropFirst() { join(tied[0], index) }
  }

  private mutating func join(_ one: Int, _ other: Int) {
    let (kept, gone) = (items[one].group, items[other].group)
    for index in items.indices where items[index].group == gone { items[index].group = kept }
  }

  // MARK: - Conditions

  /// - Parameters:
  ///   - isBinding: whether every result row satisfies the condition, so that it can restrict key
  ///     values.
  ///   - first: the first item that is null-extended in rows that fail the condition.
  private mutating func analyze(_ condition: Expression, isBinding: Bool, from first: Int) {
    switch condition.kind {
    case .and(let parts): for part in parts { analyze(part, isBinding: isBinding, from: first) }
    case .binary(let name, let left, let right) where name.schema == nil:
      if name.symbol == "=", let one = item(left), let other = item(right) {
        if !(isPreserved(one, before: first) && isPreserved(other, before: first)) {
          join(one, other)
        }
      } else if isBinding, let index = item(left), right.isConstant {
        bind(index, name.symbol, right)
      } else if isBinding, let index = item(right), left.isConstant {
        let turned = ["<": ">", ">": "<", "<=": ">=", ">=": "<="]
        bind(index, turned[name.symbol] ?? name.symbol, left)
      }
    case .inList(let operand, let list, false) where isBinding:
      if let index = item(operand), list.allSatisfy(\.isConstant) { allow(list, at: index) }
    case .between(let between) where isBinding && !between.isNegated && !between.isSymmetric:
      guard let index = item(between.operand) else { return }
      if between.low.isConstant { bind(index, ">=", between.low) }
      if between.high.isConstant { bind(index, "<=", between.high) }
    default: break
    }
  }

  /// Whether the item's group has a member on the preserved side of the join.
  private func isPreserved(_ index: Int, before first: Int) -> Bool {
    items[..<first].contains { $0.group == items[index].group }
  }

  private mutating func bind(_ index: Int, _ symbol: String, _ value: Expression) {
    switch symbol {
    case "=": allow([value], at: index)
    case "<", "<=": bounds[index, default: Bound()].high = value
    case ">", ">=": bounds[index, default: Bound()].low = value
    default: break
    }
  }

  private mutating func allow(_ values: [Expression], at index: Int) {
    // If there are two such conditions, either one is a valid restriction.
    if bounds[index]?.values == nil { bounds[index, default: Bound()].values = values }
  }

  /// The item whose shard key the expression refers to; nil for any other expression.
  private func item(_ expression: Expression) -> Int? {
    guard case .column(let reference) = expression.kind else { return nil }
    let name = reference.column.text
    if let alias = reference.table?.name.text {
      return items.firstIndex { $0.alias == alias && $0.table.keyName == name }
    }
    let found = items.indices.filter { index in
      items[index].table.columns.contains { $0.name == name }
    }
    // USING merges columns of the same name into one.
    let isOne = found.allSatisfy {
      items[$0].table.keyName == name && items[$0].group == items[found[0]].group
    }
    return isOne ? found.first : nil
  }
}

extension Expression {
  /// Whether the expression is a literal or a parameter, possibly with casts.
  var isConstant: Bool {
    switch kind {
    case .literal, .parameter: true
    case .cast(let operand, _): operand.isConstant
    default: false
    }
  }
}
