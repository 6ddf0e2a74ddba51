import EngineAPI

/// The pauses between the attempts of a request: 50 ms at first, doubling up to 1 s, until the
/// address's `retry_timeout` has passed. Ctrl-C ends a pause.
extension Dialer {
  private static let firstPauseMilliseconds = 50
  private static let longestPauseMilliseconds = 1000

  /// Waits before the next attempt.
  /// - Parameters:
  ///   - retryCount: the request's retries so far. 0 starts the timeout.
  ///   - atLeastMilliseconds: the delay that the server has asked for.
  /// - Returns: false, without waiting, if no time is left for another attempt.
  package func pause(afterRetries retryCount: Int, atLeastMilliseconds: Int = 0)
    throws(EngineError) -> Bool
  {
    if retryCount == 0 {
      retryDeadlineMilliseconds = network.nowMilliseconds + Int64(settings.retryMilliseconds)
    }
    let delay = min(
      Self.longestPauseMilliseconds, Self.firstPauseMilliseconds << min(retryCount, 10))
    let end = network.nowMilliseconds + Int64(max(delay, atLeastMilliseconds))
    // The count also bounds a request whose attempts reconnect with retries of their own.
    let retryCountMax = 5 + settings.retryMilliseconds / Self.longestPauseMilliseconds
    guard end <= retryDeadlineMilliseconds, retryCount < retryCountMax else { return false }
    while case let left = Int(end - network.nowMilliseconds), left > 0 {
      if budget.interrupt.isSet { throw .interrupted() }
      network.sleep(milliseconds: min(left, Self.firstPauseMilliseconds))
    }
    return true
  }

  /// Runs `attempt` again, after a pause, while it fails with a retriable error.
  /// - Parameter isRetriable: true only if the failed attempt has certainly changed nothing. It
  ///   also receives the number of retries so far.
  package func retrying<Result>(
    while isRetriable: (EngineError, Int) -> Bool, _ attempt: () throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    var retryCount = 0
    while true {
      do throws(EngineError) { return try attempt() } catch {
        guard isRetriable(error, retryCount), try pause(afterRetries: retryCount) else {
          throw error
        }
        retryCount += 1
      }
    }
  }
}
