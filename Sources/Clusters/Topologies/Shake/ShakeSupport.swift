import EngineAPI

/// A family's workloads for `\shake`.
package struct ShakeSupport: Sendable {
  package typealias Maker<Workload> = @Sendable (ClusterSettings) throws(EngineError) -> Workload

  /// The settings that only `\shake` takes, in the real system's own cluster.
  package var settingNames: [String] = []
  /// Settings that apply there when a family is named, unless the user gives another value.
  package var defaults: [String] = []
  /// The set workload, with the guarantees of the family's own cluster.
  package var set: Maker<SetWorkload>
  /// Replaces ``set`` in Loupe's own topologies.
  package var plainSet: Maker<SetWorkload>?
  /// The workload of a token ring; nil if these settings allow several values for a key.
  package var registers:
    (@Sendable (RingSettings, [String: String]) throws(EngineError) -> RegisterWorkload?)?
  package var transactions: Maker<TransactionWorkload>?
  /// Why a shard without replicas can lose an acknowledged write; nil if it must not.
  package var shardLossReason: String?

  package init(set: @escaping Maker<SetWorkload>) { self.set = set }
}

/// The statements that the clients of `\shake` send, and how to read their results.
package struct RegisterWorkload {
  /// Linearizable operations. They never share a key with plain writes.
  package struct Conditional {
    /// Statements that make a session's reads linearizable.
    let readSetup: [String]
    let create: (_ key: Int, _ value: Int) -> String
    let compareAndSet: (_ key: Int, _ from: Int, _ to: Int) -> String
    let isApplied: (Outcome) throws(EngineError) -> Bool

    package init(
      readSetup: [String], create: @escaping (Int, Int) -> String,
      compareAndSet: @escaping (Int, Int, Int) -> String,
      isApplied: @escaping (Outcome) throws(EngineError) -> Bool
    ) {
      (self.readSetup, self.create) = (readSetup, create)
      (self.compareAndSet, self.isApplied) = (compareAndSet, isApplied)
    }
  }

  /// Statements that run once in each new cluster.
  package var schema: [String] = []
  /// Statements that run in each new session.
  package var sessionSetup: [String] = []
  /// The level that those statements request; nil for the ring's `r=` and `w=`.
  package var level: ConsistencyLevel?
  package var conditional: Conditional?
  let write: (_ key: Int, _ value: Int) -> String
  let read: (_ key: Int) -> String
  /// The result of a read; nil if the key has no value.
  let value: (Outcome) throws(EngineError) -> Int?

  package init(
    write: @escaping (Int, Int) -> String, read: @escaping (Int) -> String,
    value: @escaping (Outcome) throws(EngineError) -> Int?
  ) { (self.write, self.read, self.value) = (write, read, value) }
}
