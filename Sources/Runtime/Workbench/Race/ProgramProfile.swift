/// The facts about an application that the first runs of an ``ApplicationRace`` establish.
final class ProgramProfile {
  /// The longest lease that the search lets expire. A longer pause of a process is implausible.
  static let leaseMillisecondsMax: Int64 = 60_000
  static let pauseMillisecondsMax: Int64 = 5000

  /// The longest time for which each kind of actor slept between two requests.
  var pauseMilliseconds: [ProgramActor.Kind: Int64] = [:]
  /// The keys that an actor gave a TTL and then deleted, with that TTL.
  var leases: [String: Int64] = [:]
  /// The ``ProgramActor/loops`` of all actors. Any worker may get a job, and any actor may win.
  var loops: [UInt64: ProgramActor.Streak] = [:]
  /// For each step before which an unchanged program's threads start, how many then have a request.
  /// Nil until a run has looked for them.
  var threadCounts: [Int: Int]?

  /// How long a request is held to see whether another thread sends one too.
  var gatheringMilliseconds: Int64 { max(1000, 2 * pauseMilliseconds[.inferred, default: 0]) }

  func graceMilliseconds(of kind: ProgramActor.Kind, isWarmUp: Bool) -> Int64 {
    guard !isWarmUp else {
      return kind == .worker ? WorkerTraffic.idleMilliseconds : Self.pauseMillisecondsMax
    }
    return (kind == .launched ? 500 : 200) + pauseMilliseconds[kind, default: 0]
  }
}
