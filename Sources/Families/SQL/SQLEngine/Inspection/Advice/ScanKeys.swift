import SQLSyntax

/// The expressions of one scanned table that its conditions compare, by the kind of index that each
/// comparison needs. Expressions are given as the keys of CREATE INDEX.
struct ScanKeys {
  /// An operator class, or a whole index method, for one key.
  enum Special: Equatable {
    case prefix, trigrams, inverted, ranges
  }

  private static let invertedOperators = ["@>", "<@", "&&", "?", "?|", "?&", "@@", "@?"]

  /// Compared with a value.
  private(set) var equal: [String] = []
  /// Equal to a column of another table.
  private(set) var joined: [String] = []
  /// Compared with a bound, or with a list of values.
  private(set) var ranges: [String] = []
  /// The keys of each row comparison.
  private(set) var rows: [[String]] = []
  private(set) var special: [(key: String, kind: Special)] = []
  /// The conditions that only a partial index can serve, with one of their columns.
  private(set) var predicates: [(text: String, column: String)] = []
  /// The keys of each arm of an OR.
  private(set) var arms: [ScanKeys] = []
  /// The conditions that row security keeps PostgreSQL from using in an index.
  private(set) var leaky: [String] = []

  let table: Relation
  private let session: SQLSession
  private let columnIDs: Set<ColumnID>
  private let printer: ExpressionText

  init?(_ node: PlanNode, _ conditions: [BoundExpression], _ session: SQLSession) {
    guard let scan = node.detail.target?.scan,
      let table = node.detail.target?.relation.flatMap(session.catalog.relation),
      !table.isSystem, table.heap != 0
    else { return nil }
    var origins: [ColumnID: ColumnOrigin] = [:]
    for output in scan.outputs where table.columns.indices.contains(output.attribute) {
      origins[output.id] = .table(alias: "", name: table.columns[output.attribute].name)
    }
    var printer = ExpressionText(session: session, origins: origins, names: PlanNames()) { _ in "" }
    printer.omitsTextCasts = true
    (self.table, self.session, self.printer) = (table, session, printer)
    columnIDs = Set(origins.keys)
    let empty = self
    let isSecured = ([table] + session.catalog.ancestors(of: table)).contains {
      session.privileges.appliesRowSecurity(to: $0, as: session.roles.current.id)
    }
    for condition in conditions where !condition.columns.isDisjoint(with: columnIDs) {
      if isSecured, !condition.isLeakproofInPostgreSQL(for: columnIDs, session.catalog) {
        if !condition.hasSubquery { leaky.append(printer.text(condition)) }
      } else {
        add(condition, empty)
      }
    }
  }

  /// The keys with their directions, for as many leading terms as belong to this table.
  func keys(of order: [SortTerm]) -> [String] {
    let terms = order.prefix { isKey($0.expression) }
    // An index can be read backward.
    let isReversed = terms.allSatisfy(\.isDescending)
    return terms.map { term in
      let (isDescending, nullsFirst) = (
        term.isDescending != isReversed, term.nullsFirst != isReversed
      )
      return key(term.expression) + (isDescending ? " DESC" : "")
        + (nullsFirst == isDescending ? "" : nullsFirst ? " NULLS FIRST" : " NULLS LAST")
    }
  }

  /// All keys that are compared, without those of joins.
  var compared: [String] { (equal + ranges + special.map(\.key) + arms.flatMap(\.compared)).unique }

  private mutating func add(_ condition: BoundExpression, _ empty: ScanKeys) {
    switch condition {
    case .or(let parts): return addAlternatives(parts, empty)
    case .quantified(let list) where !list.isAll && list.call.name == "=":
      if isKey(list.left), isKnown(list.array) { return ranges.append(key(list.left)) }
    case .isNull(let operand, isNegated: false) where isKey(operand): equal.append(key(operand))
    case .call(let call) where call.arguments.count == 2:
      if addComparison(condition) || addPattern(condition) || addOperator(call) { return }
    default: break
    }
    guard isKey(condition), let id = condition.columns.min() else { return }
    predicates.append((printer.text(condition), printer.text(.column(id, .unknown))))
  }

  private mutating func addComparison(_ condition: BoundExpression) -> Bool {
    guard let test = KeyComparison(condition, where: { $0.type.id != .bool && isKey($0) }),
      test.symbol != "<>", isKnown(test.value)
    else { return false }
    let name = key(test.operand)
    if test.symbol != "=" {
      ranges.append(name)
    } else if test.value.columns.isEmpty {
      equal.append(name)
    } else {
      joined.append(name)
    }
    return true
  }

