import EngineAPI
import Topologies
import Workbench

/// Each load updates and reads the sample's documents by `_id`.
let activitySupport = ActivitySupport(
  [
    load("products", "name category price stock", keys: 10, setting: "stock"),
    load("posts", "author at text likes", keys: 20, setting: "views"),
    load("readings", "room at temperature humidity", keys: 1440, setting: "checks"),
    load("messages", "room author at text", keys: 60, setting: "views"),
  ], gauges: [.replicationLag(.seconds, lagsInSeconds)])

/// Compares the members' last optimes, as `rs.printSecondaryReplicationInfo()` does.
@Sendable private func lagsInSeconds(_ view: JSON) -> [Int?] {
  Dictionary(grouping: view.values(at: "members")) { $0["set"]?.stringValue }.values.map { set in
    let seconds = set.compactMap { Int($0["last"]?.stringValue?.prefix(while: \.isNumber) ?? "") }
      .filter { $0 > 0 }
    return (seconds.max() ?? 0) - (seconds.min() ?? 0)
  }
}

private func load(_ collection: String, _ fields: String, keys: Int, setting field: String)
  -> SampleLoad
{
  var workload = Workload(
    .registers, "updates and lookups of \(collection)",
    operations: [
      .write(["db.\(collection).updateOne({_id: :key}, {$set: {\(field): :n}})"]),
      .read(["db.\(collection).findOne({_id: :key})"]),
    ], format: .field(field))
  workload.useExistingRows(count: keys)
  return SampleLoad(workload, ifView: "collection", collection, mentions: fields)
}
