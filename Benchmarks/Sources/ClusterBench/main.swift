import EngineAPI
import Glibc
import Simulation

/// Runs `work`, which returns an event count, and prints its CPU time and events per second.
func measure(_ name: String, _ work: () throws -> Int) rethrows {
  func now() -> Double {
    var time = timespec()
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &time)
    return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
  }
  let start = now()
  let count = try work()
  let seconds = now() - start
  print(
    name, count, Math.format(seconds, decimals: 2), Int(Double(count) / seconds), separator: "\t")
  fflush(nil)
}

/// Times each demo that needs no database, and prints its report if a result is unexpected.
func playDemonstrations() {
  for demonstration in Demonstration.ofClusters where !demonstration.needsDatabase {
    measure(demonstration.name) {
      let report = demonstration.play(seed: 1)
      if !report.isAsExpected { print(report) }
      return 1
    }
  }
}

print("load\tevents\tseconds\tevents a second")
measure("bare loop") {
  _ = SimulatorLoad.relay(eventCount: 10_000_000, seed: 1)
  return 10_000_000
}
let words = CommandLine.arguments.dropFirst()
let loads = words.isEmpty ? ["1000 raft", "1000 quorum", "1000 sync"] : Array(words)
for load in loads {
  if load == "demos" {
    playDemonstrations()
    continue
  }
  let words = load.split(separator: " ").map(String.init)
  try measure(load) {
    let report = try Nemesis.shake(words, seed: 0, InterruptFlag())
    if !report.holds { print(report) }
    return report.eventCount
  }
}
