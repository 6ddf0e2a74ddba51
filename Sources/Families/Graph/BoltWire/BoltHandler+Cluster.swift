import EngineAPI
import GraphEngine
import Server
import Workbench

// Bookmarks and routing tables.
extension BoltHandler {
  /// The last transaction that the session has committed or seen; nil outside a Neo4j cluster.
  private func clusterTransactionID() -> Int? {
    guard let session = session ?? (try? connection.client.session()),
      case .value(.int64(let id))? = try? session.session.peek(words: Bookmark.request)
    else { return nil }
    return Int(id)
  }

  func isInCluster() -> Bool { clusterTransactionID() != nil }

  /// Each copy of the data numbers its own transactions, so its bookmarks end with its name.
  private var bookmarkSuffix: String { connection.client.copyName.map { "@\($0)" } ?? "" }

  /// The encoded bookmark for a commit. A single server never has to wait for one.
  var bookmark: [UInt8] {
    let text =
      clusterTransactionID().map { Bookmark(transactionID: $0).description + bookmarkSuffix }
      ?? Bookmark(transactionID: session?.changeCount ?? 0).description
    return PackStreamWriter.encoded(.text(text))
  }

  /// The highest transaction ID among the bookmarks of a BEGIN or RUN message.
  func requiredTransactionID(_ options: Value) throws(EngineError) -> Int {
    guard case .array(let bookmarks)? = options["bookmarks"] else { return 0 }
    var required = 0
    for text in bookmarks.map({ $0.string ?? "" }) {
      let start = text.prefix { $0 != "@" }
      let bookmark = try Bookmark(parsing: String(start))
      if text[start.endIndex...] == bookmarkSuffix {
        required = max(required, bookmark.transactionID)
      }
    }
    return required
  }

  /// Answers ROUTE with the result of the routing procedure.
  func routeInCluster(database name: String) {
    query = []
    do throws(EngineError) {
      var options = CypherRequest.Options()
      options.isReadOnly = true
      let request = CypherRequest("CALL dbms.routing.getRoutingTable({})", options: options)
      try openSession(["db": .text(name)]).run(request: request) { [unowned self] answer in
        do throws(EngineError) {
          var reader = PackStreamReader(BoltResult(try answer.get())?.firstRow ?? [])
          guard case .array(let row) = try reader.metadata(), row.count == 2 else {
            throw .unreadableAnswer("it has no routing table")
          }
          let table: Value = ["ttl": row[0], "db": .text(name), "servers": row[1]]
          succeed(PackStreamWriter.encoded(["rt": table]))
        } catch { fail(error) }
      }
    } catch { fail(error) }
  }
}
