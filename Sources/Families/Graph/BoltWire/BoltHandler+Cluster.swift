import EngineAPI
import GraphEngine
import Server
import Workbench

// Bookmarks and routing tables.
extension BoltHandler {
  /// The last transaction that the session has committed or seen; nil outside a Neo4j cluster.
  private func clusterTransactionID() -> Int? {
    guard connection.client.node != nil,
      let session = session ?? (try? connection.client.session()),
      case .value(.int64(let id))? = try? session.session.peek(words: Bookmark.request)
    else { return nil }
    return Int(id)
  }

  func isInCluster() -> Bool { clusterTransactionID() != nil }

  /// The encoded bookmark for a commit. A single server never has to wait for one.
  var bookmark: [UInt8] {
    let id = clusterTransactionID() ?? session?.changeCount ?? 0
    return PackStreamWriter.encoded(.text(Bookmark(transactionID: id).description))
  }

  /// The highest transaction ID among the bookmarks of a BEGIN or RUN message.
  func requiredTransactionID(_ options: Value) throws(EngineError) -> Int {
    guard case .array(let bookmarks)? = options["bookmarks"] else { return 0 }
    return try bookmarks.map { (bookmark) throws(EngineError) in
      try Bookmark(parsing: bookmark.string ?? "").transactionID
    }.max() ?? 0
  }

  /// Responds to ROUTE with the result of the routing procedure.
  ///
  /// Neo4j names the home database if the request names none. Drivers then resolve it again for
  /// each session, and only at their initial address, which must therefore lead to several servers.
  /// Here that address is one node, so the name is left out and drivers ask any router.
  func routeInCluster(database name: String?, policy: String?) {
    query = []
    do throws(EngineError) {
      guard policy == nil else {
        throw EngineError("unsupported", .unsupported, "a routing policy is not supported")
      }
      let request = CypherRequest("CALL dbms.routing.getRoutingTable({})")
      try openSession(["db": .text(name ?? "")]).run(request: request) { [unowned self] result in
        do throws(EngineError) {
          var reader = PackStreamReader(BoltResult(try result.get())?.firstRow ?? [])
          guard case .array(let row) = try reader.metadata(), row.count == 2 else {
            throw .malformedResponse("it has no routing table")
          }
          var table: [Value.Field] = [.init("ttl", row[0]), .init("servers", row[1])]
          if let name { table.append(.init("db", .text(name))) }
          succeed(PackStreamWriter.encoded(["rt": .document(table)]))
        } catch { fail(error) }
      }
    } catch { fail(error) }
  }
}
