import EngineAPI
import EngineHost
import Topologies
import Workbench

/// A view that a family offers, whether or not its engine is open.
struct CatalogedView {
  let family: String
  let topic: Topic
  let needsCluster: Bool

  var shortName: String { ViewCatalog.shortName(topic.name, family: family) }

  /// Asks empty engines in memory, so that none of the user's data is opened.
  static func all(in workbench: Workbench) -> [CatalogedView] {
    let scratch = Workbench(
      families: workbench.families, disks: .memory, clock: WorkbenchClock(virtual: VirtualClock()),
      budget: StatementBudget(interrupt: InterruptFlag()))
    defer { try? scratch.close() }
    return workbench.families.enumerated().flatMap { index, family -> [CatalogedView] in
      let own: [Topic] = (try? scratch.engines.host(index).engine.topics) ?? []
      _ = try? scratch.replicate(index, on: Topology(parsing: ["cluster"]))
      let added: [Topic] = ((try? scratch.engines.host(index).engine.topics) ?? []).filter {
        topic in
        !own.contains { $0.name == topic.name }
      }
      return own.map { CatalogedView(family: family.name, topic: $0, needsCluster: false) }
        + added.map { CatalogedView(family: family.name, topic: $0, needsCluster: true) }
    }
  }
}

extension Workbench {
  /// Like `findTopic`, but a short name may also be that of another family's view.
  /// - Throws: `reference`, with the choices if several families have the view, or with the command
  ///   that starts the cluster that it needs.
  func findTopicInAnyFamily(_ name: String) throws(EngineError) -> ViewCatalog.FoundTopic {
    var failure: EngineError
    do throws(EngineError) { return try self.views.findTopic(name) } catch { failure = error }
    guard failure.category == .reference, !families.isEmpty,
      servers.chosen(of: current.familyIndex) == nil
    else { throw failure }
    let views: [CatalogedView] = CatalogedView.all(in: self).filter {
      $0.shortName == name || $0.topic.name == name
    }
    let own: CatalogedView? = views.first { $0.family == current.family?.name }
    var names: [String] = familyNames.indices.filter(engines.isOpen).compactMap {
      try? self.views.findTopic("\(familyNames[$0]).\(name)").topic.name
    }
    if names.isEmpty { names = views.filter { !$0.needsCluster }.map(\.topic.name) }
    if own == nil, names.count == 1 {
      let found: ViewCatalog.FoundTopic = try self.views.findTopic(names[0])
      notices.append(Notice("showing \(names[0]), a view of another family"))
      return found
    }
    if own == nil, !names.isEmpty {
      failure.hint = "Other families have it: \(names.joined(separator: ", "))."
    } else if let view = own ?? views.first, view.needsCluster {
      failure.hint = "\(view.topic.name) needs a cluster: `\\topology \(view.family) cluster`."
    }
    throw failure
  }
}
