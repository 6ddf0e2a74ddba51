/// An extension that PostgreSQL ships and that is answered here.
///
/// Its functions, operators and types have names only where CREATE EXTENSION has been said: in the
/// schema that it was given. What stored expressions call is found without that.
struct BundledExtension: Sendable {
  var name: String
  /// Of PostgreSQL 15.
  var version: String
  var comment: String
  var functions: [FunctionDefinition] = []
  var operators: [OperatorDefinition] = []
  var types: [TypeID] = []
  /// Each selects all from a call of one of ``functions``, and every role may read it.
  var views: [(name: String, call: String)] = []
  /// Whether a role other than a superuser may create it.
  var isTrusted = true
  /// What is said when it is created: for those that have nothing to do here.
  var remark: String?
}
