/// A queue's effective settings, combined from its arguments and its policies.
struct QueueSettings: Equatable, Sendable {
  /// The overflow behavior when the queue reaches its length limit.
  enum Overflow: String, Sendable {
    case dropHead = "drop-head"
    case rejectPublish = "reject-publish"
    case rejectPublishDeadLetter = "reject-publish-dlx"
  }

  /// The message TTL in milliseconds, or nil for none.
  var messageLifetime: Int64?
  /// The queue TTL (`x-expires`): the idle time in milliseconds after which the queue is deleted.
  var idleLifetime: Int64?
  var deadLetterExchange: String?
  var deadLetterKey: String?
  var countMax: Int?
  var sizeBytesMax: Int?
  var overflow = Overflow.dropHead
  /// The maximum number of redeliveries of a message in a quorum queue.
  var deliveryLimit: Int?
  var isLazy = false
  /// How long a stream retains a full segment.
  var ageMillisecondsMax: Int64?
  var segmentSizeBytesMax = 500_000_000

  var hasLengthLimit: Bool { countMax != nil || sizeBytesMax != nil }

  /// Argument names are policy keys with an `x-` prefix. If both set a number, the lower wins. If
  /// both set a string, the argument wins, except that the policy can take precedence in a quorum
  /// queue. For a stream, the policy always wins.
  init(arguments: FieldTable, policy: PolicyValues, kind: Queue.Kind) {
    let isQuorum = kind == .quorum
    func least(_ name: String) -> Int64? {
      let argument = arguments[field: "x-" + name]?.integer
      let policyValue = policy[name]?.integer
      return if let argument, let policyValue, kind != .stream { min(argument, policyValue) } else {
        policyValue ?? argument
      }
    }
    func word(_ name: String, policyFirst: Bool = false) -> String? {
      let argument = arguments[field: "x-" + name]?.string
      let policyValue = policy[name]?.string
      return policyFirst ? policyValue ?? argument : argument ?? policyValue
    }
    messageLifetime = least("message-ttl")
    idleLifetime = least("expires")
    deadLetterExchange = word("dead-letter-exchange")
    deadLetterKey = word("dead-letter-routing-key")
    countMax = least("max-length").map { Int(clamping: $0) }
    sizeBytesMax = least("max-length-bytes").map { Int(clamping: $0) }
    overflow = word("overflow", policyFirst: isQuorum).flatMap(Overflow.init) ?? .dropHead
    if isQuorum, overflow == .rejectPublishDeadLetter { overflow = .dropHead }
    deliveryLimit = isQuorum ? least("delivery-limit").map { Int(clamping: $0) } : nil
    isLazy = word("queue-mode") == "lazy"
    ageMillisecondsMax = word("max-age", policyFirst: true).flatMap(StreamOffset.milliseconds)
    if let size = least("stream-max-segment-size-bytes") {
      segmentSizeBytesMax = Int(clamping: size)
    }
  }
}
