import EngineAPI

/// A row version on a shard has the shard's number in place of a partition's ID.
extension RowAddress {
  /// What each shard adds to the block numbers of `ctid`, so that it identifies one row.
  private static let blocksPerShard = 10_000_000

  static func member(forShard shard: Int) -> ObjectID { ObjectID(shard + 1) }

  static func shard(ofMember id: ObjectID?) -> Int? {
    id.flatMap { $0 < Catalog.firstUserID ? Int($0) - 1 : nil }
  }

  /// A system column's value on a shard, as the router shows it.
  static func value(_ value: SQLValue, of attribute: Int, onShard shard: Int) -> SQLValue {
    switch (value, attribute) {
    case (.int(let version), TableScan.System.version):
      .int(encoded(member(forShard: shard), Int(version)))
    case (.int(let tuple), TableScan.System.ctid):
      .int(tuple + Int64(shard * blocksPerShard) << TupleID.offsetBitCount)
    default: value
    }
  }
}

/// Identifies a row in an inheritance tree by packing its table's ID and version index into an Int.
enum RowAddress {
  static func encoded(_ relation: ObjectID, _ version: Int) -> Int {
    Int(relation) << 32 | version
  }

  /// - Returns: a nil relation if the address is a plain version index.
  static func decoded(_ address: Int) -> (relation: ObjectID?, version: Int) {
    let relation = ObjectID(truncatingIfNeeded: address >> 32)
    return (relation == 0 ? nil : relation, address & 0xFFFF_FFFF)
  }

  /// The version index that an address refers to in a table; nil if it refers to another table.
  static func version(_ address: Int, in relation: ObjectID) -> Int? {
    let (table, version) = decoded(address)
    return table == nil || table == relation ? version : nil
  }
}
