import EngineAPI

extension ListCommands {
  /// LINDEX key index
  static func element(_ call: Call) throws(EngineError) -> Reply {
    guard let (_, list) = try call.findList(call[1]) else { return .null }
    let index = Int(try call.integer(at: 2))
    guard let position = list.position(ofIndex: index < 0 ? list.count + index : index) else {
      return .null
    }
    return .bulk(list.element(at: position).copied)
  }

  /// LRANGE key start stop
  static func range(_ call: Call) throws(EngineError) -> Reply {
    let start = try call.integer(at: 2)
    let stop = try call.integer(at: 3)
    guard let (_, list) = try call.findList(call[1]) else { return .array([]) }
    let range = indexes(start, stop, count: list.count)
    var replies: [Reply] = []
    replies.reserveCapacity(range.count)
    list.visit(from: range.lowerBound, count: range.count) {
      if !call.isInterrupted { replies.append(.bulk($0.copied)) }
    }
    return .array(replies)
  }

  /// LSET key index element
  static func set(_ call: Call) throws(EngineError) -> Reply {
    guard let (_, list) = try call.findList(call[1], forWriting: true) else { throw .noSuchKey }
    let index = Int(try call.integer(at: 2))
    guard let position = list.position(ofIndex: index < 0 ? list.count + index : index) else {
      throw .indexOutOfRange
    }
    list.replace(at: position, with: call[3], limit: call.nodeLimit, heap: call.heap)
    call.changed(call[1], "lset", .list)
    return .ok
  }

  /// LINSERT key BEFORE|AFTER pivot element
  static func insert(_ call: Call) throws(EngineError) -> Reply {
    let isBefore = call.isWord(2, "before")
    guard isBefore || call.isWord(2, "after") else { throw .syntax }
    guard let (_, list) = try call.findList(call[1], forWriting: true) else { return .integer(0) }
    var cursor = list.firstPosition
    while let position = cursor, !list.element(at: position).equals(call[3]) {
      cursor = list.position(from: position, .forwards)
    }
    guard let pivot = cursor else { return .integer(-1) }
    let limit = call.nodeLimit
    if isBefore {
      list.insert(call[4], before: pivot, limit: limit, heap: call.heap)
    } else {
      list.insert(call[4], after: pivot, limit: limit, heap: call.heap)
    }
    call.changed(call[1], "linsert", .list)
    return .integer(Int64(list.count))
  }

  /// LREM key count element
  static func remove(_ call: Call) throws(EngineError) -> Reply {
    let count = try call.integer(at: 2)
    guard let (entry, list) = try call.findList(call[1], forWriting: true) else {
      return .integer(0)
    }
    let limit = count == 0 ? Int.max : Int(clamping: count.magnitude)
    var removedCount = 0
    var cursor = count < 0 ? list.lastPosition : list.firstPosition
    while let position = cursor, removedCount < limit {
      guard list.element(at: position).equals(call[3]) else {
        cursor = list.position(from: position, count < 0 ? .backwards : .forwards)
        continue
      }
      // Positions before the removed element stay valid.
      let previous = count < 0 ? list.position(from: position, .backwards) : nil
      let next = list.remove(position, heap: call.heap)
      cursor = count < 0 ? previous : next
      removedCount += 1
    }
    if removedCount > 0 {
      call.changed(call[1], "lrem", .list)
      if list.count == 0 { call.removeEmptied(entry) }
    }
    return .integer(Int64(removedCount))
  }

  /// LTRIM key start stop
  static func trim(_ call: Call) throws(EngineError) -> Reply {
    let start = try call.integer(at: 2)
    let stop = try call.integer(at: 3)
    guard let (entry, list) = try call.findList(call[1], forWriting: true) else { return .ok }
    let kept = indexes(start, stop, count: list.count)
    guard kept.count < list.count else {
      // For a trim that removes nothing, Redis notifies watchers and subscribers but logs nothing.
      call.keyspace.watches.signalModifiedKey(call[1], databaseIndex: call.client.databaseIndex)
      call.notify(call[1], "ltrim", .list)
      return .ok
    }
    list.removeRange(from: kept.upperBound, count: list.count - kept.upperBound, heap: call.heap)
    list.removeRange(from: 0, count: kept.lowerBound, heap: call.heap)
    call.changed(call[1], "ltrim", .list)
    if list.count == 0 { call.removeEmptied(entry) }
    return .ok
  }

  /// The inclusive range from `start` to `stop`, where negative indexes count from the end; `0 ..<
  /// 0` if it is empty.
  private static func indexes(_ start: Int64, _ stop: Int64, count: Int) -> Range<Int> {
    let first = max(Int(start) < 0 ? count + Int(start) : Int(start), 0)
    let last = min(Int(stop) < 0 ? count + Int(stop) : Int(stop), count - 1)
    return first <= last ? first..<last + 1 : 0..<0
  }
}

/// LPOS key element [RANK rank] [COUNT count] [MAXLEN length]
enum ListSearch {
  private struct Options {
    /// The rank of the first match to return. A negative rank searches from the tail.
    var rank = 1
    /// The number of matches to return: 0 for all, nil for a single match that is not in an array.
    var count: Int?
    /// The maximum number of elements to examine; 0 for all.
    var maximumLength = 0
  }

  static func run(_ call: Call) throws(EngineError) -> Reply {
    let options = try parse(call)
    guard let (_, list) = try call.findList(call[1]) else {
      return options.count == nil ? .null : .array([])
    }
    let isBackwards = options.rank < 0
    let wanted = options.count == 0 ? Int.max : options.count ?? 1
    var found: [Reply] = []
    var matchCount = 0
    var lookedAt = 0
    var cursor = isBackwards ? list.lastPosition : list.firstPosition
    while let position = cursor, options.maximumLength == 0 || lookedAt < options.maximumLength {
      if list.element(at: position).equals(call[2]) {
        matchCount += 1
        if matchCount >= abs(options.rank) {
          found.append(.integer(Int64(isBackwards ? list.count - 1 - lookedAt : lookedAt)))
          if found.count >= wanted { break }
        }
      }
      lookedAt += 1
      cursor = list.position(from: position, isBackwards ? .backwards : .forwards)
    }
    if options.count == nil { return found.first ?? .null }
    return .array(found)
  }

  private static func parse(_ call: Call) throws(EngineError) -> Options {
    var options = Options()
    var index = 3
    while index < call.count {
      guard index + 1 < call.count else { throw .syntax }
      if call.isWord(index, "rank") {
        // `Int64.min` cannot be negated. Redis 7.0 treated it like a rank of -1.
        let rank = try call.integer(at: index + 1)
        if rank == .min {
          try call.client.engine.environment.strictness.refuse(
            .reply("ERR value is out of range, value must between \(-Int64.max) and \(Int64.max)"))
        }
        options.rank = rank == .min ? -1 : Int(rank)
        if options.rank == 0 { throw .rankZero }
      } else if call.isWord(index, "count") {
        options.count = Int(try call.count(at: index + 1, else: .negativeCount))
      } else if call.isWord(index, "maxlen") {
        options.maximumLength = Int(try call.count(at: index + 1, else: .negativeMaximumLength))
      } else {
        throw .syntax
      }
      index += 2
    }
    return options
  }
}
