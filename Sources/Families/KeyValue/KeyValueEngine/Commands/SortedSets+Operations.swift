import EngineAPI

/// Unions, intersections and differences of sorted sets and sets.
enum SortedSetOperation {
  enum Kind { case union, intersection, difference }

  private enum Aggregate {
    case sum, minimum, maximum

    func applied(_ first: Double, _ second: Double) -> Double {
      switch self {
      case .sum:
        // As in Redis, the sum of +inf and -inf is 0.
        (first + second).isNaN ? 0 : first + second
      case .minimum: second < first ? second : first
      case .maximum: second > first ? second : first
      }
    }
  }

  private struct Request {
    var sources: [ScoredSource] = []
    var aggregate = Aggregate.sum
    var hasScores = false
    /// The LIMIT of ZINTERCARD; 0 for no limit.
    var limit = 0
  }

  /// The command variant, which determines the options allowed after the keys.
  private enum Role { case read, store, count }

  static func read(_ call: Call, _ kind: Kind) throws(EngineError) -> Reply {
    let request = try parse(call, kind, .read, countIndex: 1)
    let result = try evaluate(call, kind, request)
    defer { TreeSortedSet.free(result) }
    var replies: [Reply] = []
    let scores = result.pointee.scores
    if scores.count > 0 {
      var position = scores.position(atRank: 0)
      repeat {
        replies.append(.bulk(position.entry.key.copied))
        if request.hasScores { replies.append(call.scoreReply(position.score)) }
      } while position.advance()
    }
    return call.flattened(
      replies, isNested: request.hasScores && call.client.protocolVersion == 3)
  }

  static func store(_ call: Call, _ kind: Kind) throws(EngineError) -> Reply {
    let request = try parse(call, kind, .store, countIndex: 2)
    let result = try evaluate(call, kind, request)
    switch kind {
    case .union: return call.storeSortedSet(call[1], result, "zunionstore")
    case .intersection: return call.storeSortedSet(call[1], result, "zinterstore")
    case .difference: return call.storeSortedSet(call[1], result, "zdiffstore")
    }
  }

  static func count(_ call: Call) throws(EngineError) -> Reply {
    let request = try parse(call, .intersection, .count, countIndex: 1)
    var count = 0
    intersect(request) { _, _ in
      count += 1
      return (request.limit == 0 || count < request.limit) && !call.isInterrupted
    }
    return .integer(Int64(count))
  }

  // MARK: - Parsing

  private static func parse(
    _ call: Call, _ kind: Kind, _ role: Role, countIndex: Int
  ) throws(EngineError) -> Request {
    let keyCount = try call.integer(at: countIndex)
    guard keyCount > 0 else {
      throw .reply("ERR at least 1 input key is needed for '\(call.name)' command")
    }
    guard keyCount <= call.count - countIndex - 1 else { throw .syntax }
    var request = Request()
    let end = countIndex + 1 + Int(keyCount)
    for index in countIndex + 1..<end {
      request.sources.append(try ScoredSource(call, call[index]))
    }
    try parseOptions(call, kind, role, from: end, into: &request)
    if kind != .difference {
      // Sort the sources by size, as Redis does. This fixes the order in which scores are summed.
      let order = request.sources.indices.sorted {
        let (first, second) = (request.sources[$0].count, request.sources[$1].count)
        return first != second ? first < second : $0 < $1
      }
      request.sources = order.map { request.sources[$0] }
    }
    return request
  }

  private static func parseOptions(
    _ call: Call, _ kind: Kind, _ role: Role, from start: Int, into request: inout Request
  ) throws(EngineError) {
    let weighs = kind != .difference && role != .count
    var index = start
    while index < call.count {
      let left = call.count - index
      if weighs, left > request.sources.count, call.isWord(index, "weights") {
        for source in request.sources.indices {
          request.sources[source].weight = try call.double(
            at: index + 1 + source, else: .reply("ERR weight value is not a float"))
        }
        index += 1 + request.sources.count
      } else if weighs, left >= 2, call.isWord(index, "aggregate") {
        request.aggregate = try aggregate(call[index + 1])
        index += 2
      } else if role == .read, call.isWord(index, "withscores") {
        request.hasScores = true
        index += 1
      } else if role == .count, left >= 2, call.isWord(index, "limit") {
        guard let limit = call[index + 1].integer, limit >= 0 else {
          throw .negativeLimit
        }
        request.limit = Int(limit)
        index += 2
      } else {
        throw .syntax
      }
    }
  }

  private static func aggregate(_ word: Word) throws(EngineError) -> Aggregate {
    if word.isWord("sum") { return .sum }
    if word.isWord("min") { return .minimum }
    if word.isWord("max") { return .maximum }
    throw .syntax
  }

  // MARK: - Evaluation

  /// - Returns: the result, which the caller must free or store.
  private static func evaluate(
    _ call: Call, _ kind: Kind, _ request: Request
  ) throws(EngineError) -> UnsafeMutablePointer<TreeSortedSet> {
    let result = TreeSortedSet.make(heap: call.heap, seed: call.keyspace.hashSeed)
    switch kind {
    case .union: unite(request, into: result, call)
    case .intersection:
      intersect(request) { member, score in
        result.pointee.set(member, score)
        return !call.isInterrupted
      }
    case .difference:
      request.sources[0].forEach { member, score in
        if !call.isInterrupted,
          !request.sources.dropFirst().contains(where: { $0.score(of: member) != nil })
        {
          result.pointee.set(member, score)
        }
      }
    }
    do throws(EngineError) { try call.stopIfInterrupted() } catch {
      TreeSortedSet.free(result)
      throw error
    }
    return result
  }

  private static func unite(
    _ request: Request, into result: UnsafeMutablePointer<TreeSortedSet>, _ call: Call
  ) {
    for source in request.sources {
      source.forEach { member, value in
        if call.isInterrupted { return }
        let score = weighted(value, source.weight)
        let hash = result.pointee.members.hash(member)
        if let present = result.pointee.members.find(member, hash: hash) {
          result.pointee.setScore(
            present, to: request.aggregate.applied(present.score, score))
        } else {
          result.pointee.insert(member, score, hash: hash)
        }
      }
    }
  }

  /// Calls `body` for each member of the intersection until it returns false.
  private static func intersect(_ request: Request, _ body: (Word, Double) -> Bool) {
    guard let first = request.sources.first else { return }
    var wantsMore = true
    first.forEach { member, value in
      guard wantsMore else { return }
      var score = weighted(value, first.weight)
      for source in request.sources.dropFirst() {
        guard let other = source.score(of: member) else { return }
        score = request.aggregate.applied(score, other * source.weight)
      }
      wantsMore = body(member, score)
    }
  }

  private static func weighted(_ value: Double, _ weight: Double) -> Double {
    (value * weight).isNaN ? 0 : value * weight
  }
}
