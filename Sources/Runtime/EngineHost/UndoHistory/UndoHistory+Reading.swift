import EngineAPI

extension UndoHistory {
  /// A decoded journal event.
  public struct Event: Equatable, Sendable {
    /// The data needed to replay the event.
    public enum Payload: Equatable, Sendable {
      case none
      case text([UInt8])
      case words([[UInt8]])
    }

    public var kind: Kind
    /// Whether the event is a statement or command that the user entered.
    public var isStep: Bool
    /// Whether the event changed no data.
    public var isIdle: Bool
    public var wasInterrupted: Bool
    var skipsTimers: Bool
    public var session: Int
    public var step: UInt64
    public var elapsedMilliseconds: Int64
    public var payload: Payload

    /// A short, human-readable description of the event.
    var description: String {
      switch payload {
      case .text(let bytes): Event.shortened(String(decoding: bytes, as: UTF8.self))
      case .words(let words):
        Event.shortened(String(decoding: Excerpt.text(ofWords: words), as: UTF8.self))
      default: kind == .open ? "(failed connection attempt)" : "\\\(kind)"
      }
    }

    private static func shortened(_ text: String) -> String {
      let line = text.split(whereSeparator: \.isNewline).joined(separator: " ")
      return line.count > 160 ? "\(line.prefix(159))…" : line
    }
  }

  /// Decodes the event at a journal position; nil at the end of a segment.
  public func event(at position: Position) -> Event? {
    let segment = segments[position.segment]
    guard position.event < segment.offsets.count else { return nil }
    let start = Int(segment.offsets[position.event])
    return segment.bytes.withUnsafeBytes { Self.decode($0, at: start) }
  }

  private static func decode(_ bytes: UnsafeRawBufferPointer, at start: Int) -> Event? {
    var offset = start + 1
    let head = bytes[start]
    guard let kind = Kind(rawValue: head & ~flags),
      let session = Varint.read(bytes, at: &offset),
      let step = Varint.read(bytes, at: &offset),
      let milliseconds = Varint.readSigned(bytes, at: &offset)
    else { return nil }
    var payload = Event.Payload.none
    switch kind {
    case .statement, .parameters:
      guard let text = readBytes(bytes, &offset) else { return nil }
      payload = .text(text)
    case .words:
      var words: [[UInt8]] = []
      for _ in 0..<(Varint.read(bytes, at: &offset) ?? 0) {
        guard let word = readBytes(bytes, &offset) else { return nil }
        words.append(word)
      }
      payload = .words(words)
    default: break
    }
    return Event(
      kind: kind, isStep: head & stepFlag != 0, isIdle: head & idleFlag != 0,
      wasInterrupted: head & interruptedFlag != 0, skipsTimers: head & skipsTimersFlag != 0,
      session: Int(session), step: step,
      elapsedMilliseconds: milliseconds, payload: payload)
  }

  private static func readBytes(_ bytes: UnsafeRawBufferPointer, _ offset: inout Int) -> [UInt8]? {
    guard let count = Varint.read(bytes, at: &offset), offset + Int(count) <= bytes.count else {
      return nil
    }
    defer { offset += Int(count) }
    return Array(bytes[offset..<offset + Int(count)])
  }

  /// A position to rewind to, and the steps after it, newest first.
  public struct UndoPath: Equatable, Sendable {
    public var position: Position
    public var undone: [UndoneStep]
  }

  /// One step's effect on this host.
  public struct UndoneStep: Equatable, Sendable {
    public var step: UInt64
    /// The number of statements and commands in the step.
    public var count: Int
    /// The journal position at which the step begins.
    var position: Position
  }

  /// The newest step that changed data, or that was discarded and may have; nil if there is none.
  public var newestChange: UInt64? {
    var position = end
    while position.segment >= 0 {
      while position.event > 0 {
        position.event -= 1
        if let event = event(at: position), event.isStep, !event.isIdle { return event.step }
      }
      if let cause = segments[position.segment].cause, !cause.isIdle { return cause.step }
      position.segment -= 1
      if position.segment >= 0 { position.event = segments[position.segment].offsets.count }
    }
    return lastDiscardedStep > 0 ? lastDiscardedStep : nil
  }

  /// A human-readable description of a step's first statement or command.
  public func description(of undone: UndoneStep) -> String {
    if let first = firstEvent(of: undone) { return first.description }
    let next = undone.position.segment + 1
    return next < segments.count ? segments[next].cause?.description ?? "" : ""
  }

  /// The session that ran the step; nil for a workbench command.
  public func session(of undone: UndoneStep) -> String? {
    firstEvent(of: undone).flatMap { clients[$0.session]?.name }
  }

  private func firstEvent(of undone: UndoneStep) -> Event? {
    var position = undone.position
    while let event = event(at: position) {
      if event.isStep { return event }
      position.event += 1
    }
    return nil
  }

  /// Walks back from the end of the journal by whole steps.
  /// - Parameters:
  ///   - stepCount: the number of steps to undo, at least 1.
  ///   - skipsIdle: whether steps that changed no data are excluded from the count.
  /// - Returns: nil if the journal does not go back that far.
  public func undoPath(stepCount: Int, skipsIdle: Bool) -> UndoPath? {
    guard isRecording else { return nil }
    var path = UndoPath(position: end, undone: [])
    var position = end
    while true {
      while position.event > 0 {
        position.event -= 1
        guard let event = event(at: position) else { return nil }
        let isCounted = event.isStep && !(skipsIdle && event.isIdle)
        let isOver = path.undone.count == stepCount && path.undone.last?.step != event.step
        if isOver { return path }
        path.extend(to: position, event.step, isStep: event.isStep, isCounted: isCounted)
      }
      guard position.segment > 0 else { break }
      let cause = segments[position.segment].cause
      position = Position(
        segment: position.segment - 1, event: segments[position.segment - 1].offsets.count)
      guard let cause else { continue }
      if path.undone.count == stepCount, path.undone.last?.step != cause.step { return path }
      let isCounted = !(skipsIdle && cause.isIdle)
      path.extend(to: position, cause.step, isStep: true, isCounted: isCounted)
    }
    guard path.undone.count == stepCount, let first = path.undone.last,
      first.step > lastDiscardedStep
    else { return nil }
    return path
  }
}

extension UndoHistory.UndoPath {
  /// Extends the path back by one event. Preceding events of the same step, such as a statement's
  /// parameters, are included.
  fileprivate mutating func extend(
    to position: UndoHistory.Position, _ step: UInt64, isStep: Bool, isCounted: Bool
  ) {
    if let last = undone.indices.last, undone[last].step == step {
      undone[last].position = position
      if isStep { undone[last].count += 1 }
    } else if isCounted {
      undone.append(.init(step: step, count: 1, position: position))
    } else {
      return
    }
    self.position = position
  }
}