  private mutating func addPattern(_ condition: BoundExpression) -> Bool {
    guard let (subject, pattern, syntax) = condition.patternMatch, isKey(subject), isKnown(pattern)
    else { return false }
    var hasPrefix = true
    if case .text(let bytes)? = session.plainPlanner().knownValue(pattern) {
      hasPrefix = !PatternPrefix(bytes, syntax).text.isEmpty
    }
    let isPadded = subject.type.id == .bpchar
    let operatorClass = isPadded ? "bpchar_pattern_ops" : "text_pattern_ops"
    special.append(
      hasPrefix ? ("\(key(subject)) \(operatorClass)", .prefix) : (key(subject), .trigrams))
    return true
  }

  private mutating func addOperator(_ call: BoundCall) -> Bool {
    guard call.isOperator, call.routineID == nil,
      let side = call.arguments.firstIndex(where: isKey), isKnown(call.arguments[1 - side])
    else { return false }
    let operand = call.arguments[side]
    if operand.type.isText, ["%", "<%", "%>", "~*"].contains(call.name) {
      special.append((key(operand), .trigrams))
    } else if Self.invertedOperators.contains(call.name) {
      let isRange =
        if case .range? = session.access.typeInfo(operand.type.id)?.kind { true } else { false }
      special.append((key(operand), isRange ? .ranges : .inverted))
    } else {
      return false
    }
    return true
  }

  private mutating func addAlternatives(_ parts: [BoundExpression], _ empty: ScanKeys) {
    let found = parts.map { part in
      var arm = empty
      for condition in part.conjuncts { arm.add(condition, empty) }
      return arm
    }
    if BoundExpression.or(parts).isExpandedRowComparison, let first = found[0].ranges.first {
      return rows.append(([first] + found[1].ranges + found[1].rows.joined()).unique)
    }
    let keys = found.map { ($0.equal + $0.joined + $0.ranges).unique }
    // A short IN list arrives as an OR.
    if let first = keys.first, first.count == 1, keys.allSatisfy({ $0 == first }) {
      return ranges += first
    }
    arms += found
  }

  /// Whether an index can store an expression.
  private func isKey(_ expression: BoundExpression) -> Bool {
    let columns = expression.columns
    return !columns.isEmpty && columns.isSubset(of: columnIDs) && !expression.hasSubquery
      && !expression.contains { if case .parameter = $0 { true } else { false } }
      && !InlinedVolatility(session: session).isMutable(expression)
  }

  private func isKnown(_ value: BoundExpression) -> Bool {
    value.isKnown(beforeScanning: columnIDs)
  }

  private func key(_ expression: BoundExpression) -> String {
    let plain = expression.outerCollation == nil ? expression.withoutRelabeling : expression
    switch plain {
    case .column, .call, .coalesce: return printer.text(plain)
    default: return "(\(printer.text(plain)))"
    }
  }
}

extension [String] {
  /// Without the repetitions of an element.
  var unique: [String] {
    var seen: Set<String> = []
    return filter { seen.insert($0).inserted }
  }
}

extension BoundExpression {
  /// The types whose comparisons PostgreSQL marks as leakproof. numeric and enums are not.
  private static let leakproofTypes: [TypeID] = [
    .bool, .int2, .int4, .int8, .float4, .float8, .text, .varchar, .bpchar, .name, .bytea, .uuid,
    .date, .time, .timetz, .timestamp, .timestamptz, .interval, .inet, .oid,
  ]

  /// Whether PostgreSQL may test a condition on these columns before a policy's conditions.
  ///
  /// **Source:** PostgreSQL 15, `pg_proc.proleakproof` and `contain_leaked_vars`.
  func isLeakproofInPostgreSQL(for ids: Set<ColumnID>, _ catalog: Catalog) -> Bool {
    func isLeakproof(_ call: BoundCall) -> Bool {
      if let id = call.routineID { return catalog.routine(id)?.isLeakproof == true }
      return ["=", "<>", "<", "<=", ">", ">="].contains(call.name)
        && call.types.arguments.allSatisfy { Self.leakproofTypes.contains($0.id.base) }
    }
    guard !columns.isDisjoint(with: ids) else { return true }
    switch withoutRelabeling {
    case .column: return true
    case .and, .or, .not, .isNull, .isTruth: break
    case .call(let call) where isLeakproof(call): break
    case .quantified(let list) where isLeakproof(list.call): break
    default: return false
    }
    return withoutRelabeling.children.allSatisfy { $0.isLeakproofInPostgreSQL(for: ids, catalog) }
  }

  /// Whether a condition has the form `a > x OR (a = x AND …)`.
  var isExpandedRowComparison: Bool {
    guard case .or(let arms) = self, arms.count == 2, case .and(let tie) = arms[1],
      case .call(let bound) = arms[0], case .call(let equality)? = tie.first
    else { return false }
    return ["<", ">"].contains(bound.name) && equality.name == "="
  }
}
