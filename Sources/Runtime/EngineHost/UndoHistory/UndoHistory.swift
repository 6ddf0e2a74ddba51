import Experiments
import EngineAPI

/// An engine's undo journal: a series of disk images, each followed by the events since it was
/// taken.
///
///     segment 0             segment 1                segment 2
///     image ─ e e e e e e ─ image ─ e e e e e e e ─ image ─ e e │ now
///                                        ▲
///                                        └ to rewind here: restore image 1, replay three events
///
/// Undo, rewind and fork are all built on this. An event is a statement or any other external input
/// to the engine (time passing, maintenance, opening or closing a session), with its clock reading.
///
/// The encoding of an event in a segment:
///
///     kind and flags   1 byte
///     session          varint, a key of `clients`
///     step             varint, see ``StepNumbers``
///     milliseconds     signed varint, delta from the previous event
///     payload          by kind: length and bytes, or a word count and the words
///
/// Invariants:
/// 1. Replaying a segment's events over its image gives the state at the next segment's image.
/// 2. There are at most ``imageCountMax`` images and about ``sizeBytesMax`` bytes of events. Older
///    history is discarded one image at a time, so memory stays bounded however long a script runs.
/// 3. Step numbers never decrease.
/// 4. The first segment always has an image.
/// 5. A closed session's name is kept as long as its events, and its number is not used again.
public struct UndoHistory {
  /// The number of events in a segment after which a new image is due.
  public static let eventCountPerImage = 16_384
  static let sizeBytesPerImage = 1 << 20
  /// The same for the polls of long statements. An engine polls about once per thousand rows.
  static let pollCountPerImage = 32
  /// The number of a load's requests beyond which replaying a cluster would take too long.
  private static let replayedRequestCountMax = 100_000
  public static let imageCountMax = 32
  public static let sizeBytesMax = 16 << 20
  /// For images above this size, only ``largeImageCountMax`` are kept.
  static let largeImageSizeBytes = 64 << 20
  static let largeImageCountMax = 6
  /// A load adds few events, so it can rewrite the files many times within ``sizeBytesMax``.
  private static let loadImagesSizeBytesMax = 256 << 20

  /// The kind of operation on the engine.
  public enum Kind: UInt8, Sendable {
    case statement, words, open, close, advance, cancelWait, checkpoint, flush, compact,
      compactStep, parameters, unblock
    /// A step of the workbench, such as `\topology`, that the engine does not see.
    case command
    /// A command of the ``HostedLoad``.
    case load
  }

  /// The information needed to restore a session.
  public struct RestorableSession: Equatable, Sendable {
    public var client: ClientIdentity
    public var name: String { client.name }
    public var restoreStatements: [String]
    /// The session's opaque state; see ``Session/savedState``.
    public var savedState: [UInt8] = []
  }

  /// A position in the journal: before an event of a segment, or after its last event.
  public struct Position: Equatable, Sendable {
    public var segment: Int
    public var event: Int
  }

  /// Marks an event as a user-visible undo step.
  static let stepFlag: UInt8 = 0x80
  /// Marks an event that changed no data.
  static let idleFlag: UInt8 = 0x40
  /// Marks a statement that was interrupted, so that a replay interrupts it too.
  static let interruptedFlag: UInt8 = 0x20
  /// The engine's timers do not run before the statement, because it overlapped another one or
  /// followed another one in a pipeline. On an `advance` event: only those timers run that are safe
  /// beside a paused statement.
  static let skipsTimersFlag: UInt8 = 0x10
  static let flags = stepFlag | idleFlag | interruptedFlag | skipsTimersFlag

  /// The session, step and clock that an event is recorded with.
  struct Origin {
    var session: Int
    var step: UInt64
    var clock: StatementClock
    var isStep = true
  }

  public internal(set) var segments: [Segment] = []
  public private(set) var clients: [Int: ClientIdentity] = [:]
  /// The numbers of the open sessions, by name.
  private var sessionNumbers: [String: Int] = [:]
  private var nextSessionNumber = 0
  /// The reason that nothing is being recorded; nil while recording.
  public private(set) var unavailableReason: String?
  /// The newest step whose history has been partly or fully discarded.
  private(set) var lastDiscardedStep: UInt64 = 0
  /// The step before which the data cannot return, although its events may still be here. Without
  /// a reason, the history simply starts there.
  package var barrier: (step: UInt64, reason: String?) = (0, nil)
  /// The samples that `\sample` has added to this data, after each step that changed them.
  package var samples: [(step: UInt64, indexes: Set<Int>)] = []
  /// The digest of the writes since the last image; nil if a replay cannot be checked.
  var digest: UInt64? = 0
  private var lastMilliseconds: Int64 = 0
  /// Whether recording is suspended, because an image will follow.
  var isPaused = false
  /// The buffer of the last discarded segment, reused to avoid the page faults of a fresh
  /// allocation.
  private var spareBytes: [UInt8] = []

