import EngineAPI
import EngineHost
import Workbench

/// Runs a script: a stream of statements, lines with a family prefix, and backslash commands.
///
/// Only the reader's buffer is held, so a script of any length runs in constant memory.
///
///     line ─► blank? ─► `\…`? ─► family prefix? ─► extent(of:) ─► statement
///                                                       └ incomplete: read more lines
public struct ScriptRunner {
  /// An incomplete statement is extended one line at a time up to this many lines, and then by
  /// doubling, so that finding its end takes linear time.
  private static let singleLineCountMax = 16

  let console: Console
  var reader: LineReader
  /// The file name for error locations; nil for unnamed text (`-c`).
  let name: String?
  private let keepsGoing: Bool
  /// Set for a file that goes on after errors, unless its later lines could reach the wrong data.
  var isForgiving = false
  /// Whether a failure has ended the script early.
  private(set) var hasStopped = false
  private var lineNumber = 1
  /// The number of upcoming input bytes that the session has already prefetched.
  private var prefetchedByteCount = 0
  private(set) var status = ExitStatus.ok
  private var failureCount = 0
  /// The beginning of a statement that a command has interrupted: psql's query buffer.
  var pending: (text: [UInt8], session: HostedSession)?
  /// Whether a command has failed inside the current statement, which is then read but not run.
  var skipsStatement = false
  /// Whether this script, and not one that has called it, has marked the current line with `!`.
  var expectsFailure = false
  /// Set once a recording's first line has pinned the clock.
  var earlierPin: Int64??
  /// Whether this script has begun a ``RefusedBlock``, and whether it ends with that block.
  var (hasRefusedBlock, stopsAfterBlock) = (false, false)

  /// - Parameter keepsGoing: whether to continue after a failed statement; nil uses the console's
  ///   setting.
  public init(
    _ console: Console, source: any InputSource, name: String?, keepsGoing: Bool? = nil
  ) {
    self.console = console
    self.keepsGoing = keepsGoing ?? console.script.keepsGoing
    reader = LineReader(source)
    self.name = name
  }

  /// The buffered start of the script. Nothing is consumed.
  mutating func peek() -> ArraySlice<UInt8> {
    _ = reader.nextLineEnd()
    return reader.buffer[reader.start..<reader.end]
  }

  /// Runs the script to its end, or to the first error if it should stop on errors.
  public mutating func run() -> ExitStatus {
    while !console.isQuitting {
      let buffered = reader.bufferedLineEnd
      if buffered == nil { awaitInput() }
      let lineEnd = buffered ?? reader.nextLineEnd()
      // After an interrupt the line may be incomplete, so do not run it.
      if console.workbench.interrupt.isSet {
        let error = EngineError(
          "interrupted", .interrupted, "the script was cancelled before its next statement")
        if status.allowsContinuing || status == .ok {
          status.record(console.report(error, in: "", at: location))
        }
        hasStopped = true
        break
      }
      if lineEnd == nil, console.script.conditions.isActive, !keepsDraft() {
        _ = resumePending(to: reader.end)
      }
      // The last line of unreadable input may be incomplete too.
      guard let lineEnd, buffered != nil || !reader.isAtEnd || reader.source.failure == nil
      else { break }
      hasStopped = !(runLine(to: lineEnd) && checkExpectedFailure())
      if hasStopped || console.printer.output.isClosed { break }
      console.printer.showProgress(
        done: reader.readSizeBytes, of: reader.source.sizeBytes, name: name)
      if name != nil {
        console.hooks.refreshPanes()
        console.hooks.recovery?.updateIfDue()
      }
    }
    console.printer.endProgress()
    reportSkippedLines()
    if let earlierPin { console.workbench.clock.unpin(to: earlierPin) }
    if !hasStopped, let failure = reader.source.failure {
      _ = fail(failure)
      hasStopped = true
    }
    return status
  }

