/// Overrides the role whose privileges apply while routines and rules run.
struct SecurityContext {
  /// The owners of the running SECURITY DEFINER functions, outermost first.
  var definers: [ObjectID] = []
  /// The owner of the table whose rule is running.
  var ruleOwner: ObjectID?
  /// Whether statements are bound only to validate a definition, so that privileges are not
  /// checked.
  var isValidatingOnly = false
  /// Whether ``LargeObjectStore`` issued the statement, which may therefore use its hidden schema.
  var seesHiddenSchema = false
}
