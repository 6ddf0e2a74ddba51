import EngineAPI
import SQLSyntax

/// A user-defined aggregate: its state type, transition function and final function.
///
///     state = SFUNC(state, row…)   …   result = FINALFUNC(state)
///
/// **Source:** PostgreSQL 15, manual, "CREATE AGGREGATE". Differs: the optimizations
/// (COMBINEFUNC, MSFUNC and so on) are stored for the catalog and dumps, but are not used.
struct UserAggregate {
  var stateType: SQLType
  /// The initial state (INITCOND); nil for NULL.
  var initial: String?
  /// The name of SFUNC. Like `final` (FINALFUNC), it is schema-qualified if user-defined.
  var transition: QualifiedName
  var final: QualifiedName?
  /// The optimization support functions, keyed by option name, such as `combinefunc`.
  var helpers: [String: QualifiedName] = [:]
  /// The moving-aggregate state type (MSTYPE) and initial state (MINITCOND).
  var moving: (type: SQLType, initial: String?)?

  /// The options that are neither functions nor states, such as `sortop`, by name.
  var hints: [String: String] = [:]

  static let hintNames = [
    "sortop", "sspace", "msspace", "finalfunc_modify", "mfinalfunc_modify", "mfinalfunc_extra",
  ]
  static let helperNames = ["combinefunc", "msfunc", "minvfunc", "mfinalfunc"]
}
