import EngineAPI

/// The CLIENT TRACKING table: which sessions cache which keys and must get invalidation messages.
///
/// By default a session gets one invalidation for each key that it has read. With BCAST it gets one
/// for every change to a key that starts with one of its prefixes.
///
/// **Source:** Redis documentation, "Client-side caching in Redis".
struct KeyTracking {
  struct Options {
    /// The ID of the session that receives the invalidations instead of this one.
    var redirectID: Int64?
    var isBroadcast = false
    var prefixes: [[UInt8]] = []
    var mode = Mode.all
    /// NOLOOP: send no invalidations for the session's own writes.
    var isNoLoop = false
    /// Set by CLIENT CACHING for the next command.
    var isNextMarked = false
  }

  enum Mode {
    case all, optIn, optOut
  }

  static let channel = Array("__redis__:invalidate".utf8)

  /// The sessions that have read each key, in read order. The database is ignored.
  private var readers: [[UInt8]: [KeyValueSession]] = [:]
  private(set) var sessions: [KeyValueSession] = []
  /// The session whose command is running, used for NOLOOP.
  var changingSessionID: Int64 = 0

  var isOn: Bool { !sessions.isEmpty }
  var keyCount: Int { readers.count }

  mutating func start(_ session: KeyValueSession) {
    if !sessions.contains(where: { $0 === session }) { sessions.append(session) }
  }

  mutating func stop(_ session: KeyValueSession) {
    sessions.removeAll { $0 === session }
    for key in Array(readers.keys) {
      readers[key]?.removeAll { $0 === session }
      if readers[key]?.isEmpty == true { readers[key] = nil }
    }
  }

  /// Records the keys that a command has read.
  mutating func noteRead(_ command: Command, _ words: Words, by session: KeyValueSession) {
    guard let options = session.tracking, !options.isBroadcast else { return }
    defer { session.tracking?.isNextMarked = false }
    let isWanted =
      switch options.mode {
      case .all: true
      case .optIn: options.isNextMarked
      case .optOut: !options.isNextMarked
      }
    guard isWanted, command.flags.contains(.readOnly) else { return }
    for index in command.keyIndexes(in: words) {
      let key = words[index].copied
      if readers[key, default: []].contains(where: { $0 === session }) { continue }
      readers[key, default: []].append(session)
    }
  }

  /// Sends invalidation messages for a changed key.
  mutating func invalidate(_ key: Word) {
    guard isOn else { return }
    let bytes = key.copied
    var recipients = readers.removeValue(forKey: bytes) ?? []
    recipients += sessions.filter { session in
      guard let options = session.tracking, options.isBroadcast else { return false }
      return options.prefixes.isEmpty || options.prefixes.contains { bytes.starts(with: $0) }
    }
    for session in recipients {
      guard let options = session.tracking else { continue }
      if options.isNoLoop, session.id == changingSessionID { continue }
      Self.sendInvalidation(session, options, of: bytes)
    }
  }

  private static func sendInvalidation(
    _ session: KeyValueSession, _ options: Options, of key: [UInt8]
  ) {
    guard let id = options.redirectID else {
      if session.protocolVersion == 3 { session.push([.text("invalidate"), .array([.bulk(key)])]) }
      return
    }
    guard let target = session.engine.sessions.first(where: { $0.id == id }) else { return }
    if target.protocolVersion == 3 {
      target.push([.text("invalidate"), .array([.bulk(key)])])
    } else if target.channels.contains(channel) {
      target.push([.text("message"), .bulk(channel), .array([.bulk(key)])])
    }
  }
}
