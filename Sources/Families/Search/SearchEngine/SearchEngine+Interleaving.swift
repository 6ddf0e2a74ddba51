import EngineAPI

/// A request whose handler is running.
struct RunningRequest {
  let request: RESTRequest
  /// The indices that were refreshed before the request ran.
  let refreshedNames: [String]
}

/// A statement that is paused at a budget check.
struct PausedRequest {
  let session: any Session
  let request: RESTRequest?
  /// The running request if it is read-only, otherwise nil.
  let reading: RunningRequest?
  let startMilliseconds: Int64
}

/// The requests that other sessions may run while a statement is paused.
///
/// | Paused | Others may |
/// | --- | --- |
/// | A search or another read | Read anything, and write single documents to other indices |
/// | Any other request | Connect, disconnect, `GET /`, and list and cancel tasks |
///
/// A search keeps its own segment readers, as a scroll does, so a refresh does not disturb it.
extension SearchEngine: InterleavingEngine {
  func attach(_ queue: StatementQueue) { statementQueue = queue }

  func isIndependent(_ work: PendingWork, of queued: PendingWork) -> Bool {
    guard let request = request(of: work), request.isReadOnly else { return false }
    guard request.path.contains(where: RESTRequest.searchEndpoints.contains) else { return true }
    guard let written = self.request(of: queued).flatMap(writtenIndex) else { return false }
    return readIndices(of: request)?.contains(written) == false
  }

  func request(of work: PendingWork) -> RESTRequest? {
    switch work {
    case .request(let request, _): request as? RESTRequest
    case .text(let text, let session as SearchSession): try? session.request(in: text.span)
    default: nil
    }
  }

  func setAsideStatement(of session: any Session) -> () -> Void {
    let saved = (runningRequest, requestSearch)
    // Lenient parsing of stored definitions is thread-local, so other sessions would inherit it.
    let isReading = runningRequest?.request.isReadOnly == true && !Options.isLenient
    pausedRequests.append(
      PausedRequest(
        session: session, request: runningRequest?.request,
        reading: isReading ? runningRequest : nil, startMilliseconds: now))
    runningRequest = nil
    return { [self] in
      pausedRequests.removeAll { $0.session === session }
      (runningRequest, requestSearch) = saved
    }
  }

  func admission(of work: PendingWork, alongside paused: [PausedStatement]) -> Admission {
    switch work {
    case .open, .close, .flushBuffers, .cancelWait: return .run
    case .resume(let session):
      let isReading = pausedRequests.contains { $0.session === session && $0.reading != nil }
      return isReading && pausedRequests.contains { $0.reading == nil } ? .wait : .run
    default: return request(of: work).map { admission(of: $0, beside: paused) } ?? .wait
    }
  }

  private func admission(of request: RESTRequest, beside paused: [PausedStatement]) -> Admission {
    guard catalog.access == nil else { return .wait }
    if request.path.isEmpty || request.path[0] == "_tasks",
      let (handler, arguments) = Router.shared.find(request)
    {
      var response: Response
      do throws(SearchError) { response = try Call(self, request, arguments).run(handler) } catch {
        response = Response(status: error.status, error.body)
      }
      return .respond(.success(.response(filtered(response, for: request))))
    }
    let readers = pausedRequests.compactMap(\.reading)
    guard readers.count == pausedRequests.count, !isLifecycleDue(paused) else { return .wait }
    if request.isReadOnly { return .run }
    guard let name = writtenIndex(of: request) else { return .wait }
    // A replay refreshes for the paused request after this write, which would make it visible.
    let isUnused = readers.allSatisfy {
      !$0.refreshedNames.contains(name) && readIndices(of: $0.request)?.contains(name) == false
    }
    return isUnused ? .run : .wait
  }

  /// Lifecycle policies do not run while a statement is paused, but a replay would run them.
  private func isLifecycleDue(_ paused: [PausedStatement]) -> Bool {
    guard let due = lifecycleDueMilliseconds else { return false }
    return paused.contains { statement in
      let start = pausedRequests.first { $0.session === statement.session }?.startMilliseconds
      return (start ?? 0) + Int64(statement.elapsedMilliseconds) + 1000 >= due
    }
  }

  /// The indices that a request reads; nil unless it names them without aliases or wildcards.
  private func readIndices(of request: RESTRequest) -> [String]? {
    guard request.path.count == 2, ["_search", "_count"].contains(request.path[1]) else {
      return nil
    }
    let names = request.path[0].split(separator: ",").map(String.init)
    return names.allSatisfy { catalog.indices[$0] != nil } && !names.isEmpty ? names : nil
  }

  /// The index that a request writes to; nil unless it writes one document to an existing index and
  /// no pipeline can reroute it.
  private func writtenIndex(of request: RESTRequest) -> String? {
    guard (2...3).contains(request.path.count), request.namesDocuments,
      ["_doc", "_create", "_update"].contains(request.path[1]),
      request.path.dropFirst(2).first?.hasPrefix("_") != true,
      let index = catalog.indices[request.path[0]], request.parameters["pipeline"] == nil
    else { return nil }
    let hasPipeline = ["index.default_pipeline", "index.final_pipeline"].contains {
      index.settings[$0]?.text ?? "_none" != "_none"
    }
    return hasPipeline ? nil : index.name
  }
}

extension RESTRequest {
  fileprivate static let searchEndpoints: Set = [
    "_search", "_count", "_msearch", "_mget", "_field_caps", "_query", "_sql",
  ]

  /// Elasticsearch cancels a search when its client disconnects, and completes all writes.
  package var isCanceledByDisconnect: Bool { path.contains(where: Self.searchEndpoints.contains) }

  /// Whether the request changes nothing and opens no scroll, whose ID depends on request order.
  fileprivate var isReadOnly: Bool {
    guard parameters["scroll"] == nil, parameters["refresh"] == nil, let first = path.first else {
      return false
    }
    let isGet = method == "GET" || method == "HEAD"
    if isGet, first == "_cat" || path.starts(with: ["_cluster", "health"]) { return true }
    let hasIndex = !first.hasPrefix("_") || first == "_all"
    let rest = Array(path.dropFirst(hasIndex ? 1 : 0))
    if rest.count == 1, Self.searchEndpoints.contains(rest[0]) { return isGet || method == "POST" }
    return isGet
      && (rest.isEmpty || rest == ["_mapping"] || rest == ["_settings"]
        || rest.count == 2 && ["_doc", "_source"].contains(rest[0]))
  }
}
