import DocumentEngine
import EngineAPI
import Topologies

/// One version of a document, an index or a collection's options.
struct Revision {
  /// Names a revision on all nodes.
  struct ID: Hashable {
    /// A node, plus ``Cluster/nodeCountMax`` for each time that it has lost its disk.
    var writer: Int
    /// The number of earlier revisions by that writer.
    var number: Int
  }

  let id: ID
  let item: CollectionItem
  /// The revisions that this one overwrites, starting with the former winner.
  let parents: [ID]
  /// The length of the winner's branch, including this revision.
  let generation: Int
  let digest: UInt32
  /// Nil for a deletion, and once the revision has been overwritten.
  var body: BSONDocument?

  static func node(of writer: Int) -> Int { writer % Cluster.nodeCountMax }

  /// The revision in the style of CouchDB's `_rev`: `2-7c971bb9`.
  var name: String { "\(generation)-" + String(1 << 32 | Int(digest), radix: 16).dropFirst() }

  /// CouchDB's rule: a document beats a deletion, then the longer branch wins, and then the higher
  /// digest. No clock is involved.
  func beats(_ other: Revision) -> Bool {
    (body == nil ? 0 : 1, generation, digest, id.writer)
      > (other.body == nil ? 0 : 1, other.generation, other.digest, other.id.writer)
  }
}

extension Revision {
  /// - Parameter leaves: the item's current revisions, starting with the winner.
  init(_ id: ID, of item: CollectionItem, _ body: BSONDocument?, overwriting leaves: [Revision]) {
    let seed = UInt64(id.writer) << 32 | UInt64(leaves.first?.digest ?? 0)
    self.init(
      id: id, item: item, parents: leaves.map(\.id),
      generation: (leaves.first?.generation ?? 0) + 1,
      digest: UInt32(truncatingIfNeeded: StableHash.hash(body?.bytes ?? [], seed: seed)), body: body
    )
  }

  /// Appends the stored form: a BSON document as the header, and then the body if there is one.
  func encode(to record: inout [UInt8]) {
    let numbers =
      [item.kind.rawValue, generation, Int(digest), body == nil ? 0 : 1]
      + ([id] + parents).flatMap { [$0.writer, $0.number] }
    let header: BSONDocument = [
      "ns": .string(item.namespace.text), "id": item.id,
      "n": .array(numbers.map(BSONValue.integer)),
    ]
    record += header.bytes
    record += body?.bytes ?? []
  }

  /// Takes a revision off a record whose checksum has been verified.
  init?(decoding record: inout ArraySlice<UInt8>) {
    func takeDocument() -> BSONDocument? {
      let size = record.prefix(4).reversed().reduce(0) { $0 << 8 | Int($1) }
      guard size >= 5, size <= record.count else { return nil }
      defer { record = record.dropFirst(size) }
      return BSONDocument(trusting: Array(record.prefix(size)))
    }
    guard let header = takeDocument(), let key = header["id"],
      let namespace = Namespace(text: header["ns"]?.text ?? ""),
      let numbers = header["n"]?.array?.compactMap(\.integer), numbers.count >= 6,
      let kind = CollectionItem.Kind(rawValue: numbers[0])
    else { return nil }
    let body = numbers[3] == 0 ? nil : takeDocument()
    guard numbers[3] == 0 || body != nil else { return nil }
    let ids = stride(from: 5, to: numbers.count, by: 2).map {
      ID(writer: numbers[$0 - 1], number: numbers[$0])
    }
    self.init(
      id: ids[0], item: CollectionItem(kind, key, in: namespace), parents: Array(ids.dropFirst()),
      generation: numbers[1], digest: UInt32(truncatingIfNeeded: numbers[2]), body: body)
  }
}
