/// A privilege that a statement needs on a relation.
///
/// The binder records requests during name resolution, and they are checked when the statement is
/// planned. Defining a view, preparing a statement or creating a function therefore needs no such
/// privileges yet.
///
///     SELECT a FROM t WHERE b > 0     select on t: a, b
///     UPDATE v SET a = 1              update on v: a · update and select on t, as v's owner
///
/// **Source:** PostgreSQL 15, execMain.c (ExecCheckRTEPerms), rewriteHandler.c (rewriteTargetView).
struct AccessRequest {
  var relation: ObjectID
  /// The role whose privileges are checked. Within a view, it is the view's owner.
  var role: ObjectID
  var privilege: AccessRules.Privilege
  /// The attributes accessed. System columns are negative.
  var attributes: Set<Int> = []
  /// Whether the request applies even without attributes. A privilege on any column then suffices.
  var isUnconditional = true
}

/// Links a column to the access request that it is added to when it is referenced.
struct ReadMark {
  /// An index into the binder's access requests.
  var request: Int
  var attribute: Int
}
