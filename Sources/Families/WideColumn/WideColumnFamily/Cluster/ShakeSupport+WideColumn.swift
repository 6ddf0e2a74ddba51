import EngineAPI
import Simulation
import Topologies

extension ShakeSupport {
  /// Conditional operations are lightweight transactions and SERIAL reads.
  static var cassandra: ShakeSupport {
    var support = ShakeSupport { _ in
      var profile = ShakeProfile()
      profile.isReadableOnEveryNode = true
      return profile
    }
    support.ring = { (ring, settings) throws(EngineError) in
      var profile = RingProfile()
      profile.replicaCount = try replicationFactor(settings["rf"], ring)
      profile.level = try consistency(settings["level"], ring)
      profile.sessionSetup = profile.level.map { ["CONSISTENCY \($0.name);"] } ?? []
      profile.conditional = RingProfile.Conditional(
        readSetup: ["CONSISTENCY SERIAL;"],
        create: "INSERT INTO load.items (id, n) VALUES (:key, 0) IF NOT EXISTS;",
        compareAndSet: "UPDATE load.items SET n = :n WHERE id = :key IF n = :old;")
      return profile
    }
    support.settingNames = ["level", "rf"]
    support.defaults = ["commitlog_sync=batch"]
    return support
  }

  /// - Parameter text: the replication factor in each data center.
  private static func replicationFactor(_ text: String?, _ ring: RingSettings) throws(EngineError)
    -> Int
  {
    let factorMax = ring.nodeCount / ring.dataCenterCount
    guard let factor = Int(text ?? "\(min(3, factorMax))"), (1...factorMax).contains(factor) else {
      throw .cluster("rf= takes 1 to \(factorMax), the number of nodes in a data center")
    }
    return factor
  }

  /// A session that sets no level follows the ring's `r=` and `w=`.
  private static func consistency(_ level: String?, _ ring: RingSettings) throws(EngineError)
    -> ConsistencyLevel?
  {
    guard level != nil || ring.readCount == nil && ring.writeCount == nil else { return nil }
    let levels: [ConsistencyLevel] = [
      .count(1), .count(2), .count(3), .quorum, .all, .localOne, .localQuorum, .eachQuorum,
    ]
    let (names, name) = (levels.map { $0.name.lowercased() }, level ?? "quorum")
    guard let index = names.firstIndex(of: name) else {
      throw .cluster("cannot test level \(name): level= takes \(names.joined(separator: ", "))")
    }
    return levels[index]
  }
}
