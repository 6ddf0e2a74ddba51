/// The keyspaces of `\sample`, which have one replica until a cluster starts.
package enum SampleKeyspace {
  /// Marks a sample's tables.
  package static let tableComment = "Loupe sample: a new cluster stores three replicas"
  package static let clusterFactor = 3

  /// The schema with which a new cluster starts.
  package static func replicating(_ schema: StorageNode.Schema) -> StorageNode.Schema {
    func replication(_ factor: Int) -> Replication {
      Replication(
        strategy: "SimpleStrategy", options: [.init(key: "replication_factor", value: "\(factor)")])
    }
    var catalog = schema.catalog
    for keyspace in catalog.sortedKeyspaces
    where keyspace.replication == replication(1)
      && keyspace.tables.values.contains(where: { $0.properties.comment == tableComment })
    {
      catalog.keyspaces[keyspace.name]?.replication = replication(clusterFactor)
    }
    return StorageNode.Schema(catalog: catalog)
  }
}
