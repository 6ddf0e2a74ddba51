import Topologies

extension LoadSupport {
  static var mongoDB: LoadSupport {
    let readCounter = "db.load_counters.findOne({_id: :key})"
    var support = LoadSupport([
      .register: .register(
        schema: ["db.createCollection('load_items')"],
        write: "db.load_items.updateOne({_id: :key}, {$set: {n: :n}}, {upsert: true})",
        read: "db.load_items.findOne({_id: :key})", format: .field("n")),
      .counter: .counter(
        schema: zeros("load_counters"),
        increment: "db.load_counters.updateOne({_id: :key}, {$inc: {n: 1}})", read: readCounter,
        format: .field("n")),
      .readModifyWrite: .readModifyWrite(
        schema: zeros("load_counters"), read: readCounter,
        write: "db.load_counters.updateOne({_id: :key}, {$set: {n: :next}})", format: .field("n")),
      .bank: bank,
      .set: .set(
        schema: ["db.load_sets.createIndex({set: 1})"],
        add: "db.load_sets.insertOne({_id: :n, set: :key})",
        read: ["db.load_sets.find({set: :key}).toArray()"], format: .field("_id")),
    ])
    support.finalReadSetup = ["db.getMongo().setReadPref('primary')"]
    return support
  }

  /// It sends a driver's commands, because a script that uses a session blocks the other clients.
  private static var bank: Workload {
    func transaction(_ commands: [String]) -> [String] {
      let fields = "txnNumber: :serial, autocommit: false"
      let start = ", startTransaction: true, readConcern: {level: 'snapshot'}"
      return commands.enumerated().map {
        "db.runCommand({\($1), \(fields)\($0 == 0 ? start : "")})"
      }
        + ["db.adminCommand({commitTransaction: 1, \(fields)})"]
    }
    let transfer = [(":key", "-:amount"), (":to", ":amount")].map {
      "update: 'load_accounts', updates: [{q: {_id: \($0)}, u: {$inc: {n: \($1)}}}]"
    }
    let finds = Workload.accounts.map { "find: 'load_accounts', filter: {_id: \($0)}" }
    let lookups = Workload.accounts.map { "db.load_accounts.findOne({_id: \($0)})" }
    return .bank(
      schema: zeros("load_accounts"), transfer: transaction(transfer),
      read: .read(transaction(finds), at: finds.indices),
      finalRead: .read(lookups, at: lookups.indices), format: .field("n"))
  }

  private static func zeros(_ collection: String) -> [String] {
    ["db.\(collection).updateOne({_id: :key}, {$setOnInsert: {n: 0}}, {upsert: true})"]
  }
}