  /// - Returns: false if the script must stop.
  private mutating func runLine(to lineEnd: Int) -> Bool {
    guard let first = firstNonBlank(to: lineEnd) else {
      console.sittingLog.endsParagraph = true
      reader.consume(to: lineEnd)
      lineNumber += 1
      return true
    }
    if pending == nil { console.modes.router?.endLine() }
    let byte = reader.buffer[first]
    if byte == UInt8(ascii: "\\") { return runCommand(first..<lineEnd) }
    guard console.script.conditions.isActive, refusedBlock == nil else {
      refusedBlock?.skippedCount += 1
      skipToCommand(before: lineEnd, in: console.workbench.current.family)
      return true
    }
    if pending != nil { return resumePending(to: lineEnd) }
    if skipComment(to: lineEnd) { return true }
    if byte == UInt8(ascii: "!"), let mark = failureMark(at: first, lineEnd) {
      return beginExpectedFailure(mark, at: first) && runLine(to: lineEnd)
    }
    if byte == UInt8(ascii: "?"), let search = PlainWord(search: text(first..<lineEnd).trimmed) {
      let status = Dispatcher(console: console, location: location).run(search.command)
      consume(to: lineEnd)
      return status == .ok || recordFailure(status)
    }
    do throws(EngineError) {
      let hostedSession: HostedSession
      if let route = route(first..<lineEnd) {
        if commandEnd(from: route.bodyStart, lineEnd) != nil {
          return try runCommand(at: route, lineEnd)
        }
        guard let target = try resolve(route, lineEnd) else { return true }
        hostedSession = target
      } else {
        hostedSession = try unroutedSession()
      }
      if ToolPrefix.mayBegin(reader.buffer, at: reader.start) {
        skipToolPrefix(of: hostedSession.host.family, before: lineEnd)
      }
      prefetch(in: hostedSession, lineEnd)
      return runStatements(of: hostedSession, lineEnd)
    } catch {
      let isGoingOn = fail(error)
      reader.consume(to: lineEnd)
      lineNumber += 1
      return isGoingOn
    }
  }

  func firstNonBlank(to end: Int) -> Int? {
    reader.buffer.withUnsafeBufferPointer { bytes in
      var offset = reader.start
      while offset < end, Whitespace.contains(bytes[offset]) { offset += 1 }
      return offset < end ? offset : nil
    }
  }

  /// Skips comments or the text of an inactive branch.
  private mutating func skipToCommand(before end: Int, in family: Family?) {
    let text = reader.buffer[reader.start..<end]
    let command =
      text.contains(UInt8(ascii: "\\"))
      ? family?.shellSupport.psqlDialect?.commandStart(in: Array(text)) : nil
    consume(to: command.map { reader.start + $0 } ?? end)
  }

  mutating func consume(to end: Int) {
    countLines(reader.buffer, reader.start..<end)
    reader.consume(to: end)
  }

  /// Continues the interrupted statement with the input up to `end`.
  private mutating func resumePending(to end: Int) -> Bool {
    guard let (text, session) = pending.take() else { return true }
    let length = text.count + end - reader.start
    reader.prepend(text)
    lineNumber -= text.count { $0 == 0x0A }
    return runStatements(of: session, reader.start + length, extensionCount: 1)
  }

  /// Returns an interrupted statement to the prompt, where the end of an entry does not end it.
  private func keepsDraft() -> Bool {
    guard let (text, session) = pending, !skipsStatement, name == nil,
      console.script.typedEntry != nil, let keepDraft = console.hooks.keepDraft
    else { return false }
    let prefix = session.label == console.workbench.current.label ? "" : session.label + " "
    keepDraft(prefix + String(decoding: text, as: UTF8.self) + (text.last == 0x0A ? "" : "\n"))
    return true
  }

  /// Runs the command at the start of a range. Anything after its arguments stays unconsumed.
  private mutating func runCommand(_ range: Range<Int>) -> Bool {
    let bytes = Array(reader.buffer[range])
    let length = PsqlArguments(bytes, isPsql: console.isInPsqlFamily)?.length ?? bytes.count
    let (location, failureCount, isInStatement) = (location, failureCount, pending != nil)
    consume(to: range.lowerBound + length)
    let line = String(decoding: bytes[..<length], as: UTF8.self)
    let refusal = refuseInvalidText(Array(bytes[..<length]), of: line, at: location)
    let continues = refusal ?? runCommand(line, at: location)
    if isInStatement, self.failureCount > failureCount {
      skipPending(continuedBy: bytes[..<length])
    }
    return continues
  }

