import EngineAPI
import RegularExpressions

/// Runs a regular expression operation and translates its errors to PostgreSQL's.
/// - Throws: 2201B for an invalid or overly complex pattern, 0A000 for an unsupported feature,
///   57014 on cancellation, or 53200 if memory is exhausted.
func withRegularExpressionErrors<Result>(
  _ work: () throws(RegularExpressionError) -> Result
) throws(EngineError) -> Result {
  do throws(RegularExpressionError) { return try work() } catch {
    switch error {
    case .invalid(let reason): throw .sql("2201B", "invalid regular expression: \(reason)")
    case .unsupported(let reason): throw .sql("0A000", reason)
    case .tooManySteps, .tooMuchMemory:
      throw .sql("2201B", "regular expression failed: regular expression is too complex")
    case .stopped(let stop): throw .stopped(stop)
    }
  }
}
