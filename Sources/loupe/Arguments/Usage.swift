/// What `loupe --help` says: the options as data, from which the parser reads them too.
enum Usage {
  static let version = "0.1.0"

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

  /// Commands of the design whose part is not built yet.
  static let laterCommands = ["bench"]

  static let commands =
    ["run", "serve", "learn", "test", "histories", "demo", "maelstrom", "pipe", "help"]
    + laterCommands

  struct Option: Sendable {
    enum Kind: Sendable {
      case text, file, family, format, seed, clock, keepGoing, timeout, set, noHistory, workspace,
        memory, port, listen, certificate, key, connect, update, report, pace, cast, check,
        explain, workload, panes, picture, pictureSize, help, version
    }

    var names: [String]
    /// What follows, nil if nothing does.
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
    Option(["-c", "--command"], value: "TEXT", .text, "run a text and end; may be repeated"),
    Option(["-f", "--file"], value: "FILE", .file, "run a file and end; - is standard input"),
    Option(["--family"], value: "NAME", .family, "where lines without a family's name go"),
    Option(
      ["--format"], value: "NAME", .format, "aligned, box, vertical, json, jsonl, csv, tsv, …"),
    Option(["--panes"], .panes, "open the full-screen workbench, with live views"),
    Option(["--svg"], value: "FILE", .picture, "draw a script's session as a picture"),
    Option(["--size"], value: "120x32", .pictureSize, "with --svg: its columns and rows"),
    Option(["--seed"], value: "N", .seed, "what all randomness is derived from"),
    Option(["--clock"], value: "virtual", .clock, "time moves by \\clock alone"),
    Option(["--keep-going"], .keepGoing, "go on after a statement that failed"),
    Option(["--timeout"], value: "SECONDS", .timeout, "end after so long, with status 5"),
    Option(["--memory"], value: "SIZE", .memory, "how much memory it may take, as 500MB or 4GB"),
    Option(["--set"], value: "NAME=VALUE", .set, "set a variable"),
    Option(["--no-history"], .noHistory, "neither read nor write the history of statements"),
    Option(["--workspace"], value: "DIR", .workspace, "as DIR: where the data is kept"),
    Option(["--connect"], value: "ADDRESS", .connect, "as ADDRESS: speak to a real server"),
    Option(
      ["--port"], value: "FAMILY=N", .port, "with serve: another port than the usual; 0 is any"),
    Option(
      ["--listen"], value: "ADDRESS", .listen, "with serve: another address than 127.0.0.1"),
    Option(["--certificate"], value: "FILE", .certificate, "with serve: offer TLS, with this PEM"),
    Option(["--key"], value: "FILE", .key, "with serve: its key, if that is in another file"),
    Option(["--update"], .update, "with test: write the answers that come into the lessons"),
    Option(["--junit"], value: "FILE", .report, "with test: write the results as JUnit does"),
    Option(["--pace"], value: "human", .pace, "with run: play a lesson so that one can follow"),
    Option(["--cast"], value: "FILE", .cast, "with run: record a lesson as an asciicast"),
    Option(["--check"], .check, "with demo: status 4 if something came out otherwise"),
    Option(["--explain"], .explain, "with histories: draw the witness of each violation"),
    Option(
      ["--workload"], value: "NAME", .workload, "with maelstrom: echo, lin-kv, kafka, …"),
    Option(["-h", "--help"], .help, "this text"),
    Option(["--version"], .version, "the version"),
  ]

  static var text: String {
    var text = """
      Eight kinds of database in one terminal.

      usage: loupe [DIR] [OPTION]…          a prompt; data in DIR, or in memory
             loupe FAMILY [OPTION]…         a prompt in that family: sql, redis, mongo
             loupe ADDRESS [OPTION]…        a prompt at a real server: redis://host
             loupe run FILE… [OPTION]…      run scripts and lessons
             loupe serve [DIR]              let programs in by their usual drivers
             loupe serve [DIR] -- PROGRAM…  the same for one program, with free ports
             loupe learn [LESSON]           follow a lesson; alone lists them
             loupe test LESSON…             compare lessons with what comes out
             loupe histories FILE…          judge what clients saw of a system
             loupe demo [NAME] [KEY=VALUE]… run a distributed-systems demo, or list them
             loupe maelstrom --workload …   be a node that Maelstrom tries out
             loupe pipe [OPTION]…           JSON lines in and out

      options

      """
    let heads = options.map { option in
      "  " + option.names.joined(separator: ", ") + (option.value.map { " \($0)" } ?? "")
    }
    let width = heads.map(\.count).max() ?? 0
    for (head, option) in zip(heads, options) {
      text += head + String(repeating: " ", count: width - head.count + 2) + option.summary + "\n"
    }
    return text + """

      A family is kv, sql, doc, cql, cypher, search, stream or queue. Product names
      such as postgres, redis, mongo and kafka work too. Without --family, a script's
      extension selects its family: .sql, .cql, .cypher, .js, .redis, .http.

      status: 0 ok, 1 a statement failed, 2 usage, 3 could not open, 4 a check failed,
              5 time limit, 130 interrupted

      At the prompt, \\help explains everything else.

      """
  }
}
