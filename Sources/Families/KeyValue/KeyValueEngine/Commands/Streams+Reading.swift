import EngineAPI

/// XREAD and XREADGROUP.
enum StreamReadCommands {
  private struct Request {
    var count = 0
    /// The BLOCK option: nil does not block, and 0 blocks forever.
    var timeoutMilliseconds: Int64?
    var group: Word?
    var consumer: Word?
    var isNoAck = false
    var keyIndex = 0
    var keyCount = 0
  }

  /// The position at which to start reading one stream.
  private enum Start {
    case after(StreamID)
    /// `>`: after the last entry delivered to the group.
    case new
  }

  static func run(_ call: Call, isGroup: Bool) throws(EngineError) -> Reply {
    let request = try parse(call, isGroup: isGroup)
    // XREADGROUP is also retried when its stream is gone, and then fails.
    guard isGroup || call.mayServe(where: { $0.kind == .stream }) else {
      return block(call, request, [], 0)
    }
    let starts = try starts(call, request)
    if call.client.retriedKey != nil, let group = request.group,
      try !hasUndeliveredEntries(call, request, group)
    {
      return block(call, request, starts, 0)
    }
    let changeCount = call.keyspace.changeCount
    var replies: [Reply] = []
    for (streamIndex, start) in starts.enumerated() {
      let key = call[request.keyIndex + streamIndex]
      guard let stream = try call.findStream(key) else { continue }
      guard let entries = try read(call, request, stream, key, start) else { continue }
      replies.append(.bulk(key.copied))
      replies.append(.array(entries))
      // XREADGROUP has already changed the group, so it must not fail here.
      if request.group == nil, starts.count > 1 {
        try call.reserveIfLarge(Reply.array(entries).sizeBytes)
      }
    }
    if !replies.isEmpty { return reply(call, replies) }
    if isGroup { call.keepSeenTimes(unlessChangedSince: changeCount) }
    guard let timeout = request.timeoutMilliseconds else { return .nullArray }
    return block(call, request, starts, timeout)
  }

  private static func hasUndeliveredEntries(_ call: Call, _ request: Request, _ name: Word)
    throws(EngineError) -> Bool
  {
    for key in keys(call, request) {
      guard let stream = try call.findStreamForWriting(key), let last = stream.pointee.lastEntryID,
        let group = stream.pointee.groups.find(name)
      else { continue }
      if last > group.pointee.lastID { return true }
    }
    return false
  }

  private static func reply(_ call: Call, _ pairs: [Reply]) -> Reply {
    if call.client.protocolVersion == 3 { return .map(pairs) }
    return call.flattened(pairs, isNested: true)
  }

  // MARK: - Arguments

  private static func parse(_ call: Call, isGroup: Bool) throws(EngineError) -> Request {
    var request = Request()
    var index = 1
    while index < call.count, request.keyIndex == 0 {
      let left = call.count - index - 1
      if left > 0, call.isWord(index, "block") {
        request.timeoutMilliseconds = try timeout(call, at: index + 1)
        index += 2
      } else if left > 0, call.isWord(index, "count") {
        request.count = Int(max(0, try call.integer(at: index + 1)))
        index += 2
      } else if left > 0, call.isWord(index, "streams") {
        guard left % 2 == 0 else {
          throw .reply(
            "ERR Unbalanced '\(call[0].text.lowercased())' list of streams: for each stream key an "
              + "ID or '\(isGroup ? ">" : "$")' must be specified.")
        }
        request.keyIndex = index + 1
        request.keyCount = left / 2
      } else if left >= 2, call.isWord(index, "group") {
        try check(isGroup, "GROUP")
        request.group = call[index + 1]
        request.consumer = call[index + 2]
        index += 3
      } else if call.isWord(index, "noack") {
        try check(isGroup, "NOACK")
        request.isNoAck = true
        index += 1
      } else {
        throw .syntax
      }
    }
    guard request.keyIndex > 0 else { throw .syntax }
    if isGroup, request.group == nil { throw .reply("ERR Missing GROUP option for XREADGROUP") }
    return request
  }

