/// The option table, which the parser and the help pages share.
enum Usage {
  /// The packages take their version from `loupe --version`.
  static let version = "0.4.0"

  #if WITHOUT_LUA
    private static let luaNotice = "built without Lua 5.1: Lua scripts are refused\n"
  #else
    private static let luaNotice = ""
  #endif
  #if WITHOUT_OPENSSL
    private static let openSSLNotice = "built without OpenSSL: TLS is refused\n"
  #else
    private static let openSSLNotice = ""
  #endif
  /// A line for each optional library that this build lacks.
  static let missingLibraries = luaNotice + openSSLNotice

  /// Planned commands that are not implemented yet.
  static let unimplementedCommands = ["bench"]

  static let commands =
    ["run", "serve", "control", "learn", "test", "histories", "demo", "maelstrom", "pipe", "help"]
    + unimplementedCommands

  struct Option: Sendable {
    enum Kind: Sendable {
      case shake, faults, maxFaults, replay, checkCommand, setup, worker, race
      case text, file, family, format, seed, clock, keepGoing, timeout, set, noHistory, workspace,
        memory, port, listen, advertise, controlPath, wait, addresses, certificate, key, connect,
        update, strict, verbose, junit, marks, report, publish, handIn, noPanes,
        pace, cast, check,
        explain, workload, panes, picture, animation, page, pictureSize, help, version
    }

    var names: [String]
    /// The placeholder for the option's value; nil if it takes none.
    var value: String?
    var kind: Kind
    var summary: String

    init(_ names: [String], value: String? = nil, _ kind: Kind, _ summary: String) {
      self.names = names
      self.value = value
      self.kind = kind
      self.summary = summary
    }
  }

  static let options = [
    Option(["-c", "--command"], value: "TEXT", .text, "run statements and exit; may be repeated"),
    Option(
      ["-f", "--file"], value: "FILE", .file, "run a file and exit; use - for standard input"),
    Option(["--family"], value: "NAME", .family, "default family for lines without a prefix"),
    Option(
      ["--format"], value: "NAME", .format, "aligned, box, vertical, json, jsonl, csv, tsv, …"),
    Option(["--panes"], .panes, "open the full-screen workbench, with live views"),
    Option(["--no-panes"], .noPanes, "show lessons as scrolling text, without panes"),
    Option(["--svg"], value: "FILE", .picture, "render a script's session as an SVG image"),
    Option(["--animate"], .animation, "with --svg: play the script in a loop"),
    Option(["--html"], value: "FILE", .page, "write a script's steps as one web page"),
    Option(
      ["--size"], value: "120x32", .pictureSize, "with --svg or --html: columns and rows"),
    Option(["--seed"], value: "N", .seed, "random seed; with learn: an incident's variant"),
    Option(["--clock"], value: "virtual", .clock, "move time only with \\advance"),
    Option(["--keep-going"], .keepGoing, "continue after a statement fails"),
    Option(["--timeout"], value: "SECONDS", .timeout, "exit with status 5 after this many seconds"),
    Option(["--memory"], value: "SIZE", .memory, "memory limit, such as 500MB or 4GB"),
    Option(["--set"], value: "NAME=VALUE", .set, "set a variable"),
    Option(["--no-history"], .noHistory, "do not read or write the statement history"),
    Option(["--workspace"], value: "DIR", .workspace, "data folder; same as the DIR argument"),
    Option(
      ["--connect"], value: "ADDRESS", .connect, "server address; same as the ADDRESS argument"),
    Option(
      ["--port"], value: "FAMILY=N", .port, "with serve: set a family's port (0: any free port)"),
    Option(
      ["--listen"], value: "ADDRESS", .listen, "with serve: listen address (default 127.0.0.1)"),
    Option(
      ["--advertise"], value: "HOST", .advertise,
      "with serve: outside host, or FAMILY=N for a port"),
    Option(["--shake"], value: "N", .shake, "with serve: run PROGRAM N times under faults"),
    Option(
      ["--faults"], value: "LIST", .faults, "with --shake: drop, error, crash, race, all, …"),
    Option(["--max-faults"], value: "N", .maxFaults, "with --shake: faults in one run (default 3)"),
    Option(["--replay"], value: "STEPS", .replay, "with serve: repeat these faults or this order"),
    Option(["--race"], value: "COMMAND", .race, "with --shake: one of the commands that race"),
    Option(["--worker"], value: "COMMAND", .worker, "with --shake: run a job worker in each run"),
    Option(["--setup"], value: "COMMAND", .setup, "with serve: run once before PROGRAM"),
    Option(["--control"], value: "PATH", .controlPath, "with serve or control: the control socket"),
    Option(["--wait"], .wait, "with control: wait until the server is ready"),
    Option(["--addresses"], .addresses, "with control: print the addresses as JSON"),
    Option(
      ["--certificate"], value: "FILE", .certificate,
      "with serve: enable TLS with this PEM certificate"),
    Option(["--key"], value: "FILE", .key, "with serve: private key, if in a separate file"),
    Option(
      ["--report"], value: "FILE", .report, "with learn: write a Markdown or JSON progress report"),
    Option(["--update"], .update, "with test: save the actual output as expected"),
    Option(["--strict"], .strict, "with test: apply the built-in course's format rules"),
    Option(["--verbose"], .verbose, "with test: print the feedback for wrong answers"),
    Option(["--junit"], value: "FILE", .junit, "with test: write a JUnit report"),
    Option(["--marks"], value: "FILE", .marks, "with test --hand-in: write the points as CSV"),
    Option(
      ["--publish"], value: "FILE", .publish, "with test: write an assignment without solutions"),
    Option(
      ["--hand-in"], value: "FILE", .handIn, "with learn: save answers; with test: grade them"),
    Option(["--pace"], value: "human", .pace, "with run: play a script or lesson at typing speed"),
    Option(["--cast"], value: "FILE", .cast, "with run: record a script or lesson as an asciicast"),
    Option(["--check"], .check, "with demo: exit with status 4 on unexpected results"),
    Option(
      ["--check"], value: "COMMAND", .checkCommand, "with --shake or --replay: judge each run"),
    Option(["--explain"], .explain, "with histories: show a diagram of each violation"),
    Option(
      ["--workload"], value: "NAME", .workload, "with maelstrom: echo, lin-kv, kafka, …"),
    Option(["-h", "--help"], .help, "show this help"),
    Option(["--version"], .version, "show the version"),
  ]
}
