/// Chooses the join order, by dynamic programming for a few tables and greedily for many.
///
/// The cost includes table scans, intermediate rows and rows inserted into hash tables. A table
/// that is probed through an index is not charged for a scan. A set of tables is a bit mask.
///
/// **Source:** Selinger et al., "Access Path Selection in a Relational Database Management System"
/// (1979); bushy trees are enumerated as by Moerkotte and Neumann.
struct JoinOrder {
  /// With more tables than this, the greedy search is used.
  static let exhaustiveCountMax = 10
  /// About the cost of a million rows.
  private static let riskCost = 10_000.0

  /// A join predicate: the tables that it refers to and its selectivity.
  struct Link {
    var tables: UInt64
    var selectivity: Double
    var isEquality: Bool
    /// Whether it is an inequality that an index can apply.
    var isIndexedRange = false
    /// Nil unless the join has ``JoinOrder/equalColumns``.
    var pair: EqualColumns.Pair?

    func connects(_ a: UInt64, _ b: UInt64) -> Bool {
      tables & ~(a | b) == 0 && tables & a != 0 && tables & b != 0
    }
  }

  /// A table's row count after its own filters, and the cost of scanning it.
  struct Table {
    var rows: Double
    var cost: Double = 0
    /// Whether it is a subquery or a CTE, whose filters have no statistics.
    var isGuessed = false
    /// The indexes that a nested loop can probe with rows from other tables.
    var lookups: [Lookup] = []
  }

  /// An index on the column that a join predicate compares.
  struct Lookup {
    /// The tables that supply the lookup key.
    var tables: UInt64
    /// The cost of one lookup, given the total number of lookups.
    var cost: (Double) -> Double
  }

  /// A join tree.
  indirect enum Tree: Equatable {
    case table(Int)
    case join(Tree, Tree)
  }

  let tables: [Table]
  let links: [Link]
  let settings: PlannerSettings
  var equalColumns: EqualColumns?

  private struct Best {
    var tree: Tree
    var cost: Double
  }

  /// The estimated row count of joining a set of tables, which is independent of the join order.
  private func rowCount(_ tables: UInt64) -> Double {
    var count = 1.0
    for table in self.tables.indices where tables >> UInt64(table) & 1 == 1 {
      count *= max(self.tables[table].rows, 1)
    }
    var known = equalColumns
    for link in links where link.tables & ~tables == 0 {
      if let pair = link.pair, known?.add(pair) == false { continue }
      count *= link.selectivity
    }
    return max(count, 1)
  }

  private func isGuessed(_ set: UInt64) -> Bool {
    tables.indices.contains { set >> UInt64($0) & 1 == 1 && tables[$0].isGuessed }
  }

  private func areLinked(_ a: UInt64, _ b: UInt64) -> Bool {
    links.contains { ($0.isEquality || $0.isIndexedRange) && $0.connects(a, b) }
  }

  /// A subset of the tables and its best join tree.
  private struct Part {
    var set: UInt64
    var best: Best
    var rows: Double
  }

  /// Costs the join of two subsets: a hash join that builds on the smaller one, or an index nested
  /// loop.
  private func joined(_ a: Part, _ b: Part, _ rows: Double) -> Best {
    // Break ties by the order of the tables in the query.
    let isLess = a.rows == b.rows ? a.set > b.set : a.rows < b.rows
    let (less, more) = isLess ? (a, b) : (b, a)
    let hash =
      less.rows * (settings.row + settings.operation) + more.rows * settings.operation * 1.5
    // Without its index, a range is tested on every pair that the equalities leave.
    var pairs = rows
    for link in links where link.isIndexedRange && link.connects(a.set, b.set) {
      pairs /= max(link.selectivity, 1e-9)
    }
    var cost = a.best.cost + b.best.cost + hash + (pairs - rows) * settings.row
    // If two guesses are too low, their cross product is too low by both factors.
    if isGuessed(a.set), isGuessed(b.set), !areLinked(a.set, b.set) { cost += Self.riskCost }
    for (outer, inner) in [(a, b), (b, a)] where inner.set & (inner.set - 1) == 0 {
      for lookup in tables[inner.set.trailingZeroBitCount].lookups
      where lookup.tables & ~outer.set == 0 {
        cost = min(cost, outer.best.cost + outer.rows * lookup.cost(outer.rows))
      }
    }
    return Best(tree: .join(more.best.tree, less.best.tree), cost: cost + rows * settings.row)
  }

  func best() -> Tree {
    tables.count <= Self.exhaustiveCountMax ? exhaustive() : greedy()
  }

  private func exhaustive() -> Tree {
    let all = (UInt64(1) << UInt64(tables.count)) - 1
    var best: [Best?] = Array(repeating: nil, count: Int(all) + 1)
    var counts = [Double](repeating: 1, count: Int(all) + 1)
    for table in tables.indices {
      best[1 << table] = Best(tree: .table(table), cost: tables[table].cost)
    }
    for set in 1...all { counts[Int(set)] = rowCount(set) }
    for set in 1...all where set & (set - 1) != 0 {
      // Consider cross products only if no join predicate connects the subsets.
      for needsLink in [true, false] where best[Int(set)] == nil {
        var part = (set - 1) & set
        while part > 0 {
          let rest = set & ~part
          // Each split is enumerated twice; evaluate it only once.
          if part > rest, let a = best[Int(part)], let b = best[Int(rest)],
            !needsLink || areLinked(part, rest)
          {
            let candidate = joined(
              Part(set: part, best: a, rows: counts[Int(part)]),
              Part(set: rest, best: b, rows: counts[Int(rest)]), counts[Int(set)])
            if candidate.cost < best[Int(set)]?.cost ?? .infinity { best[Int(set)] = candidate }
          }
          part = (part - 1) & set
        }
      }
    }
    return best[Int(all)]?.tree ?? .table(0)
  }

  private func greedy() -> Tree {
    var parts = tables.indices.map { table in
      Part(
        set: UInt64(1) << UInt64(table),
        best: Best(tree: .table(table), cost: tables[table].cost), rows: tables[table].rows)
    }
    while parts.count > 1 {
      var choice: (a: Int, b: Int, rows: Double)?
      for needsLink in [true, false] where choice == nil {
        for a in parts.indices {
          for b in parts.indices where b > a {
            if needsLink, !areLinked(parts[a].set, parts[b].set) { continue }
            let rows = rowCount(parts[a].set | parts[b].set)
            if rows < choice?.rows ?? .infinity { choice = (a, b, rows) }
          }
        }
      }
      guard let choice else { break }
      let b = parts.remove(at: choice.b)
      let a = parts[choice.a]
      parts[choice.a] = Part(
        set: a.set | b.set, best: joined(a, b, choice.rows), rows: choice.rows)
    }
    return parts[0].best.tree
  }
}
