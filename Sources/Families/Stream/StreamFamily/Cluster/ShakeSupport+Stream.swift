import EngineAPI
import Simulation
import Topologies

extension ShakeSupport {
  static var kafka: ShakeSupport {
    var support = ShakeSupport(profile: ShakeProfile.init(kafka:))
    support.settingNames = ["acks", "min.insync.replicas", "unclean"]
    support.shardLossReason = "a record can be only in its one broker's page cache"
    return support
  }
}

extension ShakeProfile {
  fileprivate init(kafka settings: ClusterSettings) throws(EngineError) {
    let nodeCount = try settings.nodeCount()
    let chosenAcks = try settings.choice("acks", of: ["all", "1"])
    let acks = chosenAcks ?? (settings.mode == .asynchronous ? "1" : "all")
    let minimum = try settings.number("min.insync.replicas", in: 1...min(3, nodeCount))
    let isUnclean = try settings.choice("unclean", of: ["on", "off"]) == "on"
    var options = minimum.map { ["min.insync.replicas=\($0)"] } ?? []
    if isUnclean { options.append("unclean.leader.election.enable=true") }
    self.init(
      summary: ([counted(nodeCount, "broker"), "acks=\(acks)"] + options).joined(separator: ", "),
      failoverTime: (try settings.failoverDelay() ?? KafkaNode.sessionTimeout) + 3 * Ticks.second)
    sessionSetup = ["set acks=\(acks)"]
    adapt = { [options] workload in
      workload.schema = workload.schema.map { ([$0] + options).joined(separator: " ") }
      // The elements of one set go to all partitions.
      if workload.model == .sets {
        workload.editWrites { $0 = $0.map { $0.replacing("key=:key", with: "key=:n") } }
      }
      // A write with acks=all returns when the high watermark has passed all earlier records.
      let markers = (0..<(workload.partitionCount ?? 0)).map {
        "produce load_items partition=\($0) acks=all end"
      }
      let statements = markers + (workload.finalRead?.statements ?? [])
      workload.finalRead = .read(statements, at: markers.count..<statements.count)
    }
    staleReason = "a leader that is cut off serves consumers until it learns of its successor"
    caveat =
      "Kafka does not sync before it acknowledges, so it keeps a record only if some in-sync "
      + "replica keeps its power. These schedules only kill the processes."
    if acks == "1" {
      lossReason = "with acks=1, a leader acknowledges a record before any follower has it"
    } else if isUnclean {
      lossReason = "an unclean election makes a replica the leader that lacks committed records"
    } else if (minimum ?? 1) == 1 {
      lossReason =
        "with min.insync.replicas=1, a record can be only in one broker's page cache; "
        + "these schedules only kill it, but \\stop NODE power loses it"
    }
  }
}
