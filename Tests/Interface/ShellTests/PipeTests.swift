import EngineAPI
import EngineHost
import TestKit
import Testing

@testable import Shell
@testable import Workbench

/// Tests of the line-based pipe protocol.
@Suite struct PipeTests {
  struct Case: Sendable, CustomTestStringConvertible {
    var testDescription: String
    var lines: [(request: String, response: String)]

    init(_ rule: String, _ lines: (String, String)...) {
      testDescription = rule
      self.lines = lines
    }
  }

  static let cases = [
    Case(
      "several statements, each with its outcome",
      (
        #"{"id": 1, "family": "toy", "text": "set a 1; get a\n# done"}"#,
        #"{"id":1,"ok":true,"outcomes":[{"kind":"reply","reply":{"status":"OK"}},{"kind":"reply","reply":"1"}]}"#
      )),
    Case(
      "words, also those that are no text",
      (
        #"{"id": "x", "family": "toy", "args": ["set", "a", {"base64": "aGk="}]}"#,
        #"{"id":"x","ok":true,"outcomes":[{"kind":"reply","reply":{"status":"OK"}}]}"#
      ),
      (
        #"{"id": null, "family": "toy", "session": "case 1/2", "args": ["get", "a"]}"#,
        #"{"id":null,"ok":true,"outcomes":[{"kind":"reply","reply":"hi"}]}"#
      )),
    Case(
      "an error has its place in the whole text, in characters, after the outcomes before it",
      (
        #"{"id": [1, {"b": 2.50}], "family": "toy", "text": "set a \"é\"; what now"}"#,
        #"{"id":[1,{"b":2.50}],"ok":false,"error":{"code":"ERR","message":"unknown command 'what'","position":12},"outcomes":[{"kind":"reply","reply":{"status":"OK"}}]}"#
      )),
    Case(
      "bad requests are answered and the next is read",
      (
        "nonsense",
        #"{"id":null,"ok":false,"error":{"code":"request","message":"expected a value (byte 1)"},"outcomes":[]}"#
      ),
      (
        "[1]",
        #"{"id":null,"ok":false,"error":{"code":"request","message":"a request must be a JSON object"},"outcomes":[]}"#
      ),
      (
        #"{"id": 7}"#,
        #"{"id":7,"ok":false,"error":{"code":"request","message":"'family' is missing"},"outcomes":[]}"#
      ),
      (
        #"{"id": 7, "family": "toy", "args": [1]}"#,
        #"{"id":7,"ok":false,"error":{"code":"request","message":"an argument must be a string or {\"base64\": …}"},"outcomes":[]}"#
      ),
      (
        #"{"id": 7, "family": "toy", "args": [{"base64": "a"}]}"#,
        #"{"id":7,"ok":false,"error":{"code":"request","message":"an argument has invalid base64"},"outcomes":[]}"#
      ),
      (
        #"{"id": 7, "family": "toy", "text": "", "args": ["a"]}"#,
        #"{"id":7,"ok":false,"error":{"code":"request","message":"'text' and 'args' are mutually exclusive"},"outcomes":[]}"#
      ),
      (
        #"{"id": 7, "family": "tyo", "text": ""}"#,
        #"{"id":7,"ok":false,"error":{"code":"reference","message":"there is no family 'tyo'","hint":"Did you mean `toy`?"},"outcomes":[]}"#
      ),
      (
        #"{"id": 8, "family": "toy", "text": "get a"}"#,
        #"{"id":8,"ok":true,"outcomes":[{"kind":"reply","reply":null}]}"#
      )),
    Case(
      "a wait is answered at once and completed later, with what it held up",
      (
        #"{"id": 1, "family": "toy", "session": "B", "text": "get x; take k; get y"}"#,
        #"{"id":1,"ok":true,"blocked":true,"outcomes":[{"kind":"reply","reply":null}]}"#
      ),
      (
        #"{"id": 2, "family": "toy", "text": "set k 5"}"#,
        #"{"id":2,"ok":true,"outcomes":[{"kind":"reply","reply":{"status":"OK"}}],"completed":[{"id":1,"ok":true,"outcomes":[{"kind":"reply","reply":"5"},{"kind":"reply","reply":null}]}]}"#
      )),
    Case(
      "time-outs fall due in order when the clock moves",
      (
        #"{"id": 1, "family": "toy", "session": "B", "args": ["take", "k", "200"]}"#,
        #"{"id":1,"ok":true,"blocked":true,"outcomes":[]}"#
      ),
      (
        #"{"id": 2, "family": "toy", "session": "C", "args": ["take", "k", "100"]}"#,
        #"{"id":2,"ok":true,"blocked":true,"outcomes":[]}"#
      ),
      (
        #"{"id": 3, "family": "workbench", "text": "\\clock +500ms"}"#,
        #"{"id":3,"ok":true,"outcomes":[{"kind":"tag","tag":"2024-01-01T00:00:00.500Z (virtual)","notices":[]}],"completed":[{"id":2,"ok":true,"outcomes":[{"kind":"reply","reply":null}]},{"id":1,"ok":true,"outcomes":[{"kind":"reply","reply":null}]}]}"#
      )),
    Case(
      "messages come with the session's next answer, also with a failed one and an empty request",
      (
        #"{"id": 1, "family": "toy", "text": "get a"}"#,
        #"{"id":1,"ok":true,"outcomes":[{"kind":"reply","reply":null}]}"#
      ),
      (
        #"{"id": 2, "family": "toy", "session": "B", "text": "say main 1; say main 2"}"#,
        #"{"id":2,"ok":true,"outcomes":[{"kind":"reply","reply":{"status":"OK"}},{"kind":"reply","reply":{"status":"OK"}}]}"#
      ),
      (
        #"{"id": 3, "family": "toy", "text": ""}"#,
        #"{"id":3,"ok":true,"outcomes":[{"pushes":[{"push":["message","1"]},{"push":["message","2"]}]}]}"#
      ),
      (
        #"{"id": 4, "family": "toy", "session": "B", "text": "say main 3"}"#,
        #"{"id":4,"ok":true,"outcomes":[{"kind":"reply","reply":{"status":"OK"}}]}"#
      ),
      (
        #"{"id": 5, "family": "toy", "args": ["quack"]}"#,
        #"{"id":5,"ok":false,"error":{"code":"ERR","message":"unknown command 'quack'"},"outcomes":[{"pushes":[{"push":["message","3"]}]}]}"#
      )),
    Case(
      "a reset empties a family and forgets its waits",
      (
        #"{"id": 1, "family": "toy", "session": "B", "text": "take k"}"#,
        #"{"id":1,"ok":true,"blocked":true,"outcomes":[]}"#
      ),
      (
        #"{"id": 2, "family": "workbench", "text": "\\reset toy"}"#,
        #"{"id":2,"ok":true,"outcomes":[{"kind":"tag","tag":"toy is empty","notices":[]}]}"#
      ),
      (
        #"{"id": 3, "family": "toy", "session": "B", "text": "set k 1"}"#,
        #"{"id":3,"ok":true,"outcomes":[{"kind":"reply","reply":{"status":"OK"}}]}"#
      )
    ),
    Case(
      "workbench commands answer with values, and say what only a prompt can do",
      (
        #"{"id": 1, "family": "workbench", "text": "\\inspect keys"}"#,
        #"{"id":1,"ok":true,"outcomes":[{"kind":"view","view":"toy.keys","data":{"keys":[],"values":[]},"text":"key  value"}]}"#
      ),
      (
        #"{"id": 2, "family": "workbench", "text": "\\format json"}"#,
        #"{"id":2,"ok":false,"error":{"code":"usage","message":"\\format works at the prompt and in scripts, but not in pipe mode"},"outcomes":[]}"#
      ),
      (
        #"{"id": 3, "family": "workbench", "text": "reset"}"#,
        #"{"id":3,"ok":false,"error":{"code":"usage","message":"Loupe's own commands start with a backslash","hint":"\\help lists them"},"outcomes":[]}"#
      ),
      (
        #"{"id": 4, "family": "toy", "text": "set a ?", "params": ["x"]}"#,
        #"{"id":4,"ok":true,"outcomes":[{"kind":"reply","reply":{"status":"OK"}}]}"#
      ),
      (
        #"{"id": 5, "family": "workbench", "text": "\\undo"}"#,
        #"{"id":5,"ok":true,"outcomes":[{"kind":"tag","tag":"undone: set a ?","notices":[]}]}"#
      )
    ),
  ]

