import EngineAPI
import SQLSyntax

/// Saves and restores the session state that is not on disk, so that statements replayed over a
/// disk image give the same results.
///
/// | Part | Contents |
/// | --- | --- |
/// | version | 4; 1 lacks prepared statements' time and columns, 2 the page model, 3 their zone |
/// | session | its number, the current user, the state of its random number generator |
/// | settings | assigned values; since version 2, initial values, custom names and the clock |
/// | sequences | the last value of each, and the sequence used last |
/// | prepared statements | name, text, origin, parameter types, time, columns, date settings |
/// | held cursors | ``Cursor/append(to:)`` |
/// | temporary objects | ``TemporaryObjects`` |
/// | activity | ``SessionActivity`` |
/// | notices | those that are sent only once; omitted if there are none and nothing follows |
/// | `setseed()` | the state of its generator; omitted if it was not called |
struct SavedSession {
  let session: SQLSession

  /// The maximum number of cursor and temporary table rows that a saved session can hold.
  private static let savedRowCountMax = 10_000
  private static let savedVersion: UInt8 = 4
  /// Precedes the state of another session, of which only the shareable parts are restored.
  fileprivate static let copyMark: UInt8 = 0

  /// Empty, because ``encoded`` holds all the state; nil if the session cannot be saved.
  var restoreStatements: [String]? {
    guard session.transaction == nil, session.run == nil,
      session.gateway?.outdatedTemporaryObject == nil,
      session.database.locks.held(by: session.number).isEmpty,
      session.prepared.sorted.allSatisfy({ !$0.value.text.isEmpty })
    else { return nil }
    let temporary = TemporaryObjects(session)
    let rowCount =
      session.cursors.sorted.reduce(0) { $0 + $1.value.bufferedRows.count }
      + temporary.heaps.reduce(0) { $0 + $1.liveCount }
    return rowCount <= Self.savedRowCountMax && !temporary.hasPermanentDependents ? [] : nil
  }

  var encoded: [UInt8] {
    var bytes = [Self.savedVersion]
    let layers = session.settings.layers
    bytes.append(number: session.number)
    bytes.append(text: session.roles.currentUser)
    withUnsafeBytes(of: session.evaluation.random.primary) { bytes.append(contentsOf: $0) }
    bytes.append(list: layers.assigned.sorted { $0.key < $1.key }) { bytes, setting in
      bytes.append(text: setting.key)
      bytes.append(text: setting.value)
    }
    bytes.append(list: layers.initial.sorted { $0.key < $1.key }) { bytes, setting in
      for text in [setting.key, setting.value.value, setting.value.source] {
        bytes.append(text: text)
      }
    }
    bytes.append(list: layers.customKeys.sorted()) { $0.append(text: $1) }
    bytes.append(number: session.engine.lastClockReading)
    bytes.append(number: session.engine.nextAutovacuumMicroseconds)
    bytes.append(list: session.sequences.values.sorted { $0.key < $1.key }) { bytes, sequence in
      bytes.append(number: sequence.key)
      bytes.append(number: sequence.value)
    }
    bytes.append(optional: session.sequences.last) { $0.append(number: $1) }
    bytes.append(list: session.prepared.sorted) { bytes, item in
      bytes.append(text: item.key)
      bytes.append(text: String(decoding: item.value.text, as: UTF8.self))
      bytes.append(flag: item.value.isFromSQL)
      bytes.append(list: item.value.types) { bytes, type in
        bytes.append(optional: type) { TypeCodec.append($1, to: &$0) }
      }
      bytes.append(optional: item.value.preparedAt) { $0.append(number: $1) }
      bytes.append(optional: item.value.result) { $0.append(list: $1) { $1.append(to: &$0) } }
      bytes.append(optional: item.value.literalSettings) { bytes, settings in
        bytes.append(list: settings.sorted { $0.key < $1.key }) { bytes, setting in
          for text in [setting.key, setting.value] { bytes.append(text: text) }
        }
      }
    }
    bytes.append(list: session.cursors.sorted) { $1.value.append(to: &$0) }
    TemporaryObjects(session).append(to: &bytes)
    session.activity.append(to: &bytes)
    let repeatable = session.evaluation.random.repeatable
    if !session.sentNotices.isEmpty || repeatable != nil {
      bytes.append(list: session.sentNotices) { $0.append(text: $1) }
    }
    if let repeatable { withUnsafeBytes(of: repeatable) { bytes.append(contentsOf: $0) } }
    return bytes
  }

  func restore(_ savedState: [UInt8]) throws(EngineError) {
    let fault = savedState.withUnsafeBytes { bytes -> RecordError? in
      do throws(RecordError) {
        var reader = RecordReader(bytes)
        let isCopy = savedState.first == Self.copyMark
        if isCopy { _ = try reader.byte() }
        try load(&reader, isCopy: isCopy)
        if !isCopy { try reader.finish() }
        return nil
      } catch { return error }
    }
    if let fault { throw .internalError("a session can't be restored: \(fault.reason)") }
  }

