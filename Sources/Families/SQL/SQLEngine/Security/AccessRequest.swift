/// What a statement wants of a relation.
///
/// The binder notes requests while names get their meaning, and they are granted or refused when
/// the statement is planned: a view that is only defined, a statement that is only prepared and
/// the body of a new function need no privileges yet.
///
///     SELECT a FROM t WHERE b > 0     select on t: a, b
///     UPDATE v SET a = 1              update on v: a · update and select on t, as v's owner
///
/// **Source:** PostgreSQL 15, execMain.c (ExecCheckRTEPerms), rewriteHandler.c (rewriteTargetView).
struct AccessRequest {
  var relation: ObjectID
  /// Whose privileges count: within a view, those of its owner.
  var role: ObjectID
  var privilege: AccessRules.Privilege
  /// The attributes that are concerned; a system column is below 0.
  var attributes: Set<Int> = []
  /// Made even if no attribute is concerned: a privilege on any of them does then.
  var isCertain = true
}

/// Which request a column adds itself to when a name means it.
struct ReadMark {
  /// Among those of the binder.
  var request: Int
  var attribute: Int
}
