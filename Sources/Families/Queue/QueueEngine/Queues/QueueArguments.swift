import EngineAPI

/// The arguments of `queue.declare`, and their validation.
///
/// **Source:** RabbitMQ 3.10, rabbit_amqqueue, declare_args, including its error messages.
enum QueueArguments {
  /// The arguments of a classic queue, in the order that equivalence checks compare them.
  static let classic = [
    "x-expires", "x-message-ttl", "x-dead-letter-exchange", "x-dead-letter-routing-key",
    "x-max-length", "x-max-length-bytes", "x-max-priority", "x-overflow", "x-queue-mode",
    "x-queue-version", "x-single-active-consumer", "x-queue-type", "x-queue-master-locator",
  ]
  static let quorum = [
    "x-dead-letter-exchange", "x-dead-letter-routing-key", "x-dead-letter-strategy", "x-expires",
    "x-max-length", "x-max-length-bytes", "x-max-in-memory-length", "x-max-in-memory-bytes",
    "x-overflow", "x-single-active-consumer", "x-queue-type", "x-quorum-initial-group-size",
    "x-delivery-limit", "x-message-ttl", "x-queue-leader-locator",
  ]
  static let stream = [
    "x-max-length-bytes", "x-queue-type", "x-max-age", "x-stream-max-segment-size-bytes",
    "x-initial-cluster-size", "x-queue-leader-locator",
  ]
  private static let segmentSizeBytesMax: Int64 = 3_000_000_000
  /// The maximum duration: ten years, in milliseconds.
  private static let durationMax: Int64 = 315_360_000_000

  static func names(for kind: Queue.Kind) -> [String] {
    switch kind {
    case .classic: classic
    case .quorum: quorum
    case .stream: stream
    }
  }

  /// The queue type requested by `x-queue-type`.
  /// - Throws: 406 for an unknown type.
  static func kind(_ arguments: FieldTable, _ resource: String) throws(EngineError) -> Queue.Kind {
    guard let type = arguments[field: "x-queue-type"] else { return .classic }
    guard let name = type.string else {
      throw invalid("x-queue-type", resource, "{unacceptable_type,\(type.typeName)}")
    }
    guard let kind = Queue.Kind(rawValue: name) else {
      throw invalid("x-queue-type", resource, "\"unsupported queue type '\(name)'\"")
    }
    return kind
  }

  static func check(_ arguments: FieldTable, _ kind: Queue.Kind, _ resource: String)
    throws(EngineError)
  {
    let names = names(for: kind)
    for name in names {
      guard let value = arguments[field: name],
        let problem = validationError(in: value, name, arguments)
      else {
        continue
      }
      throw invalid(name, resource, problem)
    }
    let known = classic + quorum + stream
    for field in arguments where known.contains(field.name) && !names.contains(field.name) {
      throw foreign(field.name, resource, kind)
    }
  }

  /// The additional rules for a new quorum queue or stream. Stored queues are not checked.
  static func checkReplicated(_ plan: QueueSpec, _ resource: String) throws(EngineError) {
    for field in plan.arguments {
      let problem: String? =
        switch field.name {
        case "x-quorum-initial-group-size", "x-initial-cluster-size":
          numberError(field.value, isZeroAllowed: false)
        case "x-queue-leader-locator":
          textError(
            field.value, among: ["client-local", "balanced", "random", "least-leaders"],
            "invalid_queue_locator_arg")
        default: nil
        }
      if let problem { throw invalid(field.name, resource, problem) }
    }
    let refused: [(Bool, String)] = [
      (plan.isAutoDelete, "auto-delete"), (plan.isExclusive, "exclusive-owner"),
      (!plan.isDurable, "non-durable"),
    ]
    for (isSet, property) in refused where isSet {
      throw .precondition("invalid property '\(property)' for \(resource)")
    }
    if plan.arguments[field: "x-stream-max-segment-size-bytes"]?.integer ?? 0 > segmentSizeBytesMax
    {
      throw .precondition("Exceeded max value for x-stream-max-segment-size-bytes")
    }
  }

  /// Validates the arguments of `basic.consume`.
  static func checkConsumer(_ arguments: FieldTable, of queue: Queue) throws(EngineError) {
    let refused =
      switch queue.kind {
      case .classic: ["x-stream-offset"]
      case .quorum: ["x-stream-offset", "x-cancel-on-ha-failover"]
      case .stream: ["x-priority", "x-cancel-on-ha-failover"]
      }
    if let name = refused.first(where: { arguments[field: $0] != nil }) {
      throw foreign(name, queue.description, queue.kind)
    }
    if let priority = arguments[field: "x-priority"], priority.integer == nil {
      throw invalid(
        "x-priority", queue.description, "\"expected integer, got \(priority.typeName)\"")
    }
  }

