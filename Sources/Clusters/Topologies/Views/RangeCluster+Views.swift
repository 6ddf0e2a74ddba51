import EngineAPI
import Simulation

extension RangeCluster {
  package var topics: [Topic] {
    let family = cluster.family.name
    return [
      Topic(
        "\(family).ranges", "each range's keys, replicas, leader and recent writes",
        syntax: "[TABLE]", pane: 2),
      Topic("\(family).commit", "the last commit's locks, replication and commit wait", pane: 3),
      Topic("\(family).truetime", "each clock's interval, compared with true time"),
    ]
  }

  package func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel
  {
    let family = cluster.family.name
    if topic == "\(family).ranges" { return try rangesView(of: arguments.joined(separator: " ")) }
    guard arguments.isEmpty else { throw .cluster("the view \(topic) takes no arguments") }
    if topic == "\(family).commit" {
      return CommitTimelineViewModel(
        family: family, commit: commits.last, waitsAtCommit: settings.waitsAtCommit,
        now: network.now)
    }
    return TrueTimeViewModel(
      family: family, epsilonNanoseconds: settings.epsilon, waitsAtCommit: settings.waitsAtCommit,
      clocks: cluster.present.map {
        .init(node: $0.name, errorNanoseconds: clock.reading(on: $0.id) - clock.now)
      })
  }

  /// - Parameter relation: empty for all tables and indexes.
  private func rangesView(of relation: String) throws(EngineError) -> RangesViewModel {
    let stored = (try? database?.relation(named: relation)).flatMap(name(of:)) ?? relation
    let shown = summaries.filter { relation.isEmpty ? !$0.isSystem : $0.relation == stored }
    guard relation.isEmpty || !shown.isEmpty else {
      throw .cluster(
        "there is no table or index '\(relation)'", hint: "\\view ranges lists all of them.")
    }
    return RangesViewModel(shown, in: cluster)
  }
}
