import Shell

/// The pages of `loupe --help` and `loupe COMMAND --help`, which `\help` searches too.
extension Usage {
  private struct Page {
    var command: String
    var summary: String
    var forms: [(String, String)]
    var options: [Option.Kind]
    var note: String
  }

  private static let exitStatuses =
    "exit status: 0 everything succeeded and every check was completed, 1 statement failed or "
    + "check incomplete, 2 usage error, 3 could not open, 4 check failed, 5 timed out, "
    + "130 interrupted"

  private static let pages: [Page] = [
    Page(
      command: "run", summary: "run scripts from the command line or in CI",
      forms: [
        ("FILE…", "run scripts and lessons without a prompt")
      ],
      options: [
        .text, .file, .family, .format, .set, .keepGoing, .seed, .clock, .timeout, .memory,
        .workspace, .connect, .panes, .picture, .animation, .page, .pictureSize, .pace, .cast,
      ],
      note: "Without --family, a script's extension selects its family: .sql, .cql, .cypher, .js, "
        + ".redis, .http. The same --seed with --clock virtual makes a run reproducible."),
    Page(
      command: "serve", summary: "run as a server that applications connect to",
      forms: [
        ("[DIR]", "accept connections from standard drivers"),
        ("[DIR] -- PROGRAM…", "serve on free ports until PROGRAM, such as a test suite, exits"),
      ],
      options: [
        .port, .listen, .advertise, .certificate, .key, .controlPath, .shake, .faults, .maxFaults,
        .replay,
        .race, .worker, .setup, .checkCommand, .panes, .memory,
      ],
      note: "Connect with psql, redis-cli, mongosh, an ORM, or a driver for Python, Java, Node.js "
        + "or Go. -c and -f run before the first client is served."),
    Page(
      command: "control", summary: "run commands in a running loupe serve",
      forms: [("COMMAND…", "send statements and backslash commands")],
      options: [.controlPath, .wait, .addresses, .family, .format, .keepGoing, .timeout],
      note: "For example: loupe control 'sql \\stop n1'"),
    Page(
      command: "learn", summary: "take the course",
      forms: [("[FOLDER] [TOPIC]", "start a lesson, or choose a path")],
      options: [.noPanes, .seed, .report, .handIn],
      note: "TOPIC is a lesson's number, name, topic or file. FOLDER holds your own course."),
    Page(
      command: "test", summary: "check lessons, scripts or nodes, and grade assignments",
      forms: [
        ("LESSON…", "check lesson output and exercises"),
        ("SCRIPT…", "compare a script's output with SCRIPT.expected"),
        ("FILE.js [SETTING…]", "test your own node under faults"),
      ],
      options: [
        .update, .strict, .verbose, .junit, .publish, .handIn, .marks, .family, .set, .seed,
        .timeout,
      ],
      note: "At the prompt, \\help learn describes lesson files, and \\help labs the settings."),
    Page(
      command: "demo", summary: "run or list the distributed-systems demos",
      forms: [("[NAME [KEY=VALUE]…]…", "print the results of demos; `all` runs every one")],
      options: [.seed, .check], note: "At the prompt, \\demo NAME plays a demo step by step."),
    Page(
      command: "histories", summary: "check histories for consistency anomalies",
      forms: [("FILE…", "check Jepsen histories for linearizability and isolation")],
      options: [.explain], note: "The page docs/reference/histories.md describes the files."),
    Page(
      command: "maelstrom", summary: "run as a node in a Maelstrom test",
      forms: [("--workload NAME", "exchange messages on standard input and output")],
      options: [.workload, .seed], note: "The page docs/reference/histories.md lists the workloads."
    ),
    Page(
      command: "pipe", summary: "read requests and write results as JSON",
      forms: [("[OPTION]…", "respond to each line of standard input")],
      options: [.family, .workspace, .connect, .seed, .clock, .timeout, .memory],
      note: "The page docs/reference/scripting.md describes the protocol."),
  ]

  private static func rows(_ kinds: [Option.Kind], for command: String = "") -> [(String, String)] {
    kinds.flatMap { kind in options.filter { $0.kind == kind } }.map { option in
      let prefix = "with \(command): "
      let isOwn: Bool = option.summary.hasPrefix(prefix) && !option.summary.contains("; with")
      let head: String =
        option.names.joined(separator: ", ") + (option.value.map { " \($0)" } ?? "")
      return (head, String(option.summary.dropFirst(isOwn ? prefix.count : 0)))
    }
  }

  /// It fits an 80×24 screen.
  private static var overview: [HelpBlock] {
    let prompts: [(String, String)] = [
      ("loupe [DIR]", "open a prompt, with data in DIR or from a .sql or .db file"),
      ("loupe FAMILY", "start in kv, sql, doc, cql, cypher, search, stream or queue"),
      ("loupe ADDRESS", "connect to a server, such as redis://host"),
    ]
    return [
      .paragraph("Eight kinds of databases in one terminal."),
      .heading("usage: loupe [COMMAND] [OPTION]…"),
      .rows(prompts + pages.map { ("loupe \($0.command)", $0.summary) }), .heading("options"),
      .rows(rows([.text, .file, .format, .panes])), .blank,
      .paragraph("`loupe COMMAND --help` has a command's options. `loupe help options` has all"),
      .paragraph("options and exit statuses. `loupe help WORDS` searches all help."),
    ]
  }

  static var articles: [HelpArticle] {
    let variables: [(String, String)] = [
      ("LOUPE_HISTORY", "the history file"),
      ("LOUPE_PASSWORD", "the password for the command line's ADDRESS"),
      ("LOUPE_CONTROL", "the control socket"), ("NO_COLOR=1", "turn colors off"),
    ]
    let all = HelpArticle(
      "loupe options", summary: "all command-line options, the version, and exit status codes",
      [
        .heading("options"), .rows(rows(options.map(\.kind))), .blank, .heading("environment"),
        .rows(variables), .blank, .paragraph(exitStatuses),
      ])
    let environment = HelpArticle(
      "loupe environment", summary: "environment variables", [.rows(variables)])
    return [all, environment]
      + pages.map { page in
        let forms = page.forms.map { ("loupe \(page.command) \($0)", $1) }
        return HelpArticle(
          "loupe \(page.command)", aliases: page.command == "serve" ? ["serve"] : [],
          summary: page.summary,
          [
            .heading("usage:"), .rows(forms), .heading("options"),
            .rows(rows(page.options, for: page.command)), .blank, .paragraph(page.note),
          ])
      }
  }

  /// A command's page, or the overview.
  static func page(on topic: String?) -> [HelpBlock] {
    article(on: topic ?? "")?.blocks ?? overview
  }

  static func article(on topic: String) -> HelpArticle? {
    articles.first { $0.name == "loupe \(topic)" }
  }
}
