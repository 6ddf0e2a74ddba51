import Experiments
import EngineAPI

extension UndoHistory {
  /// The user action that began a segment, such as `\crash`.
  public struct Cause: Equatable, Sendable {
    public var description: String
    public var step: UInt64
    /// Whether the action ultimately changed no data.
    var isIdle = false
  }

  /// An image and the events recorded after it.
  public struct Segment: Sendable {
    /// Nil once the image has been dropped. A replay then starts at the previous image.
    var image: DiskImage?
    var seed: UInt64
    var engineStatements: [String] = []
    var sessions: [RestorableSession] = []
    /// The contents of a `CachingEngine`'s caches; nil if they start empty.
    var caches: (any Sendable)?
    var nowMilliseconds: Int64
    /// The user action that began the segment; nil for a periodic image.
    var cause: Cause?
    /// False if replaying it may not give the next segment's image, which must then be kept.
    var isReplayable = true
    /// Whether the segment's sessions were restored after the engine was seeded, rather than
    /// before.
    var opensSessionsAfterSeed = false
    /// Whether the image holds only the files of a cluster that kept running. It opens as a
    /// restarted cluster, on which the segment's changes cannot be replayed.
    var isRestart = false
    /// ``EngineHost/holdsChanges`` when the image was taken.
    var holdsChanges = false
    /// The state of the ``HostedLoad`` when the image was taken.
    var load: (any SavedLoad)?
    /// The payloads of the `load` events, by event index.
    var loadCommands: [Int: LoadCommand] = [:]
    /// The number of requests that loads have sent since the image.
    var requestCount = 0
    /// The polls of the long statements since the image: a measure of the work of a replay.
    var pollCount = 0
    public var bytes: [UInt8] = []
    /// The start offset of each event in `bytes`.
    public var offsets: [UInt32] = []
    /// One for each event.
    var checks: [Check] = []
    /// The step that the last event belongs to.
    var newestStep: UInt64?
    /// The elapsed-time readings of the statements that made any, keyed by event index.
    var elapsedTimes: [Int: ElapsedTimes] = [:]
    var elapsedSizeBytes = 0
    /// For each slow query, by event index: a hash of the state that it left.
    var slowQueries: [Int: UInt64] = [:]
    /// The caches that the latest slow queries left, oldest first.
    var slowQueryCaches: [(event: Int, caches: any Sendable)] = []
    /// The numbers of sessions that have no event after this segment.
    var closedSessions: [Int] = []

    /// The approximate size in memory, without the image.
    var sizeBytes: Int {
      256 + bytes.count + offsets.count * 8 + elapsedSizeBytes
        + (closedSessions.count + loadCommands.count) * 64
    }
  }
}

extension UndoHistory.Segment {
  private static let headerSizeBytesMax = 1 + 4 * Varint.sizeBytesMax

  /// Appends an event header. Many events have no payload after it.
  /// - Parameter count: the number of payload bytes or words that follow.
  mutating func begin(
    _ kind: UndoHistory.Kind, isStep: Bool, by origin: UndoHistory.Origin,
    elapsedMilliseconds: Int64,
    count: Int? = nil
  ) {
    offsets.append(UInt32(bytes.count))
    checks.append(UndoHistory.Check())
    bytes.append(atMost: Self.headerSizeBytesMax) { head in
      head.put(
        head: kind.rawValue | (isStep ? UndoHistory.stepFlag : 0), session: origin.session,
        step: origin.step, elapsedMilliseconds: elapsedMilliseconds)
      if let count { head.put(varint: UInt64(count)) }
    }
    newestStep = origin.step
  }

  mutating func append(
    statement: Span<UInt8>, by origin: UndoHistory.Origin, elapsedMilliseconds: Int64
  ) {
    begin(
      .statement, isStep: origin.isStep, by: origin, elapsedMilliseconds: elapsedMilliseconds,
      count: statement.count)
    statement.withUnsafeBufferPointer { bytes.append(contentsOf: $0) }
  }

  mutating func append(
    _ statements: [PipelineResults.Statement], of input: Span<UInt8>, by origin: UndoHistory.Origin,
    _ steps: StepNumbers, elapsedMilliseconds: Int64
  ) {
    let room = statements.count * Self.headerSizeBytesMax + (statements.last?.end ?? 0)
    let (base, session) = (bytes.count, origin.session)
    input.withUnsafeBytes { input in
      ByteWriter.with(capacity: room) { events in
        var start = 0
        for statement in statements {
          offsets.append(UInt32(base + events.written.count))
          let flags =
            (start == 0 ? 0 : UndoHistory.skipsTimersFlag)
            | (statement.hasChangedData ? 0 : UndoHistory.idleFlag)
          events.put(
            head: UndoHistory.Kind.statement.rawValue | UndoHistory.stepFlag | flags,
            session: session, step: steps.next(),
            elapsedMilliseconds: start == 0 ? elapsedMilliseconds : 0)
          events.put(sized: UnsafeRawBufferPointer(rebasing: input[start..<statement.end]))
          start = statement.end
        }
        bytes.append(contentsOf: events.written)
      }
    }
    checks += repeatElement(UndoHistory.Check(), count: statements.count)
    newestStep = steps.last
  }

  mutating func append(words: [[UInt8]], by origin: UndoHistory.Origin, elapsedMilliseconds: Int64)
  {
    begin(
      .words, isStep: origin.isStep, by: origin, elapsedMilliseconds: elapsedMilliseconds,
      count: words.count
    )
    for word in words { append(text: word) }
  }

  mutating func append(parameters: JSON, by origin: UndoHistory.Origin, elapsedMilliseconds: Int64)
  {
    begin(.parameters, isStep: false, by: origin, elapsedMilliseconds: elapsedMilliseconds)
    var text: [UInt8] = []
    parameters.write(to: &text)
    append(text: text)
  }

  mutating func append(command: String, by origin: UndoHistory.Origin) {
    begin(.command, isStep: true, by: origin, elapsedMilliseconds: 0)
    append(text: Array(command.utf8))
  }

  private mutating func append(text: [UInt8]) {
    Varint.append(UInt64(text.count), to: &bytes)
    bytes.append(contentsOf: text)
  }
}

extension ByteWriter {
  @inline(__always)
  fileprivate mutating func put(head: UInt8, session: Int, step: UInt64, elapsedMilliseconds: Int64)
  {
    put(head)
    put(varint: UInt64(session))
    put(varint: step)
    put(signed: elapsedMilliseconds)
  }
}
