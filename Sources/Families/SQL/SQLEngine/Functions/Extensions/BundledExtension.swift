/// A built-in implementation of an extension that ships with PostgreSQL.
///
/// Its functions, operators, and types can be named only after CREATE EXTENSION, in the schema
/// given there. Calls in stored expressions resolve regardless.
struct BundledExtension: Sendable {
  var name: String
  /// The extension's version in PostgreSQL 15.
  var version: String
  var comment: String
  var functions: [FunctionDefinition] = []
  var operators: [OperatorDefinition] = []
  var types: [TypeID] = []
  /// The extension's views. Each selects all columns from a call to one of ``functions`` and is
  /// readable by every role.
  var views: [(name: String, call: String)] = []
  /// Whether a role other than a superuser may create it.
  var isTrusted = true
  /// A notice sent on CREATE EXTENSION, for extensions that have no effect in Loupe.
  var notice: String?
}

/// A function or operator, with the name of the extension that provides it.
struct ExtensionMember<Definition: Sendable>: Sendable {
  var owner: String
  var definition: Definition
}
