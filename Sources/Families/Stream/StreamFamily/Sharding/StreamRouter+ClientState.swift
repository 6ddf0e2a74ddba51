import EngineAPI
import StreamEngine
import Topologies

extension StreamRouter: ClientStateRouter {
  func settings(in savedState: [UInt8]) -> [UInt8] { streamSettings(in: savedState) }

  func portableState(of session: any Session) -> [UInt8] { portableStreamState(of: session) }

  func sendBufferedWrites(at node: Int, of cluster: ShardedCluster) throws(EngineError) {
    try broker(at: node, cluster).sendBufferedRecords()
  }

  func didResumeSessions(in engine: any Engine) throws(EngineError) {
    try (engine as? any ShardBroker)?.rejoinConsumers()
  }
}