  /// Gives up the statement around a failed command. The command may be a mistyped part of it, as
  /// in `DELETE FROM t\nWHERE id = 1;`, so its text can hold the statement's end.
  private mutating func skipPending(continuedBy command: ArraySlice<UInt8>) {
    guard let (start, session) = pending.take() else { return }
    if !skipsStatement {
      console.printer.warn(["the statement around this command is not run"])
    }
    var text = (start + command).map { $0 == UInt8(ascii: "\\") ? 0x20 : $0 }
    text.replaceSubrange(start.indices, with: start)
    while case .statement(let count) = session.session.extent(of: text.span, isAtEnd: false) {
      text.removeFirst(count)
    }
    skipsStatement = session.session.extent(of: text.span, isAtEnd: false) != .blank
    if skipsStatement { pending = (text, session) }
  }

  private mutating func runCommand(_ line: String, at location: ScriptLocation?) -> Bool {
    let role = MetaCommand.named(by: line)?.role
    let (use, isAllowed) = (Sending.use(of: line), console.script.restriction == nil)
    if case .branch(let keyword) = role { return runConditional(keyword, line, at: location) }
    guard console.script.conditions.isActive else { return true }
    if let continues = skipInRefusedBlock(command: line) { return continues }
    if isCollecting, use == nil, let (text, session) = pending.take(),
      let failure = console.run(text.span, StatementOrigin(session: session, location: location)),
      !recordFailure(failure)
    {
      return false
    }
    if isAllowed, let use,
      let (text, session) = pending.take() ?? (use == .repeat ? nil : previousStatement)
    {
      if exchange(&skipsStatement, with: false) { return true }
      var (session, start) = (session, location)
      guard session.isOpen || reopen(&session) else { return recordFailure(.statementFailed) }
      start?.line = max(1, (location?.line ?? 0) - text.count { $0 == 0x0A })
      let failure = Sending(text, in: session, at: console, from: start).send(use, as: line)
      return failure.map { recordFailure($0) } ?? true
    }
    if isAllowed, role == .inlineCopy, pending == nil, !isCollecting {
      pending = inlineCopy(line, hasData: name != nil || reader.start < reader.end)
      if pending != nil { return resumePending(to: reader.start) }
    }
    switch Dispatcher(console: console, location: location).run(line) {
    case .ok: return true
    case let failure: return recordFailure(failure, ofCommand: line)
    }
  }

  /// Finds the end of a command that follows statements on a line, or is inside one.
  private func commandEnd(from start: Int, _ windowEnd: Int) -> Int? {
    guard start < windowEnd, reader.buffer[start] == UInt8(ascii: "\\") else { return nil }
    var end = start
    while end < windowEnd, reader.buffer[end] != 0x0A { end += 1 }
    return min(end + 1, windowEnd)
  }

  /// Whether a statement is complete, so that the command after it is separate from it.
  private func isComplete(_ statement: Span<UInt8>, in hostedSession: HostedSession) -> Bool {
    guard statement.count > 0, "\n;".utf8.contains(statement[statement.count - 1]) else {
      return false
    }
    switch hostedSession.session.extent(of: statement, isAtEnd: false) {
    case .statement, .statementUnlessContinued: return true
    case .blank, .incomplete: return false
    }
  }

  func route(_ range: Range<Int>) -> RoutingTable.Route? {
    console.workbench.route(reader.buffer.span, in: range)
  }

  /// Returns the session that a route names and moves the reader past the route. Returns nil if the
  /// line only switched sessions.
  private mutating func resolve(_ route: RoutingTable.Route, _ lineEnd: Int) throws(EngineError)
    -> HostedSession?
  {
    let workbench = console.workbench
    let session = try sessionName(of: route)
    if isBlank(route.bodyStart..<lineEnd) {
      if let mode = console.modes.router {
        mode.select((route.familyIndex, session))
      } else {
        workbench.current.switchTo(family: route.familyIndex, session: session)
      }
      reader.consume(to: lineEnd)
      lineNumber += 1
      return nil
    }
    console.modes.router?.route = (route.familyIndex, session)
    let hostedSession = try workbench.hostedSession(
      family: route.familyIndex, session: runsElsewhere ? Workbench.mainSession : session)
    reader.consume(to: route.bodyStart)
    return hostedSession
  }