  public init() {}

  public init(unavailable reason: String) { unavailableReason = reason }

  public var isRecording: Bool { !segments.isEmpty }

  public var end: Position {
    Position(segment: segments.count - 1, event: segments.last?.offsets.count ?? 0)
  }

  /// The step that the last event belongs to.
  private var newestStep: UInt64? { segments.lazy.reversed().compactMap(\.newestStep).first }

  /// The number of segments that still have their image.
  public var imageCount: Int { segments.count { $0.image != nil } }

  /// The size of the newest image.
  var imageSizeBytes: Int { segments.isEmpty ? 0 : baseImage(before: end).image.sizeBytes }

  /// The latest image at or before `position`, from which a replay starts, and its segment index.
  func baseImage(before position: Position) -> (segment: Int, image: DiskImage) {
    for index in (0...position.segment).reversed() {
      if let image = segments[index].image { return (index, image) }
    }
    preconditionFailure("the first segment has its image")
  }

  /// Whether no event has been recorded since the last image.
  var isAtImage: Bool { segments.last?.offsets.isEmpty ?? false }

  /// Notes that a step changed data while recording was off.
  mutating func noteUnrecorded(_ step: UInt64) { lastDiscardedStep = step }

  /// Whether the last segment is full, so that a new image is due.
  var needsImage: Bool {
    let last = segments.count - 1
    guard last >= 0, !isPaused else { return false }
    return segments[last].offsets.count + segments[last].requestCount >= Self.eventCountPerImage
      || segments[last].bytes.count >= Self.sizeBytesPerImage
      || segments[last].pollCount >= Self.pollCountPerImage
  }

  /// Counts a statement's work. Short statements are counted by their number.
  mutating func record(pollCount: Int) {
    guard pollCount >= Self.pollCountPerImage / 2, isRecording, !isPaused else { return }
    segments[segments.count - 1].pollCount += pollCount
  }

  /// The last segment alone exceeds the limit for all events.
  var isOverfull: Bool {
    !segments.isEmpty && segments[segments.count - 1].bytes.count > Self.sizeBytesMax
  }

  /// Whether the last segment is about to exceed that limit.
  var isNearlyFull: Bool {
    guard let last = segments.indices.last else { return false }
    return segments[last].sizeBytes > Self.sizeBytesMax / 16 * 15
      || segments[last].requestCount > Self.replayedRequestCountMax
  }

  /// See ``Segment/isRestart``.
  package var endsAfterRestartImage: Bool {
    !segments.isEmpty && segments[segments.count - 1].isRestart
  }

  /// The number that identifies a session in events, assigned on first use.
  mutating func number(of client: ClientIdentity) -> Int {
    let name = client.name
    if let known = sessionNumbers[name] { return known }
    defer { nextSessionNumber += 1 }
    (sessionNumbers[name], clients[nextSessionNumber]) = (nextSessionNumber, client)
    return nextSessionNumber
  }

  /// Notes that a session has had its last event.
  mutating func release(session name: String) {
    guard let number = sessionNumbers.removeValue(forKey: name) else { return }
    if isRecording {
      segments[segments.count - 1].closedSessions.append(number)
    } else {
      clients[number] = nil
    }
  }

  // Recording events.

  mutating func record(_ kind: Kind, by origin: Origin) {
    let last = segments.count - 1
    guard last >= 0, !isPaused else { return }
    let passed = advanceTime(to: origin.clock)
    segments[last].begin(kind, isStep: origin.isStep, by: origin, elapsedMilliseconds: passed)
  }

  mutating func record(statement: Span<UInt8>, by origin: Origin) {
    let last = segments.count - 1
    guard last >= 0, !isPaused else { return }
    let passed = advanceTime(to: origin.clock)
    segments[last].append(statement: statement, by: origin, elapsedMilliseconds: passed)
  }

  mutating func record(command: String, by origin: Origin) {
    guard isRecording else { return }
    segments[segments.count - 1].append(command: command, by: origin)
  }

