import EngineAPI

/// Commands that move or copy a value: RENAME, MOVE, COPY, DUMP and RESTORE.
enum KeyMoves {
  static func rename(_ call: Call, onlyIfAbsent: Bool) throws(EngineError) -> Reply {
    guard let source = call.findForWriting(call[1]) else { throw .noSuchKey }
    if call[1].equals(call[2]) { return onlyIfAbsent ? .integer(0) : .ok }
    if let present = call.findForWriting(call[2]) {
      if onlyIfAbsent { return .integer(0) }
      call.remove(present)
    }
    relocate(call, source, to: call[2], in: call.database)
    call.notify(call[2], "new", .new)
    call.changed(call[1], "rename_from", .generic)
    call.changed(call[2], "rename_to", .generic)
    call.signalKeyAsReady(call[1])
    call.signalKeyAsReady(call[2])
    return onlyIfAbsent ? .integer(1) : .ok
  }

  static func move(_ call: Call) throws(EngineError) -> Reply {
    try call.refuseInCluster("MOVE is not allowed in cluster mode")
    let index = try KeyCommands.databaseIndex(call, at: 2)
    guard Int(index) != call.client.databaseIndex else {
      throw .reply("ERR source and destination objects are the same")
    }
    guard let source = call.findForWriting(call[1]) else { return .integer(0) }
    let target = call.keyspace.databases[Int(index)]
    guard call.keyspace.find(call[1], in: target, now: call.now, isRead: false) == nil else {
      return .integer(0)
    }
    relocate(call, source, to: call[1], in: target)
    call.keyspace.notify(call[1], databaseIndex: Int(index), "new", .new)
    call.changed(call[1], "move_from", .generic)
    call.keyspace.changed(call[1], databaseIndex: Int(index), "move_to", .generic)
    call.keyspace.waits.signalKeyAsReady(call[1], databaseIndex: Int(index))
    return .integer(1)
  }

  /// Moves a value to another key, preserving its expiry and access clock.
  private static func relocate(
    _ call: Call, _ source: Entry, to key: Word, in target: UnsafeMutablePointer<Database>
  ) {
    let expiry = source.expiry
    guard let entry = call.database.pointee.detach(source) else { return }
    let inline = entry.kind == .inlineString ? entry.inlineValue : Word(start: nil, count: 0)
    let moved = target.pointee.insert(
      key, kind: entry.kind, payload: entry.payload, inlineValue: inline, expiry: expiry)
    moved.accessClock = entry.accessClock
    entry.free(call.heap)
  }

  static func copy(_ call: Call) throws(EngineError) -> Reply {
    var replaces = false
    var index = Int64(call.client.databaseIndex)
    var position = 3
    while position < call.count {
      if call.isWord(position, "replace") {
        replaces = true
      } else if call.isWord(position, "db"), position + 1 < call.count {
        index = try KeyCommands.databaseIndex(call, at: position + 1)
        position += 1
      } else {
        throw .syntax
      }
      position += 1
    }
    if index != 0 {
      try call.refuseInCluster("Copying to another database is not allowed in cluster mode")
    }
    let isSameDatabase = Int(index) == call.client.databaseIndex
    guard !isSameDatabase || !call[1].equals(call[2]) else {
      throw .reply("ERR source and destination objects are the same")
    }
    guard let source = call.find(call[1]) else { return .integer(0) }
    let target = call.keyspace.databases[Int(index)]
    let present = call.keyspace.find(call[2], in: target, now: call.now, isRead: false)
    if present != nil, !replaces { return .integer(0) }
    try call.reserveIfLarge(source.memoryBytes(sampleCount: 16))
    if let present { target.pointee.remove(present) }
    let isInline = source.kind == .inlineString
    let copy = target.pointee.insert(
      call[2], kind: source.kind, payload: copiedPayload(of: source, to: call[2], call),
      inlineValue: isInline ? source.inlineValue : Word(start: nil, count: 0),
      expiry: source.expiry)
    call.keyspace.markNew(copy, now: call.now)
    call.keyspace.notify(call[2], databaseIndex: Int(index), "new", .new)
    call.keyspace.changed(call[2], databaseIndex: Int(index), "copy_to", .generic)
    call.keyspace.waits.signalKeyAsReady(call[2], databaseIndex: Int(index))
    return .integer(1)
  }

