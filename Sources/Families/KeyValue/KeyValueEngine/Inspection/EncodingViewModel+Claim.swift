import EngineAPI

extension EncodingViewModel {
  /// A prediction of which change would convert the value to another encoding.
  var claim: Claim? {
    if let claim = bound.claim { return claim }
    switch type {
    case "string": return stringClaim
    case "list":
      let count = elementCount ?? 0
      let last = count == 1 ? "its only element" : "the last of its \(count) elements"
      return transitionClaim(
        "removing \(last) would delete the key",
        by: ["LTRIM \(key) 1 0"], query: "EXISTS \(key)", "0")
    case "stream":
      return transitionClaim(
        "the key and its consumer groups remain after the last entry is deleted",
        by: ["XTRIM \(key) MAXLEN 0"], query: "EXISTS \(key)", "1")
    case "hash":
      return collectionClaim(
        add: "HSET \(key) \(overflowingElement) 1", remove: "HDEL \(key) \(overflowingElement)")
    case "zset":
      return collectionClaim(
        add: "ZADD \(key) 0 \(overflowingElement)", remove: "ZREM \(key) \(overflowingElement)")
    default:
      let member = encoding == "intset" ? oversizedElement : overflowingElement
      return collectionClaim(add: "SADD \(key) \(member)", remove: "SREM \(key) \(member)")
    }
  }

  /// An extra element that exceeds the listpack's count limit or size limit.
  private var overflowingElement: String {
    let isFull = (elementCount ?? 0) >= (elementCountMax ?? 0)
    return isFull ? "proof" : oversizedElement
  }

  private var oversizedElement: String {
    String(repeating: "x", count: min(elementSizeBytesMax ?? 0, 1 << 20) + 1)
  }

  private var stringClaim: Claim {
    if encoding == "raw" {
      return transitionClaim(
        "APPEND changes it in place; a SET of up to \(Entry.inlineValueSizeMax) bytes makes it "
          + "embstr",
        by: ["APPEND \(key) x", "SET \(key) short"], "embstr")
    }
    return encoding == "int"
      ? transitionClaim(
        "APPEND converts the value to raw, even if the result is still a number",
        by: ["APPEND \(key) 1"], "raw"
      )
      : transitionClaim(
        "APPEND always converts the value to the raw encoding, as does a SET with a value "
          + "longer than "
          + "\(Entry.inlineValueSizeMax) bytes",
        by: ["APPEND \(key) x"], "raw")
  }

  /// A collection converts from the compact to the large encoding, but never back.
  private func collectionClaim(add: String, remove: String) -> Claim {
    let large = type == "zset" ? "skiplist" : "hashtable"
    let words: String
    if encoding == large {
      words = "the encoding stays \(large) even if the value shrinks"
    } else {
      let count = elementCountMax ?? 0
      let one = "an element over \(elementSizeBytesMax ?? 0) bytes"
      let many =
        (elementCount ?? 0) < count ? "elements past the limit of \(count)" : "one more element"
      words = "adding \(many) or \(one) would permanently convert it to a \(large)"
    }
    return transitionClaim(words, by: [add, remove], large)
  }

  private func transitionClaim(
    _ words: String, by statements: [String], query: String? = nil, _ due: String
  ) -> Claim {
    Claim(
      words,
      shownBy: bound.stepsRemovingLimit + Experiment.Step.selecting(databaseIndex)
        + statements.map { .run($0) }
        + [.run(query ?? "OBJECT ENCODING \(key)", due: due)])
  }
}