  mutating func record(loadCommand: LoadCommand, by origin: Origin) {
    guard isRecording, !isPaused else { return }
    let position = end
    segments[position.segment].loadCommands[position.event] = loadCommand
    record(.load, by: origin)
  }

  /// Records the statements of a pipeline, each as a step.
  mutating func record(
    _ statements: [PipelineResults.Statement], of input: Span<UInt8>, by origin: Origin,
    _ steps: StepNumbers
  ) {
    let last = segments.count - 1
    guard last >= 0, !isPaused else { return statements.forEach { _ in _ = steps.next() } }
    let passed = advanceTime(to: origin.clock)
    segments[last].append(
      statements, of: input, by: origin, steps, elapsedMilliseconds: passed)
  }

  mutating func record(words: [[UInt8]], by origin: Origin) {
    let last = segments.count - 1
    guard last >= 0, !isPaused else { return }
    let passed = advanceTime(to: origin.clock)
    segments[last].append(words: words, by: origin, elapsedMilliseconds: passed)
  }

  /// Records the bound parameters for the statement in the next event.
  mutating func record(parameters: JSON, by origin: Origin) {
    let last = segments.count - 1
    guard last >= 0, !isPaused else { return }
    let passed = advanceTime(to: origin.clock)
    segments[last].append(parameters: parameters, by: origin, elapsedMilliseconds: passed)
  }

  /// Adds the readings that the last event's statement made.
  mutating func record(_ elapsed: ElapsedTimes) {
    let last = segments.count - 1
    guard last >= 0, !isPaused else { return }
    let event = end.event - 1
    segments[last].elapsedTimes[event] = elapsed
    segments[last].elapsedSizeBytes += elapsed.sizeBytes
  }

  /// Advances the journal's time to the clock's reading.
  /// - Returns: the milliseconds elapsed since the previous event.
  private mutating func advanceTime(to clock: StatementClock) -> Int64 {
    let now = clock.nowMilliseconds
    defer { lastMilliseconds = now }
    return now &- lastMilliseconds
  }

  /// Marks the last event as having changed no data.
  mutating func markLastIdle() { markLast(Self.idleFlag) }

  /// Marks the last event as interrupted.
  mutating func markLastInterrupted() { markLast(Self.interruptedFlag) }

  /// Notes that the last event cannot be replayed exactly.
  mutating func keepNextImage() {
    if !segments.isEmpty, !isPaused { segments[segments.count - 1].isReplayable = false }
  }

  mutating func markLastSkippingTimers() { markLast(Self.skipsTimersFlag) }

  /// Clears the idle mark of the segment's last step.
  mutating func markLastStepAsChange() {
    let last = segments.count - 1
    guard last >= 0, !isPaused,
      let offset = segments[last].offsets.last(where: {
        segments[last].bytes[Int($0)] & Self.stepFlag != 0
      })
    else { return }
    segments[last].bytes[Int(offset)] &= ~Self.idleFlag
  }

  /// Makes the last event a part of the step before it.
  mutating func markLastAsContinuation() {
    let last = segments.count - 1
    guard last >= 0, !isPaused, let offset = segments[last].offsets.last else { return }
    segments[last].bytes[Int(offset)] &= ~Self.stepFlag
  }

  private mutating func markLast(_ flag: UInt8) {
    let last = segments.count - 1
    guard last >= 0, !isPaused, let offset = segments[last].offsets.last else { return }
    segments[last].bytes[Int(offset)] |= flag
  }

  // Segment management.

  /// Starts a new segment with a freshly taken image.
  mutating func begin(_ start: Segment) {
    var segment = start
    (unavailableReason, lastMilliseconds) = (nil, segment.nowMilliseconds)
    (segment.newestStep, digest) = (segment.cause?.step, segment.isRestart ? nil : 0)
    if segment.isRestart { keepNextImage() }
    swap(&segment.bytes, &spareBytes)
    segment.bytes.removeAll(keepingCapacity: segment.bytes.count <= 2 * Self.sizeBytesPerImage)
    if let last = segments.last {
      // Reserve about as much as the previous segment used, to avoid reallocating.
      segment.bytes.reserveCapacity(min(last.bytes.count * 9 / 8, 2 * Self.sizeBytesPerImage))
      segment.offsets.reserveCapacity(min(last.offsets.count, Self.eventCountPerImage))
      segment.checks.reserveCapacity(segment.offsets.capacity)
    }
    segments.append(segment)
    trimHistory()
  }

