import EngineAPI
import Simulation

extension QuorumViewModel {
  private static let listedOperationCountMax = 4

  var claim: Claim? {
    guard let last = operations.last else { return nil }
    if !holders.isEmpty {
      let stored = "\(holders.inProse) \(holders.count == 1 ? "has" : "have") stored"
      return Claim(
        isSuccessful
          ? "\(stored) the write; \(last.level) waited for "
            + counted(last.counted.count, "acknowledgment")
          : "the write timed out but was not rolled back: \(stored) it",
        shownBy: holderPaths.map { .inspect($0, of: "\(family).nodes", due: true) })
    }
    guard isSuccessful else {
      return Claim(
        "the \(last.kind) did not get the \(counted(last.requiredCount, "response")) that it "
          + "needed", .observation)
    }
    let (stale, repaired) = (union(\.stale), union(\.repaired))
    if !stale.isEmpty {
      let repair =
        repaired.isEmpty
        ? "but the read did not repair it" : "so read repair updated \(repaired.inProse)"
      return Claim("\(stale.inProse) returned stale data, \(repair)", .observation)
    }
    guard overlap?.shared.isEmpty == true else { return nil }
    return Claim(
      "the read used none of the nodes in the last write's quorum, so it could have returned "
        + "stale data",
      .observation)
  }

  func union(_ part: (Operation) -> [String]) -> [String] {
    let all = Set(operations.flatMap(part))
    return nodes.filter(all.contains)
  }

  func figure() -> Figure {
    var keys: [Figure.Key] = [
      .init("m", "messages", "\\view messages"), .init("r", "replicas", "\\view replicas"),
      .init("s", "shake", "\\shake 20"), .init("d", "R and W demo", "\\demo quorum"),
    ]
    if hasNamedLevels { keys.insert(.init("l", "level", "CONSISTENCY ", isDraft: true), at: 0) }
    return .panel(
      Figure.Panel(
        title: "quorum", subject: family, facts: ["coordinator \(coordinator)"] + quorumFacts,
        body: .stack([.lanes(QuorumTimeline(self).lanes), .notes(notes)]), claim: claim,
        keys: keys, participants: nodes))
  }

  private var quorumFacts: [String] {
    if let overlap {
      return ["N=\(overlap.replicaCount) W=\(overlap.writeCount) R=\(overlap.readCount)"]
    }
    guard let last = operations.last else { return [] }
    return ["N=\(last.replicas.count) \(last.kind == "write" ? "W" : "R")=\(last.requiredCount)"]
  }

  private var notes: [FigureNote] {
    var notes = [FigureNote("request", FigureText(statement, .dim))]
    for round in operations.prefix(Self.listedOperationCountMax) {
      let needs = "\(round.level) needs \(round.requiredCount) of \(round.replicas.count)"
      let sign = round.isSuccessful ? FigureText("✓", .good) : FigureText("✗", .bad)
      notes.append(.init(round.kind, "\(sign) \(needs); counted \(round.counted.inProse)"))
    }
    let unlisted = [
      (operations.count - Self.listedOperationCountMax, "more request"),
      (omittedEventCount, "more event"),
    ].filter { $0.0 > 0 }.map { counted($0, $1) }
    if !unlisted.isEmpty { notes.append(.init("omitted", FigureText(unlisted.inProse, .dim))) }
    if let overlap { notes += Self.notes(about: overlap) }
    let (repaired, hinted) = (union(\.repaired), union(\.hinted))
    if !repaired.isEmpty {
      notes.append(.init("repair", "\(repaired.inProse) ← the newest version (read repair)"))
    }
    if !hinted.isEmpty {
      notes.append(.init("hints", "stored for \(hinted.inProse) (hinted handoff)"))
    }
    return notes
  }

  private static func notes(about overlap: Overlap) -> [FigureNote] {
    func set(_ nodes: [String]) -> String { "{\(nodes.joined(separator: ", "))}" }
    let mustMeet = overlap.readCount + overlap.writeCount > overlap.replicaCount
    let sum = "R + W = \(overlap.readCount) + \(overlap.writeCount)"
    let rule: FigureText =
      mustMeet
      ? "\(sum) > N = \(overlap.replicaCount): \("strict quorums always overlap", .good)"
      : "\(sum) ≤ N = \(overlap.replicaCount): \("a read can miss a write", .warning)"
    let shared = FigureText("both \(set(overlap.shared))", overlap.shared.isEmpty ? .bad : .good)
    return [
      .init("sets", "write \(set(overlap.writeNodes))  read \(set(overlap.readNodes))  \(shared)"),
      .init("overlap", rule),
    ]
  }
}
