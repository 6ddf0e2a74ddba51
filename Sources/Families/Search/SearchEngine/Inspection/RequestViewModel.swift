import EngineAPI

/// `\why` after a request that ranked no documents: a write, a count, or a failure.
struct RequestViewModel: ViewModel {
  var request: String
  var status: Int?
  var conclusion: String

  init(_ request: RESTRequest, _ response: Response, pending: RefreshViewModel.Row?) {
    self.request = request.method + " /" + request.path.joined(separator: "/")
    status = response.status
    let body = response.status >= 400 ? try? JSON(parsing: response.body) : nil
    if response.status == 404, body?["_id"] != nil, body?["error"] == nil {
      conclusion = "the index has no document with this ID"
    } else if response.status >= 400 {
      // A failed search has its cause under "all shards failed".
      let error = body?["error"]
      let reason = (error?["root_cause"]?.list.first ?? error).map { $0["reason"] ?? $0 }
      conclusion =
        "the request returned status \(response.status)" + (reason?.text.map { ": \($0)" } ?? "")
    } else if request.method == "GET", request.path.dropFirst().first == "_doc" {
      conclusion = "a GET by ID reads the latest version directly, without a search or a refresh"
    } else {
      conclusion = pending?.claim?.words ?? "this request has no relevance scores to explain"
    }
  }

  init(request: String, _ conclusion: String) {
    (self.request, self.conclusion) = (request, conclusion)
  }

  var claim: Claim? { Claim(conclusion, .observation) }

  func figure() -> Figure {
    .panel(
      Figure.Panel(
        title: "request", subject: "search", facts: status.map { ["status \($0)"] } ?? [],
        body: .text(request), claim: claim))
  }
}