  /// Sets the sessions that the newest segment starts with. It must have no events yet.
  mutating func setInitialSessions(_ sessions: [RestorableSession]) {
    guard !segments.isEmpty else { return }
    segments[segments.count - 1].sessions = sessions
    segments[segments.count - 1].opensSessionsAfterSeed = true
  }

  /// Discards the whole history. Nothing is recorded until the next segment begins.
  mutating func discard(_ reason: String) {
    lastDiscardedStep = newestStep ?? lastDiscardedStep
    for number in segments.flatMap(\.closedSessions) { clients[number] = nil }
    segments = []
    unavailableReason = reason
  }

  /// Discards the undone events after a position.
  mutating func truncate(at position: Position) {
    let closed = segments[(position.segment + 1)...].flatMap(\.closedSessions)
    segments.removeSubrange((position.segment + 1)...)
    segments[position.segment].closedSessions += closed
    let offsets = segments[position.segment].offsets
    if position.event < offsets.count {
      segments[position.segment].bytes.removeSubrange(Int(offsets[position.event])...)
      segments[position.segment].offsets.removeSubrange(position.event...)
      segments[position.segment].checks.removeSubrange(position.event...)
      let kept = segments[position.segment].elapsedTimes.filter { $0.key < position.event }
      segments[position.segment].elapsedTimes = kept
      segments[position.segment].slowQueries = segments[position.segment].slowQueries.filter {
        $0.key < position.event
      }
      segments[position.segment].slowQueryCaches.removeAll { $0.event >= position.event }
      segments[position.segment].elapsedSizeBytes = kept.values.reduce(0) { $0 + $1.sizeBytes }
    }
  }

  /// Sets the clock reading from which the next event's time delta is computed.
  mutating func continueFrom(milliseconds: Int64) {
    lastMilliseconds = milliseconds
  }

  private mutating func trimHistory() {
    let isLarge = imageSizeBytes > Self.largeImageSizeBytes
    while imageCount > (isLarge ? Self.largeImageCountMax : Self.imageCountMax) { dropImage() }
    while imageCount > Self.largeImageCountMax, loadImagesSizeBytes > Self.loadImagesSizeBytesMax {
      dropImage()
    }
    while imageCount > 1, sizeBytes(of: segments.indices) > Self.sizeBytesMax { dropFirst() }
  }

  /// An upper bound of the memory that discarding all but the newest images would free.
  func sizeBytes(keepingImages count: Int) -> Int {
    let end = segments.indices.filter { segments[$0].image != nil }.suffix(count).first ?? 0
    return segments[..<end].reduce(0) { $0 + $1.sizeBytes + ($1.image?.sizeBytes ?? 0) }
  }

  /// - Returns: false if there are no more images than that.
  mutating func dropOldest(keepingImages count: Int) -> Bool {
    guard imageCount > count else { return false }
    dropFirst()
    spareBytes = []
    return true
  }

  private var loadImagesSizeBytes: Int {
    segments.reduce(0) { $0 + ($1.load == nil ? 0 : $1.image?.sizeBytes ?? 0) }
  }

  /// Discards the oldest image and the events up to the next image.
  private mutating func dropFirst() {
    repeat {
      let first = segments.removeFirst()
      for number in first.closedSessions { clients[number] = nil }
      (lastDiscardedStep, spareBytes) = (first.newestStep ?? lastDiscardedStep, first.bytes)
    } while segments[0].image == nil
  }

  /// Drops the image in the older half whose loss leaves the shortest replay.
  private mutating func dropImage() {
    let held = segments.indices.filter { segments[$0].image != nil }
    let dispensable = (1...held.count / 2).filter {
      segments[held[$0]].cause == nil && segments[held[$0] - 1].isReplayable
    }
    let candidates = dispensable.map {
      (segment: held[$0], sizeBytes: sizeBytes(of: held[$0 - 1]..<held[$0 + 1]))
    }
    guard let best = candidates.min(by: { $0.sizeBytes < $1.sizeBytes }),
      best.sizeBytes <= Self.sizeBytesMax / 4
    else { return dropFirst() }
    segments[best.segment].image = nil
    segments[best.segment].sessions = []
    segments[best.segment].caches = nil
    segments[best.segment].slowQueryCaches = []
  }

  private func sizeBytes(of range: Range<Int>) -> Int {
    range.reduce(0) { $0 + segments[$1].sizeBytes }
  }
}
