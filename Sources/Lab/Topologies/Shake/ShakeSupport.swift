import EngineAPI

/// A family's support for `\shake FAMILY`: statements that use its keys as integer registers.
package struct ShakeSupport: Sendable {
  /// The names of the workload's own settings.
  package var settingNames: [String] = []
  /// Ring settings that apply unless the user gives another value.
  package var ringDefaults: [String] = []
  let makeWorkload:
    @Sendable (RingSettings, [String: String]) throws(EngineError) -> RegisterWorkload

  /// - Parameter makeWorkload: also receives the values of the workload's own settings.
  package init(
    _ makeWorkload:
      @escaping @Sendable (RingSettings, [String: String]) throws(EngineError) -> RegisterWorkload
  ) { self.makeWorkload = makeWorkload }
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
