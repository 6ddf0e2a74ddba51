import EngineHost
import EngineAPI
import Rendering
import Workbench

/// The file of `\record`. Its name decides whether it is a script, a draft lesson or a web page.
struct RecordingFile {
  let path: String
  let console: Console

  private var workbench: Workbench { console.workbench }
  private var form: SittingScript.Form { path.hasSuffix(".lesson.md") ? .lesson : .script }
  private var isPage: Bool { [".html", ".htm"].contains { path.lowercased().hasSuffix($0) } }

  /// `\record FILE`.
  func startRecorder() throws(EngineError) -> Outcome {
    guard console.modes.runner == nil else {
      throw .usage(
        "a recording cannot begin during a comparison",
        hint: "\\record all FILE writes the whole session, with the comparison.")
    }
    guard try mayReplace() else { return .message("recording was not started") }
    let file = try console.files.create(path)
    console.endRecording()
    console.sittingLog.start(Recorder(form, file: file, path: path, of: console), at: console)
    if path == "all" || isPage {
      workbench.notices.append(
        "this starts a script; \\record all FILE writes what has happened, also as FILE.html")
    } else if console.isOwnPrompt, workbench.folders.hasUnsavedChanges {
      workbench.notices.append(
        "the recording lacks the earlier steps and their data; \\record all FILE has them")
    }
    return .message("recording to \(path)")
  }

  private func mayReplace() throws(EngineError) -> Bool {
    guard console.files.hasContent(path) else { return true }
    guard let confirm = console.hooks.confirm else {
      throw .usage("'\(path)' already exists", hint: "Record to another file.")
    }
    return confirm("'\(path)' already exists. Replace it?")
  }

  /// `\record all FILE`.
  func writeSitting() throws(EngineError) -> Outcome {
    let (text, script) = try console.sittingLog.script(as: form, at: console)
    let stepCount = [.statement, .command, .played].reduce(0) { $0 + (script.counts[$1] ?? 0) }
    guard stepCount > 0 else {
      throw .usage("nothing has happened yet", hint: "\\record FILE writes what happens next.")
    }
    guard path != console.recorder?.path else { throw .usage("'\(path)' is being recorded") }
    guard try mayReplace() else { return .message("nothing was written") }
    var remark = "`loupe run \(path)` replays it."
    if isPage {
      remark = try writePage(of: text, needing: script.dependencies)
    } else if script.form == .lesson {
      let head = SittingScript.head(
        ofLessonAt: path, families: workbench.familyNames, seed: workbench.options.seed)
      try console.files.save(head + text, to: path)
      remark = (try console.hooks.finalizeDraft?(path)).map { $0 + "." } ?? ""
      remark = remark.replacingPrefix("\(path) was written, and", with: "It")
    } else {
      try console.files.save(text, to: path)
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
      + (isPage ? [] : script.dependencies.map { "It needs \($0.text)." })
      + lacks.compactMap { $0.map { "It lacks \($0)." } }
    return .message(sentences.joined(separator: "\n"))
  }

  /// Draws the page by a replay, which reaches no server and writes no file.
  /// - Returns: what the replay has shown.
  private func writePage(of text: String, needing: [SittingLine.Dependency])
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
      errors: output, files: ScratchFiles(over: console.files), stopwatch: console.stopwatch,
      timeLimit: console.timeLimit)
    replay.script.keepsGoing = true
    replay.script.picksFamilyByExtension = false
    replay.hooks.glossary = console.hooks.glossary
    let size = ScriptPage.standardSize
    let screen = Screen.forPicture(of: replay, rows: size.rows, columns: size.columns)
    output.scrollback = screen.scrollback
    let page = ScriptPage(screen)
    let status = replay.runText(text)
    if workbench.interrupt.isSet { throw .interrupted() }
    let html = try page.html(named: path, title: console.sittingLog.firstComment, script: text)
    try console.files.save(html, to: path)
    guard status == .ok else { return "The page's replay had other errors than the session." }
    guard let verdict = console.experiments.verdict, console.modes.runner == nil else {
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
