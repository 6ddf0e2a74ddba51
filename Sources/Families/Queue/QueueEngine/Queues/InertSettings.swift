import EngineAPI

/// The queue arguments and policy keys that Loupe stores but does not act on.
enum InertSettings {
  private static let keys = [
    "max-in-memory-length", "max-in-memory-bytes", "queue-version", "dead-letter-strategy",
    "queue-leader-locator", "queue-master-locator",
  ]
  /// The values that describe what Loupe does anyway.
  private static let honored = ["at-most-once", "client-local"]

  /// Includes the `x-` arguments of plugins and of later versions, which RabbitMQ 3.10 ignores too.
  static func names(inArguments arguments: FieldTable) -> [String] {
    let known = QueueArguments.classic + QueueArguments.quorum + QueueArguments.stream
    return arguments.filter {
      $0.name.hasPrefix("x-")
        && (!known.contains($0.name) || isInert(String($0.name.dropFirst(2)), $0.value))
    }.map(\.name)
  }

  static func names(inPolicy definition: FieldTable) -> [String] {
    definition.filter {
      isInert($0.name, $0.value) || $0.name == "initial-cluster-size" || $0.name.hasPrefix("ha-")
        || $0.name.hasPrefix("federation-")
    }.map(\.name)
  }

  private static func isInert(_ key: String, _ value: FieldValue) -> Bool {
    keys.contains(key) && !honored.contains(value.string ?? "")
  }
}
