/// The result of one simulation run.
struct SimulationResult: Equatable, Sendable {
  /// A description of the violated property; nil if all properties held.
  var broken: String?
  var history: ClientHistory
  var traceHash: UInt64
  var eventCount: Int
  /// The names of notable events in the run. They show whether a batch of runs exercised anything
  /// interesting.
  var occurrences: [String]
}

extension Schedule {
  /// Runs the schedule.
  /// - Parameter receive: if not nil, receives a recording of the run.
  func run(recording receive: ((Recording) -> Void)? = nil) -> SimulationResult {
    switch subject.replication {
    case .quorum: RingSimulation.run(self, recording: receive)
    default: RaftSimulation.run(self, recording: receive)
    }
  }

  /// Generates a random schedule from a seed.
  static func random(
    _ subject: SimulationSubject, seed: UInt64, nodeCount: Int = 5,
    duration: Tick = 3 * Ticks.second
  ) -> Schedule {
    var generator = FaultGenerator(nodeCount: nodeCount, duration: duration, seed: seed)
    let steps = generator.steps(meanPause: Ticks.millisecond * Int(60 + seed % 8 * 40))
    return Schedule(
      subject, seed: seed, nodeCount: nodeCount, clientCount: 4, duration: duration, steps: steps)
  }
}
