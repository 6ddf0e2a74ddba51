import GraphEngine
import Simulation

/// Conditions for the assertions of ``GraphServer``.
extension GraphServer {
  /// Records a Raft entry that this server is about to apply.
  /// - Parameter commit: nil for a snapshot.
  /// - Returns: whether the entry is committed, and agrees with the entries of all servers.
  func recordEntry(_ commit: GraphCommit?, at index: Int) -> Bool {
    let newest = model.auditedEntry
    if index > newest.index { model.auditedEntry = (index, commit?.lastID) }
    guard index <= model.raft[node]?.commitIndex ?? index else { return false }
    guard let commit, let lastID = newest.lastID, index >= newest.index else { return true }
    return lastID == (index == newest.index ? commit.lastID : commit.previousID)
  }
}