  private static func copiedPayload(of source: Entry, to key: Word, _ call: Call) -> UInt64 {
    switch source.kind {
    case .none, .score, .inlineString, .integerString: source.payload
    case .blobString: Blob(Blob(payload: source.payload).bytes, heap: call.heap).payload
    default:
      source.copyCollection(
        call.heap, seed: StableHash.hash(key, seed: call.keyspace.hashSeed))
    }
  }

  /// Decodes a value and stores it under a key that does not exist yet.
  private static func install(
    _ call: Call, _ bytes: [UInt8], key: Word, in target: UnsafeMutablePointer<Database>,
    expiry: Int64?
  ) -> Bool {
    bytes.withUnsafeBytes { bytes in
      var offset = 0
      guard let value = call.keyspace.codec.decode(bytes, at: &offset), offset == bytes.count else {
        return false
      }
      let entry = withWord(value.inlineValue) {
        target.pointee.insert(
          key, kind: value.kind, payload: value.payload, inlineValue: $0, expiry: expiry)
      }
      call.didCreate(entry)
      return true
    }
  }

  // MARK: - DUMP and RESTORE

  static func dump(_ call: Call) throws(EngineError) -> Reply {
    guard let entry = call.find(call[1]) else { return .null }
    return .bulk(ValueDump.payload(of: entry))
  }

  /// The version of Loupe's former DUMP format, which logs may still contain: a value in snapshot
  /// encoding, this version byte and a four-byte checksum.
  private static let legacyDumpVersion: UInt8 = 1
  private static let badDump = EngineError.reply(
    "ERR DUMP payload version or checksum are wrong",
    hint: "Pass the complete reply of DUMP.")

  private struct RestoreOptions {
    var replaces = false
    var isAbsolute = false
    var idleSeconds: Int64?
    var frequency: Int64?
  }

  static func restore(_ call: Call) throws(EngineError) -> Reply {
    let options = try restoreOptions(call)
    let present = call.findForWriting(call[1])
    if present != nil, !options.replaces {
      throw .reply("BUSYKEY Target key name already exists.", .conflict)
    }
    let ttl = try call.integer(at: 2)
    guard ttl >= 0 else { throw .reply("ERR Invalid TTL value, must be >= 0") }
    let value = try checkedDump(call[3], key: call[1])
    let expiry = ttl == 0 ? nil : options.isAbsolute ? ttl : call.now &+ ttl
    if let expiry, expiry <= call.now {
      guard let present else { return .ok }
      call.remove(present)
      call.changed(call[1], "del", .generic)
      return .ok
    }
    try replace(present, call) { install(value, expiry: expiry, call) }
    applyAccessClock(options, call)
    call.changed(call[1], "restore", .generic)
    call.signalKeyAsReady(call[1])
    return .ok
  }

  /// Replaces the existing value, but keeps it if the payload turns out to be corrupt. Some
  /// corruption is detected only after the whole payload has been read.
  private static func replace(
    _ present: Entry?, _ call: Call, with install: () -> Bool
  ) throws(EngineError) {
    var spare = call[1].copied
    if let present {
      repeat { spare.append(0) } while withWord(spare, call.database.pointee.find) != nil
      withWord(spare) { relocate(call, present, to: $0, in: call.database) }
    }
    let isInstalled = install()
    if present != nil, let old = withWord(spare, call.database.pointee.find) {
      if isInstalled {
        call.remove(old)
      } else {
        relocate(call, old, to: call[1], in: call.database)
      }
    }
    guard isInstalled else { throw .reply("ERR Bad data format") }
  }

  private static func applyAccessClock(_ options: RestoreOptions, _ call: Call) {
    guard let entry = call.database.pointee.find(call[1]) else { return }
    if let idle = options.idleSeconds {
      entry.accessClock = Keyspace.secondsClock(call.now - min(idle, call.now / 1000) * 1000)
    }
    if let frequency = options.frequency {
      entry.accessClock = Keyspace.minutesClock(call.now) << 8 | UInt32(frequency)
    }
  }

