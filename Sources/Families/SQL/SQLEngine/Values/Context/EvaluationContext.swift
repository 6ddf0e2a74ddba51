import EngineAPI
import RegularExpressions
import SQLSyntax

/// The session state that expressions can use: the clock, settings, random numbers, the catalog and
/// sequences. Each session has one, which the executor passes down `inout`.
struct EvaluationContext {
  /// The transaction's start time (`now()`), in microseconds since 2000-01-01 UTC.
  var transactionTime: Int64 = 0
  /// The statement's start time (`statement_timestamp()`).
  var statementTime: Int64 = 0
  /// The clock, which does not move within a statement. See also ``readClock()``.
  var time: (any TimeSource)?
  var settings = SQLSettings()
  /// The encoding of text within binary values; nil for UTF-8.
  var binaryEncoding: ClientEncoding?
  var random = SessionRandom(primary: SeededRandom(seed: 0))
  var catalog: any CatalogAccess = BuiltinCatalog()
  /// The notices that functions have raised, in order, until the session collects them.
  var notices: [Notice] = []
  /// A cache of recently used regular expressions.
  var regularExpressions = RegularExpressionCache()
  /// A cache of recently used SQL/JSON paths.
  var jsonPaths = JSONPathCache()
  /// A cache of recently used text search configurations and queries.
  var searches = SearchCache()
  /// The statement's time and memory limits, polled by functions that may run long or allocate a
  /// lot.
  var budget = StatementBudget(interrupt: InterruptFlag())
}

/// The settings that affect the text input and output of values.
struct SQLSettings: Sendable {
  enum DateStyle: Sendable { case iso, sql, postgres, german }
  enum DateOrder: Sendable { case dayMonthYear, monthDayYear, yearMonthDay }
  enum IntervalStyle: Sendable { case postgres, postgresVerbose, sqlStandard, iso8601 }

  var dateStyle = DateStyle.iso
  var dateOrder = DateOrder.monthDayYear
  var intervalStyle = IntervalStyle.postgres
  var timeZone = SQLTimeZone.utc
  /// `extra_float_digits`. If positive, doubles print as the shortest text that round-trips;
  /// otherwise with 15 + n digits.
  var extraFloatDigits = 1
  /// Whether bytea prints in the old `escape` form instead of `hex`.
  var byteaOutputIsEscape = false
}

extension EvaluationContext {
  /// The value of `clock_timestamp()`, in microseconds since 2000.
  func readClock(isUnique: Bool = false) -> Int64 {
    catalog.readClock(isUnique: isUnique) ?? statementTime
  }
}
