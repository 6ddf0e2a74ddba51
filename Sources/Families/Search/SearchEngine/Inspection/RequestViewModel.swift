import EngineAPI

/// `\why` after a request that ranked no documents: a write, a count, or a failure.
struct RequestViewModel: ViewModel {
  var request: String
  var status: Int?
  var conclusion: String

  /// The cause and the remedy of common failures, by a phrase in the error.
  private static let explanations = [
    (
      "maxClauseCount",
      "indices.query.bool.max_clause_count limits the clauses of a Boolean query, "
        + "and each word of a match query is one; use a terms query for a long list of values"
    ),
    (
      "immense term",
      "Lucene cannot index a longer term, and a keyword is one term; "
        + "set ignore_above, or map the field as text"
    ),
    (
      "maximum shards open",
      "cluster.max_shards_per_node counts primaries and replicas; "
        + "use fewer shards, or close or delete old indices"
    ),
    (
      "too many scroll contexts",
      "a scroll stays open until it expires; "
        + "close it with DELETE /_search/scroll, or use search_after"
    ),
    (
      "No field found for",
      "the script reads a field that is not in the mapping; "
        + "correct its name, or test doc.containsKey first"
    ),
    (
      "Cannot cast from",
      "Painless converts a value implicitly only to a wider type; "
        + "change the variable's type, or convert the value explicitly"
    ),
    (
      "cannot resolve symbol",
      "the script uses a variable that it does not declare; "
        + "declare it, or read a parameter as params.NAME"
    ),
  ]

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
      let text = String(decoding: response.body, as: UTF8.self)
      if let known = Self.explanations.first(where: { text.contains($0.0) }) {
        conclusion += " (\(known.1))"
      }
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
