import EngineAPI
import Simulation

/// A request of change data capture (CDC) to a sharded cluster. It is sent as a statement, so that
/// the undo journal replays it, and it takes no simulated time.
package enum CaptureCommand: String {
  /// `NODE TEXT`: runs a statement on one shard.
  case run
  /// `TABLE`: returns whether every shard has all of its rows.
  case isCopied
  /// Makes the running shards' writes durable.
  case sync
  /// `TABLE [POSITION]`: syncs, and then stores or removes a table's position.
  case save

  /// The only session that can send these commands. A line's prefix cannot contain its name.
  package static let sessionName = "(flow)"
  fileprivate static let marker = Array("(capture)".utf8)

  package func words(_ arguments: [String]) -> [[UInt8]] {
    [Self.marker] + ([rawValue] + arguments).map { Array($0.utf8) }
  }
}

/// Serves each ``CaptureCommand``, and passes other statements to the router.
final class CaptureConnection: ClusterConnection {
  private let routed: any ClusterConnection
  private let cluster: ShardedCluster

  init(_ routed: any ClusterConnection, to cluster: ShardedCluster) {
    (self.routed, self.cluster) = (routed, cluster)
  }

  func execute(_ pending: PendingStatement) throws(EngineError) {
    let words = pending.statement.allWords
    guard words.count > 1, words[0] == CaptureCommand.marker,
      case let texts = words.map({ String(decoding: $0, as: UTF8.self) }),
      let command = CaptureCommand(rawValue: texts[1])
    else { return try routed.execute(pending) }
    pending.finish(.success(try run(command, Array(texts[2...]))))
  }

  private func run(_ command: CaptureCommand, _ arguments: [String]) throws(EngineError) -> Outcome
  {
    let (subject, text) = (arguments.first ?? "", arguments.dropFirst().first)
    switch command {
    case .run:
      guard let node = Int(subject), cluster.serving.contains(node), let text else {
        throw .cluster("the shard no longer exists")
      }
      return try run(text, at: node)
    case .isCopied: return .value(.boolean(try cluster.router.isCopied(subject, on: cluster)))
    case .sync, .save:
      for node in cluster.serving where cluster.shards[node].running != nil {
        try cluster.flush(node)
        try cluster.cluster.nodes[node].sync()
      }
      guard command == .save else { break }
      var positions = try cluster.capturePositions().filter { $0.name != subject }
      if let text { positions.append(JSON.Member(subject, .string(text))) }
      try cluster.save(capturePositions: positions)
    }
    return .tag("", notices: [])
  }

  private func run(_ text: String, at node: Int) throws(EngineError) -> Outcome {
    let session = try cluster.session(of: ShardClient(name: "(capture)", node: node), at: node)
    let outcome = try session.execute(text).materialized()
    if case .blocked(let holder) = outcome {
      session.cancelWait()
      throw EngineError(
        "waits", .conflict,
        "n\(node + 1) would have to wait" + (holder.map { " for session \($0)" } ?? ""))
    }
    try cluster.flush(node)
    return outcome
  }

  var local: any Session { routed.local }
  func peek(_ statement: ClientStatement) throws(EngineError) -> Outcome? {
    try routed.peek(statement)
  }
  func why() -> (any ViewModel)? { routed.why() }
  var restoreStatements: [String]? { routed.restoreStatements }
  func close() { routed.close() }
}

/// The file `capture` stores how far each captured table's changes have been read.
extension ShardedCluster {
  private static let captureFileName = "capture"

  package var isMovingRows: Bool { split != nil }

  /// The positions as strings, by table. Losing them is safe, so a damaged file counts as empty.
  package func capturePositions() throws(EngineError) -> [JSON.Member] {
    do throws(DiskError) {
      let bytes = try environment.disk.bytes(of: Self.captureFileName) ?? []
      guard case .object(let members)? = try? JSON(parsing: bytes) else { return [] }
      return members
    } catch { throw .device(error) }
  }

  fileprivate func save(capturePositions positions: [JSON.Member]) throws(EngineError) {
    changes += 1
    do throws(DiskError) {
      try environment.disk.replace(
        Self.captureFileName, with: Array(JSON.object(positions).serialized().utf8))
    } catch { throw .device(error) }
  }

  /// Must be called before rows move between shards, whose logs record that as ordinary writes.
  package func discardCapturePositions() throws(EngineError) {
    if try !capturePositions().isEmpty { try save(capturePositions: []) }
  }
}
