import Topologies

extension TransactionWorkload {
  /// Neo4j guarantees read committed, and locks a node before an update that depends on it.
  static var neo4j: TransactionWorkload {
    let schema = ["UNWIND \(keys) AS n CREATE (:Account {n: n, balance: 0, list: []});"]
    return TransactionWorkload(.readCommitted, schema: schema) { operations, _, _ in
      [":begin"] + operations.map(statement) + [":commit"]
    }
  }

  private static func statement(_ operation: Operation) -> String {
    let (key, clause) =
      switch operation {
      case .add(let key, let amount): (key, "SET a.balance = a.balance + \(amount)")
      case .append(let key, let element): (key, "SET a.list = a.list + \(element)")
      case .readBalance(let key): (key, "RETURN a.balance")
      case .readList(let key): (key, "RETURN a.list")
      }
    return "MATCH (a:Account {n: \(key)}) \(clause);"
  }
}
