import EngineAPI

/// Which sessions keep copies of which keys, and are told when one is changed: CLIENT TRACKING.
///
/// By default a session hears of the keys that it has read, once for each; with BCAST of all that
/// begin with its prefixes.
///
/// **Source:** Redis documentation, "Client-side caching in Redis".
struct KeyTracking {
  struct Options {
    /// The session that is told in place of this one.
    var redirectID: Int64?
    var isBroadcast = false
    var prefixes: [[UInt8]] = []
    var mode = Mode.all
    /// What the session itself changes is no news to it.
    var omitsOwn = false
    /// Set by CLIENT CACHING for the next command.
    var isNextMarked = false
  }

  enum Mode {
    case all, optIn, optOut
  }

  static let channel = Array("__redis__:invalidate".utf8)

  /// Readers of a key, whatever its database, in the order in which they read it.
  private var readers: [[UInt8]: [KeyValueSession]] = [:]
  private(set) var sessions: [KeyValueSession] = []
  /// Whose command runs: it may not want to hear of its own changes.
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

  /// Notes what a command has read.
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

  /// Tells who has to know that a key was changed.
  mutating func touched(_ key: Word) {
    guard isOn else { return }
    let bytes = key.copied
    var told = readers.removeValue(forKey: bytes) ?? []
    told += sessions.filter { session in
      guard let options = session.tracking, options.isBroadcast else { return false }
      return options.prefixes.isEmpty || options.prefixes.contains { bytes.starts(with: $0) }
    }
    for session in told {
      guard let options = session.tracking else { continue }
      if options.omitsOwn, session.id == changingSessionID { continue }
      Self.tell(session, options, of: bytes)
    }
  }

  private static func tell(_ session: KeyValueSession, _ options: Options, of key: [UInt8]) {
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
