import EngineAPI
import SQLSyntax
import Simulation
import Topologies

/// The part of a client's session that the router keeps, because it must not depend on which shard
/// ran the last statement.
///
/// To a driver, this is the session: it reports the router's prepared statements and transaction,
/// and forwards catalog lookups to the home shard.
final class SQLClientState {
  var prepared: [String: PreparedText] = [:]
  /// True while a driver's statements form one implicit transaction: up to Sync, or to the end of
  /// a Query message.
  var isGrouping = false
  /// Whether the open transaction is such an implicit one, started without BEGIN.
  var isImplicit = false
  /// Whether a transaction was open after the last request.
  var wasInTransaction = false
  /// The shards whose rows of distributed tables the open transaction has read.
  var readNodes = NodeSet()
  var resultFormats: ResultFormats?
  var lastStatement: ClientStatement?

  private unowned let client: ShardClient
  private unowned let cluster: ShardedCluster

  private init(_ client: ShardClient, _ cluster: ShardedCluster) {
    (self.client, self.cluster) = (client, cluster)
  }

  static func of(_ client: ShardClient, _ cluster: ShardedCluster) -> SQLClientState {
    let state = client.routerState as? SQLClientState ?? SQLClientState(client, cluster)
    client.routerState = state
    return state
  }

  private func home() throws(EngineError) -> any StatementPreparer {
    guard let home = try cluster.session(of: client, at: try cluster.homeShard()).statementPreparer
    else {
      throw EngineError(
        .featureNotSupported, .unsupported, "this engine does not support driver connections")
    }
    return home
  }
}

extension SQLClientState: StatementPreparer {
  func statements(in text: Span<UInt8>) throws(EngineError) -> [Range<Int>] {
    try home().statements(in: text)
  }

  func outline(of statement: Span<UInt8>, parameterTypes types: [UInt32]) throws(EngineError)
    -> StatementOutline
  {
    try home().outline(of: statement, parameterTypes: types)
  }

  func text(of value: Span<UInt8>, type: UInt32, isBinary: Bool) throws(EngineError) -> String {
    try home().text(of: value, type: type, isBinary: isBinary)
  }

  func columns(ofCursor name: String) -> [Column]? { (try? home())?.columns(ofCursor: name) }
  func preparedStatement(named name: String) -> PreparedText? { prepared[name] }
  func setting(_ name: String) -> String? { (try? home())?.setting(name) }
  var processNumber: Int { (try? home())?.processNumber ?? 0 }
  var explicitSettings: [String: String] { (try? home())?.explicitSettings ?? [:] }

  var isOnlyReading: Bool {
    guard let lastStatement, let statement = try? SQLRequest.parse(lastStatement),
      case .query = statement
    else { return false }
    return client.transaction?.writers.isEmpty != false
  }

  var transactionState: TransactionState {
    guard let transaction = client.transaction, !isImplicit else { return .none }
    return transaction.hasFailed ? .failed : .open
  }
}
