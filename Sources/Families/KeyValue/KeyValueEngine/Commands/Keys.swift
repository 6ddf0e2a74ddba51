import EngineAPI
import RegularExpressions

extension CommandTable {
  static let keys: [Command] = [
    Command("del", -2, .write, .all, KeyCommands.delete),
    Command("unlink", -2, [.write, .fast], .all, KeyCommands.delete),
    Command("exists", -2, [.readOnly, .fast], .all, KeyCommands.exists),
    Command("touch", -2, [.readOnly, .fast], .all, KeyCommands.touch),
    Command("type", 2, [.readOnly, .fast], .one, KeyCommands.type),
    Command("keys", 2, .readOnly, .none, KeyCommands.matching),
    Command("scan", -2, .readOnly, .none, KeyCommands.scan),
    Command("randomkey", 1, .readOnly, .none, KeyCommands.random),
    Command("rename", 3, .write, .two) { (call) throws(EngineError) in
      try KeyMoves.rename(call, onlyIfAbsent: false)
    },
    Command("renamenx", 3, [.write, .fast], .two) { (call) throws(EngineError) in
      try KeyMoves.rename(call, onlyIfAbsent: true)
    },
    Command("copy", -3, [.write, .denyOutOfMemory], .two, KeyMoves.copy),
    Command("move", 3, [.write, .fast], .one, KeyMoves.move),
    Command("dump", 2, .readOnly, .one, KeyMoves.dump),
    Command("restore", -4, [.write, .denyOutOfMemory], .one, KeyMoves.restore),
    Command(
      "object", -2, .readOnly, Command.KeySpec(first: 2, last: 2, step: 1), ObjectCommand.run),
    Command("dbsize", 1, [.readOnly, .fast], .none) { call in
      .integer(Int64(call.database.pointee.table.count))
    },
    Command("select", 2, [.fast], .none, KeyCommands.select),
    Command("swapdb", 3, [.write, .fast], .none, KeyCommands.swapDatabases),
    Command("flushdb", -1, .write, .none) { (call) throws(EngineError) in
      try KeyCommands.flush(call, databases: [call.client.databaseIndex])
    },
    Command("flushall", -1, .write, .none) { (call) throws(EngineError) in
      try KeyCommands.flush(call, databases: Array(0..<Keyspace.databaseCount))
    },
  ]
}

/// Generic commands that work on keys of any type.
enum KeyCommands {
  static func delete(_ call: Call) throws(EngineError) -> Reply {
    var count: Int64 = 0
    for key in call.words(from: 1) {
      guard let entry = call.findForWriting(key) else { continue }
      call.remove(entry)
      call.changed(key, "del", .generic)
      count += 1
    }
    return .integer(count)
  }

  static func touch(_ call: Call) throws(EngineError) -> Reply {
    let found = call.words(from: 1).count { key in
      call.keyspace.find(key, in: call.database, now: call.now, isRead: true) != nil
    }
    return .integer(Int64(found))
  }

  /// EXISTS. Unlike TOUCH, it does not update the last access time.
  static func exists(_ call: Call) throws(EngineError) -> Reply {
    let found = call.words(from: 1).count { key in
      call.findWithoutTouching(key) != nil
    }
    return .integer(Int64(found))
  }

  static func type(_ call: Call) throws(EngineError) -> Reply {
    let entry = call.findWithoutTouching(call[1])
    return .status(entry?.typeName ?? "none")
  }

  static func matching(_ call: Call) throws(EngineError) -> Reply {
    var keys: [Reply] = []
    for (number, entry) in call.database.pointee.table.entries.enumerated() {
      if number % 1024 == 0 { try call.stopIfInterrupted() }
      if Glob.matches(call[1], entry.key, interrupt: call.keyspace.interrupt),
        !isExpired(entry, call)
      {
        keys.append(.bulk(entry.key.copied))
      }
    }
    return .array(keys)
  }

  static func scan(_ call: Call) throws(EngineError) -> Reply {
    let cursor = try ScanOptions.cursor(call[1])
    let options = try ScanOptions(call, from: 2, takesType: true)
    let typeName = options.typeName?.text.lowercased()
    var found: [Entry] = []
    let next = options.scan(call.database.pointee.table, from: cursor) { found.append($0) }
    var keys: [Reply] = []
    for entry in found where options.matches(entry.key) && !isExpired(entry, call) {
      if let typeName, entry.typeName != typeName { continue }
      keys.append(.bulk(entry.key.copied))
    }
    return ScanOptions.reply(next, keys)
  }

  static func random(_ call: Call) throws(EngineError) -> Reply {
    // Delete any expired key that is sampled and retry, giving up after 100 attempts.
    for _ in 0..<100 {
      guard let entry = call.database.pointee.table.randomEntry(&call.keyspace.random) else {
        return .null
      }
      let key = entry.key.copied
      if isExpired(entry, call) {
        call.keyspace.expire(entry, in: call.database)
        continue
      }
      return .bulk(key)
    }
    return .null
  }

  static func select(_ call: Call) throws(EngineError) -> Reply {
    if try call.integer(at: 1) != 0 {
      try call.refuseInCluster("SELECT is not allowed in cluster mode")
    }
    let index = try databaseIndex(call, at: 1)
    call.client.databaseIndex = Int(index)
    return .ok
  }

  static func swapDatabases(_ call: Call) throws(EngineError) -> Reply {
    try call.refuseInCluster("SWAPDB is not allowed in cluster mode")
    let first = try call.integer(at: 1, else: .reply("ERR invalid first DB index"))
    let second = try call.integer(at: 2, else: .reply("ERR invalid second DB index"))
    try checkDatabase(first)
    try checkDatabase(second)
    guard first != second else { return .ok }
    let indexes = [Int(first), Int(second)]
    call.keyspace.swap(indexes[0], indexes[1])
    call.keyspace.watches.invalidate { watched in
      indexes.contains(watched.databaseIndex)
        && withWord(watched.key) { key in
          indexes.contains { call.keyspace.databases[$0].pointee.find(key) != nil }
        }
    }
    call.keyspace.waits.signalAllKeysAsReady(inDatabases: indexes)
    call.keyspace.statistics.pointee.changeCount += 1
    return .ok
  }

  /// Parses a database index argument.
  static func databaseIndex(_ call: Call, at position: Int) throws(EngineError) -> Int64 {
    let index = try call.integer(at: position)
    guard Int32(exactly: index) != nil else {
      throw .reply(
        "ERR value is out of range, value must between \(Int32.min) and \(Int32.max)")
    }
    try checkDatabase(index)
    return index
  }

  static func checkDatabase(_ index: Int64) throws(EngineError) {
    guard index >= 0, index < Int64(Keyspace.databaseCount) else {
      throw .reply("ERR DB index is out of range")
    }
  }

  static func flush(_ call: Call, databases: [Int]) throws(EngineError) -> Reply {
    if call.count > 2 || call.count == 2 && !call.isWord(1, "async") && !call.isWord(1, "sync") {
      throw .syntax
    }
    call.keyspace.flush(databases)
    call.keyspace.waits.signalAllKeysAsReady(inDatabases: databases)
    call.keyspace.statistics.pointee.changeCount += 1
    return .ok
  }

  static func isExpired(_ entry: Entry, _ call: Call) -> Bool {
    entry.expiry.map { $0 <= call.now } ?? false
  }
}
