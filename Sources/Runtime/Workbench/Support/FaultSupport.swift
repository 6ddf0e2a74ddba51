/// The family-specific data that `\fault` uses to make an injected error look like the real
/// system's.
package struct FaultSupport: Sendable {
  /// The real system's message for each common error code.
  package let messages: [String: String]
  /// The codes after which the real server closes the connection.
  let fatalCodes: [String]
  /// Whether the protocol can deliver a code as it is.
  let isCode: @Sendable (String) -> Bool
  /// An error that a client should retry, for a request with this first word; nil if it has none.
  let retryableCode: @Sendable (_ operation: String) -> String?
  /// A statement that leaves an open transaction as a failure of the request would.
  let abort: @Sendable (_ operation: String) -> String?

  package init(
    messages: [String: String] = [:], fatalCodes: [String] = [],
    isCode: @escaping @Sendable (String) -> Bool,
    retryableCode: @escaping @Sendable (String) -> String?,
    abort: @escaping @Sendable (String) -> String? = { _ in nil }
  ) {
    (self.messages, self.fatalCodes, self.isCode) = (messages, fatalCodes, isCode)
    (self.retryableCode, self.abort) = (retryableCode, abort)
  }
}
