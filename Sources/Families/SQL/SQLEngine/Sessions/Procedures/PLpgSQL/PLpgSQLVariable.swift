import EngineAPI

/// A PL/pgSQL variable, identified by its index in the function's variable list.
struct PLpgSQLVariable {
  var name: String
  /// The declared type. A RECORD variable has ``TypeID/record`` and takes its fields from its
  /// value.
  var type: SQLType
  var isComposite = false
  var isConstant = false
  var isNotNull = false
  /// The query of a bound cursor; nil for any other variable.
  var cursor: BoundCursor?

  /// A bound cursor declaration: `name CURSOR (parameters) FOR query`.
  struct BoundCursor {
    var query: PLpgSQLCode
    /// The variables that hold the parameters.
    var parameters: [(name: String, variable: Int)]
    /// True for SCROLL, false for NO SCROLL, and nil if neither is specified.
    var isScrollable: Bool?
  }
}
