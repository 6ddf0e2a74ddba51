import EngineAPI

/// CLIENT TRACKING and its related subcommands.
extension ClientCommand {
  static func track(_ call: Call) throws(EngineError) -> Reply {
    let session = call.client
    guard call.count >= 3 else { throw .wrongArgumentCount("client|tracking") }
    if call.isWord(2, "off"), call.count == 3 {
      stopTracking(session)
      return .ok
    }
    guard call.isWord(2, "on") else { throw .syntax }
    var options = try trackingOptions(call)
    if let present = session.tracking {
      guard present.isBroadcast == options.isBroadcast else {
        throw .reply(
          "ERR You can't switch BCAST mode on/off before disabling tracking for this client, and "
            + "then re-enabling it with a different mode.")
      }
      guard present.mode == options.mode || present.mode == .all || options.mode == .all else {
        throw .reply(
          "ERR You can't switch OPTIN/OPTOUT mode before disabling tracking for this client, and "
            + "then re-enabling it with a different mode.")
      }
    }
    if options.isBroadcast {
      options.prefixes = try prefixes(adding: options.prefixes, call)
    }
    session.tracking = options
    call.keyspace.watches.tracking.start(session)
    return .ok
  }

  /// Prefixes accumulate, and must not overlap.
  private static func prefixes(adding added: [[UInt8]], _ call: Call) throws(EngineError)
    -> [[UInt8]]
  {
    let present = call.client.tracking?.prefixes ?? []
    let all: [[UInt8]] = (added.isEmpty ? [[]] : added) + present
    var kept: [Int] = []
    for index in all.indices.sorted(by: { all[$0].lexicographicallyPrecedes(all[$1]) }) {
      guard let last = kept.last, all[index].starts(with: all[last]) else {
        kept.append(index)
        continue
      }
      guard !added.isEmpty else { continue }
      let names = [last, index].sorted().map { String(decoding: all[$0], as: UTF8.self) }
      let origin = max(last, index) < added.count ? "another provided" : "an existing"
      try call.client.engine.environment.strictness.refuse(
        .reply(
          "ERR Prefix '\(names[0])' overlaps with \(origin) prefix '\(names[1])'. Prefixes for a "
            + "single client must not overlap."))
    }
    return kept.map { all[$0] }
  }

  static func stopTracking(_ session: KeyValueSession) {
    guard session.tracking != nil else { return }
    session.tracking = nil
    session.engine.keyspace.watches.tracking.stop(session)
  }

  private static func trackingOptions(
    _ call: Call
  ) throws(EngineError) -> KeyTracking.Options {
    var options = KeyTracking.Options()
    var (isOptIn, isOptOut) = (false, false)
    var index = 3
    while index < call.count {
      let hasNext = index + 1 < call.count
      if call.isWord(index, "redirect"), hasNext {
        let id = try call.integer(at: index + 1)
        guard call.client.engine.sessions.contains(where: { $0.id == id }) else {
          throw .reply("ERR The client ID you want redirect to does not exist", .reference)
        }
        options.redirectID = id
        index += 1
      } else if call.isWord(index, "prefix"), hasNext {
        options.prefixes.append(call[index + 1].copied)
        index += 1
      } else if call.isWord(index, "bcast") {
        options.isBroadcast = true
      } else if call.isWord(index, "optin") {
        isOptIn = true
      } else if call.isWord(index, "optout") {
        isOptOut = true
      } else if call.isWord(index, "noloop") {
        options.isNoLoop = true
      } else {
        throw .syntax
      }
      index += 1
    }
    guard options.prefixes.isEmpty || options.isBroadcast else {
      throw .reply("ERR PREFIX option requires BCAST mode to be enabled")
    }
    guard !(isOptIn && isOptOut) else {
      throw .reply("ERR You can't specify both OPTIN mode and OPTOUT mode")
    }
    guard !options.isBroadcast || !isOptIn && !isOptOut else {
      throw .reply("ERR OPTIN and OPTOUT are not compatible with BCAST")
    }
    options.mode = isOptIn ? .optIn : isOptOut ? .optOut : .all
    return options
  }

  static func markNext(_ call: Call) throws(EngineError) -> Reply {
    guard call.count == 3 else { throw .wrongArgumentCount("client|caching") }
    guard let tracking = call.client.tracking else {
      throw .reply(
        "ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or "
          + "OPTOUT mode enabled")
    }
    let isYes = call.isWord(2, "yes")
    guard isYes || call.isWord(2, "no") else { throw .syntax }
    guard tracking.mode == (isYes ? .optIn : .optOut) else {
      throw .reply(
        isYes
          ? "ERR CLIENT CACHING YES is only valid when tracking is enabled in OPTIN mode."
          : "ERR CLIENT CACHING NO is only valid when tracking is enabled in OPTOUT mode.")
    }
    call.client.tracking?.isNextMarked = true
    return .ok
  }

  static func trackingInformation(_ session: KeyValueSession) -> Reply {
    var flags = [session.tracking == nil ? "off" : "on"]
    if let options = session.tracking {
      if options.isBroadcast { flags.append("bcast") }
      if options.mode == .optIn { flags.append("optin") }
      if options.mode == .optOut { flags.append("optout") }
      if options.isNextMarked {
        flags.append(options.mode == .optIn ? "caching-yes" : "caching-no")
      }
      if options.isNoLoop { flags.append("noloop") }
      if options.isRedirectBroken { flags.append("broken_redirect") }
    }
    let texts = flags.map(Reply.text)
    return session.fields([
      .text("flags"), session.protocolVersion == 3 ? .set(texts) : .array(texts),
      .text("redirect"), .integer(redirection(session)),
      .text("prefixes"), .array((session.tracking?.prefixes ?? []).map(Reply.bulk)),
    ])
  }

  /// The reply of CLIENT GETREDIR: -1 if tracking is off, and 0 if it is not redirected.
  static func redirection(_ session: KeyValueSession) -> Int64 {
    session.tracking.map { $0.redirectID ?? 0 } ?? -1
  }

  /// The command that restores a session's tracking options.
  static func statement(for options: KeyTracking.Options) -> String {
    var words = ["CLIENT TRACKING ON"]
    if let id = options.redirectID { words.append("REDIRECT \(id)") }
    for prefix in options.prefixes { words.append("PREFIX \(QuotedBytes.text(of: prefix))") }
    if options.isBroadcast { words.append("BCAST") }
    if options.mode != .all { words.append(options.mode == .optIn ? "OPTIN" : "OPTOUT") }
    if options.isNoLoop { words.append("NOLOOP") }
    return words.joined(separator: " ")
  }
}