  private static func check(_ isGroup: Bool, _ option: String) throws(EngineError) {
    guard isGroup else {
      throw .reply(
        "ERR The \(option) option is only supported by XREADGROUP. You called XREAD instead.")
    }
  }

  private static func timeout(_ call: Call, at index: Int) throws(EngineError) -> Int64 {
    let timeout = try call.integer(at: index, else: .timeoutNotInteger)
    guard timeout >= 0 else { throw .timeoutNegative }
    guard timeout <= Int64.max - call.now else { throw .reply("ERR timeout is out of range") }
    return timeout
  }

  private static func starts(_ call: Call, _ request: Request) throws(EngineError) -> [Start] {
    var starts: [Start] = []
    for streamIndex in 0..<request.keyCount {
      let key = call[request.keyIndex + streamIndex]
      let word = call[request.keyIndex + request.keyCount + streamIndex]
      let stream = try call.findStream(key)
      if let group = request.group, stream?.pointee.groups.find(group) == nil {
        throw missingGroup(group, key)
      }
      if word.isWord("$") {
        guard request.group == nil else { throw meaninglessInGroup("$") }
        starts.append(.after(stream?.pointee.lastID ?? .zero))
      } else if word.isWord("+") {
        guard request.group == nil else { throw meaninglessInGroup("+") }
        starts.append(.after(stream?.pointee.lastEntryID?.previous ?? .zero))
      } else if word.isWord(">") {
        guard request.group != nil else {
          throw .reply(
            "ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group> "
              + "<consumer> option.")
        }
        starts.append(.new)
      } else {
        guard let id = StreamID(word) else { throw .invalidStreamID }
        starts.append(request.group != nil && id == .highest ? .new : .after(id))
      }
    }
    return starts
  }

  private static func meaninglessInGroup(_ id: String) -> EngineError {
    .reply(
      "ERR The \(id) ID is meaningless in the context of XREADGROUP: you want to read the history "
        + "of this consumer by specifying a proper ID, or use the > ID to get new messages. The "
        + "\(id) ID would just return an empty result set.")
  }

  // MARK: - Reading

  /// - Returns: the entries, or nil if the stream has none to serve.
  private static func read(
    _ call: Call, _ request: Request, _ stream: UnsafeMutablePointer<Stream>, _ key: Word,
    _ start: Start
  ) throws(EngineError) -> [Reply]? {
    let last = stream.pointee.lastEntryID
    guard let name = request.group, let group = stream.pointee.groups.find(name),
      let consumerName = request.consumer
    else {
      guard case .after(let id) = start, let last, last > id else { return nil }
      return stream.pointee.replies(from: id.next ?? .zero, count: request.count)
    }
    // A read that finds nothing still creates its consumer and resets its idle time.
    let consumer = call.consumer(consumerName, of: group, key)
    switch start {
    case .new:
      guard let last, last > group.pointee.lastID else { return nil }
      call.changedQuietly()
      return deliver(call, request, stream, group, consumer, count: request.count)
    case .after(let id):
      call.changedQuietly()
      return redeliver(
        stream, consumer, from: id.next ?? .zero, count: request.count, now: call.now)
    }
  }

  /// Delivers to a consumer the entries that its group has not read yet.
  private static func deliver(
    _ call: Call, _ request: Request, _ stream: UnsafeMutablePointer<Stream>,
    _ group: UnsafeMutablePointer<StreamGroup>, _ consumer: UnsafeMutablePointer<StreamConsumer>,
    count: Int
  ) -> [Reply] {
    var replies: [Reply] = []
    stream.pointee.forEach(from: group.pointee.lastID.next ?? .highest) { element, _ in
      stream.pointee.advance(group, to: element.id)
      replies.append(element.reply)
      if !request.isNoAck {
        group.pointee.deliver(element.id, to: consumer, at: call.now, heap: call.heap)
        consumer.pointee.activeTime = call.now
      }
      return replies.count != count
    }
    return replies
  }

