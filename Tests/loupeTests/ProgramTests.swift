import Foundation
import TestKit
import Testing

/// Runs the executable from a shell, and checks its output and exit status.
@Suite struct ProgramTests {
  struct Case: Sendable, CustomTestStringConvertible {
    var arguments: [String]
    var input = ""
    var status: Int32
    var output = ""
    var errors = ""

    var testDescription: String { arguments.joined(separator: " ") }
  }

  /// A script that uses common psql meta-commands.
  private static let psqlWords = #"""
    SELECT 3 AS c \gset
    \if :{?c}
    \echo count is :c
    \else
    \echo no
    \endif
    SELECT $$SELECT $$ || n FROM (VALUES (1), (2)) v(n) \gexec
    \pset null -
    SELECT NULL AS x \gx
    CREATE DATABASE shop;
    \c shop;
    SELECT current_database();
    \unknown

    """#

  static let cases = [
    // A scan of this many pages uses the second thread, if the machine has a second core.
    Case(
      arguments: [
        "-c", "sql CREATE TABLE t AS SELECT i, i % 7 AS j FROM generate_series(1, 140000) AS i",
        "-c", "sql SELECT min(i) FROM (SELECT i FROM t WHERE i > 70000 LIMIT 1) AS first",
        "-c", "sql SELECT sum(i) FROM t WHERE j = 3",
      ], status: 0, output: "SELECT 140000\nmin\n70001\nsum\n1399990000\n"),
    Case(arguments: ["-c", "kv SET a 1", "-c", "GET a"], status: 0, output: "OK\n1\n"),
    Case(
      arguments: ["-c", "GTE a"], status: 1,
      errors: "ERR unknown command 'GTE', with args beginning with: 'a'"),
    Case(arguments: ["--famly"], status: 2, errors: "Did you mean `--family`?"),
    Case(arguments: ["--family", "kw"], status: 2, errors: "Did you mean `kv`?"),
    Case(arguments: ["bench"], status: 2, errors: "loupe bench is not supported yet"),
    Case(arguments: ["demo"], status: 0, output: "cap "),
    Case(arguments: ["demo", "capp"], status: 2, errors: "Did you mean `cap`?"),
    Case(
      arguments: ["demo", Effort.size(short: "cap", long: "all"), "--check"], status: 0,
      output: "─ demo ─ cap "),
    Case(
      arguments: ["learn", "knitting"], status: 3, errors: "there is no lesson or topic 'knitting'"),
    Case(
      arguments: ["test", "/nowhere/x"], status: 4, output: "0 lessons",
      errors: "/nowhere/x: no such file"),
    Case(
      arguments: ["run", "/nowhere/x"], status: 3, errors: "/nowhere/x: no such file or directory"),
    Case(arguments: ["/proc/nowhere", "-c", "GET a"], status: 3, errors: "/proc/nowhere"),
    Case(
      arguments: [], input: "SET a 1\nnonsense\nGET a\n", status: 1, output: "OK\n",
      errors: "stdin:2: "),
    Case(
      arguments: ["--keep-going", "-f", "-"], input: "nonsense\nSET a 1\n", status: 1,
      output: "OK\n", errors: "stdin:1: "),
    // The first timer in a process must work like any later one.
    Case(
      arguments: [
        "--family", "doc", "-c", "db.a.insertOne({_id: 1})", "-c",
        "db.a.find({$where: 'function() { while (true); }'}).maxTimeMS(50)",
      ], status: 1, output: "{\"acknowledged\": true, \"insertedId\": 1}\n",
      errors: "MaxTimeMSExpired"),
    Case(arguments: ["--version"], status: 0, output: "loupe "),
    Case(
      arguments: ["--set", "k=a", "-c", "SET :k 1", "-c", "GET a"], status: 0, output: "OK\n1\n"),
    Case(
      arguments: ["pipe"], input: "{\"id\":1,\"family\":\"kv\",\"args\":[\"GET\",\"a\"]}\n",
      status: 0,
      output: "{\"id\":1,\"ok\":true,\"outcomes\":[{\"kind\":\"reply\",\"reply\":null}]}\n"),
    Case(arguments: ["--timeout", "0.2", "-c", "kv BLPOP l 100"], status: 5, output: "(waits)"),
    Case(arguments: ["-f", "/dev/zero"], status: 1, errors: "/dev/zero:1: "),
    Case(
      arguments: ["--family", "sql"], input: psqlWords, status: 1,
      output: """
        count is 3
        ?column?
        1
        ?column?
        2
        Null display is "-".
        -[ RECORD 1 ]
        x | -
        CREATE DATABASE
        You are now connected to database "shop" as user "postgres".
        current_database
        shop

        """, errors: "stdin:13: "),
    Case(
      arguments: ["--family", "doc"],
      input: """
        db.a.insertOne({_id: 1}).acknowledged
        \\echo then
        db.a.countDocuments({})
        \\reset doc
        db.a.countDocuments({})

