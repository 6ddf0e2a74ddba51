import EngineAPI

/// A console session. Its only state is its last request.
final class SearchSession: Session {
  let name: String
  let engine: SearchEngine
  private enum Last {
    case responded(RESTRequest, Response, SearchRecord?)
    case failed(EngineError)
  }

  /// The last request without its body, for `\why`.
  private var last: Last?

  private var notices = SettingNotices()

  init(name: String, _ engine: SearchEngine) {
    self.name = name
    self.engine = engine
  }

  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent {
    ConsoleExtent.find(in: text, isAtEnd: isAtEnd)
  }

  func execute(_ statement: Span<UInt8>, parameters: Parameters) throws(EngineError) -> Outcome {
    if statement.withUnsafeBufferPointer({ TransientState.isStatement($0) }) {
      let text = statement.withUnsafeBufferPointer { Array($0) }
      try TransientState(engine: engine).restore(from: text)
      return .tag("", notices: [])
    }
    do throws(EngineError) { return try run(try request(in: statement), isAtPrompt: true) } catch {
      last = .failed(error)
      throw error
    }
  }

  func execute(words: [[UInt8]]) throws(EngineError) -> Outcome {
    try run(try request(storedWords: words))
  }

  func execute(request: any Request) throws(EngineError) -> Outcome {
    guard let request = request as? RESTRequest else {
      return try execute(words: request.storedWords)
    }
    return try run(request)
  }

  func request(storedWords words: [[UInt8]]) throws(EngineError) -> RESTRequest {
    guard words.count == 3 || words.count == 4 else {
      throw EngineError("usage", .usage, "this family accepts a statement only as a single string")
    }
    let (method, target) = (words[0], words[1])
    var request = try RESTRequest(
      httpMethod: String(decoding: method, as: UTF8.self),
      target: String(decoding: target, as: UTF8.self), body: words[2])
    if words.count == 4 { request.serverAddress = String(decoding: words[3], as: UTF8.self) }
    return request
  }

  private func run(_ request: RESTRequest, isAtPrompt: Bool = false) throws(EngineError) -> Outcome
  {
    engine.requestSearch = nil
    let response = try engine.respond(request)
    remember(request, response, engine.requestSearch)
    if isAtPrompt, response.status < 400 { return .response(response) }
    return .response(response.addingWarnings(notices))
  }

  func remember(_ request: RESTRequest, _ response: Response, _ search: SearchRecord?) {
    notices.names = response.status == 200 ? request.ineffectiveSettings : []
    var head = request
    head.body = []
    let kept = response.status >= 400 ? response : Response(status: response.status, body: [])
    last = .responded(head, kept, response.status == 200 ? search : nil)
  }

  func request(in statement: Span<UInt8>) throws(EngineError) -> RESTRequest {
    do throws(SearchError) { return try read(statement) } catch {
      throw EngineError(
        "usage", .usage, error.reason,
        hint: error.details.first?.value.text ?? "Try GET / or GET /_cat/indices.")
    }
  }

  /// Attached files follow the statement that reads them.
  private func read(_ statement: Span<UInt8>) throws(SearchError) -> RESTRequest {
    let text = statement.withUnsafeBufferPointer { Array($0) }
    guard Self.mayRead(text) else { return try RESTRequest(text) }
    let (own, files) = AttachedFiles.split(text)
    if let file = files.first, own.has("/_import") {
      var request = try RESTRequest(own)
      request.body = file.content
      return request
    }
    return try RESTRequest(own, files)
  }

  func takeNotices() -> [String] { notices.take() }

  func why() -> (any ViewModel)? {
    switch last {
    case nil: return nil
    case .failed(let error)?:
      return RequestViewModel(
        request: error.message, "the request failed with a \(error.code) error")
    case .responded(let request, let response, let search)?:
      let index = request.path.first.flatMap { engine.catalog.indices[$0] }
      var viewModel = RequestViewModel(
        request, response, pending: index.map { RefreshViewModel.Row($0, now: engine.now) })
      guard let search else { return viewModel }
      if !search.aggregations.isEmpty, search.matchCount > 0,
        search.hits.isEmpty || search.scoring == .constant
      {
        let names: String = search.aggregations.joined(separator: ", ")
        let count = "\(search.matchCount)\(search.isCountPartial ? " or more" : "")"
        viewModel.conclusion =
          "\(names) ran over all documents that the query matched (\(count)), not only the "
          + "returned hits"
        return viewModel
      }
      let isCount = request.path.last == "_count" && search.matchCount > 0
      if !isCount, let explained = try? engine.explain(search, id: nil) { return explained }
      viewModel.conclusion =
        "the query matched \(counted(search.matchCount, "document")); "
        + (isCount
          ? "a count request does not compute scores"
          : "the scores can no longer "
            + "be recomputed")
      return viewModel
    }
  }
}