  @Test(arguments: cases)
  func `each request gets the response that the protocol defines`(example: Case) {
    let harness = ShellHarness()
    let input = MemoryInput(example.lines.map { $0.request + "\n" }.joined())
    PipeServer(harness.workbench, input: input, output: harness.output).run()
    let responses = harness.output.text.split(separator: "\n").map(String.init)
    let expected = example.lines.map(\.response)
    if responses != expected {
      let pairs = zip(expected, responses).filter { $0 != $1 }.map { "- \($0)\n+ \($1)" }
      let counts = "\(responses.count) answers to \(expected.count) requests\n"
      Issue.record(Comment(rawValue: counts + pairs.joined(separator: "\n")))
    }
  }

  @Test(arguments: [
    #"{"id":1,"family":"toy","text":"get a","params":{"a":-1.5e3,"b":"x\"\n"}}"#,
    #" { "text" : "get \u00e9", "session":"B", "family":"toy" , "params": {} } "#,
    #"{"id":007,"family":"toy","text":"a"}"#, #"{"id":1,"family":"toy","text":"a","text":"b"}"#,
    #"{"id":1,"family":"toy","text":"a"},"#, #"{"id":"q","family":"toy","text":"a"}"#,
    #"{"id":1,"family":"toy","text":"é"}"#, #"{"id":1,"text":"a"}"#, #"{"family":"toy"}"#,
    #"{"family":"toy","text":"a","params":{"a":[1]}}"#, #"{"family":"toy","text":"\ud800"}"#, "{}",
  ])
  func `the fast and general parsers give the same request`(line: String) {
    // An unknown field forces the request off the fast parsing path.
    let unusual = line.replacing("{", with: #"{"x":null,"#, maxReplacements: 1)
    let read = { (line: String) in
      Result { () throws(PipeRequest.InvalidRequest) in
        try PipeRequest(parsing: Array(line.utf8)[...])
      }
    }
    let (short, long) = (read(line), read(unusual))
    if let usual = PipeRequest(fastPath: Array(line.utf8)) { #expect((try? long.get()) == usual) }
    #expect((try? short.get()) == (try? long.get()))
  }

  /// Input that arrives after the first deadline has passed.
  final class LateInput: InputSource {
    let clock: AdjustableClock
    var lines: [String]
    var sizeBytes: Int? { nil }

    init(_ clock: AdjustableClock, _ lines: [String]) {
      self.clock = clock
      self.lines = lines
    }

    func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
      guard !lines.isEmpty else { return 0 }
      let line = Array((lines.removeFirst() + "\n").utf8)
      buffer.copyBytes(from: line)
      return line.count
    }

    func waitForInput(milliseconds: Int?) -> Bool {
      guard let milliseconds, milliseconds > 0, milliseconds < 10_000 else {
        return milliseconds != 0
      }
      clock.nowMilliseconds += Int64(milliseconds)
      return false
    }
  }

  final class AdjustableClock: TimeSource {
    var nowMilliseconds: Int64 = 1000
    var monotonicNanoseconds: UInt64 { UInt64(nowMilliseconds) * 1_000_000 }
  }

  @Test func `a timeout fires between requests and is reported with the next response`() {
    let clock = AdjustableClock()
    let workbench = Workbench(
      families: [toyFamily], disks: .memory, clock: WorkbenchClock(clock),
      interrupt: InterruptFlag())
    let input = LateInput(
      clock,
      [
        #"{"id": 1, "family": "toy", "args": ["take", "k", "50"]}"#,
        #"{"id": 2, "family": "toy", "text": ""}"#,
      ])
    let output = TextBuffer()
    PipeServer(workbench, input: input, output: output).run()
    let expected = """
      {"id":1,"ok":true,"blocked":true,"outcomes":[]}
      {"id":2,"ok":true,"outcomes":[{"pushes":[]}],"completed":[{"id":1,"ok":true,"outcomes":[{"kind":"reply","reply":null}]}]}

      """
    if output.text != expected { Issue.record(Comment(rawValue: output.text)) }
  }
}
