import EngineAPI

/// The family hooks that the ring's views use to show keys and values and to test their
/// conclusions. A ``RingDatabase`` adopts this protocol.
package protocol RingInspection: AnyObject {
  /// Finds the table and the key that a view's arguments name, such as `tea` or `shop.carts 42`.
  /// Without a table, it is the one that was used last.
  /// - Returns: no table if the database has none. The partition has no cells, and is nil if the
  ///   arguments name no key.
  func locate(_ arguments: [String], in cluster: RingCluster) throws(EngineError) -> (
    table: RingTable?, partition: PartitionData?
  )
  /// A partition's key, as a user would type it.
  func keyText(of partition: PartitionData, in cluster: RingCluster) -> String
  /// A short description of one replica's version of a partition: its values, or that it is
  /// deleted.
  func valueText(of partition: PartitionData, in cluster: RingCluster) -> String
  /// The read levels that `\view ring` lists for a table, from the weakest to the strongest.
  func levels(of table: RingTable, in cluster: RingCluster) -> [(
    name: String, level: ConsistencyLevel
  )]
  /// Statements that read a partition at one of those levels, in a new session; empty if the
  /// family's language cannot select that level.
  func statements(
    reading partition: PartitionData, at level: ConsistencyLevel, in cluster: RingCluster
  )
    -> [String]
}
