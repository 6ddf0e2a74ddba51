import DocumentEngine
import EngineAPI
import Simulation
import Topologies

extension ShakeSupport {
  static var mongoDB: ShakeSupport {
    var support = ShakeSupport(profile: ShakeProfile.init(mongoDB:))
    support.settingNames = ["w", "read"]
    support.lists = ListWorkload.mongoDB
    support.shardColumns = (keys: "_id", elements: "_id")
    support.shardLossReason =
      "without j: true, a write is acknowledged before its journal is synced"
    return support
  }
}

extension ClusterSettings {
  /// The value of `w=` in JavaScript.
  fileprivate var writeConcern: String? { self["w"].map { $0 == "1" ? $0 : "'\($0)'" } }

  /// The field that a transaction's commit gets, with its comma.
  fileprivate var commitConcern: String { writeConcern.map { ", writeConcern: {w: \($0)}" } ?? "" }
}

extension ShakeProfile {
  fileprivate init(mongoDB words: ClusterSettings) throws(EngineError) {
    let settings = try DocumentClusterSettings(words)
    let chosen = try words.choice("w", of: ["1", "majority"])
    let level = try words.choice("read", of: ["local", "majority", "linearizable"]) ?? "local"
    let concern = chosen.map { "w: \($0)" } ?? settings.defaultConcernText(of: settings.memberCount)
    let shards = settings.shardCount.map { "\(counted($0, "shard")) of " } ?? ""
    self.init(
      summary: "\(shards)\(counted(settings.memberCount, "node")), \(concern), read: \(level)",
      failoverTime: settings.electionTimeout * 6 / 5)
    isolation = .snapshot
    isReadableOnEveryNode = true
    // A transaction has its own concerns, and must stay on one shard.
    if ["bank", "append"].contains(words["workload"]) {
      adapt = { bank in
        bank.editWrites { $0[$0.count - 1].replace("})", with: words.commitConcern + "})") }
      }
    } else {
      sessionSetup = words.writeConcern.map { ["db.getMongo().setWriteConcern(\($0))"] } ?? []
      if level != "local" { sessionSetup.append("db.getMongo().setReadConcern('\(level)')") }
      adapt = { workload in
        guard settings.shardCount != nil else { return }
        let collection = workload.write?.statements.last?.split(separator: ".")[1] ?? ""
        workload.schema.insert("sh.shardCollection('test.\(collection)', {_id: 'hashed'})", at: 0)
      }
    }
    let voterCount = min(settings.memberCount, ReplicaSetConfiguration.voterCountMax)
    var members = settings.defaultMembers(of: settings.memberCount)
    if let chosen { members = chosen == "1" ? .count(1) : .majority }
    if case .count(let count) = members,
      count - (settings.memberCount - voterCount) <= voterCount / 2
        || chosen == "1" && voterCount == 1
    {
      lossReason = "with \(concern), a write that no majority has is lost in a crash or a rollback"
    }
    staleReason =
      level == "linearizable"
      ? lossReason : "a \(level) read can run on a secondary, or on a primary that was replaced"
  }
}

extension ListWorkload {
  /// It sends a driver's commands, because a script that uses a session blocks the other clients.
  fileprivate static func mongoDB(_ settings: ClusterSettings) -> ListWorkload {
    ListWorkload(
      schema: keys.map { "db.accounts.insertOne({n: \($0), list: []})" },
      statements: { operations, number in
        let fields = "txnNumber: \(number), autocommit: false"
        let start = ", startTransaction: true, readConcern: {level: 'snapshot'}"
        return operations.enumerated().map {
          "db.runCommand({\(command($1)), \(fields)\($0 == 0 ? start : "")})"
        }
          + ["db.adminCommand({commitTransaction: 1, \(fields)\(settings.commitConcern)})"]
      }, reads: reads)
  }

  private static func command(_ operation: Operation) -> String {
    switch operation {
    case .append(let key, let element):
      "update: 'accounts', updates: [{q: {n: \(key)}, u: {$push: {list: \(element)}}}]"
    case .read(let key): "find: 'accounts', filter: {n: \(key)}, projection: {v: '$list'}"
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
