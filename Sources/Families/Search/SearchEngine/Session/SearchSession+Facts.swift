import EngineAPI

/// The facts of a request, from its method and endpoint.
extension SearchSession {
  func facts(of submission: Submission) -> StatementFacts? {
    switch submission {
    case .text(let text, _):
      let isSecret = PasswordField.hasValue(inData: ArraySlice(text))
      return (try? request(in: text.span))?.facts.holdingCredential(if: isSecret)
    case .words(let words): return (try? request(storedWords: words))?.facts
    case .request(let request): return (request as? RESTRequest)?.facts
    }
  }
}

extension RESTRequest {
  /// The endpoints at which POST stores documents.
  private static let storingEndpoints: Set<String> = [
    "_doc", "_create", "_update", "_update_by_query", "_reindex", "_import", "_clone", "_shrink",
    "_split",
  ]

  fileprivate var facts: StatementFacts {
    let endpoint = path.first { $0.hasPrefix("_") && $0 != "_all" }
    switch (method, endpoint) {
    case ("GET", _), ("HEAD", _), (_, "_settings"), (_, "_cluster"): return []
    case ("DELETE", nil), ("DELETE", "_data_stream"): return .dropsObject
    case ("DELETE", _), (_, "_delete_by_query"): return .destroysData
    case (_, "_bulk"): return .unknown
    case ("POST", let endpoint?): return Self.storingEndpoints.contains(endpoint) ? .addsData : []
    default: return .addsData
    }
  }
}
