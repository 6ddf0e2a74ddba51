import EngineAPI
import Rendering
import Workbench

extension MetaCommand {
  static let scriptCommands: [MetaCommand] = [
    MetaCommand(
      name: "run", aliases: ["i", "include"], group: .scripts, syntax: "[--echo] FILE",
      summary: "run the statements in a file",
      details: [
        "Execution stops at the first error unless Loupe was started with --keep-going.",
        "The file's extension selects its family (.sql, .cql, .cypher, .js, .redis, .http), "
          + "unless the file selects a family itself or you are connected to a real server.",
        "When you run a long file from the prompt, only errors, notices and a final summary "
          + "are printed. Use `--echo` to print every result.",
      ]
    ) { (call) throws(EngineError) in
      let words = call.arguments.filter { $0 != "--echo" }
      guard words.count == 1 else { throw call.usageError() }
      return try call.requireConsole().runFile(
        words[0], showsResults: words.count < call.arguments.count)
    },
    MetaCommand(
      name: "record", group: .scripts, syntax: "FILE | all FILE | off",
      summary: "write the session as a script, a draft lesson or a web page",
      details: [
        "`\\record all FILE` writes what has happened so far. `\\record FILE` writes what "
          + "happens next, until `\\record off`.",
        "The recording is a script that `loupe run` replays with the same seed and pauses. Typos "
          + "are left out, and other errors are marked as expected. If FILE ends in .lesson.md, "
          + "it is a draft lesson with the results. After `all`, FILE can also end in .html: one "
          + "page with the screen at each step, the verdict and the script.",
        "Loupe asks for confirmation before it overwrites an existing file.",
      ],
      examples: [
        .init("\\record all failover.html", "writes a page for someone who has no Loupe"),
        .init("\\record shop.lesson.md", "starts a draft lesson"),
        .init("\\record off", "stops recording"),
      ]
    ) { (call) throws(EngineError) in
      let (console, words) = (try call.requireConsole(), call.arguments)
      return words.count == 2
        ? try console.recordAll(to: words[1]) : try console.record(to: words[0])
    },
    MetaCommand(
      name: "learn", group: .scripts, syntax: "[FOLDER] [LESSON | WORDS]",
      summary: "start a lesson; with no argument, list the lessons",
      details: [
        "Specify a lesson by its number, name, topic or file. To use your own course, "
          + "specify a FOLDER of `.lesson.md` files. Lessons use separate databases, so "
          + "your data is not "
          + "affected.",
        "To write a lesson, first record a draft with `\\record NAME.lesson.md`. An "
          + "exercise has three parts: a `- [ ] TASK` line, a `<!-- check` block that lists "
          + "statements and their expected rows, and a solution. `loupe test FILE` verifies "
          + "the lesson. The page "
          + "docs/reference/writing-lessons.md describes the format.",
      ],
      examples: [.init("\\learn mvcc", "starts the lesson on MVCC")]
    ) { (call) throws(EngineError) in
      guard let learn = call.console?.hooks.learn else {
        throw .usage("\\learn needs a prompt", hint: "loupe run plays a lesson without one")
      }
      try learn(call.arguments)
      return nil
    },
    MetaCommand(
      name: "set", group: .scripts, syntax: "[NAME [TEXT]]",
      summary: "set a variable; with no argument, list the variables",
      details: [
        "In a statement, `:name` is replaced by the value and `:'name'` by the quoted "
          + "value. Use `:{name}` when the name is directly followed by letters. Loupe does "
          + "not substitute variables that are undefined or that appear inside quotes.",
        "In sql, strings and variables are joined without spaces, as in psql.",
      ],
      examples: [.init("\\set key user:1", "GET :key now reads user:1")], argument: .variable
    ) { (call) throws(EngineError) in
      let console = try call.requireConsole()
      guard let name = call.arguments.first else { return variableList(console.script.variables) }
      guard Variables.isName(name) else {
        throw .usage("a variable name can contain only letters, digits and '_'")
      }
      try console.set(variable: name, to: call.arguments.dropFirst().joined())
      return nil
    },
    MetaCommand(
      name: "unset", group: .scripts, syntax: "NAME", summary: "delete a variable",
      argument: .variable
    ) { (call) throws(EngineError) in
      try call.requireConsole().set(variable: call.arguments[0], to: nil)
      return nil
    },
    MetaCommand(
      name: "echo", group: .scripts, syntax: "[-n] [TEXT]", readsItsText: true,
      summary: "print a line of text",
      details: ["`-n` omits the line break."]
    ) { (call) throws(EngineError) in
      let console = try call.requireConsole()
      console.printer.renderer.dataOutput(console.printer.target).write(call.echoedText)
      return nil
    },
    MetaCommand(
      name: "restrict", group: .scripts, syntax: "KEY",
      summary: "block backslash commands until \\unrestrict is run with the same key",
      details: [
        "pg_dump wraps its output in \\restrict and \\unrestrict, so that dumped data cannot be "
          + "run as backslash commands."
      ]
    ) { (call) throws(EngineError) in
      try call.requireConsole().script.restriction = call.arguments[0]
      return nil
    },
    MetaCommand(
      name: "unrestrict", group: .scripts, syntax: "KEY",
      summary: "allow backslash commands again after \\restrict"
    ) { (call) throws(EngineError) in
      let console = try call.requireConsole()
      guard console.script.restriction == call.arguments[0] else {
        throw .usage(
          console.script.restriction == nil
            ? "commands are not restricted" : "the key does not match the one given to \\restrict")
      }
      console.script.restriction = nil
      return nil
    },
    MetaCommand(
      name: "history", group: .scripts, syntax: "[COUNT]",
      summary: "show the most recent statements",
      examples: [.init("\\history 20", "shows the last 20 statements")]
    ) { (call) throws(EngineError) in
      let console = try call.requireConsole()
      let count = call.arguments.first.map { Int($0) } ?? 50
      guard let count, count > 0 else { throw call.usageError() }
      for entry in console.hooks.history(count) { console.printer.target.write(entry + "\n") }
      return nil
    },
  ]

  private static func variableList(_ variables: Variables) -> Outcome {
    var batch = RowBatch(columnCount: 2)
    for (name, value) in variables.sorted {
      batch.append(name)
      batch.append(value)
    }
    let columns = ["variable", "value"].map { Column($0, type: "text", kind: .text) }
    return .rows(RowList(columns: columns, batch: batch))
  }
}
