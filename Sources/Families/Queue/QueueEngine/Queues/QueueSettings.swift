/// What a queue does with its messages: its arguments and the policies that match it, together.
struct QueueSettings: Equatable, Sendable {
  /// What happens where the queue is full.
  enum Overflow: String, Sendable {
    case dropHead = "drop-head"
    case rejectPublish = "reject-publish"
    case rejectPublishDeadLetter = "reject-publish-dlx"
  }

  /// Milliseconds; nil for no end.
  var messageLifetime: Int64?
  /// Milliseconds without use after which the queue itself goes.
  var idleLifetime: Int64?
  var deadLetterExchange: String?
  var deadLetterKey: String?
  var countMax: Int?
  var sizeBytesMax: Int?
  var overflow = Overflow.dropHead
  /// How often a message of a quorum queue may come back.
  var deliveryLimit: Int?
  var isLazy = false
  /// How long a stream retains a full segment.
  var ageMillisecondsMax: Int64?
  var segmentSizeBytesMax = 500_000_000

  var hasBound: Bool { countMax != nil || sizeBytesMax != nil }

  /// A name in the arguments has `x-` in front. Of two numbers the lower holds; of two words that
  /// of the arguments, but for quorum queues, where a policy comes first. For a stream, a policy
  /// always comes first.
  init(arguments: FieldTable, policy: PolicyValues, kind: Queue.Kind) {
    let isQuorum = kind == .quorum
    func least(_ name: String) -> Int64? {
      let own = arguments[field: "x-" + name]?.integer
      let given = policy[name]?.integer
      return if let own, let given, kind != .stream { min(own, given) } else { given ?? own }
    }
    func word(_ name: String, policyFirst: Bool = false) -> String? {
      let own = arguments[field: "x-" + name]?.string
      let given = policy[name]?.string
      return policyFirst ? given ?? own : own ?? given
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
