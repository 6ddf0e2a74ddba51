import EngineAPI
import Simulation
import Topologies

extension TransactionWorkload {
  /// It sends a driver's commands, because a script that uses a session blocks the other clients.
  static func mongoDB(_ settings: ClusterSettings) -> TransactionWorkload {
    let concern = settings["w"].map { ", writeConcern: {w: \($0 == "1" ? $0 : "'\($0)'")}" } ?? ""
    let schema = keys.map { "db.accounts.insertOne({n: \($0), balance: 0, list: []})" }
    return TransactionWorkload(
      .snapshot, schema: schema,
      statements: { operations, number, _ in
        let fields = "txnNumber: \(number), autocommit: false"
        let start = ", startTransaction: true, readConcern: {level: 'snapshot'}"
        return operations.enumerated().map {
          "db.runCommand({\(command($1)), \(fields)\($0 == 0 ? start : "")})"
        }
          + ["db.adminCommand({commitTransaction: 1, \(fields)\(concern)})"]
      }, reads: reads)
  }

  private static func command(_ operation: Operation) -> String {
    switch operation {
    case .add(let key, let amount):
      "update: 'accounts', updates: [{q: {n: \(key)}, u: {$inc: {balance: \(amount)}}}]"
    case .append(let key, let element):
      "update: 'accounts', updates: [{q: {n: \(key)}, u: {$push: {list: \(element)}}}]"
    case .readBalance(let key):
      "find: 'accounts', filter: {n: \(key)}, projection: {v: ['$balance']}"
    case .readList(let key): "find: 'accounts', filter: {n: \(key)}, projection: {v: '$list'}"
    }
  }

  private static func reads(in outcome: Outcome) throws(EngineError) -> [[Int]] {
    guard case .value(let reply) = outcome,
      ["errmsg", "writeErrors", "writeConcernError"].allSatisfy({ reply[$0] == nil })
    else { throw .cluster("the command failed") }
    guard case .array(let batch)? = reply["cursor"]?["firstBatch"],
      case .array(let values)? = batch.first?["v"]
    else { return [] }
    return [values.compactMap { if case .int32(let number) = $0 { Int(number) } else { nil } }]
  }
}
