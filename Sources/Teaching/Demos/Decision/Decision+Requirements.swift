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
    var writesOffline = false
    var seed: UInt64 = 1
    /// Nil if no rate or size was given.
    var estimate: CapacityEstimate?
    /// Whether ad hoc queries run on a copy of the data in a column store.
    var usesColumnStore = false

    init(_ words: ArraySlice<String>, for workload: Workload) throws(EngineError) {
      (fitsInMemory, losesNothing) = (workload.fitsInMemory, workload.losesNothing)
      writesOffline = workload.writesOffline
      var estimate = CapacityEstimate()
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
          if try estimate.apply(word) { continue }
          guard word.hasPrefix("seed="), let number = UInt64(word.dropFirst("seed=".count)) else {
            throw EngineError(
              "decide", .usage, "unknown option '\(word)'",
              hint: "The options are machines=one|many, size=typical|memory|disk, "
                + "queries=known|adhoc, reads=old|latest, loss=typical|none|second, "
                + "write_rate=N, read_rate=N and data=SIZE. `\\help decide` lists the others.")
          }
          seed = number
        }
      }
      if estimate != CapacityEstimate() {
        if (1...estimate.nodeMemoryBytes).contains(estimate.dataBytes), !words.contains("size=disk")
        {
          fitsInMemory = true
        }
        // Caches and read replicas both return stale data.
        estimate.readScaling = reads == .latest ? .shardsOnly : workload.readScaling
        estimate.isInMemory = fitsInMemory
        guard estimate.shardCount == 1 || !words.contains("machines=one") else {
          throw EngineError(
            "decide", .usage, "the estimate needs \(estimate.shardCount) shards, not one machine",
            hint: "Omit machines=one, or raise node_rate, node_data or node_memory.")
        }
        (self.estimate, isSpread) = (estimate, isSpread || estimate.shardCount > 1)
      }
      usesColumnStore = hasAdHocQueries && isSpread && workload.isAppendOnly
    }

    /// The other systems in a design around a candidate, each with its role.
    func companions(of candidate: Candidate, in workload: Workload) -> [String] {
      let cache = "Redis as a cache; the database gets every read while the cache is empty"
      let reports = "a column store, such as ClickHouse, for ad hoc queries on a copy that lags"
      return [
        candidate.companion, workload.companion, estimate?.usesCache == true ? cache : nil,
        usesColumnStore ? reports : nil,
      ].compactMap(\.self)
    }

    /// The requirement that the real system fails according to its documentation, if any.
    func objection(to candidate: Candidate) -> String? {
      let system = candidate.system
      if writesOffline, reads == .latest { return "a disconnected site cannot see other writes" }
      if system.keepsDataInMemory, !fitsInMemory { return "all of the data must fit in memory" }
      if isSpread, !candidate.scalesOut { return "writes go to a single machine" }
      if hasAdHocQueries, !usesColumnStore, !system.hasAdHocQueries { return "no ad hoc queries" }
      if isSpread, losesNothing, system.failoverSetting == nil {
        return "a failover can lose acknowledged writes"
      }
      if isSpread, reads == .latest, system.freshReadSetting == nil {
        return "a node that is cut off can serve stale reads"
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
      } else if isSpread, let setting = system.freshReadSetting {
        conditions.append(setting)
      }
      return conditions
    }
  }
}
