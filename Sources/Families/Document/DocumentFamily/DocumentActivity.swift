import EngineAPI
import Topologies
import Workbench

/// Each load updates and reads the sample's documents by `_id`.
let activitySupport = ActivitySupport(
  [
    load("products", "name category price stock", keys: 10, "{$inc: {stock: 1}}"),
    load("posts", "author at text likes", keys: 20, "{$inc: {views: 1}}"),
    load("readings", "room at temperature humidity", keys: 1440, "{$inc: {checks: 1}}"),
    load("messages", "room author at text", keys: 60, "{$inc: {views: 1}}"),
  ], gauges: [.replicationLag(.seconds, lagsInSeconds)])

/// Compares the members' last optimes, as `rs.printSecondaryReplicationInfo()` does.
@Sendable private func lagsInSeconds(_ view: JSON) -> [Int?] {
  Dictionary(grouping: view.values(at: "members")) { $0["set"]?.stringValue }.values.map { set in
    let seconds = set.compactMap { Int($0["last"]?.stringValue?.prefix(while: \.isNumber) ?? "") }
      .filter { $0 > 0 }
    return (seconds.max() ?? 0) - (seconds.min() ?? 0)
  }
}

private func load(_ collection: String, _ fields: String, keys: Int, _ update: String) -> SampleLoad
{
  var mix = LoadMix(
    "updates and lookups of \(collection)",
    requests: [
      "db.\(collection).updateOne({_id: :key}, \(update))",
      "db.\(collection).findOne({_id: :key})",
    ])
  mix.keyCount = keys
  return SampleLoad(mix, ifView: "collection", collection, mentions: fields)
}
