import EngineAPI
import Simulation
import Topologies

extension ShakeSupport {
  /// One row per register. Conditional operations are lightweight transactions and SERIAL reads.
  static var cassandra: ShakeSupport {
    var support = ShakeSupport { _ in
      var workload = SetWorkload(
        add: { ["INSERT INTO shake.items (n) VALUES (\($0));"] },
        read: ["SELECT n FROM shake.items;"],
        values: { (outcome) throws(EngineError) in try outcome.numbers() })
      workload.schema = [
        "CREATE KEYSPACE shake WITH replication = {'class': 'SimpleStrategy', "
          + "'replication_factor': 1};", "CREATE TABLE shake.items (n int PRIMARY KEY);",
      ]
      workload.isReadableOnEveryNode = true
      return workload
    }
    support.registers = { (ring, settings) throws(EngineError) in
      var workload = RegisterWorkload(
        write: { "UPDATE shake.registers SET value = \($1) WHERE id = \($0);" },
        read: { "SELECT value FROM shake.registers WHERE id = \($0);" },
        value: { (outcome) throws(EngineError) in try firstCell(of: outcome).flatMap { Int($0) } })
      workload.schema = [
        "CREATE KEYSPACE shake WITH replication = \(try replication(settings["rf"], ring));",
        "CREATE TABLE shake.registers (id int PRIMARY KEY, value int);",
      ]
      workload.level = try consistency(settings["level"], ring)
      workload.sessionSetup = workload.level.map { ["CONSISTENCY \($0.name);"] } ?? []
      workload.conditional = RegisterWorkload.Conditional(
        readSetup: ["CONSISTENCY SERIAL;"],
        create: { "INSERT INTO shake.registers (id, value) VALUES (\($0), \($1)) IF NOT EXISTS;" },
        compareAndSet: {
          "UPDATE shake.registers SET value = \($2) WHERE id = \($0) IF value = \($1);"
        },
        isApplied: { (outcome) throws(EngineError) in
          try firstCell(of: outcome)?.lowercased() == "true"
        })
      return workload
    }
    support.settingNames = ["level", "rf"]
    support.defaults = ["commitlog_sync=batch"]
    return support
  }

  private static func firstCell(of outcome: Outcome) throws(EngineError) -> String? {
    guard case .rows(let rows) = outcome, let batch = try rows.nextBatch(), batch.rowCount > 0
    else { return nil }
    return batch.cell(row: 0, column: 0).map { String(decoding: $0, as: UTF8.self) }
  }

  /// - Parameter text: the replication factor in each data center.
  private static func replication(_ text: String?, _ ring: RingSettings) throws(EngineError)
    -> String
  {
    let factorMax = ring.nodeCount / ring.dataCenterCount
    guard let factor = Int(text ?? "\(min(3, factorMax))"), (1...factorMax).contains(factor) else {
      throw .cluster("rf= takes 1 to \(factorMax), the number of nodes in a data center")
    }
    let factors = (0..<ring.dataCenterCount).map {
      "'\(NodeLocation(dataCenter: $0).dataCenterName)': \(factor)"
    }
    return "{'class': 'NetworkTopologyStrategy', \(factors.joined(separator: ", "))}"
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
