import EngineAPI
import UnicodeText

/// Settings for all queues and exchanges whose names match a pattern.
struct Policy {
  /// The kinds of object that a policy applies to (`apply-to`).
  enum Target: String {
    case queues, exchanges, all
  }

  var name: String
  var pattern: NamePattern
  var target: Target
  /// If several policies match, only the one with the highest priority applies.
  var priority: Int
  var definition: FieldTable

  /// Compares bytes, because another Unicode normalization of a name is a different name.
  func isNamed(_ other: String?) -> Bool { other.map { ExactText($0) } == ExactText(name) }

  /// The numeric policy keys of RabbitMQ 3.10.
  private static let numericKeys = [
    "message-ttl", "expires", "max-length", "max-length-bytes", "max-in-memory-length",
    "max-in-memory-bytes", "queue-version", "delivery-limit", "initial-cluster-size",
    "stream-max-segment-size-bytes", "ha-sync-batch-size",
  ]
  private static let stringKeys = [
    "alternate-exchange", "dead-letter-exchange", "dead-letter-routing-key",
    "dead-letter-strategy", "queue-mode", "overflow", "max-age", "queue-leader-locator",
    "queue-master-locator", "ha-mode", "ha-sync-mode", "ha-promote-on-shutdown",
    "ha-promote-on-failure", "federation-upstream", "federation-upstream-set",
  ]
  static let keys = (numericKeys + stringKeys + ["ha-params"]).sorted()

  /// The keys allowed in an operator policy.
  static let operatorKeys = [
    "expires", "message-ttl", "max-length", "max-length-bytes", "max-in-memory-length",
    "max-in-memory-bytes", "delivery-limit",
  ]

  /// - Throws: `usage` with RabbitMQ's error message.
  static func check(_ definition: FieldTable, isOperatorPolicy: Bool) throws(EngineError) {
    if definition.isEmpty { throw .usage("Validation failed: no policy provided") }
    for field in definition {
      guard isOperatorPolicy ? operatorKeys.contains(field.name) : keys.contains(field.name) else {
        throw .usage(
          "Validation failed: [{\(ErlangText.binary(field.name)),\(ErlangText.term(field.value))}] "
            + "are not recognised policy settings",
          hint: MissingFeatures.hint(policyKey: field.name)
            ?? NearestName.hint(field.name, among: isOperatorPolicy ? operatorKeys : keys))
      }
      let isValid =
        numericKeys.contains(field.name)
        ? (field.value.integer ?? -1) >= (field.name == "expires" ? 1 : 0)
        : !stringKeys.contains(field.name) || field.value.string != nil
      guard isValid else {
        throw .usage(
          "Validation failed: \(ErlangText.term(field.value)) is not a valid \(field.name)")
      }
    }
  }

  /// Validates the settings that allow only certain strings. Stored policies are not checked.
  static func checkEnumValues(_ definition: FieldTable) throws(EngineError) {
    let choices = [
      "overflow": ["drop-head", "reject-publish", "reject-publish-dlx"],
      "queue-mode": ["default", "lazy"],
    ]
    for field in definition {
      guard let text = field.value.string else { continue }
      let prefix = "Validation failed: \(ErlangText.term(field.value)) is not a valid"
      if field.name == "max-age", StreamOffset.milliseconds(ofAge: text) == nil {
        throw .usage(
          "\(prefix) maximum age",
          hint: "Use a number and one of the units Y, M, D, h, m and s, such as 7D.")
      }
      if let allowed = choices[field.name], !allowed.contains(text) {
        throw .usage(
          "\(prefix) \(field.name) value", hint: "Use one of: \(allowed.joined(separator: ", ")).")
      }
    }
  }

  func matches(_ name: String, isQueue: Bool) -> Bool {
    // Policies are also applied during recovery, so a pattern that reaches a limit must not fail.
    target != (isQueue ? .exchanges : .queues) && (try? pattern.matches(name)) == true
  }

  /// Whether the policy can apply to a queue type. A single unsupported key rules it out.
  func isApplicable(_ kind: Queue.Kind) -> Bool {
    let unknown =
      switch kind {
      case .classic:
        [
          "max-age", "stream-max-segment-size-bytes", "queue-leader-locator",
          "initial-cluster-size", "delivery-limit", "dead-letter-strategy",
        ]
      case .quorum:
        [
          "queue-mode", "ha-mode", "ha-params", "ha-sync-mode", "ha-promote-on-shutdown",
          "ha-promote-on-failure", "queue-master-locator", "max-age",
          "stream-max-segment-size-bytes", "initial-cluster-size",
        ]
      case .stream:
        [
          "expires", "message-ttl", "dead-letter-exchange", "dead-letter-routing-key",
          "dead-letter-strategy", "max-length", "max-in-memory-length", "max-in-memory-bytes",
          "overflow", "queue-mode", "delivery-limit", "ha-mode", "ha-params", "ha-sync-mode",
          "ha-promote-on-shutdown", "ha-promote-on-failure", "queue-master-locator",
        ]
      }
    return !definition.contains { unknown.contains($0.name) }
  }
}

/// The effective policy settings of an object. Operator policy limits cap the regular policy's
/// values.
struct PolicyValues: Equatable {
  private var values: FieldTable = []

  init(_ values: FieldTable = []) { self.values = values }

  init(_ policy: Policy?, _ operatorPolicy: Policy?) {
    values = policy?.definition ?? []
    for field in operatorPolicy?.definition ?? [] {
      if let own = values[field: field.name]?.integer, let bound = field.value.integer, own < bound
      {
        continue
      }
      values.set(field.name, field.value)
    }
  }

  subscript(name: String) -> FieldValue? { values[field: name] }

  var fields: FieldTable { values }
}

extension VirtualHost {
  /// The policy with the highest priority, or nil if the list is empty.
  private func highestPriority(_ policies: [Policy]) -> Policy? {
    policies.max { ($0.priority, ExactText($1.name)) < ($1.priority, ExactText($0.name)) }
  }

  func applyPolicies(to exchange: Exchange) {
    let policy = highestPriority(policies.filter { $0.matches(exchange.name, isQueue: false) })
    exchange.policy = policy?.name
    exchange.alternate =
      exchange.arguments[field: "alternate-exchange"]?.string
      ?? policy?.definition[field: "alternate-exchange"]?.string
  }

  func applyPolicies(to queue: Queue) {
    let matches = { (policy: Policy) in
      policy.matches(queue.name, isQueue: true) && policy.isApplicable(queue.kind)
    }
    let policy = highestPriority(policies.filter(matches))
    let bounds = highestPriority(operatorPolicies.filter(matches))
    (queue.policy, queue.operatorPolicy) = (policy?.name, bounds?.name)
    queue.settings = QueueSettings(
      arguments: queue.arguments, policy: PolicyValues(policy, bounds),
      kind: queue.kind)
  }
}
