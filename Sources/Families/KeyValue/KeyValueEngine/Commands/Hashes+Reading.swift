import EngineAPI

/// Commands that read many fields of a hash.
enum HashReads {
  /// The hash's fields, its values, or both interleaved.
  static func elements(_ call: Call, fields: Bool, values: Bool) throws(EngineError) -> [Reply] {
    guard let hash = try call.findHash(call[1]) else { return [] }
    var replies: [Reply] = []
    replies.reserveCapacity(hash.count * (fields && values ? 2 : 1))
    hash.visit { field, value in
      if call.isInterrupted { return }
      if fields { replies.append(.bulk(field.copied)) }
      if values { replies.append(.bulk(value.copied)) }
    }
    return replies
  }

  /// HSCAN key cursor [MATCH pattern] [COUNT count] [NOVALUES]
  static func scan(_ call: Call) throws(EngineError) -> Reply {
    let start = try ScanOptions.cursor(call[2])
    guard let hash = try call.findHash(call[1]) else { return ScanOptions.reply(0, []) }
    let options = try ScanOptions(call, from: 3, takesNoValues: true)
    var replies: [Reply] = []
    func visit(_ field: Word, _ value: Word) {
      guard options.matches(field) else { return }
      replies.append(.bulk(field.copied))
      if !options.omitsValues { replies.append(.bulk(value.copied)) }
    }
    guard hash.entry.kind != .packedHash, !hash.table.pointee.isListpackInRedis else {
      // A listpack is small, so return all of it regardless of the cursor.
      hash.visit(visit)
      return ScanOptions.reply(0, replies)
    }
    let cursor = options.scan(hash.table.pointee, from: start) { entry in
      if hash.isLive(entry) { visit(entry.key, HashValue.value(entry)) }
    }
    return ScanOptions.reply(cursor, replies)
  }

  // MARK: - HRANDFIELD

  private typealias Pair = (field: Reply, value: Reply)

  /// HRANDFIELD key [count [WITHVALUES]]
  static func random(_ call: Call) throws(EngineError) -> Reply {
    guard call.count > 2 else {
      guard let hash = try call.findHash(call[1]) else { return .null }
      return try sample(hash, -1, call).first?.field ?? .null
    }
    let count = try call.signedCount(at: 2)
    guard call.count <= 4, call.count == 3 || call.isWord(3, "withvalues") else { throw .syntax }
    let withValues = call.count == 4
    if withValues, count.magnitude > UInt(Int.max / 2) { throw .valueOutOfRange }
    guard let hash = try call.findHash(call[1]), count != 0 else { return .array([]) }
    guard count >= -SetSampling.repeatedCountMax else { throw .valueOutOfRange }
    return reply(try sample(hash, count, call), withValues, call)
  }

  /// Samples `count` distinct fields or, if `count` is negative, that many fields with repetition.
  private static func sample(
    _ hash: HashValue, _ count: Int, _ call: Call
  ) throws(EngineError) -> [Pair] {
    let keyspace = call.keyspace
    var pairs: [Pair] = []
    // A replica or a paused server keeps expired fields, which a sample of the table would include.
    let hasExpiredFields =
      hash.entry.kind == .expiringHash
      && ExpiringHash(payload: hash.entry.payload).nextExpiry <= call.now
    guard count > 0 else {
      var live: [(field: Word, value: Word)] = []
      if hasExpiredFields { hash.visit { live.append(($0, $1)) } }
      while pairs.count < count.magnitude, !hasExpiredFields || !live.isEmpty {
        let (field, value) =
          hasExpiredFields
          ? live[keyspace.random.below(live.count)] : hash.randomField(&keyspace.random)
        try call.reserveElement(field.count + value.count + 64)
        pairs.append((.bulk(field.copied), .bulk(value.copied)))
      }
      return pairs
    }
    if hash.entry.kind != .packedHash, count < hash.count, !hasExpiredFields {
      let table = hash.table.pointee
      let fields =
        count * 2 <= hash.count
        ? table.randomEntries(count, &keyspace.random)
        : SetSampling.shuffledPrefix(table.entriesByHash, count, &keyspace.random)
      return fields.map { (.bulk($0.key.copied), .bulk(HashValue.value($0).copied)) }
    }
    hash.visit { pairs.append((.bulk($0.copied), .bulk($1.copied))) }
    return count < pairs.count ? SetSampling.shuffledPrefix(pairs, count, &keyspace.random) : pairs
  }

  private static func reply(_ pairs: [Pair], _ withValues: Bool, _ call: Call) -> Reply {
    guard withValues else { return .array(pairs.map(\.field)) }
    if call.client.protocolVersion == 3 {
      return .array(pairs.map { .array([$0.field, $0.value]) })
    }
    return .array(pairs.flatMap { [$0.field, $0.value] })
  }
}