  private func sessionName(of route: RoutingTable.Route) throws(EngineError) -> String {
    guard let node = route.node else { return route.session.map(text) ?? Workbench.mainSession }
    let workbench = console.workbench
    try workbench.engines.openSavedCluster(route.familyIndex)
    guard workbench.engines.isReplicated(route.familyIndex) || runsElsewhere else {
      try workbench.servers.expectLocalEngine(route.familyIndex, for: "a node's name")
      throw .noCluster(workbench.familyNames[route.familyIndex])
    }
    return (route.session.map(text) ?? "") + "@" + text(node)
  }

  /// Runs a command like `cql@n2 \view memtable` as if that session were the current one.
  /// - Returns: false if the script stops here.
  private mutating func runCommand(at route: RoutingTable.Route, _ lineEnd: Int) throws(EngineError)
    -> Bool
  {
    let (workbench, session) = (console.workbench, try sessionName(of: route))
    if let mode = console.modes.runner {
      mode.route = (route.familyIndex, session)
      return runCommand(route.bodyStart..<lineEnd)
    }
    if let node = route.node {
      try workbench.views.expectNode(text(node), of: route.familyIndex)
    } else if route.session != nil {
      _ = try workbench.hostedSession(family: route.familyIndex, session: session)
    }
    let origin = (family: workbench.current.familyIndex, session: workbench.current.sessionName)
    workbench.current.switchTo(family: route.familyIndex, session: session)
    let label = workbench.current.label
    // If the command switched to another session, do not switch back.
    defer {
      if workbench.current.label == label {
        workbench.engines.returnTo(family: origin.family, session: origin.session)
      }
    }
    return runCommand(route.bodyStart..<lineEnd)
  }

  func text(_ range: Range<Int>) -> String {
    String(decoding: reader.buffer[range], as: UTF8.self)
  }

  private func isBlank(_ range: Range<Int>) -> Bool {
    reader.buffer[range].allSatisfy(Whitespace.contains)
  }

  /// Runs the statements on a line, reading further lines if the last statement is incomplete.
  private mutating func runStatements(
    of hostedSession: HostedSession, _ lineEnd: Int, extensionCount: Int = 0
  ) -> Bool {
    var (hostedSession, windowEnd, extensionCount) = (hostedSession, lineEnd, extensionCount)
    while reader.start < windowEnd {
      // A command within the line, such as `\undo`, may have replaced the engine.
      if !hostedSession.isOpen, !reopen(&hostedSession) { return recordFailure(.statementFailed) }
      var isAtEnd = reader.isAtEnd && windowEnd == reader.end
      // Interrupted or unreadable input may end in the middle of a statement, so discard the rest.
      if isAtEnd, console.workbench.interrupt.isSet || reader.source.failure != nil {
        reader.consume(to: windowEnd)
        return true
      }
      if let first = firstNonBlank(to: windowEnd), let end = commandEnd(from: first, windowEnd) {
        return runCommand(first..<end)
      }
      if extensionCount == 0, skipComment(to: windowEnd) { return true }
      let trailing = trailingCommand(before: windowEnd, in: hostedSession)
      isAtEnd = isAtEnd || trailing != nil || endsRaceStatement(at: &windowEnd, in: hostedSession)
      let (bytes, start) = (reader.buffer, reader.start)
      let text = bytes.span.extracting(start..<(trailing ?? windowEnd))
      // In a race, each line can end the statement, so none is skipped.
      if isCollecting { extensionCount = min(extensionCount, 1) }
      let isLong = extensionCount > Self.singleLineCountMax
      switch extent(of: text, in: hostedSession, isAtEnd: isAtEnd, isLong: isLong, windowEnd) {
      case .statement(let count), .statementUnlessContinued(let count):
        let isInterrupted =
          trailing.map { isBlank(start + count..<$0) }
          ?? (commandEnd(from: start + count, windowEnd) != nil
            && !isComplete(text.extracting(0..<count), in: hostedSession))
        if isInterrupted { return suspend(start..<start + count, of: hostedSession) }
        let failure = run(text.extracting(0..<count), in: hostedSession)
        reader.consume(to: start + count)
        countLines(bytes, start..<start + count, isOfOneLine: extensionCount == 0)
        if let failure, !recordFailure(failure) { return false }
        if bytes[start + count - 1] == 0x0A { return true }
        guard extensionCount > 0 else {
          // Fast path: most lines hold one statement, so the session is not asked again.
          if skipWhitespace(to: windowEnd) { return true }
          continue
        }
        extensionCount = 0
        guard let end = reader.nextLineEnd() else { return true }
        windowEnd = end
      case .blank:
        noteComment(in: start..<windowEnd, isOneLine: extensionCount == 0)
        skipToCommand(before: windowEnd, in: hostedSession.host.family)
        return true
      case .incomplete where isAtEnd:
        defer { reader.consume(to: windowEnd) }
        return fail(.incompleteStatement())
      case .incomplete:
        windowEnd = reader.extend(
          beyond: windowEnd,
          byAtLeast: extensionCount < Self.singleLineCountMax ? 1 : windowEnd - start)
        extensionCount += 1
      }
    }
    return true
  }

