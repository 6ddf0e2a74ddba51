import EngineAPI

extension PublicationViewModel {
  init(_ keyspace: Keyspace, now: Int64) {
    let publications = keyspace.publications
    listening = publications.activeChannels.map { channel in
      SubscriptionTarget(
        kind: "channel", name: QuotedBytes.plain(channel),
        sessions: publications.subscribers(of: channel), channel: QuotedBytes.plain(channel),
        receivers: publications.receivers(of: channel))
    }
    for (pattern, session) in publications.patternSubscribers {
      let channel = Self.channel(matching: pattern)
      listening.append(
        SubscriptionTarget(
          kind: "pattern", name: QuotedBytes.plain(pattern), sessions: [session],
          channel: QuotedBytes.plain(channel), receivers: publications.receivers(of: channel)))
    }
    listening += publications.activeShardChannels.map { channel in
      let sessions = publications.subscribers(ofShard: channel)
      return SubscriptionTarget(
        kind: "shard channel", name: QuotedBytes.plain(channel), sessions: sessions,
        channel: QuotedBytes.plain(channel), receivers: sessions)
    }
    waiting = keyspace.waits.all.map { BlockedKey($0.key, $0.waits, keyspace, now: now) }
    watching = keyspace.watches.all.map { item in
      WatchedKey(key: QuotedBytes.plain(item.key.key), sessions: item.sessions)
    }
    notifications = NotificationLetters.text(keyspace.settings.pointee.notifications)
    bound = MemoryLimit(keyspace)
  }

  /// An example channel, made by replacing `*` and `?` with a letter. It may not match if the
  /// pattern has other special characters.
  private static func channel(matching pattern: [UInt8]) -> [UInt8] {
    pattern.map { [UInt8(ascii: "*"), UInt8(ascii: "?")].contains($0) ? UInt8(ascii: "x") : $0 }
  }
}

extension PublicationViewModel.BlockedKey {
  fileprivate init(
    _ databaseKey: DatabaseKey, _ waits: [Wait], _ keyspace: Keyspace, now: Int64
  ) {
    databaseIndex = databaseKey.databaseIndex
    key = QuotedBytes.plain(databaseKey.key)
    let database = keyspace.databases[databaseKey.databaseIndex]
    let entry = withWord(databaseKey.key) { database.pointee.table.find($0) }
    type = entry?.typeName
    let served = type ?? waits.first.map(Self.type) ?? ""
    var groups: [[UInt8]] = []
    var isTaken = false
    waiters = waits.map { wait in
      let type = Self.type(of: wait)
      var isNext = type == served && !isTaken
      if type != "stream" {
        isTaken = isTaken || isNext
      } else if isNext {
        let reader = StreamReadCommands.reader(wait, of: databaseKey.key, entry, now: now)
        isNext = reader.isServed && !groups.contains(reader.group ?? [])
        // Only the first waiter of each group gets an entry; every waiter without a group does.
        if isNext, let group = reader.group { groups.append(group) }
      }
      return PublicationViewModel.Waiter(
        session: wait.session.name,
        command: String(decoding: wait.words[0], as: UTF8.self).uppercased(),
        type: type, isNext: isNext)
    }
  }

  private static func type(of wait: Wait) -> String {
    switch wait.words[0].first.map({ $0 | 0x20 }) {
    case UInt8(ascii: "x"): "stream"
    case UInt8(ascii: "b")
    where wait.words[0].count > 1 && wait.words[0][1] | 0x20 == UInt8(ascii: "z"):
      "zset"
    default: "list"
    }
  }
}
