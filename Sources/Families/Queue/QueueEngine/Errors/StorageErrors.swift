import EngineAPI
import Storage

/// Runs disk I/O, converting a storage error to an engine error.
func withEngineError<Result>(_ work: () throws(StorageError) -> Result) throws(EngineError)
  -> Result
{
  do throws(StorageError) { return try work() } catch { throw error.engineError }
}
