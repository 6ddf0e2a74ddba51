import EngineAPI
import SQLEngine
import SQLSyntax
import Topologies

extension SQLRouter {
  func lockHolder(for session: any Session) -> String? {
    (session as? any ShardSession)?.lockHolder
  }

  /// The victim is aborted back to its last savepoint, which releases the locks taken since then.
  func breakDeadlock(of client: ShardClient, on cluster: ShardedCluster) -> EngineError? {
    guard let cycle = cluster.deadlock(of: client.name) else { return nil }
    cluster.cancelWaits(of: client.name)
    if let transaction = client.transaction, let savepoint = transaction.savepoints.last {
      let back = ClientStatement(
        Array("ROLLBACK TO SAVEPOINT \(Deparser.quoted(savepoint.name));".utf8))
      _ = cluster.dispatch(transaction.nodes, back.label, for: client) {
        (node) throws(EngineError) in try cluster.run(back, at: node, for: client)
      }
    } else if client.transaction != nil {
      cluster.rollBack(client)
      client.transaction = ShardClient.Transaction(opening: [])
    }
    client.transaction?.hasFailed = true
    return EngineError(
      .deadlockDetected, .conflict, "deadlock detected",
      hint: "The router detected this deadlock, because it spans several shards.",
      detail: cycle.joined(separator: "; ") + ".")
  }
}
