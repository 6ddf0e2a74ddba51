import DataFormats
import EngineAPI

/// The cluster as a statement sees it: in `nodetool`, `system.local` and `system.peers`.
package protocol ClusterAccess {
  /// The node that coordinates the statement.
  var localNode: ClusterNode { get }
  /// The other nodes that own tokens.
  var peers: [ClusterNode] { get }
  /// Whether each node has a port. Otherwise a driver sees one node without peers.
  var hasPorts: Bool { get }
  var snitch: String { get }
  /// The levels of a session that has chosen none; nil if they are ONE.
  var defaultLevels: String? { get }
  /// Records a change of this node's storage, for `\undo`.
  func noteChange()
  /// Notifies the drivers of the other nodes of a schema change.
  func announce(schemaChange text: String)
  /// All nodes, including those that are joining or down.
  var members: [NodeStatus] { get }
  /// The share of the ring that each node replicates, keyed by name; its share of the tokens if
  /// there is no keyspace. Nil if the keyspaces are replicated differently.
  func shares(of keyspaces: [StorageNode.Keyspace]) -> [String: Double]?
  func replicas(of token: Int64, in table: UInt32) -> [ClusterNode]
  /// - Returns: the lines of the report.
  func repair(_ tables: [UInt32], isPrimaryOnly: Bool) throws(EngineError) -> [String]
  /// - Returns: the lines of the report.
  func cleanUp(_ tables: [UInt32]) throws(EngineError) -> [String]
}

/// A node's row in the system tables.
package struct ClusterNode {
  let name: String
  let address: String
  let dataCenter: String
  let rack: String
  let tokens: [Int64]
  /// Nil if it is the coordinator's.
  package var schemaVersion: [UInt8]?
  private let port: Int?
  private let listensAtAddress: Bool

  /// - Parameters:
  ///   - port: the node's port under `loupe serve`.
  ///   - listensAtAddress: false if all nodes share one address for clients.
  package init(
    name: String, address: String, port: Int?, listensAtAddress: Bool, dataCenter: String,
    rack: String, tokens: [Int64]
  ) {
    self.listensAtAddress = listensAtAddress
    (self.name, self.address, self.tokens) = (name, address, tokens)
    (self.port, self.dataCenter, self.rack) = (port, dataCenter, rack)
  }

  /// A node without a cluster.
  static var standalone: ClusterNode {
    ClusterNode(
      name: "local", address: "127.0.0.1", port: nil, listensAtAddress: true,
      dataCenter: ReplicationReader.dataCenter, rack: "rack1", tokens: [.min])
  }

  var hostID: [UInt8] {
    var id = [UInt64(1), 2].flatMap { BigEndian.bytes(StableHash.hash(Array(name.utf8), seed: $0)) }
    // The version and variant of a random UUID.
    (id[6], id[8]) = (id[6] & 0x0F | 0x40, id[8] & 0x3F | 0x80)
    return id
  }

  /// The columns of `system.local`, `peers` and `peers_v2` that differ from a standalone node's.
  /// - Parameter server: the address for clients, if the nodes share one.
  func cells(at server: InetEndpoint) -> [String: [UInt8]?] {
    let texts = tokens.map { String($0) }.sorted().map { Array($0.utf8) }
    var cells: [String: [UInt8]?] = [
      "data_center": Array(dataCenter.utf8), "rack": Array(rack.utf8), "host_id": hostID,
      "tokens": Composite.value(ofElements: texts),
    ]
    for column in ["peer", "broadcast_address", "listen_address", "rpc_address", "native_address"] {
      cells[column] = IPAddressText.bytes(of: address)
    }
    for column in ["peer_port", "broadcast_port", "listen_port"] {
      cells[column] = BigEndian.bytes(Int32(7000))
    }
    for column in ["rpc_port", "native_port"] {
      cells[column] = BigEndian.bytes(Int32(truncatingIfNeeded: port ?? 9042))
    }
    for column in ["rpc_address", "native_address"] where port != nil && !listensAtAddress {
      cells[column] = server.address
    }
    if let schemaVersion { cells["schema_version"] = schemaVersion }
    return cells
  }
}

/// What `nodetool` reports about a node.
extension StorageNode {
  package struct Keyspace {
    package var name: String
    /// The strategy's class name without the Java package, such as `SimpleStrategy`.
    package var strategy: String
    /// Replication factors, keyed by `replication_factor` or a data center name.
    package var factors: [String: Int]
  }

  package var load: String { core.store.load }
  package var schemaVersion: [UInt8] { core.schema.version }

  package func copyThresholds(from other: StorageNode) throws(EngineError) {
    try core.settings.set(other.core.store.thresholds)
  }
}
