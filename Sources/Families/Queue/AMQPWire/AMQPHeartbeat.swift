/// The heartbeat timer of a connection. It fires twice per timeout. Each time, the server sends a
/// heartbeat and checks whether the client has sent anything.
///
/// Silence is counted in firings and also on the stopwatch. A client is therefore not dropped
/// because the server was busy for a long time, or because `\clock` moved the time.
///
/// **Source:** AMQP 0-9-1, 4.2.7; RabbitMQ 3.10, rabbit_heartbeat.
struct AMQPHeartbeat {
  /// Four silent intervals, which equal two heartbeat timeouts.
  private static let silentIntervalCountMax = 4

  let intervalMilliseconds: Int64
  /// Set whenever bytes arrive.
  var hasTraffic = true
  private var silentIntervalCount = 0
  private var lastTrafficMilliseconds: Int64 = 0

  /// - Returns: nil for a timeout of 0, which turns heartbeats off.
  init?(timeoutSeconds: Int) {
    guard timeoutSeconds > 0 else { return nil }
    intervalMilliseconds = Int64(timeoutSeconds) * 500
  }

  /// - Returns: whether the client still counts as alive.
  mutating func fire(stopwatchMilliseconds now: Int64) -> Bool {
    if hasTraffic {
      (hasTraffic, silentIntervalCount, lastTrafficMilliseconds) = (false, 0, now)
      return true
    }
    silentIntervalCount += 1
    return silentIntervalCount < Self.silentIntervalCountMax
      || now - lastTrafficMilliseconds < intervalMilliseconds * Int64(Self.silentIntervalCountMax)
  }
}
