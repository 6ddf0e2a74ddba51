import EngineAPI

/// A view that spans the families. It can be read while a statement is paused.
package enum WorkbenchView: String, CaseIterable {
  case requests, flow, capacity, load

  package var topic: Topic {
    switch self {
    case .requests: Topic(rawValue, "the clients' recent requests, with rates and latencies")
    case .load: Topic(rawValue, "the throughput, errors, latency and lost writes of \\load")
    case .flow: Topic(rawValue, "the changes that each \\flow has delivered, and its backlog")
    case .capacity: Topic(rawValue, "each node's load in the last \\judge, against its capacity")
    }
  }
}
