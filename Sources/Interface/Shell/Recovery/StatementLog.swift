import EngineAPI
import EngineHost
import Rendering
import Simulation
import Topologies
import Workbench

/// A recovery file of release 0.4.0, converted to a script. The file has a JSON object on each
/// line: an entry with a `session` and a `text`, or `interrupted` or `crashed` for the last entry.
///
///     session   text          meaning
///     kv/B      SET a 1       a statement or a command, logged before it ran
///     sql       \copy␊COPY …  a statement and its file's content
///     sql       \omitted␊…    `change` for one that had a password
///     sql       \file␊…       the checksum and path of a file that the next entry reads
///     sql       \played␊…     the ticks that have played
///     -         \start␊…      the seed and the time with which the session began
///     -         \time␊…       the time of the following entries
///     -         \line␊…       a typed line after it ran: its kind, text, session, …, failure
///               \run shop     the start of one step for \undo, which an empty text ends
struct StatementLog {
  private enum Kind { case statement, command, directive, group, file }

  private struct Line {
    var kind: Kind
    var session = ""
    var text: String
    /// Whether it failed in the original session.
    var hasFailed = false
  }

  private var lines: [Line] = []
  private var omittedCount = 0
  private var groupDepth = 0
  /// A command inside `\run` has no `\line` record.
  private var lacksScriptCommands = false
  private var milliseconds: Int64?
  /// The lines from here on have run since the last typed line ended.
  private var typedEnd = 0

  init(at path: String, in files: any FileStore) throws(EngineError) {
    var reader = LineReader(try files.open(path))
    while let end = reader.nextLineEnd() {
      // A truncated line is skipped, because its statement never returned a result.
      let json = try? JSON(parsing: Array(reader.buffer[reader.start..<end]))
      reader.consume(to: end)
      if let session = json?["session"]?.stringValue, let text = json?["text"]?.stringValue {
        add(text, of: session)
      }
      if json?["interrupted"] != nil || json?["crashed"] != nil { cancelLast() }
    }
    if let failure = reader.source.failure { throw failure }
  }

  func summary(at workbench: Workbench) -> SessionCopy.Summary {
    let run = lines.filter { $0.kind == .statement || $0.kind == .command }
    let words = workbench.passwords.hiding(run.last?.text ?? "").prefix(200)
      .split(whereSeparator: \.isWhitespace)
    return .init(
      contents: "\(counted(run.count, "statement")) of 0.4.0",
      lastChange: words.joined(separator: " "))
  }

  // Converting.

  private mutating func add(_ text: String, of session: String) {
    let mark =
      text.hasPrefix("\\") ? String(decoding: text.utf8.prefix { $0 != 0x0A }, as: UTF8.self) : ""
    let rest = String(decoding: text.utf8.dropFirst(mark.utf8.count + 1), as: UTF8.self)
    switch mark {
    case _ where session.isEmpty:
      groupDepth += text.isEmpty ? -1 : 1
      lines.append(Line(kind: .group, text: text))
    case "\\start" where session == "-": Directive(start: rest[...]).map { add($0) }
    case "\\time" where session == "-":
      guard let now = Int64(rest), (0..<WorkbenchClock.lastMilliseconds).contains(now) else {
        break
      }
      if let last = milliseconds, now > last { add(.pause(milliseconds: now - last)) }
      milliseconds = max(now, milliseconds ?? now)
    case "\\line" where session == "-": addTyped(rest)
    case "\\omitted":
      if groupDepth > 0 { lacksScriptCommands = true }
      guard rest == "change" else { break }
      omittedCount += 1
      add(.step(family: session))
    case "\\file": lines.append(Line(kind: .file, text: rest))
    case "\\played":
      guard let ticks = Tick(rest), (0...ClusterCommand.advanceMax).contains(ticks) else { break }
      let text = "\\advance \(Ticks.argumentText(ticks)) played"
      lines.append(Line(kind: .command, session: session, text: text))
    case "\\copy" where !rest.isEmpty:
      lines.append(Line(kind: .statement, session: session, text: rest))
    case "" where text.isEmpty: break
    default:
      lines.append(Line(kind: mark.isEmpty ? .statement : .command, session: session, text: text))
    }
  }

  private mutating func add(_ directive: Directive) {
    if case .start(_, let time) = directive { milliseconds = time }
    lines.append(Line(kind: .directive, text: directive.text))
  }

