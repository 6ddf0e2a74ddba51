import EngineAPI
import SearchEngine
import Simulation
import Topologies

/// A client of a ``SearchCluster``. Any node can coordinate its requests.
final class SearchConnection: ClusterConnection {
  private unowned let model: SearchCluster
  private let client: ClientIdentity
  private let fallback: any Session
  /// The last request, for `\why`.
  private var last: (node: Int, request: DistributedRequest, response: Response)?
  private var notices = SettingNotices()

  init(_ client: ClientIdentity, to model: SearchCluster) throws(EngineError) {
    (self.client, self.model) = (client, model)
    fallback = try model.emptyCatalog.asEngine.openSession(named: client.name)
  }

  private var node: Int { client.node ?? model.defaultNode }

  var local: any Session {
    (try? model.nodes[node]?.catalog.asEngine.openSession(named: client.name)) ?? fallback
  }

  func execute(_ pending: PendingStatement) throws(EngineError) {
    last = nil
    let parsed = try parse(pending.statement)
    let request = DistributedRequest(parsed)
    let node = client.node ?? model.coordinator(for: pending.position)
    pending.timeout = 150 * Ticks.second
    model.cluster.deliver(pending, to: node, isRouter: true) { [weak self, model] in
      guard let process = model.nodes[node] else { return }
      let coordination = Coordination(request, on: process) { result in
        var result = result
        if let self, case .success(let response) = result {
          self.last = (node, request, response)
          self.notices.names =
            response.status == 200 ? parsed.ineffectiveSettings : []
          if pending.statement.request != nil || response.status >= 400 {
            result = .success(response.addingWarnings(self.notices))
          }
        }
        pending.finish(result.map { Outcome.response($0) })
      }
      coordination.receipt = pending.receipt
      process.runDueLifecycles { coordination.start() }
    }
  }

  private func parse(_ statement: ClientStatement) throws(EngineError) -> RESTRequest {
    if let request = statement.request as? RESTRequest { return request }
    return try model.emptyCatalog.parse(text: statement.text, words: statement.allWords)
  }

  func why() -> (any ViewModel)? {
    last.flatMap { model.nodes[$0.node]?.catalog.why($0.request, $0.response) }
  }

  func takeNotices() -> [String] { notices.take() }

  func close() { last = nil }
}
