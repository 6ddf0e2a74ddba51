import EngineAPI
import Simulation

/// What is on the environment's disk besides the shards' files.
///
///     cluster   the map, which shards there are, and what they still owe
///     n1.…      the files of the first shard
extension ShardedEngine {
  private static let fileName = "cluster"

  /// What was decided, and a shard that is down has not done.
  struct Debt {
    var node: Int
    var deeds: [ShardClient.ReplayableStatement]
  }

  struct KeptState {
    var map: ShardMap
    /// The numbers of the shards.
    var serving: [Int]
    var debts: [Debt]
  }

  /// - Returns: nil for a disk that holds one database.
  func keptState() throws(EngineError) -> KeptState? {
    let bytes: [UInt8]
    do throws(DiskError) {
      guard try environment.disk.names().contains(Self.fileName) else { return nil }
      let file = try environment.disk.open(Self.fileName, create: false)
      bytes = try file.read(at: 0, count: try file.sizeBytes)
    } catch { throw .device(error) }
    guard let json = try? JSON(parsing: bytes),
      let map = json["map"].flatMap({ ShardMap(json: $0) }),
      case .array(let numbers)? = json["shards"], case .array(let debts)? = json["debts"],
      case let serving = numbers.compactMap(\.intValue), !serving.isEmpty,
      serving.allSatisfy((0..<Self.placeCount).contains)
    else {
      throw EngineError("corruption", .corruption, "the file '\(Self.fileName)' is damaged")
    }
    return KeptState(map: map, serving: serving, debts: debts.compactMap(Self.debt))
  }

  package func keepState() throws(EngineError) {
    let debts = shards.indices.flatMap { node in
      shards[node].parts.filter { part in
        world.members.contains { $0.node.outcomes[part.transaction] == .committed }
      }.map { Debt(node: node, deeds: $0.deeds) }
    }
    let json = JSON.object([
      .init("shards", .array(serving.map { .int($0) })), .init("map", map.json),
      .init("debts", .array(debts.map(Self.json))),
    ])
    do throws(DiskError) {
      let (name, disk) = (Self.fileName + ".new", environment.disk)
      let file = try disk.open(name, create: true)
      try file.truncate(toSizeBytes: 0)
      try file.write(Array(json.serialized().utf8), at: 0)
      try file.sync()
      try disk.rename(name, to: Self.fileName)
      try disk.syncNames()
    } catch { throw .device(error) }
  }

  /// A disk that refuses says so at the next statement.
  func keepDebts() { do throws(EngineError) { try keepState() } catch {} }

  /// Does what was decided before all lost power.
  func settleDebts(_ debts: [Debt]) throws(EngineError) {
    for (number, debt) in debts.enumerated() {
      let session = try repeated(debt.deeds, as: "debt\(number)", at: debt.node)
      _ = try session.execute(router.words(for: .committed))
      session.close()
      try settle(debt.node)
    }
  }

  private static func json(of debt: Debt) -> JSON {
    .array([
      .int(debt.node),
      .array(
        debt.deeds.map { replayable in
          .array([
            replayable.statement.json, .int(replayable.milliseconds),
            .string(String(replayable.seed)),
            .bool(replayable.end == .failed),
          ])
        }),
    ])
  }

  private static func debt(_ json: JSON) -> Debt? {
    guard case .array(let parts) = json, parts.count == 2, let node = parts[0].intValue,
      case .array(let deeds) = parts[1]
    else { return nil }
    return Debt(
      node: node,
      deeds: deeds.compactMap { replayable in
        guard case .array(let parts) = replayable, parts.count == 4,
          let statement = ClientStatement(json: parts[0]), let time = parts[1].intValue,
          let seed = parts[2].stringValue.flatMap({ UInt64($0) })
        else { return nil }
        return ShardClient.ReplayableStatement(
          statement: statement, milliseconds: Int64(time), seed: seed,
          end: parts[3] == .bool(true) ? .failed : .done)
      })
  }
}
