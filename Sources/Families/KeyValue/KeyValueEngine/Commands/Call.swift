import EngineAPI

/// The words of a command: the name and its arguments.
typealias Words = UnsafeBufferPointer<Word>

/// One invocation of a command: its arguments and the keyspace that it operates on.
///
/// Handlers read words by index (0 is the name) and look up keys through the call, which maintains
/// expiry, access clocks and statistics. They report each change so that the log, watchers, blocked
/// clients and subscribers are notified.
struct Call {
  let keyspace: Keyspace
  let client: KeyValueSession
  let words: Words
  /// The Unix time in milliseconds, fixed for the duration of the command.
  let now: Int64

  @inline(__always)
  var database: UnsafeMutablePointer<Database> { keyspace.databases[client.databaseIndex] }

  @inline(__always)
  var heap: Heap { keyspace.heap }

  var count: Int { words.count }

  @inline(__always)
  subscript(index: Int) -> Word { words[index] }

  /// The command's name in lowercase, as error messages show it.
  var name: String { words[0].text.lowercased() }

  /// The words starting at `index`.
  func words(from index: Int) -> Words { Words(rebasing: words[Swift.min(index, count)...]) }

  /// Whether the command was canceled. Long loops then stop early, and a following
  /// ``stopIfInterrupted()`` ends the command. A read command's partial reply is discarded anyway.
  @inline(__always)
  var isInterrupted: Bool { keyspace.interrupt.isSet }

  /// Throws if the command was canceled. Call it only before the command has changed anything.
  func stopIfInterrupted() throws(EngineError) {
    if keyspace.interrupt.isSet { throw .interrupted() }
  }

  // MARK: - Keys

  /// Looks up an unexpired key for reading. Counts a hit or miss and updates the access clock.
  @inline(__always)
  func find(_ key: Word) -> Entry? {
    keyspace.find(key, in: database, now: now, isRead: true, touches: client.touchesKeys)
  }

  /// Counts a hit or miss like ``find(_:)``, but leaves the access clock alone.
  func findWithoutTouching(_ key: Word) -> Entry? {
    keyspace.find(key, in: database, now: now, isRead: true, touches: false)
  }

  /// Looks up an unexpired key for writing.
  @inline(__always)
  func findForWriting(_ key: Word) -> Entry? {
    keyspace.find(key, in: database, now: now, isRead: false, touches: client.touchesKeys)
  }

  /// Looks up an unexpired key, and throws WRONGTYPE if it does not hold a string.
  @inline(__always)
  func findString(_ key: Word, forWriting: Bool = false) throws(EngineError) -> Entry? {
    guard let entry = forWriting ? findForWriting(key) : find(key) else { return nil }
    guard entry.isString else { throw .wrongType }
    return entry
  }

  /// Deletes a key on behalf of a command. If it is a stream, its blocked readers are woken.
  func remove(_ entry: Entry) {
    if entry.kind == .stream { signalKeyAsReady(entry.key) }
    client.lastTrace.noteRemoval(of: entry)
    database.pointee.remove(entry)
  }

  /// Records that a key changed: notifies watchers, publishes a keyspace notification if enabled,
  /// and counts the change so that the command is logged.
  @inline(__always)
  func changed(_ key: Word, _ event: StaticString, _ kind: EventClass) {
    keyspace.changed(key, databaseIndex: client.databaseIndex, event, kind)
  }

  /// Marks a key as ready, so that clients blocked on it are retried.
  func signalKeyAsReady(_ key: Word) {
    keyspace.waits.signalKeyAsReady(key, databaseIndex: client.databaseIndex)
  }

  /// Logs these commands instead of the running one. Call it only if something changed.
  func logInstead(_ commands: [[UInt8]]...) { keyspace.replacedLogCommands = commands }

  // MARK: - Arguments

  func integer(at index: Int, else error: EngineError = .notInteger) throws(EngineError) -> Int64 {
    guard let value = words[index].integer else { throw error }
    return value
  }

  /// Parses a floating-point argument like Redis's `getLongDoubleFromObject`: infinities are
  /// allowed, NaN is not.
  func double(at index: Int, else error: EngineError = .notFloat) throws(EngineError) -> Double {
    guard let value = NumberText.double(words[index]) else { throw error }
    return value
  }

  func isWord(_ index: Int, _ lowercase: StaticString) -> Bool { words[index].isWord(lowercase) }
}

/// The classes of keyspace notifications, which `notify-keyspace-events` selects by letter.
struct EventClass: OptionSet, Sendable {
  let rawValue: Int

  static let keyspace = EventClass(rawValue: 1 << 0)  // Flag `K`: keyspace events.
  static let keyevent = EventClass(rawValue: 1 << 1)  // Flag `E`: keyevent events.
  static let generic = EventClass(rawValue: 1 << 2)  // Flag `g`: generic commands such as DEL.
  static let string = EventClass(rawValue: 1 << 3)  // Flag `$`: string commands.
  static let list = EventClass(rawValue: 1 << 4)  // Flag `l`: list commands.
  static let set = EventClass(rawValue: 1 << 5)  // Flag `s`: set commands.
  static let hash = EventClass(rawValue: 1 << 6)  // Flag `h`: hash commands.
  static let sortedSet = EventClass(rawValue: 1 << 7)  // Flag `z`: sorted set commands.
  static let expired = EventClass(rawValue: 1 << 8)  // Flag `x`: key expirations.
  static let evicted = EventClass(rawValue: 1 << 9)  // Flag `e`: key evictions.
  static let stream = EventClass(rawValue: 1 << 10)  // Flag `t`: stream commands.
  static let missed = EventClass(rawValue: 1 << 11)  // Flag `m`: key misses.
  static let module = EventClass(rawValue: 1 << 12)  // Flag `d`: module key types.
  static let new = EventClass(rawValue: 1 << 13)  // Flag `n`: new keys.
  /// The classes that the flag `A` selects.
  static let all: EventClass = [
    .generic, .string, .list, .set, .hash, .sortedSet, .expired, .evicted, .stream, .module,
  ]
}
