import EngineAPI
import EngineHost
import Topologies

/// The loads of a family's samples, and the storage activity that the panes show under a load.
package struct ActivitySupport: Sendable {
  /// In the order in which `\sample` lists the samples.
  package let sampleLoads: [SampleLoad]
  /// The view that is shown with the load on one node; nil for the first default pane.
  package let pane: String?
  package let gauges: [Gauge]

  package init(_ sampleLoads: [SampleLoad], pane: String? = nil, gauges: [Gauge]) {
    (self.sampleLoads, self.pane, self.gauges) = (sampleLoads, pane, gauges)
  }
}

/// A sample's mix of requests, and the view that shows whether the sample is loaded. Unlike a
/// query, a view adds no step, cannot wait, and cannot abort the user's transaction.
package struct SampleLoad: Sendable {
  let mix: LoadMix
  let view: [String]
  let words: [Substring]

  /// The objects that the view looks for.
  var names: [String] { view.count > 1 ? [view[1]] : words.map { $0.lowercased() } }

  /// - Parameter words: the names, separated by spaces, that the view's JSON must contain.
  package init(_ mix: LoadMix, ifView view: String..., mentions words: String = "") {
    (self.mix, self.view, self.words) = (mix, view, words.split(separator: " "))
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

extension Workbench {
  package var activitySupport: ActivitySupport? { currentFamily?.support(ActivitySupport.self) }

  /// Lets `\load` write to a sample that was just added to a host.
  /// - Parameter index: its position in ``ActivitySupport/sampleLoads``.
  package func noteSample(at index: Int, in host: EngineHost) {
    let indexes = host.addedSamples.union([index])
    host.journal.samples.append((steps.last, indexes))
    hasHadSample = true
  }

  /// Forgets a sample that a statement has removed, because the user may then reuse its names. A
  /// view is too slow for every write, so the statement's facts select the samples to check.
  func forgetSamples(removedBy submission: Submission, in hosted: HostedSession) {
    guard case let added = hosted.host.addedSamples, !added.isEmpty, !hosted.host.isBusy,
      let familyIndex = slots.firstIndex(where: { $0.current === hosted.host }),
      let loads = families[familyIndex].support(ActivitySupport.self)?.sampleLoads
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
      hosted.host.journal.samples.append((steps.last, added.subtracting(removed)))
    }
  }

  private func holds(_ load: SampleLoad, in familyIndex: Int) -> Bool {
    // One shard may hold the object, and any node may be down.
    let nodes = [[]] + nodeNames(of: familyIndex).map { ["@\($0)"] }
    return nodes.contains { node in
      guard let text = json(ofView: load.view + node, in: familyIndex)?.serialized() else {
        return false
      }
      let words = text.split { !$0.isLetter && !$0.isNumber && $0 != "_" }
      return Set(words).isSuperset(of: load.words)
    }
  }

  /// The mix of the first sample that `\sample` has added and the current family still holds. Names
  /// are not enough, because the user's own data can have the same ones.
  package func sampleLoad() -> LoadMix? {
    let added: Set<Int> =
      families.isEmpty ? [] : slots[currentFamilyIndex].current?.addedSamples ?? []
    let loads = (activitySupport?.sampleLoads ?? []).enumerated().filter {
      added.contains($0.offset)
    }
    let found = loads.map(\.element).first { holds($0, in: currentFamilyIndex) }
    guard var mix = found?.mix else { return nil }
    mix.note = "The requests change the sample's data." + (mix.note.map { "\n\($0)" } ?? "")
    return mix
  }

  /// The current value of each gauge that applies to the current family's topology and data.
  package func readGauges() -> [(gauge: Gauge, value: Int)] {
    var views: [[String]: JSON?] = [:]
    func view(_ words: [String]) -> JSON? {
      if let known = views[words] { return known }
      let read = json(ofView: words, in: currentFamilyIndex)
      views.updateValue(read, forKey: words)
      return read
    }
    return ([Gauge.logLag] + (activitySupport?.gauges ?? [])).compactMap { gauge in
      gauge.read(view).map { (gauge, $0) }
    }
  }

  /// - Parameter words: a view's short name and its arguments.
  private func json(ofView words: [String], in familyIndex: Int) -> JSON? {
    guard let host = try? localHost(familyIndex), !host.isBusy else { return nil }
    let topic = "\(host.family.name).\(words[0])"
    guard host.engine.topics.contains(where: { $0.name == topic }),
      let model = try? host.engine.viewModel(of: topic, arguments: Array(words.dropFirst()))
    else { return nil }
    return JSON(reflecting: model)
  }
}
