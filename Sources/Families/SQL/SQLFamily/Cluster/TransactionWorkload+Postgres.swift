import Topologies

extension TransactionWorkload {
  /// The bank uses REPEATABLE READ, which a standby accepts too.
  static func postgres(isBank: Bool) -> TransactionWorkload {
    let schema =
      ["CREATE TABLE accounts (n integer PRIMARY KEY, balance integer, list integer[]);"]
      + keys.map { "INSERT INTO accounts VALUES (\($0), 0, '{}');" }
    return TransactionWorkload(isBank ? .snapshot : .serializable, schema: schema) {
      operations, _, isolation in
      let level = [.snapshot: "REPEATABLE READ", .serializable: "SERIALIZABLE"][isolation]
      return ["BEGIN ISOLATION LEVEL \(level ?? "READ COMMITTED");"] + operations.map(statement) + [
        "COMMIT;"
      ]
    }
  }

  static func statement(_ operation: Operation) -> String {
    switch operation {
    case .add(let key, let amount):
      "UPDATE accounts SET balance = balance + \(amount) WHERE n = \(key);"
    case .append(let key, let element):
      "UPDATE accounts SET list = list || \(element) WHERE n = \(key);"
    case .readBalance(let key): "SELECT balance FROM accounts WHERE n = \(key);"
    case .readList(let key): "SELECT list FROM accounts WHERE n = \(key);"
    }
  }
}
