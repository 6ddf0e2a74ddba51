import EngineAPI
import Topologies

extension ShakeSupport {
  static var spanner: ShakeSupport {
    var support = ShakeSupport { _ in
      var set = SetWorkload(
        add: { ["INSERT INTO items VALUES (\($0));"] }, read: ["SELECT n FROM items;"],
        values: { (outcome) throws(EngineError) in try outcome.numbers() })
      (set.schema, set.isReadableOnEveryNode) = (["CREATE TABLE items (n integer);"], true)
      return set
    }
    support.transactions = { _ in
      var workload = TransactionWorkload.postgres(isBank: false)
      workload.snapshotRead = {
        ["BEGIN READ ONLY;"] + $0.map(TransactionWorkload.statement) + ["COMMIT;"]
      }
      workload.schemaChanges = [
        "CREATE INDEX ON accounts (balance);",
        "ALTER TABLE accounts ADD COLUMN note text DEFAULT 'none';",
        "ALTER TABLE accounts ALTER COLUMN balance TYPE bigint;",
      ]
      return workload
    }
    return support
  }
}
