import EngineAPI
import Simulation
import Topologies

extension ShakeSupport {
  static var redis: ShakeSupport {
    var support = ShakeSupport(set: SetWorkload.init(redis:))
    (support.settingNames, support.transactions) = (["wait"], TransactionWorkload.redis)
    support.shardLossReason = "the append-only file is synced only once per second"
    // One key for each number, so that they spread over the nodes.
    support.plainSet = { _ in
      SetWorkload(add: { ["SET \($0) v"] }, read: ["KEYS *"]) {
        guard case .reply(let reply) = $0 else { return [] }
        return reply.elements.compactMap { $0.stringValue.flatMap { Int($0) } }
      }
    }
    // One key per register. Its value has a prefix, so that it is never merged as a counter.
    support.registers = { ring, _ in
      guard ring.merging != .siblings else { return nil }
      return RegisterWorkload(
        write: { "SET register:\($0) v\($1)" }, read: { "GET register:\($0)" },
        value: { (outcome) throws(EngineError) in
          switch outcome {
          case .reply(.bulk(let bytes)):
            return Int(String(decoding: bytes.dropFirst(), as: UTF8.self))
          case .reply(.null): return nil
          default: throw .cluster("GET returned neither a string nor nil")
          }
        })
    }
    return support
  }
}
