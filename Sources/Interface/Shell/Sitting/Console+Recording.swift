import EngineHost
import EngineAPI
import Rendering
import Workbench

/// `\record`.
extension Console {
  var recorder: Recorder? {
    get { sittingLog.recorder }
    set { (sittingLog.recorder, printer.tee) = (newValue, newValue?.tee) }
  }

  func record(to name: String) throws(EngineError) -> Outcome? {
    if name == "off" {
      guard recorder != nil else { throw .usage("nothing is being recorded") }
      return .message("recording ended" + (try closeRecording().map { ": \($0)" } ?? ""))
    }
    guard comparison == nil else {
      throw .usage(
        "a recording cannot begin during a comparison",
        hint: "\\record all FILE writes the whole session, with the comparison.")
    }
    guard try mayReplace(name) else { return .message("recording was not started") }
    let file = try files.create(name)
    endRecording()
    let recorder = Recorder(Self.form(of: name), file: file, path: name, of: self)
    self.recorder = recorder
    if recorder.form == .script {
      workbench.hub.recordClient = { [unowned workbench] in
        recorder.record($1, of: $0, in: workbench)
      }
    }
    if name == "all" || Self.isPage(name) {
      workbench.notices.append(
        "this starts a script; \\record all FILE writes what has happened, also as FILE.html")
    } else if isOwnPrompt, workbench.folders.hasUnsavedChanges {
      workbench.notices.append(
        "the recording lacks the earlier steps and their data; \\record all FILE has them")
    }
    return .message("recording to \(name)")
  }

  /// Closes an active recording, also at process exit. A failed write is reported and sets
  /// ``hasLostRecording``.
  public func endRecording() {
    do throws(EngineError) { _ = try closeRecording() } catch {
      hasLostRecording = true
      report(error, in: "", at: nil)
    }
  }

  /// - Returns: how a draft lesson has replayed.
  private func closeRecording() throws(EngineError) -> String? {
    guard let recorder else { return nil }
    sittingLog.appendPlayedTime()
    (self.recorder, workbench.hub.recordClient) = (nil, nil)
    try recorder.end(with: closingLines)
    return recorder.form == .lesson ? try hooks.finalizeDraft?(recorder.path) : nil
  }

  /// A script shows a verdict only at the end of a comparison, and must not end in a wait.
  private var closingLines: [SittingLine] {
    let waiting = workbench.engines.activeHosts.flatMap(\.hostedSessions).filter {
      $0.isWaiting && $0.listener == nil
    }
    return (comparison == nil ? [] : [SittingLine(.command, "\\compare off")])
      + waiting.map { SittingLine(.directive, Directive.cancel(session: $0.label).text) }
  }

  private static func form(of path: String) -> SittingScript.Form {
    path.hasSuffix(".lesson.md") ? .lesson : .script
  }

  private static func isPage(_ path: String) -> Bool {
    [".html", ".htm"].contains { path.lowercased().hasSuffix($0) }
  }

  private func mayReplace(_ path: String) throws(EngineError) -> Bool {
    guard files.hasContent(path) else { return true }
    guard let confirm = hooks.confirm else {
      throw .usage("'\(path)' already exists", hint: "Record to another file.")
    }
    return confirm("'\(path)' already exists. Replace it?")
  }

  // The whole sitting.

  /// The sitting so far, as a script or the block of a lesson.
  func sitting(as form: SittingScript.Form) throws(EngineError) -> (String, SittingScript) {
    guard var lines = sittingLog.lines else {
      throw .usage(
        "this session is too long to be kept in memory",
        hint: "\\record FILE writes a session of any length as it happens.")
    }
    if workbench.hub.hasHadClients {
      lines.insert(SittingLine(.comment, "This lacks the requests of other programs."), at: 1)
    }
    var script = SittingScript(form)
    let text = (lines + closingLines).map { script.add($0) }.joined() + script.finish()
    return (text, script)
  }

