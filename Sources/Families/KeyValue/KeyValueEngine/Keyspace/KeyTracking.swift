import EngineAPI

/// The CLIENT TRACKING table: which sessions cache which keys and must get invalidation messages.
///
/// By default a session gets one invalidation for each key that it has read. With BCAST it gets one
/// for each of its prefixes, with all keys that a command, transaction or script has changed.
///
/// **Source:** Redis documentation, "Client-side caching in Redis".
struct KeyTracking {
  struct Options {
    /// The ID of the session that receives the invalidations instead of this one.
    var redirectID: Int64?
    var isBroadcast = false
    /// With BCAST, at least one, in order. None is a prefix of another.
    var prefixes: [[UInt8]] = []
    var mode = Mode.all
    /// NOLOOP: send no invalidations for the session's own writes.
    var isNoLoop = false
    /// Set by CLIENT CACHING for the next command or transaction.
    var isNextMarked = false
    var isRedirectBroken = false
  }

  enum Mode {
    case all, optIn, optOut
  }

  static let channel = Array("__redis__:invalidate".utf8)

  /// The sessions that have read each key, in read order. The database is ignored.
  private var readers: [[UInt8]: [KeyValueSession]] = [:]
  private(set) var sessions: [KeyValueSession] = []
  /// The session whose command is running, used for NOLOOP; 0 between commands.
  var changingSessionID: Int64 = 0
  /// The keys that await a broadcast, and the session that changed each.
  private var changes: [[UInt8]: Int64] = [:]
  /// The number of readers, summed over all keys.
  private(set) var itemCount = 0

  var isOn: Bool { !sessions.isEmpty }
  var keyCount: Int { readers.count }
  var prefixCount: Int { Set(sessions.flatMap { $0.tracking?.prefixes ?? [] }).count }

  mutating func start(_ session: KeyValueSession) {
    if !sessions.contains(where: { $0 === session }) { sessions.append(session) }
  }

  mutating func stop(_ session: KeyValueSession) {
    sessions.removeAll { $0 === session }
    for key in Array(readers.keys) {
      readers[key]?.removeAll { $0 === session }
      if readers[key]?.isEmpty == true { readers[key] = nil }
    }
    itemCount = readers.values.reduce(0) { $0 + $1.count }
  }

  /// Records the keys that a command has read.
  mutating func noteRead(_ command: Command, _ words: Words, by session: KeyValueSession) {
    guard let options = session.tracking, !options.isBroadcast else { return }
    let isWanted =
      switch options.mode {
      case .all: true
      case .optIn: options.isNextMarked
      case .optOut: !options.isNextMarked
      }
    guard isWanted, command.flags.contains(.readOnly), !command.flags.contains(.executionUnit)
    else { return }
    for index in command.keyIndexes(in: words) {
      let key = words[index].copied
      if readers[key, default: []].contains(where: { $0 === session }) { continue }
      readers[key, default: []].append(session)
      itemCount += 1
    }
  }

  /// Sends invalidation messages for a changed key.
  /// - Parameter isExpiry: the change is no session's own, so NOLOOP does not hide it.
  mutating func invalidate(_ key: Word, isExpiry: Bool) {
    guard isOn else { return }
    let (bytes, writerID) = (key.copied, isExpiry ? 0 : changingSessionID)
    notifyReaders(of: bytes, writerID: writerID)
    changes[bytes] = writerID
    if changingSessionID == 0 { broadcast() }
  }

  /// Makes every session empty its cache, with a null in place of the keys.
  mutating func invalidateAll() {
    (readers, itemCount) = ([:], 0)
    for session in sessions { Self.send(.null, to: session) }
  }

  /// Broadcasts a command's changes, and invalidates the keys that the table has no room for.
  mutating func endCommand(keyCountMax: Int) {
    changingSessionID = 0
    broadcast()
    guard keyCountMax > 0, readers.count > keyCountMax else { return }
    // Freeing a share of the table keeps the sort rare.
    let keys = readers.keys.sorted { $0.lexicographicallyPrecedes($1) }
    for key in keys.dropLast(keyCountMax - keyCountMax / 16) { notifyReaders(of: key, writerID: 0) }
  }

  private mutating func notifyReaders(of key: [UInt8], writerID: Int64) {
    for session in readers.removeValue(forKey: key) ?? [] {
      itemCount -= 1
      if session.tracking?.isNoLoop == true, session.id == writerID { continue }
      Self.send(.array([.bulk(key)]), to: session)
    }
  }

  private mutating func broadcast() {
    guard !changes.isEmpty else { return }
    let sorted = changes.sorted { $0.key.lexicographicallyPrecedes($1.key) }
    changes = [:]
    for session in sessions {
      guard let options = session.tracking else { continue }
      for prefix in options.prefixes {
        let matches = sorted.filter {
          $0.key.starts(with: prefix) && !(options.isNoLoop && $0.value == session.id)
        }
        if !matches.isEmpty { Self.send(.array(matches.map { .bulk($0.key) }), to: session) }
      }
    }
  }

  private static func send(_ keys: Reply, to session: KeyValueSession) {
    var target = session
    if let id = session.tracking?.redirectID {
      guard let other = session.engine.sessions.first(where: { $0.id == id }) else {
        session.tracking?.isRedirectBroken = true
        if session.protocolVersion == 3 {
          session.push([.text("tracking-redir-broken"), .integer(id)])
        }
        return
      }
      target = other
    }
    if target.protocolVersion == 3 {
      target.push([.text("invalidate"), target.adaptedToProtocol(keys)])
    } else if session.tracking?.redirectID != nil, target.subscriptionCount > 0 {
      target.push([.text("message"), .bulk(channel), keys])
    }
  }
}
