import EngineAPI

/// The argument and result types of one call, as resolved by the binder. Polymorphic types are
/// replaced by concrete ones, and variadic arguments are listed individually.
struct CallTypes: Sendable {
  var arguments: [SQLType]
  var result: SQLType
  /// Whether the call passed its last argument as `VARIADIC array`.
  var isVariadicArray = false
  /// The column definition list from FROM, for a function that returns `record`.
  var fields: [TypeInfo.Field] = []
}

/// The implementation of a scalar function.
typealias ScalarBody =
  @Sendable ([SQLValue], inout EvaluationContext) throws(EngineError) -> SQLValue

/// The implementation of a polymorphic scalar function, which also receives the resolved types.
typealias TypedScalarBody =
  @Sendable ([SQLValue], CallTypes, inout EvaluationContext) throws(EngineError) -> SQLValue

/// A vectorized implementation over columns of equal length. For a strict function the caller
/// handles NULLs: the body may produce any value for a row with a NULL argument, but must not throw
/// for it.
/// - Returns: nil if it does not support the columns' storage formats. The caller then evaluates
///   row by row.
typealias VectorBody =
  @Sendable ([ColumnVector], inout EvaluationContext) throws(EngineError)
  -> ColumnVector?

/// Produces the rows of a set-returning function; a row has one value for each output column.
typealias SetBody =
  @Sendable ([SQLValue], CallTypes, inout EvaluationContext) throws(EngineError) -> any RowProducer

/// The rows of one call of a set-returning function, in batches.
protocol RowProducer {
  /// Returns up to `count` rows. An empty result marks the end of the set.
  mutating func next(count: Int, _ context: inout EvaluationContext) throws(EngineError)
    -> [[SQLValue]]

  /// Returns the next values of a single-column function as a column, which is empty at the end of
  /// the set.
  /// - Returns: nil if the producer does not support columnar output.
  mutating func nextColumn(count: Int) -> ColumnVector?
}

extension RowProducer {
  mutating func nextColumn(count: Int) -> ColumnVector? { nil }
}

/// A function's volatility category: how much its result may depend on anything besides its
/// arguments.
enum Volatility: Sendable { case immutable, stable, volatile }

/// A function's pg_proc entry together with its implementation.
struct FunctionDefinition: Sendable {
  enum Implementation: Sendable {
    case scalar(ScalarBody)
    /// A scalar function that queries the session's catalog, which may first have to bind stored
    /// definitions.
    case catalogLookup(ScalarBody)
    case typedScalar(TypedScalarBody)
    case set(SetBody)
    case aggregate(AggregateDefinition)
    case window(WindowFunction)
    /// A user-defined function, identified by its catalog ID.
    case routine(UInt32)
  }

  /// An output column of a function that returns a record.
  struct Output: Sendable, Equatable {
    var name: String
    var type: TypeID
  }

  var name: String
  /// The declared argument types. For a variadic function, the last is the array type (or
  /// ``TypeID/any``).
  var arguments: [TypeID]
  /// One name per argument if the function supports named notation; otherwise empty.
  var argumentNames: [String]
  var isVariadic: Bool
  /// The default values of the trailing arguments.
  var defaults: [SQLValue]
  var result: TypeID
  /// The output columns of a `record` result, or the single named output column.
  var outputs: [Output]
  var returnsSet: Bool
  /// Whether a NULL argument yields NULL without calling the function.
  var isStrict: Bool
  var volatility: Volatility
  var implementation: Implementation
  var vectorBody: VectorBody?
}

extension CallTypes {
  /// The collation that a call has derived from its arguments; nil for the default.
  var collation: Collation? { arguments.first { $0.collation != nil }?.collation?.ofColumn }

  /// The ID for comparing the elements of an argument.
  func order(of array: SQLArray) -> TypeID {
    SQLType(array.elementType).collated(collation).comparedAs
  }
}
