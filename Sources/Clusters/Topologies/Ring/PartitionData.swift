import EngineAPI

/// The unit that replicas exchange and merge. Only the family understands its value.
package struct ReplicaCell: Hashable, Sendable {
  package var key: [UInt8]
  package var value: [UInt8]
  /// Set for a range tombstone, which covers the keys in `key..<end`.
  package var end: [UInt8]?

  package init(key: [UInt8], value: [UInt8], end: [UInt8]? = nil) {
    (self.key, self.value, self.end) = (key, value, end)
  }
}

/// Some or all cells of one partition, either as a write or as stored on a replica.
package struct PartitionData: Equatable, Sendable {
  package var table: UInt32
  package var token: Int64
  /// Identifies the partition in its table. Partitions are ordered by token and then by key.
  package var key: [UInt8]
  package var cells: [ReplicaCell]

  package init(table: UInt32, token: Int64, key: [UInt8], cells: [ReplicaCell] = []) {
    (self.table, self.token, self.key, self.cells) = (table, token, key, cells)
  }

  package var sizeBytes: Int {
    cells.reduce(0) { $0 + $1.key.count + $1.value.count + ($1.end?.count ?? 0) }
  }

  /// A hash that is equal on replicas that hold the same cells.
  package var digest: UInt64 {
    cells.reduce(StableHash.hash(key)) { hash, cell in
      let own = StableHash.hash(cell.value, seed: StableHash.hash(cell.key, seed: hash))
      return cell.end.map { StableHash.hash($0, seed: own) } ?? own
    }
  }

  package func precedes(_ other: PartitionData) -> Bool {
    token == other.token ? key.lexicographicallyPrecedes(other.key) : token < other.token
  }

  /// The stored form, for hints, the batch log and Paxos state.
  func append(to bytes: inout [UInt8]) {
    bytes.append(number: table)
    bytes.append(number: token)
    bytes.append(sized: key)
    bytes.append(list: cells) { bytes, cell in
      bytes.append(sized: cell.key)
      bytes.append(sized: cell.value)
      bytes.append(optional: cell.end) { $0.append(sized: $1) }
    }
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    (table, token, key) = (try reader.number(), try reader.number(), try reader.array())
    cells = try reader.list { (reader) throws(RecordError) in
      ReplicaCell(
        key: try reader.array(), value: try reader.array(),
        end: try reader.optional { (reader) throws(RecordError) in try reader.array() })
    }
  }
}

/// A replica's response to a read, including tombstones.
package struct ReplicaPage: Equatable, Sendable {
  /// The partitions in ascending order, without empty ones.
  package var partitions: [PartitionData]
  /// The cell key at which the replica stopped; nil if the page has everything that was requested.
  /// The page is complete below this key, or from it upward if the read is reversed.
  package var boundary: [UInt8]?

  package init(_ partitions: [PartitionData] = [], boundary: [UInt8]? = nil) {
    (self.partitions, self.boundary) = (partitions, boundary)
  }

  var digest: UInt64 {
    partitions.reduce(StableHash.hash(boundary ?? [])) { StableHash.hash($1.digest, seed: $0) }
  }

  /// The part of the page that is on the near side of a boundary.
  func clipped(to boundary: [UInt8]?, isReversed: Bool) -> ReplicaPage {
    guard let boundary, boundary != self.boundary else { return self }
    let clipped = partitions.compactMap { partition -> PartitionData? in
      var partition = partition
      partition.cells = partition.cells.compactMap { cell in
        var cell = cell
        let startsBefore = cell.key.lexicographicallyPrecedes(boundary)
        let spans = startsBefore && cell.end.map(boundary.lexicographicallyPrecedes) == true
        if spans { if isReversed { cell.key = boundary } else { cell.end = boundary } }
        return spans || startsBefore != isReversed ? cell : nil
      }
      return partition.cells.isEmpty ? nil : partition
    }
    return ReplicaPage(clipped, boundary: boundary)
  }
}
