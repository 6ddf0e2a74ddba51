/// An INSERT, UPDATE, DELETE or MERGE, which applies its input rows to a table.
struct ModifyNode: Sendable {
  enum Action: Sendable {
    /// The inserted values by attribute. Omitted attributes are NULL.
    case insert([(attribute: Int, value: ColumnID)], conflict: ConflictAction?)
    /// `version` identifies the target row, and the list has the new values by attribute.
    case update(version: ColumnID, [(attribute: Int, value: ColumnID)])
    case delete(version: ColumnID)
    case merge(version: ColumnID, [MergeBranch])
  }

  var relation: ObjectID
  var input: LogicalPlan
  var action: Action
  /// The column IDs of the new row (the old row, for DELETE), used by ``returning`` and view
  /// checks.
  var rowColumns: [ColumnID]
  /// The IDs of the row's system columns for RETURNING, in the order of
  /// ``FromBinder/systemColumns``. Empty for a view.
  var systemColumns: [ColumnID] = []
  /// The rows of FROM or USING.
  var joined = JoinedRows()
  /// The columns of a MERGE's source.
  var sourceColumns: Set<ColumnID>?
  /// Whether the affected rows count toward the command tag. False inside WITH.
  var isCounted = true
  /// The RETURNING list; nil if there is none.
  var returning: [LogicalPlan.Computed]?
  /// For a view with INSTEAD OF triggers, the columns of the old row (empty for INSERT). Nil for a
  /// table.
  var viewRow: [ColumnID]?
  /// The relations whose rules apply, from the one that the statement names down to the table.
  var ruleTargets: [RuleTarget] = []
  var ruleSource = RuleSource.target
  /// The input columns of OLD, if an UPDATE or DELETE has rules.
  var oldRow: [(attribute: Int, value: ColumnID)] = []
  /// The WITH CHECK OPTION conditions of the views that the statement writes through.
  var viewChecks: [ViewCheck] = []
  /// The table's row security checks, evaluated over ``rowColumns``.
  var policyChecks: [PolicyCheck] = []

  struct RuleTarget: Sendable {
    var relation: ObjectID
    /// For a view that the statement writes through: its columns, over ``ModifyNode/rowColumns``.
    var columns: [BoundExpression]?
    /// Whether the write reaches the relation through a view that has a WHERE clause.
    var isFiltered: Bool
    /// The relation's attributes to which an INSERT gives a volatile value.
    var volatileAttributes: [Int] = []
  }

  /// The rows for which a rule runs if it reads neither OLD nor NEW.
  enum RuleSource: Sendable {
    /// The written rows.
    case target
    /// One row if the condition holds: the write has no FROM, and its WHERE ignores the target.
    case condition(BoundExpression)
    /// This many rows of FROM or USING, which no condition joins with the target.
    case count(BoundExpression)

    var expression: BoundExpression? {
      switch self {
      case .target: nil
      case .condition(let expression), .count(let expression): expression
      }
    }
  }

  struct ViewCheck: Sendable {
    var view: String
    var condition: BoundExpression
  }
}

/// A bound ON CONFLICT clause.
struct ConflictAction: Sendable {
  /// The arbiter indexes; empty means all unique indexes.
  var indexes: [ObjectID]
  /// The DO UPDATE action; nil for DO NOTHING.
  var update: Update?

  struct Update: Sendable {
    /// The existing row's columns.
    var existing: [ColumnID]
    /// The columns of the proposed row, EXCLUDED.
    var proposed: [ColumnID]
    var assignments: [(attribute: Int, value: BoundExpression)]
    var filter: BoundExpression?
    /// Values that several assignments read, as outer references.
    var shared: [LogicalPlan.Computed] = []
  }
}

/// A WHEN [NOT] MATCHED clause of MERGE.
struct MergeBranch: Sendable {
  enum Action: Sendable {
    case nothing, delete
    case update([(attribute: Int, value: BoundExpression)])
    case insert([(attribute: Int, value: BoundExpression)])
  }

  var isMatched: Bool
  var condition: BoundExpression?
  var action: Action
  /// Values that several assignments read, as outer references.
  var shared: [LogicalPlan.Computed] = []

  /// The row security checks that the action requires.
  var policyEvents: [PolicyCheck.Event] {
    switch action {
    case .nothing: []
    case .delete: [.mergeDelete]
    case .update: [.mergeUpdate, .updated]
    case .insert: [.inserted]
    }
  }
}
