/// Overrides whose privileges apply while routines and rules run.
struct SecurityContext {
  /// The owners of the running SECURITY DEFINER functions, outermost first.
  var definers: [ObjectID] = []
  /// The owner of the table whose rule is running.
  var ruleOwner: ObjectID?
  /// Statements are bound only to validate a definition, so privileges are not checked yet.
  var onlyDefines = false
  /// The statement is one of ``LargeObjectStore``, whose schema no other statement may name.
  var seesHiddenSchema = false
}
