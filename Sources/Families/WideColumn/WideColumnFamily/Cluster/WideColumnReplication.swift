import EngineAPI
import Simulation
import Topologies
import WideColumnEngine

extension ReplicationSupport {
  /// Cassandra's errors.
  static var cassandra: ReplicationSupport {
    var support = ReplicationSupport()
    let timeout = "Operation timed out - received too few responses."
    support.errors.readOnly = ("InvalidRequest", "this replica takes no writes")
    support.errors.unconfirmed = ("WriteTimeout", timeout)
    support.errors.unread = ("ReadTimeout", timeout)
    support.errors.timeoutMessage = { "Operation timed out - received only \($0) responses." }
    return support
  }
}

extension LeaderlessSupport {
  /// Consistency levels and lightweight transactions. As in cqlsh, the default level is ONE.
  static var cassandra: LeaderlessSupport {
    LeaderlessSupport(defaultCount: 1) { (sent, preamble, topology) throws(EngineError) in
      var request = try CQLRequest(sent)
      let options = request.options(after: preamble)
      var statement = LeaderlessStatement(ClientStatement(request: request))
      statement.consistency = options.consistency?.level(nodeCount: topology.nodeCount)
      statement.isSerialRead =
        options.consistency == .serial
        || options.consistency == .localSerial && topology.dataCentreCount == 1
      statement.isTraced = options.isTracing
      if let factor = request.replicationFactor, factor != topology.nodeCount {
        statement.notices = [
          "Every node has every row here: all \(topology.nodeCount), not \(factor), keep this "
            + "keyspace."
        ]
      }
      guard request.isConditional else { return statement }
      guard topology.dataCentreCount == 1 || options.serialConsistency != .localSerial else {
        throw EngineError(
          "unsupported", .unsupported, "LOCAL_SERIAL in several data centres is not there yet",
          hint: "SERIAL CONSISTENCY SERIAL has all of them agree.")
      }
      request.isDecided = true
      statement.decided = ClientStatement(request: request)
      return statement
    }
  }
}

extension CQLRequest {
  fileprivate init(_ sent: ClientStatement) throws(EngineError) {
    if let request = sent.request as? CQLRequest {
      self = request
    } else if let text = sent.text {
      self.init(prompt: text, parameters: sent.parameters)
    } else {
      try self.init(storedWords: sent.allWords)
    }
  }
}

extension Consistency {
  fileprivate func level(nodeCount: Int) -> ConsistencyLevel {
    switch self {
    case .any, .one, .localOne: .count(1)
    case .two: .count(2)
    case .three: .count(3)
    case .quorum, .serial: .count(Quorum.size(of: nodeCount))
    case .all: .count(nodeCount)
    case .localQuorum, .localSerial: .localQuorum
    case .eachQuorum: .eachQuorum
    }
  }
}
