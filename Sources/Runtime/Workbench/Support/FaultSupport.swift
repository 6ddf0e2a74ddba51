import EngineAPI

/// The family-specific data that `\fault` uses to make an injected error look like the real
/// system's.
package struct FaultSupport: Sendable {
  package typealias Failing =
    @Sendable (_ error: EngineError, _ request: String) -> (failing: String, cleanup: String?)

  /// The real system's message for each common error code.
  package let messages: [String: String]
  /// A statement that fails with the error inside the engine, so that an open transaction is
  /// aborted too, and a statement to run after it. `request` is the beginning of the client's
  /// request.
  let statements: Failing?

  /// The codes after which the real server closes the connection.
  let fatalCodes: [String]
  /// An error that a client should retry, for a request with this first word; nil if it has none.
  let retryableCode: @Sendable (_ operation: String) -> String?

  package init(
    messages: [String: String] = [:], fatalCodes: [String] = [],
    retryableCode: @escaping @Sendable (String) -> String?, statements: Failing? = nil
  ) {
    (self.messages, self.statements) = (messages, statements)
    (self.fatalCodes, self.retryableCode) = (fatalCodes, retryableCode)
  }
}
