import EngineAPI

extension Router {
  static let byQueryRoutes: [(String, Handler)] = [
    (
      "POST /:index/_delete_by_query",
      { (call) throws(SearchFault) in try ByQueryAction(call, .delete).run() }
    ),
    (
      "POST /:index/_update_by_query",
      { (call) throws(SearchFault) in try ByQueryAction(call, .update).run() }
    ),
    (
      "POST /_reindex",
      { (call) throws(SearchFault) in try ByQueryAction(call, .copy).run() }
    ),
    (
      "POST /_reindex/:task/_rethrottle",
      { (call) throws(SearchFault) in
        // No task is ever running, so there is none to slow down.
        try call.url.hint(.double, "requests_per_second")
        return Response(status: 200, ["nodes": .object([])])
      }
    ),
    ("GET /_tasks/:task", task),
  ]

  /// What a request gave that did not wait.
  private static func task(_ call: Call) throws(SearchFault) -> Response {
    // A task has finished by the time that its id is known, so there is nothing to wait for.
    try call.url.hint(.flag, "wait_for_completion")
    try call.url.hint(.duration, "timeout")
    let id = call.arguments["task"] ?? ""
    guard let number = id.split(separator: ":").last.flatMap({ Int($0) }),
      let answer = call.engine.tasks[number]
    else {
      throw SearchFault(
        "resource_not_found_exception", "task [\(id)] isn't running and hasn't stored its results",
        status: 404)
    }
    return Response(
      status: 200,
      [
        "completed": true,
        "task": [
          "node": .string(call.nodeID), "id": .int(number), "type": "transport",
          "status": answer,
        ], "response": answer,
      ])
  }
}
