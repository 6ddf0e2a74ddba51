import EngineAPI
import EngineHost

/// Each fork has its own timeline, but `\undo` reverts a script or a command as a whole, even if it
/// has changed several forks.
extension Workbench {
  typealias LinkedChange = (step: UInt64, fork: EngineHost, current: EngineHost)

  /// The forks that are not on the timeline.
  /// - Parameter familyIndex: nil for those of all families.
  func otherForks(in familyIndex: Int?) -> [Track] {
    var found: [Track] = []
    for (index, slot) in slots.enumerated() where familyIndex == nil || familyIndex == index {
      for (_, fork) in slot.forks where !slot.layout.timeline.contains(fork.lineage) {
        found.append((index, fork))
      }
    }
    return found
  }

  /// The newest change of each other fork, if its script or command also used the current fork.
  func linkedChanges(in familyIndex: Int?) -> [LinkedChange] {
    var found: [LinkedChange] = []
    for (index, fork) in otherForks(in: familyIndex) {
      guard let step = fork.journal.newestChange, let current = slots[index].current else {
        continue
      }
      let range = steps.script(containing: step)?.steps ?? step...step
      let floor = max(fork.journal.lastUnreachableStep, current.journal.lastUnreachableStep)
      // Undoing a `\topology` would also change which fork is current.
      guard isLinked(fork, in: range), isLinked(current, in: range), floor < range.lowerBound,
        slots[index].layout.changes.allSatisfy({ $0.step < range.lowerBound })
      else { continue }
      found.append((step, fork, current))
    }
    return found
  }

  /// Says what an undo of some steps does to the other forks that they have used.
  func forkNotices(for range: ClosedRange<UInt64>, in familyIndex: Int?, moved: Set<Int>)
    -> [Notice]
  {
    var found: [Notice] = []
    for (index, fork) in otherForks(in: familyIndex)
    where isLinked(fork, in: range) && fork.journal.hasStep(from: range.lowerBound, skipsIdle: true)
    {
      let name =
        "the fork \(slots[index].layout.name(of: fork.lineage) ?? "") of \(fork.family.name)"
      let text =
        moved.contains(fork.lineage)
        ? "also undone in \(name)" : "\(name) keeps its changes; use \\undo there to revert them"
      found.append(Notice(text))
    }
    return found
  }

  private func isLinked(_ host: EngineHost, in range: ClosedRange<UInt64>) -> Bool {
    forkLinks.contains { range.contains($0.step) && $0.lineages.contains(host.lineage) }
  }
}