  private enum DumpedValue {
    /// A value in Loupe's snapshot encoding.
    case legacy([UInt8])
    /// The commands that rebuild the value.
    case commands([[[UInt8]]])
    case stream(StreamDump.Contents)
  }

  private static func install(_ value: DumpedValue, expiry: Int64?, _ call: Call) -> Bool {
    switch value {
    case .legacy(let bytes):
      return install(call, bytes, key: call[1], in: call.database, expiry: expiry)
    case .stream(let contents):
      guard install(.commands(contents.commands), expiry: expiry, call) else { return false }
      if let entry = call.database.pointee.find(call[1]) {
        contents.complete(Stream.at(payload: entry.payload))
      }
      return true
    case .commands(let commands):
      guard run(commands, call) else {
        if let rest = call.database.pointee.find(call[1]) { call.database.pointee.remove(rest) }
        return false
      }
      // All fields of a hash may have expired since it was dumped.
      guard let entry = call.database.pointee.find(call[1]) else { return true }
      if let expiry { _ = call.database.pointee.setExpiry(entry, to: expiry) }
      call.notify(call[1], "new", .new)
      return true
    }
  }

  /// Runs commands as part of this one, without keyspace notifications or separate logging.
  private static func run(_ commands: [[[UInt8]]], _ call: Call) -> Bool {
    let notifications = call.keyspace.settings.pointee.notifications
    call.keyspace.settings.pointee.notifications = []
    var splitter = WordSplitter()
    defer {
      splitter.destroy()
      call.keyspace.settings.pointee.notifications = notifications
      call.keyspace.replacedLogCommands = nil
    }
    for command in commands {
      let words = splitter.copy(command)
      guard let found = CommandTable.shared.command(words[0]) else { return false }
      do throws(EngineError) {
        _ = try found.run(
          Call(keyspace: call.keyspace, client: call.client, words: words, now: call.now))
      } catch {
        return false
      }
    }
    return true
  }

  private static func checkedDump(_ bytes: Word, key: Word) throws(EngineError) -> DumpedValue {
    if let body = DumpReader.body(of: bytes) {
      var reader = DumpReader(body)
      let value: DumpedValue? =
        if let type = reader.byte(), StreamDump.types.contains(type) {
          StreamDump.contents(&reader, key: key.copied, type: type).map { .stream($0) }
        } else {
          ValueDump.commands(body, key: key.copied).map { .commands($0) }
        }
      guard let value else { throw .reply("ERR Bad data format") }
      return value
    }
    guard bytes.count >= 6 else { throw badDump }
    let end = bytes.count - 4
    let checksum = UInt32(littleEndian: bytes.loadUnaligned(fromByteOffset: end, as: UInt32.self))
    guard bytes[end - 1] == legacyDumpVersion,
      CRC32C.checksum(Word(rebasing: bytes[..<end])) == checksum
    else { throw badDump }
    return .legacy(Array(bytes[..<(end - 1)]))
  }

  private static func restoreOptions(_ call: Call) throws(EngineError) -> RestoreOptions {
    var options = RestoreOptions()
    var index = 4
    while index < call.count {
      if call.isWord(index, "replace") {
        options.replaces = true
      } else if call.isWord(index, "absttl") {
        options.isAbsolute = true
      } else if call.isWord(index, "idletime"), index + 1 < call.count, options.frequency == nil {
        let seconds = try call.integer(at: index + 1)
        guard seconds >= 0 else { throw .reply("ERR Invalid IDLETIME value, must be >= 0") }
        options.idleSeconds = seconds
        index += 1
      } else if call.isWord(index, "freq"), index + 1 < call.count, options.idleSeconds == nil {
        let frequency = try call.integer(at: index + 1)
        guard (0...255).contains(frequency) else {
          throw .reply("ERR Invalid FREQ value, must be >= 0 and <= 255")
        }
        options.frequency = frequency
        index += 1
      } else {
        throw .syntax
      }
      index += 1
    }
    return options
  }
}
