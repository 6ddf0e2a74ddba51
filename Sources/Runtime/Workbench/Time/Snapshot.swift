import EngineHost

/// The state of a workbench as a value: every engine with its random generators, the forks and
/// clusters, the flows and the clock. No engine runs until it is restored.
///
///     \undo \rewind \back \redo     edit the journals, and restore it in place
///     \compare \baseline            start new hosts from it
///     \fork \save                   start new hosts from a part of it
struct Snapshot {
  /// One for each family.
  var layouts: [ForkLayout]
  /// By lineage.
  var hosts: [Int: EngineHost.Snapshot] = [:]
  var flows: FlowHistory
  var clockMovedMilliseconds: Int64

  /// Applies or reverts each `\topology` and `\flow` according to the journals.
  mutating func followJournals() {
    for family in layouts.indices {
      for (index, change) in layouts[family].changes.enumerated()
      where contains(change.step, on: change.before.current) == !change.isApplied {
        layouts[family].changes[index].isApplied.toggle()
        if let selection = layouts[family].changedSelection {
          layouts[family].selection = selection
        }
      }
    }
    let changes = layouts.flatMap(\.changes)
    for (index, entry) in flows.entries.enumerated() {
      let isApplied =
        entry.isOfTopology
        ? changes.first { $0.step == entry.step }?.isApplied
        : contains(entry.step, on: entry.lineage)
      flows.entries[index].isApplied = isApplied ?? entry.isApplied
    }
  }

  /// Whether a step is in a host's journal; nil if the journal does not reach back to it.
  private func contains(_ step: UInt64, on lineage: Int) -> Bool? {
    guard let journal = hosts[lineage]?.journal, step > journal.lastUnreachableStep else {
      return nil
    }
    return journal.start(ofStep: step) != nil
  }
}
