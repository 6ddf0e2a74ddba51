import EngineAPI

/// A paused or queued request, as the task management API shows it.
struct RunningTask {
  /// The first ID of a running task, chosen to be above the IDs of stored task results.
  fileprivate static let firstID = 1_000_000_000

  private static let actions = [
    "_search": "indices:data/read/search", "_count": "indices:data/read/search",
    "_msearch": "indices:data/read/msearch", "_reindex": "indices:data/write/reindex",
    "_delete_by_query": "indices:data/write/delete/byquery",
    "_update_by_query": "indices:data/write/update/byquery", "_bulk": "indices:data/write/bulk",
    "_create": "indices:data/write/index", "_update": "indices:data/write/update",
  ]

  let id: Int
  let request: RESTRequest
  let elapsedMilliseconds: Int
  let cancel: () -> Void

  /// The action name: Elasticsearch's for searches and document writes, Loupe's own otherwise.
  var action: String {
    if let known = request.path.lazy.compactMap({ Self.actions[$0] }).first { return known }
    guard request.path.contains("_doc") else { return "loupe:" + request.summary.operation }
    let names = ["GET": "read/get", "HEAD": "read/get", "DELETE": "write/delete"]
    return "indices:data/" + (names[request.method] ?? "write/index")
  }

  var isCancellable: Bool { ["search", "byquery", "reindex"].contains(where: action.hasSuffix) }

  func json(_ call: Call, isDetailed: Bool) -> JSON {
    let members: [JSON.Member] = [
      .init("node", .string(call.nodeID)), .init("id", .int(id)), .init("type", "transport"),
      .init("action", .string(action)),
      .init("start_time_in_millis", .int(call.now - Int64(elapsedMilliseconds))),
      .init("running_time_in_nanos", .int(elapsedMilliseconds * 1_000_000)),
      .init("cancellable", .bool(isCancellable)),
    ]
    let description = JSON.Member("description", .string("\(request.method) \(request.target)"))
    return .object(isDetailed ? members + [description] : members)
  }
}

extension SearchEngine {
  var runningTasks: [RunningTask] {
    let paused = statementQueue.pausedStatements().compactMap { statement in
      pausedRequests.first { $0.session === statement.session }?.request.map {
        RunningTask(
          id: RunningTask.firstID + statement.number, request: $0,
          elapsedMilliseconds: statement.elapsedMilliseconds, cancel: statement.interrupt)
      }
    }
    let queued = statementQueue.statements.compactMap { entry -> RunningTask? in
      guard let request = request(of: entry.work), request.path.first != "_tasks" else {
        return nil
      }
      return RunningTask(
        id: RunningTask.firstID + entry.number, request: request,
        elapsedMilliseconds: entry.elapsedMilliseconds, cancel: { entry.failure = .interrupted() })
    }
    return paused + queued
  }
}
