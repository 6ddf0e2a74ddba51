import EngineAPI
import SQLSyntax

/// A partitioned table's strategy and key, which determine the partition of each row.
///
///     RANGE (a)   p1 [−∞, 10)   p2 [10, 20)   p3 default
///
/// The table holds no rows itself; a partition may be partitioned again.
///
/// **Source:** PostgreSQL 15, partitioning/partbounds.c; manual, section 5.11.
struct Partitioning {
  enum Strategy: String { case range, list, hash }

  /// One element of the partition key: a column or an expression.
  struct Key {
    var attribute: Int?
    var syntax: Expression
    /// The bound expression, which refers to columns by attribute index.
    var bound: BoundExpression
    /// The name of its operator class; nil for the type's default class.
    var operatorClass: String?
  }

  /// One key element's value in a range bound: MINVALUE, a constant or MAXVALUE.
  enum Limit {
    case minimum
    case value(SQLValue)
    case maximum
  }

  /// A partition bound, which defines the rows that a partition holds.
  enum Bound {
    /// The default partition, for rows that fit no other partition.
    case isDefault
    case list([SQLValue])
    /// The lower bound is inclusive and the upper bound exclusive.
    case range(from: [Limit], to: [Limit])
    case hash(modulus: Int, remainder: Int)

    var isDefault: Bool { if case .isDefault = self { true } else { false } }
  }

  var strategy: Strategy
  var keys: [Key]
  /// Whether an earlier release created the table and distributed its rows with the old hash
  /// function.
  var hasLegacyHash = false

  /// The access method whose operator classes the keys use.
  var method: String { strategy == .hash ? "hash" : "btree" }

  var types: [TypeID] { keys.map(\.bound.type.comparedAs) }

  /// Whether a key is within a bound. Always false for the default partition, which callers try
  /// last.
  func isWithin(_ key: [SQLValue], _ bound: Bound) -> Bool {
    switch bound {
    case .isDefault: return false
    case .list(let values):
      return values.contains { value in
        value.isNull || key[0].isNull
          ? value.isNull && key[0].isNull
          : ValueOrder.compare(value, key[0], as: keys[0].bound.type.comparedAs) == 0
      }
    case .range(let from, let to):
      if key.contains(where: \.isNull) { return false }
      return compare(key, from) >= 0 && compare(key, to) < 0
    case .hash(let modulus, let remainder):
      return Int(hash(key) % UInt64(modulus)) == remainder
    }
  }

  /// Three-way comparison of a key with a range bound.
  func compare(_ key: [SQLValue], _ limits: [Limit]) -> Int {
    for (index, limit) in limits.enumerated() where index < key.count {
      switch limit {
      case .minimum: return 1
      case .maximum: return -1
      case .value(let value):
        let order = ValueOrder.compare(key[index], value, as: keys[index].bound.type.comparedAs)
        if order != 0 { return order }
      }
    }
    return 0
  }

  /// Three-way comparison of two range bounds.
  func compare(_ a: [Limit], _ b: [Limit]) -> Int {
    for (index, (x, y)) in zip(a, b).enumerated() {
      switch (x, y) {
      case (.minimum, .minimum), (.maximum, .maximum): return 0
      case (.minimum, _), (_, .maximum): return -1
      case (.maximum, _), (_, .minimum): return 1
      case (.value(let left), .value(let right)):
        let order = ValueOrder.compare(left, right, as: keys[index].bound.type.comparedAs)
        if order != 0 { return order }
      }
    }
    return 0
  }
}

extension Catalog {
  /// A table and all its descendants, breadth-first, with siblings in creation order.
  func hierarchy(of id: ObjectID) -> [Relation] {
    var result: [Relation] = []
    var seen: Set<ObjectID> = []
    var waiting = [id]
    var index = 0
    while index < waiting.count {
      defer { index += 1 }
      guard seen.insert(waiting[index]).inserted, let relation = relation(waiting[index]) else {
        continue
      }
      result.append(relation)
      waiting += children(of: relation.id)
    }
    return result
  }

  /// The partitioned tables above a partition, nearest first.
  func ancestors(of relation: Relation) -> [Relation] {
    var result: [Relation] = []
    var current = relation
    while let id = current.parents.first, let parent = self.relation(id), result.count < 100 {
      result.append(parent)
      current = parent
    }
    return result
  }
}

extension Relation {
  var isPartitioned: Bool { partitioning != nil }

  var isPartition: Bool { partitionBound != nil }

  /// Maps each column of another table to this table's attribute of the same name; nil if there is
  /// none.
  func attributes(matching other: Relation) -> [Int?] {
    other.columns.map { $0.isDropped ? nil : attribute(named: $0.name) }
  }
}