  /// Redelivers a consumer's pending entries. For a deleted entry, only the ID is returned.
  private static func redeliver(
    _ stream: UnsafeMutablePointer<Stream>, _ consumer: UnsafeMutablePointer<StreamConsumer>,
    from start: StreamID, count: Int, now: Int64
  ) -> [Reply] {
    var replies: [Reply] = []
    var next: StreamID? = start
    while let id = next, let found = consumer.pointee.pending.first(from: id) {
      if let entry = stream.pointee.reply(found.id) {
        found.entry.deliveryTime = now
        found.entry.deliveryCount &+= 1
        replies.append(entry)
      } else {
        replies.append(.array([found.id.reply, .nullArray]))
      }
      if replies.count == count { break }
      next = found.id.next
    }
    return replies
  }

  // MARK: - Blocking

  /// Blocks the command, with each `$` replaced by the stream's current last ID.
  private static func block(
    _ call: Call, _ request: Request, _ starts: [Start], _ timeout: Int64
  ) -> Reply {
    var words = call.words.map(\.copied)
    for (streamIndex, start) in starts.enumerated() {
      if case .after(let id) = start {
        words[request.keyIndex + request.keyCount + streamIndex] = id.bytes
      }
    }
    var splitter = WordSplitter()
    defer { splitter.destroy() }
    let waiting = Call(
      keyspace: call.keyspace, client: call.client, words: splitter.copy(words), now: call.now)
    return waiting.block(
      on: keys(waiting, request), timeoutMilliseconds: timeout, timeoutReply: .nullArray)
  }

  /// Describes a client blocked on a stream: its group, if any, and whether a new entry would be
  /// delivered to it.
  static func reader(
    _ wait: Wait, of key: [UInt8], _ entry: Entry?, now: Int64
  ) -> (group: [UInt8]?, isServed: Bool) {
    var splitter = WordSplitter()
    defer { splitter.destroy() }
    let call = Call(
      keyspace: wait.session.engine.keyspace, client: wait.session,
      words: splitter.copy(wait.words), now: now)
    let streamIndex = wait.keys.firstIndex(of: key) ?? 0
    guard let request = try? parse(call, isGroup: call[0].isWord("xreadgroup")) else {
      return (nil, false)
    }
    let stream = entry.flatMap { $0.kind == .stream ? Stream.at(payload: $0.payload) : nil }
    let last = stream?.pointee.lastID ?? .zero
    let added = max(StreamID(milliseconds: UInt64(max(0, now)), sequence: 0), last.next ?? last)
    if let group = request.group {
      let delivered = stream?.pointee.groups.find(group)?.pointee.lastID ?? .zero
      return (group.copied, delivered < added)
    }
    let start = StreamID(call[request.keyIndex + request.keyCount + streamIndex]) ?? .zero
    return (nil, start < added)
  }

  private static func keys(_ call: Call, _ request: Request) -> [Word] {
    Array(call.words[request.keyIndex..<request.keyIndex + request.keyCount])
  }

  private static func missingGroup(_ name: Word, _ key: Word) -> EngineError {
    .noStreamGroup(key: key, group: name, suffix: " in XREADGROUP with GROUP option")
  }
}

extension Call {
  /// Finds or creates a consumer, and updates its seen time.
  func consumer(
    _ name: Word, of group: UnsafeMutablePointer<StreamGroup>, _ key: Word
  ) -> UnsafeMutablePointer<StreamConsumer> {
    if let present = group.pointee.consumers.find(name) {
      present.pointee.seenTime = now
      return present
    }
    changedQuietly(key, "xgroup-createconsumer")
    return group.pointee.addConsumer(name, now: now, heap: heap)
  }

  /// Stores the seen times that a command has updated, if it changed nothing else. As in Redis,
  /// replicas do not get them. A ring keeps only what a command writes.
  func keepSeenTimes(unlessChangedSince changeCount: Int) {
    guard keyspace.changeCount == changeCount else { return }
    if client.engine.isRingNode { changedQuietly() } else { client.engine.logCacheUpdate(self) }
  }
}
