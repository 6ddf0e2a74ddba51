import Foundation
import Testing

/// `loupe histories` with files as Jepsen, Knossos and Elle write them.
@Suite struct JepsenHistoryTests {
  /// Builds an EDN history from events written as `process type function value` and separated by `
  /// / `.
  static func edn(_ events: String) -> String {
    events.components(separatedBy: " / ").map { event in
      let parts = event.split(separator: " ", maxSplits: 3)
      return "{:process \(parts[0]), :type :\(parts[1]), :f :\(parts[2]), :value \(parts[3])}\n"
    }.joined()
  }

  static let write = "0 invoke write 1 / 0 ok write 1 / "
  static let stale = edn(
    write + "0 invoke write 2 / 0 ok write 2 / 1 invoke read nil / 1 ok read 1")
  static let json = [
    #"{"process": 0, "type": "invoke", "f": "read", "value": null}"#,
    #"{"process": 0, "type": "ok", "f": "read", "value": 7}"#,
  ]
  static let (valid, invalid) = (#""linearizable":true"#, #""linearizable":false"#)

  static let cases: [(String, String)] = [
    (stale, invalid), (stale, "which began after `write 2`"),
    (
      "\u{FEFF}; a comment\r\n[" + stale.replacingOccurrences(of: "\n", with: "\r\n") + "]", invalid
    ),
    (stale.replacingOccurrences(of: "{", with: "#jepsen.history.Op{:e #{\\a \"}\"} #_x "), invalid),
    (json.joined(separator: "\r\n"), "no client had written"),
    ("[\n" + json.joined(separator: ",\n") + "\n]", invalid),
    (edn(write + "0 invoke write 2 / 0 info write 2 / 1 invoke read nil / 1 ok read 2"), valid),
    (edn(write + "0 invoke write 2 / 0 fail write 2 / 1 invoke read nil / 1 ok read 2"), invalid),
    (edn(write + ":nemesis info start {\"n1\" #{}} / 1 invoke cas [1 2] / 1 ok cas [1 2]"), valid),
    (
      edn(
        "0 invoke write [:a 1] / 0 ok write [:a 1] / 1 invoke read [:b nil] / 1 ok read [:b nil]"),
      valid
    ),
    (
      edn(
        "0 invoke cas [0 [nil 1]] / 0 ok cas [0 [nil 1]] / 1 invoke read nil / 1 ok read [0 nil]"),
      invalid
    ),
    (
      edn(
        "0 invoke txn [[:r :x nil] [:append :y 1]] / 1 invoke txn [[:r :y nil] [:append :x 1]] / "
          + "0 ok txn [[:r :x nil] [:append :y 1]] / 1 ok txn [[:r :y []] [:append :x 1]]"),
      "T1 missed an append of T2 (rw)"
    ),
    (
      edn(
        "0 invoke txn [[:w :x 1]] / 0 ok txn [[:w :x 1]] / 1 invoke txn [[:r :x nil]] / "
          + "1 ok txn [[:r :x nil]]"), #""serializable":true,"strict_serializable":false"#
    ),
    (edn("0 invoke add :a / 0 ok add :a / 0 invoke read nil / 0 ok read #{}"), #"_lost":false"#),
    (edn(write + #"1 invoke read nil / 1 ok read "?""#), invalid),
    (
      edn("0 invoke dequeue nil / 0 ok dequeue nil / 0 invoke enqueue 1 / 0 ok enqueue 1"),
      #"_lost":null"#
    ),
    (edn("0 invoke drain nil / 0 info drain nil"), "a drain did not complete"),
    (edn("0 invoke launch 1"), "no checker for a history with the operations launch"),
    (edn("0 ok read 1"), "event 1 completes a read that was not invoked"),
    (stale + "{:type :ok", "invalid EDN in line 7"),
    (String(repeating: "[", count: 10_000), "nested too deeply"),
  ]

  @Test(arguments: cases)
  func `a history is read, checked and explained`(file: String, expected: String) throws {
    let output = try ScratchHome(["h": file]).run(shell: "loupe histories --explain h").output
    #expect(
      output.split(whereSeparator: \.isWhitespace).joined(separator: " ").contains(expected),
      "\(output)")
  }

  @Test(arguments: [
    ("{:a 1 :b {:c 2 :d 3}}", "{:b {:d 3 :c 2} :a 1}", true), ("#{1 2 :x}", "#{:x 2 1}", true),
    ("{#{1 2} [3]}", "{#{2 1} (3)}", true), ("1.50", "15e-1", true), ("7N", "+7", true),
    ("[1 2 3]", "[3 2 1]", false), ("#{1 2 3}", "[1 2 3]", false), ("1", "1.0", false),
    ("\"a\"", ":a", false), ("{:a 1}", "{\"a\" 1}", false), ("[1 2 3]", "\"[1,2,3]\"", false),
  ])
  func `values are compared as EDN defines it`(written: String, read: String, isEqual: Bool) throws
  {
    let history = Self.edn(
      "0 invoke write \(written) / 0 ok write \(written) / 1 invoke read nil / 1 ok read \(read)")
    let output = try ScratchHome(["h": history]).run(["histories", "h"]).output
    #expect(output.contains(isEqual ? Self.valid : Self.invalid), "\(output)")
  }

  @Test(arguments: [
    #"""
    {"process": 0, "type": "invoke", "f": "write", "value": {"a": 1, "b": 2.50}}
    {"process": 0, "type": "ok", "f": "write", "value": {"a": 1, "b": 2.50}}
    {"process": 1, "type": "invoke", "f": "read", "value": null}
    {"process": 1, "type": "ok", "f": "read", "value": {"b": 2.5, "a": 1.0}}
    """#,
    #"{"model": "rw-register", "txns": [{"type": "ok", "start": 0, "end": 1, "ops": "#
      + #"[["w", "x", {"a": 1, "b": 2}], ["r", "x", {"b": 2, "a": 1}]]}]}"#,
  ])
  func `JSON values are equal in any order and spelling`(history: String) throws {
    let output = try ScratchHome(["h": history]).run(["histories", "h"]).output
    #expect(output.contains("izable\":true") && !output.contains("false"), "\(output)")
  }

  @Test func `a pipe gets only the verdicts, and a violation has status 4`() throws {
    let output = try ScratchHome(["h": Self.stale]).run(shell: "loupe histories h; echo $?").output
    #expect(output.split(separator: "\n").dropFirst() == ["4"])
  }

  @Test(arguments: ["", #"{"txns": []}"#, edn("0 invoke write 1 / 0 ok write 1")])
  func `a history without a result to check does not pass`(history: String) throws {
    let output = try ScratchHome(["h": history]).run(shell: "loupe histories h; echo $?").output
    #expect(output.split(separator: "\n").last == "1" && !output.contains("holds"))
  }
}
