import EngineAPI
import RegularExpressions

/// By-query requests and their tasks. A task has finished by the time that its ID is returned.
extension Router {
  static let byQueryRoutes: [(String, Handler)] = [
    ("POST /:index/_delete_by_query", { (call) throws(SearchError) in try run(.delete, call) }),
    ("POST /:index/_update_by_query", { (call) throws(SearchError) in try run(.update, call) }),
    ("POST /_reindex", { (call) throws(SearchError) in try run(.reindex, call) }),
    ("POST /_delete_by_query/:task/_rethrottle", rethrottle),
    ("POST /_update_by_query/:task/_rethrottle", rethrottle),
    ("POST /_reindex/:task/_rethrottle", rethrottle),
    ("GET /_tasks", listTasks), ("GET /_tasks/:task", task),
    ("POST /_tasks/:task/_cancel", cancel),
  ]

  private static func run(_ kind: ByQueryRequest.Kind, _ call: Call) throws(SearchError) -> Response
  {
    let start = call.nanoseconds
    let request = try ByQueryRequest(kind, call)
    let action = try ByQueryAction(call, request)
    try action.checkDestination()
    if request.waitsForCompletion {
      let status = try action.run()
      let took = call.milliseconds(since: start)
      return Response(status: status.code, status.response(took: took, without: kind.hiddenCounts))
    }
    var status = ByQueryStatus()
    let outcome: JSON.Member
    do throws(SearchError) {
      status = try action.run()
      outcome = .init("response", status.response(took: call.milliseconds(since: start)))
    } catch {
      if error.engineError != nil { throw error }
      outcome = .init("error", error.description)
    }
    let number = call.engine.nextTask
    call.engine.nextTask += 1
    let task: JSON = [
      "node": .string(call.nodeID), "id": .int(number), "type": "transport",
      "action": .string("indices:data/write/" + kind.action), "status": status.json(),
      "description": .string(request.description), "start_time_in_millis": .int(call.now),
      "cancellable": true,
    ]
    call.engine.tasks[number] = .object([.init("completed", true), .init("task", task), outcome])
    return Response(status: 200, ["task": .string("\(call.nodeID):\(number)")])
  }

  private static func taskID(_ call: Call) throws(SearchError) -> (node: String, number: Int) {
    let id = call.arguments["task"] ?? ""
    let parts = id.components(separatedBy: ":")
    guard parts.count == 2, let number = Int(parts[1]) else {
      throw .illegalArgument("malformed task id \(id)")
    }
    return (parts[0], number)
  }

  private static func task(_ call: Call) throws(SearchError) -> Response {
    try call.url.hint(.flag, "wait_for_completion")
    try call.url.hint(.duration, "timeout")
    let (node, number) = try taskID(call)
    if node == call.nodeID, let task = call.engine.runningTasks.first(where: { $0.id == number }) {
      return Response(status: 200, ["completed": false, "task": task.json(call, isDetailed: true)])
    }
    guard node == call.nodeID, let result = call.engine.tasks[number] else {
      throw SearchError(
        "resource_not_found_exception",
        "task [\(node):\(number)] isn't running and hasn't stored its results", status: 404)
    }
    return Response(status: 200, result)
  }

  private static func rethrottle(_ call: Call) throws(SearchError) -> Response {
    guard try ByQueryRequest.requestsPerSecond(call.url) != nil else {
      throw .illegalArgument("requests_per_second is a required parameter")
    }
    return try notRunning(call, "is missing")
  }

  private static func cancel(_ call: Call) throws(SearchError) -> Response {
    try call.url.hint(.flag, "wait_for_completion")
    let (node, number) = try taskID(call)
    guard node == call.nodeID, let task = call.engine.runningTasks.first(where: { $0.id == number })
    else { return try notRunning(call, "is not found") }
    guard task.isCancellable else {
      throw .illegalArgument("task [\(node):\(number)] doesn't support cancellation")
    }
    try call.finishReading()
    task.cancel()
    return list([task], call, isDetailed: true)
  }

  private static func listTasks(_ call: Call) throws(SearchError) -> Response {
    guard call.catalog.access == nil else { throw .unsupported("the task list in a cluster") }
    let actions = globs(try call.url.text("actions"))
    let tasks = call.engine.runningTasks.filter { task in
      actions.contains { $0.matches(task.action) }
    }
    return list(tasks, call, isDetailed: try call.url.flag("detailed") ?? false)
  }

  private static func list(_ tasks: [RunningTask], _ call: Call, isDetailed: Bool) -> Response {
    let members = tasks.map {
      JSON.Member("\(call.nodeID):\($0.id)", $0.json(call, isDetailed: isDetailed))
    }
    let node = JSON.Member(call.nodeID, ["tasks": .object(members)])
    return Response(status: 200, ["nodes": .object(members.isEmpty ? [] : [node])])
  }

  private static func notRunning(_ call: Call, _ reason: String) throws(SearchError) -> Response {
    let (node, number) = try taskID(call)
    let failure = SearchError(
      "failed_node_exception", "Failed node [\(node)]",
      cause: SearchError("resource_not_found_exception", "task [\(node):\(number)] \(reason)"),
      details: [.init("node_id", .string(node))])
    return Response(status: 200, ["node_failures": [failure.description], "nodes": .object([])])
  }
}
