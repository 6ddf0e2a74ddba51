import EngineAPI
import SQLSyntax

/// A user-defined function or procedure, as declared by CREATE FUNCTION, with its types resolved.
///
/// Names can be overloaded. Within a schema, a routine is identified by ``identity``: its name and
/// input parameter types.
///
/// **Source:** PostgreSQL 15, manual, "CREATE FUNCTION"; catalog pg_proc.
struct Routine {
  enum Kind: Equatable { case function, procedure, aggregate }

  enum Language: String {
    case sql, plpgsql
    /// The language of built-in routines and aggregates. Users cannot write functions in it.
    case `internal`
  }

  enum Body {
    /// The statements of a SQL body, in order: from `AS '…'`, `RETURN x` or BEGIN ATOMIC.
    case statements([Statement])
    case plpgsql(PLpgSQLFunction)
    case builtin(BuiltinTrigger)
    case aggregate(UserAggregate)
    /// An invalid body, accepted because `check_function_bodies` was off. A call throws the error.
    case invalid(EngineError)
  }

  /// The PARALLEL option. A case's first letter is its code in pg_proc.proparallel.
  enum Parallel: String { case unsafe, restricted, safe }

  /// A declared parameter. The columns of RETURNS TABLE come last.
  struct Parameter {
    enum Mode: Equatable { case input, output, inputOutput, variadic, table }

    var name: String
    var mode: Mode
    var type: SQLType
    var defaultValue: Expression?

    var isInput: Bool { mode == .input || mode == .inputOutput || mode == .variadic }
    var isOutput: Bool { mode == .output || mode == .inputOutput || mode == .table }
  }

  var id: ObjectID
  var schema: ObjectID
  var name: String
  var kind: Kind
  var parameters: [Parameter]
  var result: SQLType
  var returnsSet = false
  var language: Language
  var body: Body
  /// The body's quoted source text; empty for a SQL-standard body.
  var source: String
  var isStrict = false
  var volatility = Volatility.volatile
  var isSecurityDefiner = false
  var isLeakproof = false
  /// COST, ROWS and PARALLEL are stored for the catalog and dumps; the planner does not use them.
  var cost: Double?
  var rows: Double?
  var parallel = Parallel.unsafe
  /// Whether the body was written as `RETURN expression`.
  var isReturnBody = false
  /// The SET clauses, which apply while the routine runs.
  var settings: [SetStatement] = []
  var comment: String?
  /// The objects that a SQL-standard body references, which cannot be dropped. A quoted body has no
  /// tracked dependencies.
  var referencedObjects: Set<ObjectID> = []
  /// The dependencies on columns in a SQL-standard body, and those of parameter defaults.
  var dependencies = DefinitionDependencies()

  /// The parameters that a call supplies. For a procedure they include the OUT parameters.
  var arguments: [Parameter] {
    parameters.filter { $0.isInput || kind == .procedure && $0.mode != .table }
  }

  /// The result's fields, as defined by the output parameters; empty if there are none.
  var outputs: [TypeInfo.Field] {
    let columns = parameters.filter(\.isOutput)
    let isRow = columns.count > 1 || columns.contains { $0.mode == .table } || kind == .procedure
    guard isRow || !columns.isEmpty else { return [] }
    return columns.enumerated().map { index, column in
      TypeInfo.Field(
        name: column.name.isEmpty ? "column\(index + 1)" : column.name, type: column.type)
    }
  }

  /// The name and input parameter types, which are unique within a schema.
  var identity: String {
    var types = ""
    for parameter in parameters where parameter.isInput {
      types += (types.isEmpty ? "" : ",") + String(parameter.type.id.rawValue)
    }
    return "\(name)(\(types))"
  }

  /// Whether any parameter is polymorphic, so that a call must supply the actual argument types.
  var isPolymorphic: Bool { parameters.contains { $0.type.id.isPolymorphic } }

  var isNative: Bool { if case .statements = body { language == .internal } else { false } }
}
