import EngineAPI
import UnicodeText

/// The shard number of a ``SearchIndex``, and the primary term of each of its operations.
///
/// It is stored in the index's description: `"shard": {"number": 0, "terms": [[2, 17]]}`.
struct ShardIdentity {
  let number: Int
  /// The first sequence number of each term, ascending. Earlier operations have term 1.
  private(set) var terms: [(term: Int, start: Int64)] = []

  init(number: Int) { self.number = number }

  init(_ json: JSON) {
    number = json["number"]?.int ?? 0
    terms = (json["terms"]?.list ?? []).map {
      ($0.list.first?.int ?? 1, Int64($0.list.last?.int ?? 0))
    }
  }

  var json: JSON {
    ["number": .int(number), "terms": .array(terms.map { [.int($0.term), .int($0.start)] })]
  }

  var lastTerm: Int { terms.last?.term ?? 1 }

  func term(at sequenceNumber: Int64) -> Int {
    terms.last { $0.start <= sequenceNumber }?.term ?? 1
  }

  mutating func begin(term: Int, at start: Int64) {
    terms = terms.filter { $0.start < start } + [(term, start)]
  }
}

/// Access to documents that works for a single node, a shard, and an index in a cluster.
extension SearchIndex {
  func shardID(_ number: Int) -> ShardID { ShardID(index: name, uuid: uuid, number: number) }

  func shardNumber(of routing: String) -> Int { layout.shard(of: routing) }

  /// - Parameter isRealtime: false to read the version that is visible to searches.
  func document(_ id: String, routing: String?, isRealtime: Bool = true) throws(SearchError)
    -> StoredDocument?
  {
    if let request = access?.request {
      let shard = shardID(shardNumber(of: routing ?? id))
      return try request.document(ShardRequest(shard, .get(ExactText(id), isRealtime: isRealtime)))
    }
    if isRealtime { return routedDocument(id, routing: routing) }
    return searchable(id, routing: routing).flatMap { $0.reader.segment.stored[Int($0.number)] }
  }

  /// The newest version of a document on the shard that the routing value selects.
  func routedDocument(_ id: String, routing: String?) -> StoredDocument? {
    documents.first(id) { shard != nil || layout.isOnShard($0, of: routing) }
  }

  /// Finds the version that searches see on the shard that the routing value selects.
  func searchable(_ id: String, routing: String?) -> (reader: SegmentReader, number: UInt32)? {
    for reader in readers {
      for number in reader.segment.numbers(of: id) where reader.live[number] {
        guard let document = reader.segment.stored[Int(number)] else { continue }
        if shard != nil || layout.isOnShard(document, of: routing) { return (reader, number) }
      }
    }
    return nil
  }

  /// - Parameter reference: the part of a query that names the document.
  func document(_ id: String, at reference: JSON) throws(SearchError) -> StoredDocument? {
    try document(id, routing: reference["routing"]?.text)
  }

  /// The number of documents, including those that have not been refreshed yet.
  var documentCount: Int { copies.filter(\.isPrimary).reduce(0) { $0 + $1.documentCount } }

  /// The statistics of each active shard copy. A single node reports the whole index as one.
  var copies: [ShardReply] { access?.broadcast(.stats, to: self) ?? [ShardReply(self)] }

  func primaryTerm(of document: StoredDocument) -> Int {
    guard let access else { return shard?.term(at: document.sequenceNumber) ?? 1 }
    let id = shardID(shardNumber(of: document.routing ?? document.id))
    return access.identities[id]?.term(at: document.sequenceNumber) ?? 1
  }

  /// The shard and node that a searched segment came from.
  func origin(of segment: Segment) -> (shard: Int, nodeID: String) {
    guard let access else { return (0, ClusterNames.nodeID) }
    let number = segment.number % shardCount
    let reply = access.request?.replies[ShardRequest(shardID(number), .query)]?.first
    return (number, ClusterNames.id(of: reply?.node ?? access.node))
  }
}
