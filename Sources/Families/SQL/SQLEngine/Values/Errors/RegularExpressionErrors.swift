import EngineAPI
import RegularExpressions
import SQLSyntax

/// Runs a regular expression operation and translates its errors to PostgreSQL's.
/// - Throws: 2201B for an invalid or overly complex pattern, 0A000 for an unsupported feature,
///   57014 on cancellation, or 53200 if memory is exhausted.
func withRegularExpressionErrors<Result>(
  _ work: () throws(RegularExpressionError) -> Result
) throws(EngineError) -> Result {
  do throws(RegularExpressionError) { return try work() } catch {
    switch error {
    case .invalid(let reason):
      throw .sql(.invalidRegularExpression, "invalid regular expression: \(reason)")
    case .unsupported(let reason): throw .sql(.featureNotSupported, reason)
    case .tooManySteps, .tooMuchMemory:
      throw .sql(
        .invalidRegularExpression, "regular expression failed: regular expression is too complex")
    case .stopped(let stop): throw .stopped(stop)
    }
  }
}
