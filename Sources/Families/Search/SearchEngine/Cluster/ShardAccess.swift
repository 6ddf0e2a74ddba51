/// Connects the indices in a node's catalog to the request that the node is coordinating.
final class ShardAccess {
  let node: Int
  /// The request whose handler is running.
  var request: DistributedRequest?
  /// The size of the cluster during an edit that has no request, such as an automatic creation.
  var nodeCount = 1
  /// The metadata changes of the requests so far.
  var changes: [SearchChange] = []
  /// The primary terms that shards reported last. Scrolls need them after their first page.
  var identities: [ShardID: ShardIdentity] = [:]

  init(node: Int) { self.node = node }

  func readers(of index: SearchIndex) -> [SegmentReader] { request?.readers(of: index) ?? [] }

  func refresh(_ index: SearchIndex) { request?.refresh(index) }

  func broadcast(_ kind: ShardRequest.Kind, to index: SearchIndex) -> [ShardReply] {
    guard let request else { return [] }
    let requests = (0..<index.shardCount).map { ShardRequest(index.shardID($0), kind) }
    request.fetch(requests)
    return requests.flatMap { request.replies[$0] ?? [] }
  }
}
