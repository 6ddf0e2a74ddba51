import EngineAPI
import EngineHost

/// Finds the other forks that an undo concerns. Each fork has its own timeline, but `\undo` reverts
/// a script or a command as a whole, even if it has changed several forks.
struct LinkedForks {
  let engines: Engines
  /// Nil for all families.
  let familyIndex: Int?

  typealias Change = (step: UInt64, fork: EngineHost, current: EngineHost)

  /// The newest change of each other fork, if its script or command also used the current fork.
  func changes() -> [Change] {
    engines.otherForks(in: familyIndex).compactMap { index, fork in
      let slot = engines[index]
      guard let step = fork.journal.newestChange, let current = slot.current else { return nil }
      let range = engines.steps.script(containing: step)?.steps ?? step...step
      let floor = max(fork.journal.lastUnreachableStep, current.journal.lastUnreachableStep)
      // Undoing a `\topology` would also change which fork is current.
      guard isLinked(fork, in: range), isLinked(current, in: range), floor < range.lowerBound,
        slot.layout.changes.allSatisfy({ $0.step < range.lowerBound })
      else { return nil }
      return (step, fork, current)
    }
  }

  /// Says what an undo of some steps does to the other forks that they have used.
  func notices(for range: ClosedRange<UInt64>, moved: Set<Int>) -> [Notice] {
    engines.otherForks(in: familyIndex).compactMap { index, fork in
      guard isLinked(fork, in: range), fork.journal.hasStep(from: range.lowerBound, skipsIdle: true)
      else { return nil }
      let forkName = engines[index].layout.name(of: fork.lineage) ?? ""
      let name = "the fork \(forkName) of \(fork.family.name)"
      return moved.contains(fork.lineage)
        ? "also undone in \(name)" : "\(name) keeps its changes; use \\undo there to revert them"
    }
  }

  private func isLinked(_ host: EngineHost, in range: ClosedRange<UInt64>) -> Bool {
    engines.forkLinks.contains { range.contains($0.step) && $0.lineages.contains(host.lineage) }
  }
}
