import EngineAPI
import EngineHost
import Topologies

/// Knows which samples each host still holds, so that `\load` never writes to the user's own data.
/// The list is stored in the host's journal, so it is undone together with the data.
package final class SampleTracker {
  /// False only if no host has had a sample. Writes then need no ``forget(removedBy:in:)``.
  private(set) var mayHaveAny = false
  private let engines: Engines

  init(_ engines: Engines) { self.engines = engines }

  /// Notes hosts from another process, whose journals may list samples.
  func noteRecoveredHosts() { mayHaveAny = true }

  /// Notes that the last step has deleted all of a host's data.
  func noteReset(of host: EngineHost) {
    if !host.addedSamples.isEmpty { host.journal.samples.append((engines.steps.last, [])) }
  }

  /// Lets `\load` write to a sample that was just added to a host.
  /// - Parameter index: its position in ``ActivitySupport/sampleLoads``.
  package func note(at index: Int, in host: EngineHost) {
    let indexes = host.addedSamples.union([index])
    host.journal.samples.append((engines.steps.last, indexes))
    mayHaveAny = true
  }

  /// Forgets a sample that a statement has removed, because the user may then reuse its names. A
  /// view is too slow for every write, so the statement's facts select the samples to check.
  func forget(removedBy submission: Submission, in hosted: HostedSession) {
    guard case let added = hosted.host.addedSamples, !added.isEmpty, !hosted.host.isBusy,
      let familyIndex = engines.slots.firstIndex(where: { $0.current === hosted.host }),
      let loads = engines.families[familyIndex].support(ActivitySupport.self)?.sampleLoads
    else { return }
    let facts = hosted.session.facts(of: submission) ?? .unknown
    guard facts.contains(.destroysData) else { return }
    let text = submission.opening.map(ASCII.lowercased)
    func mentions(_ words: [String]) -> Bool {
      words.contains { word in
        let start = Array(word.utf8)
        return text.indices.contains { text[$0] == start.first && text[$0...].starts(with: start) }
      }
    }
    let mayRemoveAny = facts.contains(.dropsObject)
    // A view does not show an open transaction's changes.
    let isUncommitted = mayRemoveAny && hosted.session.restoreStatements == nil
    let removed = added.filter { index in
      let isNamed = mentions(loads[index].names)
      if isNamed, isUncommitted { return true }
      return (mayRemoveAny || isNamed) && !holds(loads[index], in: familyIndex)
    }
    if !removed.isEmpty {
      hosted.host.journal.samples.append((engines.steps.last, added.subtracting(removed)))
    }
  }

  private func holds(_ load: SampleLoad, in familyIndex: Int) -> Bool {
    // One shard may hold the object, and any node may be down.
    let nodes = [[]] + engines.nodeNames(of: familyIndex).map { ["@\($0)"] }
    return nodes.contains { node in
      guard
        let text = try? engines.localHost(familyIndex).json(ofView: load.view + node)?.serialized()
      else { return false }
      let words = text.split { !$0.isLetter && !$0.isNumber && $0 != "_" }
      return Set(words).isSuperset(of: load.words)
    }
  }

  /// The workload of the first sample that `\sample` has added and the current family still holds.
  /// Names are not enough, because the user's own data can have the same ones.
  package func load() -> Workload? {
    let added = engines.currentHost?.addedSamples ?? []
    let loads = engines.current.family?.support(ActivitySupport.self)?.sampleLoads ?? []
    let found = loads.enumerated().first {
      added.contains($0.offset) && holds($0.element, in: engines.current.familyIndex)
    }
    guard var workload = found?.element.workload else { return nil }
    workload.note =
      "The requests change the sample's data." + (workload.note.map { "\n\($0)" } ?? "")
    return workload
  }
}

extension Submission {
  /// The first bytes, which name the objects that the statement works on.
  fileprivate var opening: [UInt8] {
    switch self {
    case .text(let text, _): Array(text.prefix(256))
    case .words(let words): Array(words.joined(separator: [0x20]).prefix(256))
    case .request(let request): Array(request.summary.line.utf8.prefix(256))
    }
  }
}

extension EngineHost {
  var addedSamples: Set<Int> { journal.samples.last?.indexes ?? [] }
}