        """, status: 0, output: "true\nthen\n1"),
    Case(
      arguments: ["--family", "sql"],
      input: "CREATE TABLE t (a int);\nINSERT INTO t VALUES (7);\n\\dump\n", status: 0,
      output: """
        CREATE TABLE
        INSERT 0 1
        --
        -- PostgreSQL database dump, written by Loupe
        --
        """),
  ]

  @Test(arguments: cases)
  func `the program exits with the expected output and status`(example: Case) throws {
    let (status, output, errors) = try run(example.arguments, input: example.input)
    #expect(status == example.status, "status; it said: \(errors)")
    let isExact = example.output.hasSuffix("\n") || example.output.isEmpty
    #expect(
      isExact ? output == example.output : output.hasPrefix(example.output), "output: \(output)")
    #expect(errors.contains(example.errors) || example.errors.isEmpty, "errors: \(errors)")
  }

  /// Shell commands, each with its expected exit status. `$LOUPE` is the program, and `$FOLDER` is
  /// a folder that does not exist yet.
  static let shellLines: [(line: String, status: Int32)] = [
    ("$LOUPE -c 'kv PING' > /dev/full", 3),
    ("$LOUPE --help > /dev/full", 3),
    (#"echo '{"id":1,"family":"kv","text":"PING"}' | $LOUPE pipe > /dev/full"#, 3),
    (#"$LOUPE -c '\record /dev/full' -c 'kv PING'"#, 3),
    (#"$LOUPE --family sql -c 'create table t(a int)' -c '\copy t to /dev/null'"#, 0),
    (#"$LOUPE --family sql -c 'select 1 a into t' -c '\copy t to /dev/full'"#, 1),
    (
      "ulimit -f 100; head -c 900000 /dev/zero | tr '\\0' x | sed 's/^/SET k /' "
        + "| $LOUPE $FOLDER --family kv", 1
    ),
    // A script of any length runs in constant memory: here, 350 MB of statements under a 350 MB
    // limit.
    (
      "yes \"SET a $(head -c 100000 /dev/zero | tr '\\0' x)\" | head -3500 "
        + "| (ulimit -v 350000; $LOUPE --family kv)", 0
    ),
    ("sleep 3 | sh -c '(sleep 1; kill -TERM $$) & exec $LOUPE'", 143),
  ]

  @Test(arguments: shellLines.indices)
  func `the exit status reports failed writes and termination signals`(index: Int) throws {
    let folder = "\(NSTemporaryDirectory())/loupe-program-\(UInt64.random(in: 0 ... .max))"
    defer { try? FileManager.default.removeItem(atPath: folder) }
    let process = Process()
    process.executableURL = URL(filePath: "/bin/sh")
    process.arguments = ["-c", Self.shellLines[index].line]
    process.environment = ["LOUPE": Self.program.path, "FOLDER": folder, "PATH": "/usr/bin:/bin"]
    process.standardOutput = FileHandle.nullDevice
    process.standardError = FileHandle.nullDevice
    try process.run()
    process.waitUntilExit()
    let line = Self.shellLines[index]
    #expect(process.terminationStatus == line.status, "\(line.line)")
  }

  @Test func `a signal at the prompt restores the terminal`() throws {
    let script = #"""
      sh -c '(sleep 2; kill -TERM $$) & exec "$LOUPE" --no-history --family kv'
      status=$?
      case $(stty -a) in *" -echo "*) echo "$status, silent";; *) echo "$status, as it was";; esac
      """#
    let terminal = PseudoTerminal(
      "/bin/sh", arguments: ["-c", script],
      environment: ["LOUPE": Self.program.path, "TERM": "xterm", "PATH": "/usr/bin:/bin"])
    let shown = try #require(terminal)
    let isBack = shown.wait { $0.text.contains { $0.contains("143, as it was") } }
    #expect(isBack, "\(shown.screen.text.joined(separator: "|"))")
  }

  private func run(_ arguments: [String], input: String) throws -> (Int32, String, String) {
    let process = Process()
    process.executableURL = Self.program
    process.arguments = arguments
    let pipes = (Pipe(), Pipe(), Pipe())
    process.standardInput = pipes.0
    process.standardOutput = pipes.1
    process.standardError = pipes.2
    try process.run()
    pipes.0.fileHandleForWriting.write(Data(input.utf8))
    try pipes.0.fileHandleForWriting.close()
    let output = pipes.1.fileHandleForReading.readDataToEndOfFile()
    let errors = pipes.2.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    return (
      process.terminationStatus, String(decoding: output, as: UTF8.self),
      String(decoding: errors, as: UTF8.self)
    )
  }

  /// The executable, which is in the same directory as the test bundle.
  static var program: URL {
    URL(filePath: CommandLine.arguments[0]).deletingLastPathComponent().appending(path: "loupe")
  }
}
