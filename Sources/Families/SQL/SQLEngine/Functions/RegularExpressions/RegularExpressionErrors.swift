import EngineAPI
import RegularExpressions

/// Reads a pattern or searches a text, with PostgreSQL's errors.
/// - Throws: 2201B, 0A000, 57014, 53200.
func searching<Result>(
  _ work: () throws(RegularExpressionFault) -> Result
) throws(EngineError) -> Result {
  do throws(RegularExpressionFault) { return try work() } catch {
    switch error {
    case .invalid(let reason): throw .sql("2201B", "invalid regular expression: \(reason)")
    case .unsupported(let reason): throw .sql("0A000", reason)
    case .tooManySteps, .tooMuchMemory:
      throw .sql("2201B", "regular expression failed: regular expression is too complex")
    case .stopped(let stop): throw .stopped(stop)
    }
  }
}
