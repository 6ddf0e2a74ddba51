/// How a trial came out.
struct SimulationResult: Equatable, Sendable {
  /// What is broken, and how it shows; nil if all is as promised.
  var broken: String?
  var history: ClientHistory
  var traceHash: UInt64
  var eventCount: Int
  /// What happened on the way, by name: a batch of trials in which nothing ever did proves nothing.
  var occurrences: [String]
}

extension Schedule {
  /// Plays it.
  /// - Parameter receive: if given, the run is recorded for it.
  func run(recording receive: ((Recording) -> Void)? = nil) -> SimulationResult {
    switch subject.replication {
    case .quorum: RingSimulation.run(self, recording: receive)
    default: RaftSimulation.run(self, recording: receive)
    }
  }

  /// The schedule that a seed draws.
  static func drawn(
    _ subject: SimulationSubject, seed: UInt64, nodeCount: Int = 5,
    duration: Tick = 3 * Ticks.second
  ) -> Schedule {
    var generator = FaultGenerator(nodeCount: nodeCount, duration: duration, seed: seed)
    let steps = generator.steps(meanPause: Ticks.millisecond * Int(60 + seed % 8 * 40))
    return Schedule(
      subject, seed: seed, nodeCount: nodeCount, clientCount: 4, duration: duration, steps: steps)
  }
}
