import DataFormats
import EngineAPI
import Storage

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
  /// Runs a command that involves other nodes or the ring.
  /// - Parameter tables: the ids of the tables that it applies to.
  func run(_ command: NodetoolCommand, tables: [UInt32]) throws(EngineError) -> String
}

/// A node's row in the system tables.
package struct ClusterNode {
  let name: String
  private let address: String
  private let dataCenter: String
  private let rack: String
  private let tokens: [Int64]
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

  /// The columns of `system.local`, `peers` and `peers_v2` that differ from a standalone node's.
  /// - Parameter server: the address for clients, if the nodes share one.
  func cells(at server: InetEndpoint) -> [String: [UInt8]?] {
    var hostID = [UInt64(1), 2].flatMap {
      BigEndian.bytes(StableHash.hash(Array(name.utf8), seed: $0))
    }
    // The version and variant of a random UUID.
    (hostID[6], hostID[8]) = (hostID[6] & 0x0F | 0x40, hostID[8] & 0x3F | 0x80)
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

  package static var clusterName: String { NodeContext.clusterName }
  package static var partitioner: String { NodeContext.partitioner }

  package var keyspaces: [Keyspace] {
    core.schema.catalog.sortedKeyspaces.map { keyspace in
      let factors = keyspace.replication.options.map { ($0.key, Int($0.value) ?? 0) }
      return Keyspace(
        name: keyspace.name, strategy: keyspace.replication.strategy,
        factors: Dictionary(factors) { first, _ in first })
    }
  }

  package var schemaVersion: String { UUIDText.text(core.schema.version) }

  /// The size of its SSTables. As in Cassandra, memtables and the commit log do not count.
  package var load: String {
    let levels = core.store.sortedTrees.flatMap { $0.tree.viewModel(subject: "").levels }
    let bytes = levels.reduce(0) { $0 + $1.sizeBytes }
    return switch bytes {
    case ..<1024: "\(bytes) B"
    case ..<(1 << 20): "\(Math.format(Double(bytes) / 1024, decimals: 1)) KiB"
    default: "\(Math.format(Double(bytes) / 1_048_576, decimals: 1)) MiB"
    }
  }
}