  /// Only these records have `\c`, Ctrl-C in a wait, and whether a line has failed.
  private mutating func addTyped(_ record: String) {
    guard case .array(let array)? = try? JSON(parsing: Array(record.utf8)),
      case let fields = array.compactMap(\.stringValue), fields.count >= 10
    else { return }
    let (kind, text, hasFailed) = (fields[0], fields[1], fields[7] == "1")
    defer { typedEnd = lines.count }
    if kind == "typo", lines.count > typedEnd, lines.last?.kind == .command {
      // It had no effect then, but may have one now.
      lines.removeLast()
      if lines.count > typedEnd, lines.last?.kind == .file { lines.removeLast() }
    } else if kind == "typo" || hasFailed {
      for index in lines.indices.dropFirst(typedEnd) { lines[index].hasFailed = true }
    } else if kind == "directive", case .cancel? = Directive(text) {
      lines.append(Line(kind: .directive, text: text))
    } else if kind == "command", !fields[2].isEmpty,
      MetaCommand.named(String(text.splitAtFirstWord.word.dropFirst()))?.name == "connect"
    {
      lines.append(Line(kind: .command, session: fields[2], text: text))
    }
  }

  /// The entry had no effect, except to abort its transaction.
  private mutating func cancelLast() {
    guard let last = lines.last, last.kind == .statement || last.kind == .command else { return }
    lines.removeLast()
    typedEnd = min(typedEnd, lines.count)
    if last.kind == .statement { add(.cancel(session: last.session)) }
  }

  // Running.

  /// Runs the script on an unused workbench, and shows the errors that the original did not have.
  func run(for console: Console) throws(EngineError) -> (WorkbenchImage, SessionCopy.ConsoleState) {
    let (output, errors, workbench) = (TextBuffer(), TextBuffer(), console.workbench.emptyCopy())
    let runner = Console(
      workbench: workbench, presentation: Presentation(), output: output, errors: errors,
      files: console.files)
    let pin = workbench.clock.pin()
    var groups: [(name: String, start: UInt64)] = []
    var failedCount = 0
    for line in lines {
      if line.kind == .file {
        warnIfChanged(line.text, at: console)
      } else if line.kind == .group, !line.text.isEmpty {
        groups.append((line.text, workbench.steps.last))
      } else if line.kind == .group {
        if let (name, start) = groups.popLast() {
          workbench.steps.endScript(named: name, after: start)
        }
      } else if !run(line, by: runner), !line.hasFailed, !workbench.interrupt.isSet {
        failedCount += 1
        console.printer.output.flush()
        console.printer.errors.write(errors.take())
      }
      _ = (output.take(), errors.take())
      if workbench.interrupt.isSet { throw .interrupted() }
    }
    workbench.clock.unpin(to: pin)
    workbench.flows.advance()
    let warnings = [
      failedCount > 0 ? "\(counted(failedCount, "statement")) failed, so data may be missing" : nil,
      omittedCount > 0 ? "the file lacks \(counted(omittedCount, "change")) with a password" : nil,
      lacksScriptCommands
        ? "the file lacks commands of a script, such as \\c; check the data" : nil,
    ]
    console.workbench.notices.append(contentsOf: warnings.compactMap { $0.map { .warning($0) } })
    return (try WorkbenchImage(of: workbench), .init(of: runner))
  }

  /// - Returns: whether it succeeded.
  private func run(_ line: Line, by runner: Console) -> Bool {
    if let (family, name) = runner.workbench.address(labelled: line.session) {
      runner.workbench.engines.returnTo(family: family, session: name)
    }
    guard line.kind != .command else { return runner.runText(line.text) == .ok }
    do throws(EngineError) {
      // A script would release the clock at its end.
      if line.kind == .directive, let directive = Directive(line.text) {
        if case .start = directive, !runner.workbench.isUnused { return true }
        try directive.apply(to: runner)
        return true
      }
      // Its variables have been substituted, and its files are attached or read again.
      let (text, hosted) = (Array(line.text.utf8), try runner.workbench.currentSession())
      _ = try StatementFiles(runner.files, runner.workbench).execute(text.span, in: hosted)
      runner.showEvents(of: hosted)
      return true
    } catch {
      runner.report(error, in: line.text, at: nil)
      return false
    }
  }

  /// - Parameter file: a checksum, a space and a path.
  private func warnIfChanged(_ file: String, at console: Console) {
    let (checksum, path) = file.splitAtFirstWord
    guard console.files.hasContent(path), let input = try? console.files.open(path) else { return }
    var (sum, buffer) = (UInt64(0), [UInt8](repeating: 0, count: 64 << 10))
    while case let count = buffer.withUnsafeMutableBytes({ input.read(into: $0) }), count > 0 {
      sum = StableHash.hash(Array(buffer[..<count]), seed: sum)
    }
    guard sum != UInt64(checksum) else { return }
    console.workbench.notices.append(
      .warning("'\(path)' has changed, so the recovered data has its new content"))
  }
}
