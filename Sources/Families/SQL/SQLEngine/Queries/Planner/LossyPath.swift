import Collations
import EngineAPI

/// The conditions that a GIN or BRIN index can apply. Unlike a B-tree, it needs no condition on its
/// first column.
struct LossyPath {
  /// A condition, with the key as its left operand.
  struct Term {
    var keyPosition: Int
    var symbol: String
    /// Nil for IS NULL and IS NOT NULL.
    var value: BoundExpression?
  }

  /// Operators by the symbol that they have when their operands are swapped.
  private static let commutators = [
    "=": "=", "<": ">", ">": "<", "<=": ">=", ">=": "<=", "@>": "<@", "<@": "@>", "&&": "&&",
    "@@": "@@", "%": "%", "<%": "%>", "<<%": "%>>",
  ]

  let index: IndexDefinition
  private(set) var terms: [Term] = []
  /// The positions of the conditions in ``terms``.
  private(set) var searched: [Int] = []
  /// The positions of the other conditions that a partial index's predicate implies.
  private(set) var implied: [Int] = []
  /// The number of keys that a GIN index looks up.
  private(set) var keyCount = 0
  /// Whether a condition was left out because its value has no key to look up.
  private(set) var hasKeylessCondition = false

  var covered: Set<Int> { Set(implied + searched) }

  /// A path for each index that can apply at least one condition.
  static func all(_ table: ScannedTable, _ conditions: [BoundExpression]) -> [LossyPath] {
    table.lossyIndexes.compactMap { LossyPath($0, table, conditions) }.filter { !$0.terms.isEmpty }
  }

  /// Matches conditions to an index, possibly none of them. Returns nil for a partial index whose
  /// predicate is not implied.
  init?(_ index: IndexDefinition, _ table: ScannedTable, _ conditions: [BoundExpression]) {
    guard let lossy = table.session.database.indexes[index.storage]?.lossy,
      let implied = table.conditions(implying: index, among: conditions)
    else { return nil }
    self.index = index
    for (position, condition) in conditions.enumerated() {
      if index.method == "brin", addLooseBounds(of: condition, lossy, table) {
        searched.append(position)
        continue
      }
      let found = index.keys.indices.lazy.compactMap { Self.term(condition, index, $0, table) }
        .first { lossy.supports($0.symbol, $0.value?.type, atKey: $0.keyPosition) }
      guard let term = found else { continue }
      let query = (lossy as? InvertedIndex).flatMap { Self.query(term, $0, table.session) }
      if query?.matchesEveryRow == true {
        hasKeylessCondition = true
        continue
      }
      terms.append(term)
      searched.append(position)
      keyCount += query?.keyCount ?? 1
    }
    self.implied = implied.subtracting(searched).sorted()
  }

  private mutating func addLooseBounds(
    of condition: BoundExpression, _ lossy: any LossyIndex, _ table: ScannedTable
  ) -> Bool {
    let count = terms.count
    for (position, key) in index.keys.enumerated()
    where lossy.supports("<", key.bound.type, atKey: position) {
      terms += table.looseBounds(condition, key).map {
        Term(keyPosition: position, symbol: $0.isLower ? ">=" : "<=", value: $0.value)
      }
    }
    return terms.count > count
  }

  /// The keys that a term looks up, if its value is known already.
  private static func query(_ term: Term, _ index: InvertedIndex, _ session: any PlanningContext)
    -> InvertedQuery?
  {
    guard let value = term.value.flatMap(session.plainPlanner().knownValue) else { return nil }
    let condition = LossyCondition(keyPosition: term.keyPosition, symbol: term.symbol, value: value)
    return try? index.classes[term.keyPosition].query(condition, session)
  }

  private static func term(
    _ condition: BoundExpression, _ index: IndexDefinition, _ position: Int, _ table: ScannedTable
  ) -> Term? {
    let key = index.keys[position]
    func term(_ symbol: String, _ value: BoundExpression? = nil) -> Term {
      Term(keyPosition: position, symbol: symbol, value: value)
    }
    if case .isNull(let operand, let isNegated) = condition, table.isKey(operand, key) {
      // A row whose fields are all NULL also passes IS NULL.
      guard !table.session.typeCatalog.isRow(operand.type.id) else { return nil }
      return term(isNegated ? LossyCondition.isNotNull : LossyCondition.isNull)
    }
    if let array = table.membership(condition, key) { return term(LossyCondition.equalsAny, array) }
    if let found = table.comparison(condition, key) { return term(found.symbol, found.value) }
    guard index.method == "gin", case .call(let call) = condition, call.isOperator,
      call.routineID == nil, call.arguments.count == 2, !call.isComparison,
      key.bound.type.hasCollation(
        of: key.bound.type.collated(call.types.collation), forEquality: true)
    else { return nil }
    let (left, right) = (call.arguments[0], call.arguments[1])
    if table.isKey(left, key), table.isKnownAtStart(right) {
      guard call.name.hasPrefix("~~") else { return term(call.name, right) }
      guard condition.patternMatch != nil else { return nil }
      let isUnicode = call.types.collation?.rules.contains(.unicodeCase) == true
      return term(call.name == "~~*" && isUnicode ? LossyCondition.unicodeLike : call.name, right)
    }
    guard table.isKey(right, key), table.isKnownAtStart(left) else { return nil }
    return commutators[call.name].map { term($0, left) }
  }
}

extension AccessPathSearch {
  /// A bitmap index scan of a GIN or BRIN index.
  ///
  /// **Source:** PostgreSQL 15, `gincostestimate` (simplified) and `brincostestimate`.
  func leaf(_ path: LossyPath, _ conditions: [BoundExpression]) -> BitmapPath {
    let settings = planner.settings
    let share = planner.selectivity(path.covered.sorted().map { conditions[$0] })
    guard path.index.method == "brin" else {
      let found = max(1, size.rows * share)
      let pages = Double(1 + 2 * max(1, path.keyCount)).squareRoot() + Double(path.keyCount)
      let cost =
        pages.rounded(.up) * settings.randomPage + found * (settings.indexRow + settings.operation)
      return .lossy(path, rows: found, cost: cost)
    }
    let rangeCount = max(1, (size.pages / Double(path.index.pagesPerRange)).rounded(.up))
    // The less the physical order follows a column, the more ranges contain a match.
    let columns = planner.tableStatistics(table.relation.id)?.columns
    let correlations = path.terms.compactMap { term in
      path.index.keys[term.keyPosition].attribute.flatMap { columns?[$0]?.correlation }
    }
    let correlation = max(correlations.map(\.magnitude).max() ?? 0, 1e-10)
    let read = min(rangeCount, max(1, (rangeCount * share).rounded(.up)) / correlation)
    let pages = 2 + (rangeCount / 400).rounded(.up)
    let cost =
      pages * settings.randomPage
      + 0.1 * settings.operation * read * Double(path.index.pagesPerRange)
    return .lossy(path, rows: max(1, size.rows * read / rangeCount), cost: cost)
  }
}
