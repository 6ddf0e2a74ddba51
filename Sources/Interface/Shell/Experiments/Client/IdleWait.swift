import Experiments
import EngineAPI
import EngineHost
import Simulation
import Topologies
import Workbench

/// Lets time pass while every client is blocked, until a reply or a timeout ends a wait.
struct IdleWait {
  private var milliseconds = 0

  /// Each step doubles the total, so that a short wait hardly moves the clocks.
  /// - Returns: false once the clients have waited for as long as their timeout.
  mutating func advance(_ workbench: Workbench) throws(EngineError) -> Bool {
    guard milliseconds < ExperimentClient.timeoutSeconds * 1000 else { return false }
    let step = min(max(milliseconds, 8), 1000)
    milliseconds += step
    try workbench.letTimePass(milliseconds: step)
    return true
  }
}

extension Workbench {
  /// Takes disk images, so that the copies that follow need not replay the journals.
  func prepareForCopies() { for host in engines.openHosts { host.takeImage() } }

  /// Advances the clusters, or the clock if there is no cluster.
  func letTimePass(milliseconds: Int) throws(EngineError) {
    if let server = servers.chosen(of: current.familyIndex) {
      return try servers.wait(milliseconds: Int64(milliseconds), at: server)
    }
    guard let family = families.indices.first(where: engines.isReplicated) else {
      return try timekeeper.advanceClock(byMilliseconds: Int64(milliseconds))
    }
    let duration = ClusterCommand.Amount(
      milliseconds * Ticks.millisecond, spelled: "\(milliseconds)ms")
    _ = try clusters.run(.advance(duration), in: try engines.host(family))
  }
}

extension [Int] {
  /// Every order of the elements, starting with the given one.
  var permutations: [[Int]] {
    isEmpty ? [[]] : flatMap { first in filter { $0 != first }.permutations.map { [first] + $0 } }
  }
}
