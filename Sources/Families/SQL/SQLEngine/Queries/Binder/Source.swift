import SQLSyntax

/// A column that is in scope for a query's expressions.
struct SourceColumn {
  var name: String
  var expression: BoundExpression
  /// Records a read for column privilege checks; nil if no check is needed.
  var mark: ReadMark?
}

/// A table in FROM, under its alias.
struct SourceTable {
  var alias: String
  /// The schema that may qualify the name; nil if the table has an alias.
  var schema: String?
  var relation: ObjectID?
  var columns: [SourceColumn]
  /// System columns such as `ctid` and `xmin`.
  var systemColumns: [SourceColumn] = []
  /// The column that holds the row version, for FOR UPDATE.
  var version: ColumnID?
  /// For a view or a subquery, the row locks that the enclosing query takes on its tables.
  var innerLocks: [RowLock] = []
  /// Whether a ``RowRecheck`` computes it again from the rows to its left, through LATERAL.
  var isDependent = false
  /// For a join with an alias, the tables that the alias hides.
  var joined: [SourceTable] = []
  /// Whether the alias names a join or its USING columns.
  var isJoin = false
  /// The type of a whole-row reference.
  var rowType: SQLType = .record
  /// Whether this is a scalar function, whose alias also names its only column.
  var isScalarFunction = false
  /// Whether the table is on the nullable side of an outer join.
  var isNullable = false
  /// Whether references to the table are forbidden here, as in a subquery without LATERAL.
  var isUnreachable = false

  /// The table itself, or those that it joins.
  var members: [SourceTable] { joined.isEmpty ? [self] : joined.flatMap(\.members) }
}

/// The tables and columns that a FROM clause brings into scope.
struct Source {
  var tables: [SourceTable] = []
  /// The columns visible to `*` and unqualified names. Merged USING columns come first.
  var columns: [SourceColumn] = []

  static func + (a: Source, b: Source) -> Source {
    Source(tables: a.tables + b.tables, columns: a.columns + b.columns)
  }

  init(tables: [SourceTable] = [], columns: [SourceColumn] = []) {
    self.tables = tables
    self.columns = columns
  }

  /// A copy with every table marked as being on the nullable side of an outer join.
  var asNullable: Source {
    var source = self
    for index in source.tables.indices { source.tables[index].isNullable = true }
    return source
  }

  init(_ table: SourceTable) {
    tables = [table]
    columns = table.columns
  }
}

/// A clause of a statement, with the kinds of calls that it allows.
struct Clause {
  var name: String
  var allowsAggregates = false
  var allowsWindows = false
  var allowsSets = false

  static let select = Clause(
    name: "SELECT", allowsAggregates: true, allowsWindows: true, allowsSets: true)
  static let orderBy = Clause(
    name: "ORDER BY", allowsAggregates: true, allowsWindows: true, allowsSets: true)
  static let having = Clause(name: "HAVING", allowsAggregates: true)
  static let whereClause = Clause(name: "WHERE")
  static let join = Clause(name: "JOIN conditions")
  static let groupBy = Clause(name: "GROUP BY", allowsSets: true)
  static let from = Clause(name: "functions in FROM", allowsSets: true)
  static let fromItems = Clause(name: "FROM clause of their own query level")
  static let values = Clause(name: "VALUES")
  static let limit = Clause(name: "LIMIT")
  static let returning = Clause(name: "RETURNING")
  static let update = Clause(name: "UPDATE")
  static let check = Clause(name: "check constraints")
  static let defaults = Clause(name: "DEFAULT expressions")
  static let generated = Clause(name: "column generation expressions")
  static let index = Clause(name: "index expressions")
  static let execute = Clause(name: "EXECUTE parameters")
}

/// The binder's state for one SELECT level.
final class QueryLevel {
  let parent: QueryLevel?
  /// The SELECT or the write that is being bound.
  var statement: Statement?
  var source = Source()
  var clause = Clause.select
  var aggregates: [AggregateCall] = []
  var windows: [WindowCall] = []
  /// The text of each of the ``windows``, so that a repeated call is computed once.
  var windowSyntax: [FunctionCall] = []
  var sets: [LogicalPlan.Computed] = []
  /// The number of set-returning calls bound so far.
  var setCallCount = 0
  /// The entries of ``sets`` that were expanded early for GROUP BY.
  var expandedSets: [ColumnID] = []
  var namedWindows: [NamedWindow] = []
  var locking: [LockingClause] = []
  var groupings: [(id: ColumnID, arguments: [BoundExpression])] = []
  /// Whether an aggregate's arguments are being bound.
  var isInAggregate = false
  var isInWindow = false
  /// The column references that have to be grouped, for the position of an error.
  var columnSpans: [(id: ColumnID, span: SyntaxSpan)] = []

  init(parent: QueryLevel?) { self.parent = parent }

  /// The IDs of all columns that the FROM clause produces.
  var sourceColumns: Set<ColumnID> {
    var ids: Set<ColumnID> = []
    for table in source.tables {
      for column in table.columns + table.systemColumns {
        column.expression.collectColumns(into: &ids)
      }
    }
    for column in source.columns { column.expression.collectColumns(into: &ids) }
    return ids
  }
}

/// A common table expression (CTE) that is in scope.
struct VisibleCommonTable {
  var name: String
  var index: Int
  var columns: [PlanColumn]
  /// The columns added by SEARCH and CYCLE. The recursive term reads them but cannot name them.
  var hidden: [PlanColumn] = []
  /// Whether this is a data-modifying CTE without RETURNING.
  var returnsNothing = false
  /// For NOT MATERIALIZED: the query, which each reference binds again.
  var unmaterialized: Query?
}

/// A bound query: its plan and its output columns.
struct BoundQuery {
  var plan: LogicalPlan
  var columns: [PlanColumn]
  /// The source tables whose rows FOR UPDATE can lock.
  var source = Source()
}

extension JoinedRows {
  init(_ tables: [SourceTable]) {
    for table in tables.flatMap(\.members) {
      if let version = table.version {
        versions.append(version)
      } else if let inner = table.innerLocks.first?.joined {
        versions += inner.versions
        values += inner.values
      } else if !table.isDependent {
        for case .column(let id, let type) in table.columns.map(\.expression) {
          values.append((id, type))
        }
      }
    }
  }
}
