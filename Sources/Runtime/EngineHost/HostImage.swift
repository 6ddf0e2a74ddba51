import EngineAPI

/// What another process needs to continue with a host's committed data.
package struct HostImage {
  package var files = DiskImage()
  /// They restore what the engine keeps only in memory; nil if no statements can.
  package var statements: [String]?
  package var sessions: [UndoHistory.RestorableSession] = []
  /// Those of drivers and flows. They are restored, and then closed to release what they hold.
  package var endingSessions: Set<String> = []
  package var samples: Set<Int> = []
  package var holdsChanges = false

  package init() {}

  /// Flushes the host's buffers, and draws no random number.
  /// - Parameter earlier: has the settings of sessions that now wait or are in a transaction.
  package init(of host: EngineHost, after earlier: HostImage?) throws(EngineError) {
    statements = host.isBusy ? nil : host.engine.restoreStatements
    for hosted in host.hostedSessions where hosted.client.kind != .control {
      let isEnding = hosted.client.isDriver || hosted.isBackground
      if isEnding { endingSessions.insert(hosted.name) }
      sessions.append(
        (host.isBusy || isEnding ? nil : hosted.restorable)
          ?? earlier?.sessions.first { $0.name == hosted.name }
          ?? .init(client: hosted.client, restoreStatements: []))
    }
    try host.flushBuffers()
    do throws(DiskError) { files = try host.disk.image() } catch { throw .device(error) }
    (samples, holdsChanges) = (host.journal.samples.last?.indexes ?? [], host.holdsChanges)
  }

  /// Starts a host in memory, without a history.
  package func start(as configuration: EngineHost.Configuration) throws(EngineError) -> EngineHost {
    var journal = UndoHistory()
    if !samples.isEmpty { journal.samples = [(0, samples)] }
    journal.begin(
      .init(
        image: files, seed: configuration.seed, engineStatements: statements ?? [],
        sessions: sessions, nowMilliseconds: configuration.clock.nowMilliseconds,
        opensSessionsAfterSeed: true, holdsChanges: holdsChanges))
    let snapshot = EngineHost.Snapshot(
      family: configuration.family, lineage: configuration.steps.nextEngineNumber(),
      journal: journal, seeds: SeedSequence(base: configuration.seed))
    let host = try EngineHost(snapshot, as: configuration)
    for hosted in host.hostedSessions where endingSessions.contains(hosted.name) {
      host.close(hosted)
    }
    return host
  }

  // Everything but the files, as bytes.

  package func encode(to bytes: inout [UInt8]) {
    bytes.append(optional: statements) { $0.append(textList: $1) }
    bytes.append(list: sessions) { bytes, session in
      bytes.append(text: session.name)
      bytes.append(textList: session.restoreStatements)
      bytes.append(sized: session.savedState)
    }
    bytes.append(textList: endingSessions.sorted())
    bytes.append(list: samples.sorted()) { $0.append(number: $1) }
    bytes.append(flag: holdsChanges)
  }

  package init(from reader: inout RecordReader) throws(RecordError) {
    statements = try reader.flag() ? reader.textList() : nil
    for _ in 0..<(try reader.count()) {
      sessions.append(
        .init(
          client: ClientIdentity(parsing: try reader.text()),
          restoreStatements: try reader.textList(),
          savedState: try reader.array()))
    }
    endingSessions = Set(try reader.textList())
    for _ in 0..<(try reader.count()) { samples.insert(try reader.number()) }
    holdsChanges = try reader.flag()
  }
}
