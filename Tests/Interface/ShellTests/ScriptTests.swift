import EngineAPI
import EngineHost
import Rendering
import TestKit
import Testing

@testable import Shell
@testable import Workbench

@Suite struct ScriptTests {
  /// An input source that generates lines on demand.
  final class EndlessLines: InputSource {
    private var number = 0
    private let count: Int
    private var pending: [UInt8] = []
    var sizeBytes: Int? { nil }

    init(count: Int) { self.count = count }

    func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
      while pending.count < buffer.count, number < count {
        pending.append(contentsOf: "get key:\(number)\n".utf8)
        number += 1
      }
      let taken = min(pending.count, buffer.count)
      buffer.copyBytes(from: pending[..<taken])
      pending.removeFirst(taken)
      return taken
    }

    func waitForInput(milliseconds: Int?) -> Bool { true }
  }

  final class CountingOutput: TextOutput {
    var lineCount = 0
    var isClosed: Bool { false }

    func write(_ bytes: [UInt8]) { lineCount += bytes.count { $0 == 0x0A } }

    func write(_ text: String) { write(Array(text.utf8)) }

    func flush() {}
  }

  static let lineCount = Effort.size(short: 20_000, long: 1_000_000)

  @Test func `a session file may have any length`() {
    let harness = ShellHarness()
    let output = CountingOutput()
    let console = Console(
      workbench: harness.workbench, presentation: Presentation(), output: output,
      errors: harness.errors)
    var runner = ScriptRunner(console, source: EndlessLines(count: Self.lineCount), name: "long")
    let status = runner.run()
    let journal = (try? harness.workbench.engines.host(0))?.journal
    let journalSize = journal?.segments.reduce(0) { $0 + $1.bytes.count } ?? 0
    check(
      status == .ok && output.lineCount == Self.lineCount,
      "all lines ran: \(output.lineCount)")
    check(journalSize <= UndoHistory.sizeBytesMax, "the journal is bounded: \(journalSize)")
  }

  @Test func `timing needs no other setting`() {
    let harness = ShellHarness()
    #expect(harness.run("\\timing on\nrows 1").hasSuffix(" ms\n"))
    #expect(!harness.run("\\timing off\nrows 1").contains(" ms"))
  }

  /// Feeds multi-line statements in chunks of various sizes.
  @Test func `a statement may be split anywhere between reads`() {
    var text = ""
    for number in 0..<200 {
      text += "set k\(number) \"" + String(repeating: "line\n", count: number % 40) + "\"\n# c\n\n"
    }
    let whole = ShellHarness()
    _ = whole.run(text)
    for size in [1, 7, 64, 1000] {
      let harness = ShellHarness()
      var runner = ScriptRunner(
        harness.console, source: SlowInput(Array(text.utf8), pieceSize: size), name: "cut")
      check(runner.run() == .ok, "pieces of \(size): \(harness.errors.text)")
      check(
        harness.run("\\view keys --json").hasSuffix(whole.run("\\view keys --json")),
        "pieces of \(size)")
    }
  }

  final class SlowInput: InputSource {
    private var rest: ArraySlice<UInt8>
    private let pieceSize: Int
    var sizeBytes: Int? { nil }

    init(_ bytes: [UInt8], pieceSize: Int) {
      rest = bytes[...]
      self.pieceSize = pieceSize
    }

    func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
      let piece = rest.prefix(min(pieceSize, buffer.count))
      buffer.copyBytes(from: piece)
      rest = rest.dropFirst(piece.count)
      return piece.count
    }

    func waitForInput(milliseconds: Int?) -> Bool { true }
  }

  /// A pipe whose writer sends some input and then waits for the result.
  final class WaitingInput: InputSource {
    private let input: MemoryInput
    private let wait: () -> Void
    var sizeBytes: Int? { nil }

    init(_ text: String, wait: @escaping () -> Void) {
      (input, self.wait) = (MemoryInput(text), wait)
    }

    func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
      let count = input.read(into: buffer)
      if count == 0 { wait() }
      return count
    }

    func waitForInput(milliseconds: Int?) -> Bool { false }
  }

  @Test(arguments: [3, 17, 100])
  func `a complete statement runs before more input arrives`(lineCount: Int) {
    let harness = ShellHarness()
    var outputs: [String] = []
    let input = WaitingInput("set k \"" + String(repeating: "line\n", count: lineCount) + "\"\n") {
      outputs.append(harness.output.text)
    }
    var runner = ScriptRunner(harness.console, source: input, name: "pipe")
    check(runner.run() == .ok && outputs.first?.contains("OK") == true, "\(outputs)")
  }

  /// An input source that is interrupted by Ctrl-C.
  final class InterruptedInput: InputSource {
    private let input: MemoryInput
    private let interrupt: InterruptFlag
    var sizeBytes: Int? { input.sizeBytes }

    init(_ text: String, _ interrupt: InterruptFlag) {
      input = MemoryInput(text)
      self.interrupt = interrupt
    }

    func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
      let count = input.read(into: buffer)
      if count == 0 { interrupt.set() }
      return count
    }

    func waitForInput(milliseconds: Int?) -> Bool { true }
  }

  @Test func `an interrupt during reading does not run a partial statement`() {
    let harness = ShellHarness()
    let input = InterruptedInput("set a 1\nset b \"one\ntwo\"", harness.workbench.interrupt)
    var runner = ScriptRunner(harness.console, source: input, name: "cut")
    let status = runner.run()
    harness.workbench.interrupt.clear()
    let output = harness.run("get a\nget b")
    check(status != .ok && output.contains("1") && !output.contains("one"), "\(output)")
  }

  /// The same script in several encodings, each with its expected errors.
  static let encodings: [(name: String, bytes: [UInt8], errors: String)] = {
    let text = "set a \"ä€😀\"\nget a\n"
    let units = Array(text.utf16)
    let little = units.flatMap { [UInt8(truncatingIfNeeded: $0), UInt8($0 >> 8)] }
    let big = units.flatMap { [UInt8($0 >> 8), UInt8(truncatingIfNeeded: $0)] }
    let wide = text.unicodeScalars.flatMap { scalar in
      [0, 8, 16, 24].map { UInt8(truncatingIfNeeded: scalar.value >> $0) }
    }
    return [
      ("UTF-8", Array(text.utf8), ""), ("with a mark", [0xEF, 0xBB, 0xBF] + text.utf8, ""),
      ("UTF-16LE", [0xFF, 0xFE] + little, ""), ("UTF-16BE", [0xFE, 0xFF] + big, ""),
      ("a mark alone", [0xEF, 0xBB, 0xBF], ""), ("nothing", [], ""),
      ("UTF-16 without a mark", little, "line 1 has a zero byte"),
      ("UTF-32", [0xFF, 0xFE, 0, 0] + wide, ""),
      ("half a pair", [0xFF, 0xFE, 0x3D, 0xD8, 0x41, 0], "line 1 is not valid utf-16le"),
    ]
  }()

  @Test(arguments: encodings.indices)
  func `a script may begin with a byte order mark`(index: Int) {
    let example = Self.encodings[index]
    let plain = ShellHarness()
    let expected = plain.run(String(decoding: Self.encodings[0].bytes, as: UTF8.self))
    // Without a byte order mark, a single byte is not enough to detect the encoding.
    for size in example.name.contains("without") ? [2, 64] : [1, 2, 3, 64] {
      let harness = ShellHarness()
      var runner = ScriptRunner(
        harness.console, source: SlowInput(example.bytes, pieceSize: size), name: "s")
      let status = runner.run()
      let errors = harness.errors.take()
      check(
        example.errors.isEmpty ? errors.isEmpty : errors.contains(example.errors),
        "\(example.name) in pieces of \(size): \(errors)")
      check((status == .ok) == example.errors.isEmpty, "\(example.name): its status tells")
      let isWhole = example.errors.isEmpty && example.bytes.count > 3
      check(!isWhole || harness.output.take() == expected, "\(example.name) in pieces of \(size)")
    }
  }

  /// Scripts with legacy line endings, invalid UTF-8 or pasted invisible characters, each with its
  /// expected output and errors.
  static let oddTexts: [(text: [UInt8], output: String, errors: String)] = [
    (Array("set a 1\rget a\r".utf8), "1", ""),
    (Array("set a K".utf8) + [0xE4] + "se\nget a\n".utf8, "", "not valid utf-8: set a K\\xe4"),
    (
      Array("set\u{A0}a 1\n".utf8), "",
      "The statement contains a no-break space. Replace it with a space."
    ),
  ]

  @Test(arguments: oddTexts.indices)
  func `errors name invisible characters in the input`(index: Int) {
    let example = Self.oddTexts[index]
    let harness = ShellHarness()
    var runner = ScriptRunner(
      harness.console, source: MemoryInput(example.text), name: "s")
    _ = runner.run()
    let (output, errors) = (harness.output.take(), harness.errors.take())
    check(
      example.output.isEmpty ? output.isEmpty : output.contains(example.output),
      "\(output), not \(example.output)")
    check(
      example.errors.isEmpty ? errors.isEmpty : errors.contains(example.errors),
      "\(errors), not \(example.errors)")
  }

  struct StatusCase: Sendable, CustomTestStringConvertible {
    var script: String
    var keepsGoing = false
    var status: Shell.ExitStatus
    var errors: String

    var testDescription: String { script.replacing("\n", with: "; ") }
  }

  static let statuses = [
    StatusCase(script: "set a 1\nget a", status: .ok, errors: ""),
    StatusCase(
      script: "set a 1\n\nbad\nset a 2", status: .statementFailed,
      errors: "s:3: ERROR ERR: unknown command 'bad'\n"),
    StatusCase(
      script: "bad\nworse", keepsGoing: true, status: .statementFailed,
      errors: "s:1: ERROR ERR: unknown command 'bad'\ns:2: ERROR ERR: unknown command 'worse'\n"),
    StatusCase(
      script: "set a \"1\n2\n", status: .statementFailed,
      errors: "s:1: ERROR syntax: the text ends in the middle of a statement\n"),
    StatusCase(
      script: "\\quak", status: .statementFailed,
      errors: "s:1: ERROR usage: there is no command '\\quak'\n"),
    StatusCase(
      script: "spin\nset a 1", keepsGoing: true, status: .interrupted,
      errors: "s:1: ERROR interrupted: the statement was cancelled\n"),
    StatusCase(
      script: "\\set ON_ERROR_STOP off\nspin\nbad", status: .interrupted,
      errors: "s:2: ERROR interrupted: the statement was cancelled\n"),
    StatusCase(
      script: "locked get a", status: .cannotOpen,
      errors: "s:1: open of 'x': in use\n"),
    StatusCase(script: "set a 1\n\\quit\nbad", status: .ok, errors: ""),
    StatusCase(
      script: "\\run missing", status: .statementFailed,
      errors: "s:1: ERROR file: missing: no such file or directory\n"),
  ]

  @Test(arguments: statuses)
  func `a script's exit status reflects its outcome`(example: StatusCase) {
    let disks = DiskProvider { (family) throws(DiskError) in
      if family == "locked" { throw DiskError(.locked, .open, file: "x", reason: "in use") }
      return MemoryDisk()
    }
    let errors = TextBuffer()
    let console = Console(
      workbench: Workbench(
        families: [toyFamily, makeToyFamily("locked")], disks: disks,
        clock: WorkbenchClock(virtual: VirtualClock()), interrupt: InterruptFlag()),
      presentation: Presentation(), output: TextBuffer(), errors: errors, files: MemoryFiles())
    console.script.keepsGoing = example.keepsGoing
    var runner = ScriptRunner(console, source: MemoryInput(example.script), name: "s")
    check(runner.run() == example.status, "status of \(example.script)")
    // Compare only the first line of each error, since the caret line comes from the renderer.
    let heads = errors.text.split(separator: "\n").filter { $0.hasPrefix("s:") }
    let found = heads.map { $0 + "\n" }.joined()
    check(found == example.errors, "errors: \(errors.text)")
  }

  @Test func `a recording can be replayed, and a recorded lesson includes the output`() {
    let harness = ShellHarness()
    harness.console.script.keepsGoing = true
    _ = harness.run("\\record s.toy\nset a 1\ntoy/B get a\nbad\n\\timing off\n\\record off")
    check(
      harness.files.written["s.toy"]?.text
        == "#! seed=1 clock=2024-01-01T00:00:00.000Z\ntoy set a 1\ntoy/B get a\n\\timing off\n",
      "a script: \(harness.files.written["s.toy"]?.text ?? "")")
    _ = harness.run(
      "\\record x/first.lesson.md\nset a 1\nget a\nbad\nset b \"1\n2\"\n\\record off")
    let lesson = harness.files.written["x/first.lesson.md"]?.text ?? ""
    let expected = """
      ```console
      toy> set a 1
      OK
      toy> get a
      1
      toy> set b "1
      ....> 2"
      OK
      ```

      """
    check(lesson.hasPrefix("---\nlesson: first\n"), "front matter: \(lesson)")
    check(lesson.hasSuffix(expected), "a lesson: \(lesson)")
  }

  func check(_ condition: Bool, _ rule: Comment, sourceLocation: SourceLocation = #_sourceLocation)
  {
    #expect(condition, rule, sourceLocation: sourceLocation)
  }
}