  /// `\record all FILE`.
  func recordAll(to path: String) throws(EngineError) -> Outcome {
    let (text, script) = try sitting(as: Self.form(of: path))
    let stepCount = [.statement, .command, .played].reduce(0) { $0 + (script.counts[$1] ?? 0) }
    guard stepCount > 0 else {
      throw .usage("nothing has happened yet", hint: "\\record FILE writes what happens next.")
    }
    guard path != recorder?.path else { throw .usage("'\(path)' is being recorded") }
    guard try mayReplace(path) else { return .message("nothing was written") }
    var remark = "`loupe run \(path)` replays it."
    if Self.isPage(path) {
      remark = try writePage(of: text, needing: script.dependencies, to: path)
    } else if script.form == .lesson {
      let head = SittingScript.head(
        ofLessonAt: path, families: workbench.familyNames, seed: workbench.options.seed)
      try Screen.save(head + text + "```\n", to: path, of: self)
      remark = (try hooks.finalizeDraft?(path)).map { $0 + "." } ?? ""
      remark = remark.replacingPrefix("\(path) was written, and", with: "It")
    } else {
      try Screen.save(text, to: path, of: self)
    }
    let typos = script.counts[.typo].map { ", without \(counted($0, "mistake"))" } ?? ""
    let lacks = [
      script.counts[.secret].map { "\(counted($0, "statement")) with a password" },
      script.counts[.stopped].map {
        "\(counted($0, "line")) that Ctrl-C stopped, so sequences and random values may differ"
      },
      workbench.hub.hasHadClients ? "the requests of other programs" : nil,
    ]
    let sentences =
      ["Wrote \(counted(stepCount, "step")) to \(path)\(typos). \(remark)"]
      + (Self.isPage(path) ? [] : script.dependencies.map { "It needs \($0.text)." })
      + lacks.compactMap { $0.map { "It lacks \($0)." } }
    return .message(sentences.joined(separator: "\n"))
  }

  /// Draws the page by a replay, which reaches no server and writes no file.
  /// - Returns: what the replay has shown.
  private func writePage(of text: String, needing: [SittingLine.Dependency], to path: String)
    throws(EngineError) -> String
  {
    for dependency in needing {
      if case .file = dependency { continue }
      throw .usage(
        "a page is drawn by a replay in memory, which cannot use \(dependency.text)",
        hint: "Write a script with \\record all FILE, and run `loupe run FILE --html PAGE` there.")
    }
    let output = ScreenOutput()
    let replay = Console(
      workbench: workbench.emptyCopy(), presentation: Presentation(), output: output,
      errors: output, files: ScratchFiles(over: files), stopwatch: stopwatch, timeLimit: timeLimit)
    (replay.script.keepsGoing, replay.script.picksFamilyByExtension) = (true, false)
    replay.hooks.glossary = hooks.glossary
    let size = ScriptPage.standardSize
    let screen = Screen.forPicture(of: replay, rows: size.rows, columns: size.columns)
    output.scrollback = screen.scrollback
    let page = ScriptPage(screen)
    let status = replay.runText(text)
    if workbench.interrupt.isSet { throw .interrupted() }
    try Screen.save(try page.html(named: path, script: text), to: path, of: self)
    guard status == .ok else { return "The page's replay had other errors than the session." }
    guard let verdict = experiments.verdict, comparison == nil else {
      return "Open it in a browser."
    }
    let isSame = replay.experiments.verdict == verdict
    return "The page's replay gave \(isSame ? "the same" : "another") verdict."
  }
}

/// Leads a console's output to a screen that has no terminal.
private final class ScreenOutput: TextOutput {
  weak var scrollback: Scrollback?

  func write(_ bytes: [UInt8]) { scrollback?.write(TerminalText.escaped(bytes, keepsColors: true)) }
  func write(_ text: String) { write(Array(text.utf8)) }
  func flush() {}
  var isClosed: Bool { false }
}

/// Reads the user's files, and keeps what is written in memory.
private final class ScratchFiles: FileStore {
  private let files: any FileStore
  private var written: [String: TextBuffer] = [:]

  init(over files: any FileStore) { self.files = files }

  func open(_ path: String) throws(EngineError) -> any InputSource {
    if let buffer = written[path] { return MemoryInput(buffer.bytes) }
    guard path != "-" else { return MemoryInput("") }
    return try files.open(path)
  }

  func create(_ path: String) -> any TextOutput {
    let buffer = TextBuffer()
    written[path] = buffer
    return buffer
  }

  func hasContent(_ path: String) -> Bool { written[path] != nil || files.hasContent(path) }
  func paths(startingWith prefix: String) -> [String] { files.paths(startingWith: prefix) }
  var isUnrestricted: Bool { files.isUnrestricted }
  /// The user's files are in the last directory already.
  func changeDirectory(to path: String) {}
}