  /// The error for an argument that belongs to another queue type.
  private static func foreign(_ name: String, _ resource: String, _ kind: Queue.Kind) -> EngineError
  {
    .precondition(
      "invalid arg '\(name)' for \(resource) of queue type rabbit_\(kind.rawValue)_queue")
  }

  private static func invalid(_ name: String, _ resource: String, _ problem: String) -> EngineError
  {
    .precondition("invalid arg '\(name)' for \(resource): \(problem)")
  }

  private static func validationError(in value: FieldValue, _ name: String, _ arguments: FieldTable)
    -> String?
  {
    switch name {
    case "x-expires": numberError(value, isZeroAllowed: false, max: durationMax)
    case "x-message-ttl": numberError(value, max: durationMax)
    case "x-max-length", "x-max-length-bytes", "x-max-in-memory-length", "x-max-in-memory-bytes",
      "x-stream-max-segment-size-bytes":
      numberError(value)
    case "x-max-age":
      textError(value)
        ?? (value.string.flatMap(StreamOffset.milliseconds) == nil ? "invalid_max_age" : nil)
    case "x-max-priority":
      numberError(value, max: 255)?.replacing("value_too_large", with: "max_value_exceeded")
    case "x-dead-letter-exchange": textError(value)
    case "x-dead-letter-routing-key":
      textError(value)
        ?? (arguments[field: "x-dead-letter-exchange"] == nil
          ? "routing_key_but_no_dlx_defined" : nil)
    case "x-dead-letter-strategy":
      textError(value, among: ["at-most-once", "at-least-once"], "invalid_dlx_strategy")
    case "x-overflow":
      textError(
        value, among: ["drop-head", "reject-publish", "reject-publish-dlx"], "invalid_overflow")
    case "x-queue-mode":
      textError(
        value, among: ["default", "lazy"], "\"unsupported queue mode '\(value.string ?? "")'\"")
    case "x-queue-version":
      numberError(value)
        ?? ([1, 2].contains(value.integer)
          ? nil : "\"unsupported queue version '\(value.integer ?? 0)'\"")
    case "x-single-active-consumer":
      value.flag == nil ? "{unacceptable_type,\(value.typeName)}" : nil
    default: nil
    }
  }

  private static func numberError(
    _ value: FieldValue, isZeroAllowed: Bool = true, max: Int64 = .max
  )
    -> String?
  {
    guard let number = value.integer else { return "\"expected integer, got \(value.typeName)\"" }
    if number == 0, !isZeroAllowed { return "{value_zero,0}" }
    if number < 0 { return "{value_negative,\(number)}" }
    return number > max ? "{value_too_large,\(number)}" : nil
  }

  private static func textError(
    _ value: FieldValue, among words: [String] = [], _ problem: String = ""
  )
    -> String?
  {
    guard let text = value.string else { return "{unacceptable_type,\(value.typeName)}" }
    return words.isEmpty || words.contains(text) ? nil : problem
  }
}

/// Checks that a redeclaration matches the original declaration.
///
/// **Source:** RabbitMQ 3.10, rabbit_misc, assert_args_equivalence.
enum Equivalence {
  /// - Throws: 406 (PRECONDITION_FAILED) if the values differ.
  static func check(
    _ name: String, _ resource: String, current: some Equatable, _ requested: some Equatable
  )
    throws(EngineError)
  {
    guard "\(current)" != "\(requested)" else { return }
    throw inequivalent(name, resource, "'\(current)'", "'\(requested)'")
  }

  static func check(
    _ names: [String], _ resource: String, current: FieldTable, _ requested: FieldTable
  ) throws(EngineError) {
    for name in names {
      let (first, second) = (current[field: name], requested[field: name])
      if first == second { continue }
      if name == "x-queue-type",
        [first, second].allSatisfy({ $0 == nil || $0 == .text("classic") })
      {
        continue
      }
      guard let first, let second else {
        throw inequivalent(name, resource, Self.typed(first), Self.typed(second))
      }
      if first.untyped == second.untyped { continue }
      throw inequivalent(
        name, resource, first == .void ? "none" : bare(first),
        second == .void ? "none" : bare(second))
    }
  }

  private static func inequivalent(
    _ name: String, _ resource: String, _ was: String, _ requested: String
  ) -> EngineError {
    .precondition(
      "inequivalent arg '\(name)' for \(resource): received \(requested) but current is \(was)",
      hint: "Declare it with its current arguments, or delete it first.")
  }

  private static func bare(_ value: FieldValue) -> String {
    "'\(value.untyped.string ?? ErlangText.term(value))'"
  }

  private static func typed(_ value: FieldValue?) -> String {
    value.map { "the value \(bare($0)) of type '\($0.typeName)'" } ?? "none"
  }
}
