import EngineAPI

extension Decision {
  enum Reads: String, Sendable { case old, latest }

  /// The application's requirements, apart from its workload.
  struct Requirements: Equatable, Sendable {
    /// No acknowledged write may be lost.
    var losesNothing: Bool
    /// The data or the load needs several machines.
    var isSpread = false
    /// The required freshness of reads on a cluster; nil if it was not specified.
    var reads: Reads?
    var fitsInMemory: Bool
    var hasAdHocQueries = false
    var seed: UInt64 = 1

    init(_ words: some Sequence<String>, for workload: Workload) throws(EngineError) {
      (fitsInMemory, losesNothing) = (workload.fitsInMemory, workload.losesNothing)
      for word in words {
        switch word {
        case "loss=none", "loss=second": losesNothing = word == "loss=none"
        case "loss=typical": losesNothing = workload.losesNothing
        case "machines=many", "machines=one": isSpread = word == "machines=many"
        case "reads=old", "reads=latest": reads = word == "reads=old" ? .old : .latest
        case "size=memory", "size=disk": fitsInMemory = word == "size=memory"
        case "size=typical": fitsInMemory = workload.fitsInMemory
        case "queries=adhoc", "queries=known": hasAdHocQueries = word == "queries=adhoc"
        default:
          guard word.hasPrefix("seed="), let number = UInt64(word.dropFirst("seed=".count)) else {
            throw EngineError(
              "decide", .usage, "unknown option '\(word)'",
              hint: "The options are machines=one|many, size=typical|memory|disk, "
                + "queries=known|adhoc, reads=old|latest, loss=typical|none|second and seed=N.")
          }
          seed = number
        }
      }
    }

    /// The requirement that the real system fails according to its documentation, if any.
    func objection(to candidate: Candidate) -> String? {
      let system = candidate.system
      if system.keepsDataInMemory, !fitsInMemory { return "all of the data must fit in memory" }
      if isSpread, !candidate.scalesOut { return "writes go to a single machine" }
      if hasAdHocQueries, !system.hasAdHocQueries { return "no ad hoc queries" }
      if isSpread, losesNothing, system.failoverSetting == nil {
        return "a failover can lose acknowledged writes"
      }
      return candidate.missingFeature
    }

    /// The configuration or application work needed for a candidate to meet the requirements.
    func conditions(for candidate: Candidate) -> [String] {
      let system = candidate.system
      var conditions: [String] = []
      if isSpread, let sharding = candidate.sharding { conditions.append(sharding) }
      if losesNothing, let setting = system.syncSetting {
        conditions.append("to survive a power failure, use \(setting.name)")
      }
      if losesNothing, isSpread, let setting = system.failoverSetting {
        conditions.append("to survive a failover, use \(setting)")
      }
      guard reads == .latest else { return conditions }
      if candidate.visibleWrite != nil {
        conditions.append("write with refresh=true or refresh=wait_for")
      } else if isSpread {
        conditions.append(system.hasLeader ? "read from the leader" : "read and write at QUORUM")
      }
      return conditions
    }
  }
}