  private func load(_ reader: inout RecordReader, isCopy: Bool) throws(RecordError) {
    let version = try reader.byte()
    guard (1...Self.savedVersion).contains(version) else {
      throw reader.makeError("an unknown version")
    }
    // After a failover, another session may have this number, which identifies a lock's owner.
    let number: Int = try reader.number()
    if !isCopy, !session.engine.sessions.contains(where: { $0.number == number }) {
      session.number = number
    }
    // Skip the current user, which is restored with the settings.
    _ = try reader.text()
    let random = SessionRandom(primary: try generator(&reader))
    if !isCopy {
      session.engine.seeds.release(session.evaluation.random.primary, of: session.name)
      session.evaluation.random = random
    }
    let engine = session.engine
    let clock = (engine.lastClockReading, engine.nextAutovacuumMicroseconds)
    try loadSettings(&reader, version: version)
    for _ in 0..<(try reader.count()) {
      session.sequences.values[try reader.number()] = try reader.signed()
    }
    session.sequences.last = try reader.optional { (reader) throws(RecordError) in
      try reader.number()
    }
    for _ in 0..<(try reader.count()) {
      let name = try reader.text()
      session.prepared[name] = try preparedStatement(&reader, version: version)
    }
    guard !isCopy else {
      (engine.lastClockReading, engine.nextAutovacuumMicroseconds) = clock
      session.sequences = SessionSequences()
      return
    }
    for _ in 0..<(try reader.count()) {
      let cursor = try Cursor(&reader)
      session.cursors[cursor.name] = cursor
    }
    try TemporaryObjects.restore(to: session, &reader, hasPages: version >= 3)
    if !reader.isAtEnd { session.activity = try SessionActivity(&reader) }
    guard !reader.isAtEnd else { return }
    session.sentNotices = try reader.list { (reader) throws(RecordError) in try reader.text() }
    if !reader.isAtEnd { session.evaluation.random.repeatable = try generator(&reader) }
  }

  private func generator(_ reader: inout RecordReader) throws(RecordError) -> SeededRandom {
    var random = SeededRandom(seed: 0)
    for offset in 0..<MemoryLayout<SeededRandom>.size {
      let byte = try reader.byte()
      withUnsafeMutableBytes(of: &random) { $0[offset] = byte }
    }
    return random
  }

  private func preparedStatement(_ reader: inout RecordReader, version: UInt8)
    throws(RecordError) -> PreparedStatements.Entry
  {
    let (statement, text) = try statement(&reader)
    let isFromSQL = try reader.flag()
    var entry = PreparedStatements.Entry(
      statement: statement,
      types: try reader.list { (reader) throws(RecordError) in
        try reader.optional { (reader) throws(RecordError) in try reader.type() }.map(
          session.access.resolved(type:))
      }, text: Array(text.utf8), isFromSQL: isFromSQL)
    guard version >= 2 else { return entry }
    entry.preparedAt = try reader.optional { (reader) throws(RecordError) in try reader.signed() }
    entry.result = try reader.optional { (reader) throws(RecordError) in
      try reader.list { (reader) throws(RecordError) in try ResultColumn(&reader) }
    }
    guard version >= 4 else { return entry }
    entry.literalSettings = try reader.optional { (reader) throws(RecordError) in
      let pairs = try reader.list { (reader) throws(RecordError) in
        (try reader.text(), try reader.text())
      }
      return Dictionary(pairs) { $1 }
    }
    return entry
  }

  private func loadSettings(_ reader: inout RecordReader, version: UInt8) throws(RecordError) {
    var layers = Settings.Layers()
    for _ in 0..<(try reader.count()) {
      let key = try reader.text()
      layers.assigned[key] = try reader.text()
    }
    if version >= 2 {
      for _ in 0..<(try reader.count()) {
        let key = try reader.text()
        layers.initial[key] = .init(value: try reader.text(), source: try reader.text())
      }
      for _ in 0..<(try reader.count()) { layers.customKeys.insert(try reader.text()) }
      session.engine.lastClockReading = try reader.signed()
    }
    if version >= 3 { session.engine.nextAutovacuumMicroseconds = try reader.signed() }
    session.settings.layers = layers
  }

  private func statement(_ reader: inout RecordReader) throws(RecordError) -> (Statement, String) {
    let text = try reader.text()
    do throws(EngineError) {
      if let parsed = try SQLText.statements(text, for: session).first {
        guard case .prepare(let prepare) = parsed.statement else { return (parsed.statement, text) }
        return (prepare.statement, text)
      }
    } catch { throw reader.makeError("'\(text)' is not a statement: \(error.message)") }
    throw reader.makeError("'\(text)' is no statement")
  }
}

/// A saved state that gives other sessions only the settings and prepared statements. Sharing the
/// generator would repeat UUIDs, and restoring temporary tables would overwrite their owner's rows.
package func sqlSettings(in savedState: [UInt8]) -> [UInt8] {
  savedState.isEmpty ? [] : [SavedSession.copyMark] + savedState
}