  private mutating func run(_ statement: Span<UInt8>, in session: HostedSession) -> ExitStatus? {
    exchange(&skipsStatement, with: false) || redeclaresEncoding(statement, in: session)
      ? nil : console.run(statement, StatementOrigin(session: session, location: location))
  }

  /// - Returns: false if the session cannot be opened. Then the rest of the line is skipped.
  private mutating func reopen(_ hostedSession: inout HostedSession) -> Bool {
    let workbench = console.workbench
    do throws(EngineError) {
      hostedSession = try workbench.hostedSession(
        family: try workbench.families.requireIndex(named: hostedSession.host.family.name),
        session: hostedSession.name)
      return true
    } catch {
      console.report(error, in: "", at: location)
      reader.consume(to: reader.nextLineEnd() ?? reader.end)
      return false
    }
  }

  /// - Returns: false if anything other than whitespace remains.
  private mutating func skipWhitespace(to end: Int) -> Bool {
    guard isBlank(reader.start..<end) else { return false }
    consume(to: end)
    return true
  }

  /// Finds the end of the first statement in a text.
  /// - Parameter isLong: a pause does not end it, since a program may still be writing its lines.
  private mutating func extent(
    of text: Span<UInt8>, in hostedSession: HostedSession, isAtEnd: Bool, isLong: Bool,
    _ windowEnd: Int
  ) -> StatementExtent {
    let extent = hostedSession.session.extent(of: text, isAtEnd: isAtEnd)
    guard case .statementUnlessContinued(let count) = extent else { return extent }
    let mayContinue = isLong && !isAtEnd || reader.hasMore(beyond: windowEnd)
    return mayContinue ? .incomplete : .statement(byteCount: count)
  }

  /// Advances the line number over consumed input. Only named files need it, for error locations.
  /// - Parameter isOfOneLine: the range is a single line, so only its last byte can be a line feed.
  private mutating func countLines(_ bytes: [UInt8], _ range: Range<Int>, isOfOneLine: Bool = false)
  {
    guard name != nil else { return }
    if isOfOneLine { return lineNumber += Int(counting: bytes[range.upperBound - 1] == 0x0A) }
    bytes.withUnsafeBytes { bytes in
      let passed = UnsafeRawBufferPointer(rebasing: bytes[range])
      var offset = 0
      while let end = ByteSearch.firstIndex(of: 0x0A, in: passed, from: offset) {
        lineNumber += 1
        offset = end + 1
      }
    }
  }

  /// Passes buffered upcoming lines to the session in batches, so that it can prefetch their data.
  private mutating func prefetch(in hostedSession: HostedSession, _ lineEnd: Int) {
    if prefetchedByteCount <= 0 {
      let (bytes, ahead) = (reader.buffer, reader.start..<reader.end)
      prefetchedByteCount = hostedSession.session.prefetch(bytes.span.extracting(ahead))
    }
    prefetchedByteCount -= lineEnd - reader.start
  }

  var location: ScriptLocation? { name.map { ScriptLocation(file: $0, line: lineNumber) } }

  private mutating func fail(_ error: EngineError) -> Bool {
    recordFailure(console.report(error, in: "", at: location))
  }

  /// - Returns: whether the script continues.
  mutating func recordFailure(_ failure: ExitStatus) -> Bool {
    if failure == .statementFailed || failure == .checkFailed, expectsFailure {
      noteExpectedFailure()
      return true
    }
    status.record(failure)
    failureCount += 1
    let continues =
      console.script.stopsOnError.map { !$0 } ?? (isForgiving || keepsGoing && !stopsForServer)
    return continues && failure.allowsContinuing
  }
}
