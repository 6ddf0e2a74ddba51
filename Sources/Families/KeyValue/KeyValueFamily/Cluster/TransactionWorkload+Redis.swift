import EngineAPI
import Simulation
import Topologies

extension TransactionWorkload {
  /// MULTI and EXEC. A hash tag puts all keys into one slot, as Redis Cluster requires.
  static func redis(_ settings: ClusterSettings) throws(EngineError) -> TransactionWorkload {
    guard settings["wait"] == nil else { throw .cluster("wait= applies only to workload=set") }
    return TransactionWorkload(.serializable, schema: []) { operations, _, _ in
      ["MULTI"] + operations.map(command) + ["EXEC"]
    } reads: { outcome in
      guard case .reply(.array(let replies)) = outcome else { return [] }
      return replies.compactMap { reply in
        guard case .array(let values) = reply else { return nil }
        return values.compactMap { $0.stringValue.flatMap { Int($0) } }
      }
    }
  }

  private static func command(_ operation: Operation) -> String {
    switch operation {
    case .add(let key, let amount): "INCRBY {bank}:\(key) \(amount)"
    case .readBalance(let key): "MGET {bank}:\(key)"
    case .append(let key, let element): "RPUSH {list}:\(key) \(element)"
    case .readList(let key): "LRANGE {list}:\(key) 0 -1"
    }
  }
}
