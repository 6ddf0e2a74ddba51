import Simulation
import Lessons
import Testing

@testable import loupe

/// Command-line parsing and its error messages.
@Suite struct ArgumentsTests {
  static let accepted: [(words: String, change: @Sendable (inout Arguments) -> Void)] = [
    ("", { _ in }),
    ("data", { $0.directory = "data" }),
    ("host=db dbname=shop", { $0.serverAddress = "host=db dbname=shop" }),
    ("./host=db", { $0.directory = "./host=db" }),
    ("-c A -f b --command=C", { $0.inputs = [.text("A"), .file("b"), .text("C")] }),
    (
      "run a b --keep-going",
      { ($0.command, $0.inputs, $0.keepsGoing) = (.run, [.file("a"), .file("b")], true) }
    ),
    (
      "pipe --workspace d --clock virtual",
      { ($0.command, $0.directory, $0.hasVirtualClock) = (.pipe, "d", true) }
    ),
    ("--seed=7 --timeout 1.5", { ($0.seed, $0.timeoutSeconds) = (7, 1.5) }),
    (
      "--set a=b=c --set d=",
      { $0.variables = [.init(name: "a", value: "b=c"), .init(name: "d", value: "")] }
    ),
    (
      "--no-history --family kv --format csv",
      { ($0.keepsHistory, $0.family, $0.format) = (false, "kv", "csv") }
    ),
    ("serve redis", { ($0.command, $0.family) = (.serve, "kv") }),
    ("serve -c x -f y", { ($0.command, $0.inputs) = (.serve, [.text("x"), .file("y")]) }),
    ("control a b", { ($0.command, $0.controlCommands) = (.control, ["a", "b"]) }),
    (
      "control --wait --addresses --control s",
      {
        ($0.command, $0.waitsForServer, $0.printsAddresses, $0.controlPath) = (
          .control, true, true, "s"
        )
      }
    ),
    (
      "serve --advertise [::1] --advertise mongo=7 --port sql-primary=8",
      {
        ($0.command, $0.advertisedHost) = (.serve, "::1")
        $0.advertisedPorts = [.init(family: "doc", number: 7)]
        $0.ports = [.init(family: "sql-primary", number: 8)]
      }
    ),
    ("mongo --workspace d", { ($0.family, $0.directory) = ("doc", "d") }),
    (
      "serve --port Postgres=5433",
      { ($0.command, $0.ports) = (.serve, [.init(family: "sql", number: 5433)]) }
    ),
    ("-- -odd", { $0.directory = "-odd" }),
    ("-h", { $0.command = .help }),
    ("--version", { $0.command = .version }),
    ("learn quorum", { ($0.command, $0.lessons) = (.learn, ["quorum"]) }),
    (
      "test a b --update",
      { ($0.command, $0.lessons, $0.testing.isUpdating) = (.test, ["a", "b"], true) }
    ),
    (
      "demo cap --check",
      { ($0.command, $0.demonstrations, $0.isChecking) = (.demo, ["cap"], true) }
    ),
    (
      "maelstrom --workload lin-kv",
      { ($0.command, $0.workload) = (.maelstrom, .linearizableStore) }
    ),
    ("bench", { $0.command = .unimplemented("bench") }),
  ]

  private static let workloads =
    "echo, unique-ids, broadcast, g-set, g-counter, pn-counter, lin-kv, txn-list-append, "
    + "txn-rw-register, kafka"

  static let refused: [(words: String, message: String)] = [
    ("--famly kv", "there is no option '--famly' (Did you mean `--family`?)"),
    ("-c", "-c needs a TEXT"), ("--keep-going=1", "--keep-going takes no value"),
    ("--seed x", "--seed needs a number"),
    ("--clock fast", "--clock must be `virtual` or `real`, not 'fast'"),
    ("--timeout 0", "--timeout needs a number of seconds"),
    ("--set a", "--set needs NAME=VALUE, not 'a'"),
    ("a b", "unexpected argument 'b' (To run a file: loupe run b)"), ("run", "run needs a FILE"),
    ("test a --report b", "--report works only with learn"),
    ("learn --strict", "--strict and --verbose work only with test"), ("test", "test needs a FILE"),
    ("--advertise db", "--advertise works only with serve"),
    ("serve --wait", "--wait works only with control"),
    ("--control s", "--control works only with serve and control"),
    ("serve --advertise sql=0", "--advertise needs a port above 0"),
    (
      "serve --advertise db:1",
      "--advertise needs a host that clients can connect to, not 'db:1' "
        + "(Give a port separately: --advertise localhost --advertise doc=37017)"
    ),
    ("pipe -c x", "pipe reads requests, not -c or -f"),
    ("control", "control needs a COMMAND (loupe control 'sql \\stop n1')"),
    (
      "control a --seed 1",
      "control does not accept --seed (It takes commands as arguments, and --format, --family, "
        + "--keep-going, --timeout, --control, --wait and --addresses.)"
    ),
    ("--workload lin-kw echo", "there is no workload 'lin-kw' (Available: \(workloads).)"),
    ("maelstrom", "maelstrom needs --workload NAME (Available: \(workloads).)"),
    ("-x", "there is no option '-x' (Did you mean `-c`?)"),
  ]

  @Test func `command-line arguments are parsed`() {
    for (words, change) in Self.accepted {
      var expected = Arguments()
      change(&expected)
      let found = try? Arguments(parsing: words.split(separator: " ").map(String.init))
      check(found == expected, words)
    }
    for (words, message) in Self.refused {
      do throws(Arguments.UsageError) {
        _ = try Arguments(parsing: words.split(separator: " ").map(String.init))
        check(false, words)
      } catch {
        let found = error.message + (error.hint.map { " (\($0))" } ?? "")
        check(found == message, "\(words): \(found)")
      }
    }
  }

  func check(_ condition: Bool, _ what: String, sourceLocation: SourceLocation = #_sourceLocation) {
    #expect(condition, "\(what)", sourceLocation: sourceLocation)
  }
}
