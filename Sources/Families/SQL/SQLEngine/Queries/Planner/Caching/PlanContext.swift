/// Everything besides its text that decides what a statement or an expression means.
///
/// This is the one rule for all cached plans, of statements, functions and triggers: a plan may run
/// only in a context that equals the one in which it was bound.
struct PlanContext: Hashable {
  var catalogVersion: Int
  /// Identifies the values of the settings, which include the search path and the role.
  var settings: Int
  /// The roles that replace the session's in a SECURITY DEFINER function and in a rule.
  var definer: ObjectID?
  var ruleOwner: ObjectID?
  /// The trigger whose transition tables are visible.
  var trigger: ObjectID?

  /// For assertions. Other tables may have changed while the plan waited for its own.
  func fits(_ session: any BindingContext) -> Bool {
    var current = session.planContext
    current.catalogVersion = catalogVersion
    return current == self
  }
}
