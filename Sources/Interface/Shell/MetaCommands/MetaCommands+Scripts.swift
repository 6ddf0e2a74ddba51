import DataFormats
import EngineAPI
import Rendering
import Workbench

extension MetaCommand {
  static let scriptCommands: [MetaCommand] = [
    MetaCommand(
      name: "run", aliases: ["i", "include"], group: .scripts,
      syntax: "[--echo] FILE [encoding=NAME]",
      psql: .wordsIgnoringSemicolon,
      summary: "run the statements in a file",
      useCase: "execute a script",
      details: [
        "At the prompt, execution continues after an error, as in psql, and the errors are "
          + "counted. It stops at a failed `\\c`, a lost connection or a refused `\\race` or "
          + "`\\compare`, and at any error after `\\set ON_ERROR_STOP on`. In a script, it stops "
          + "at the first error unless Loupe was started with --keep-going. To load a dump, use "
          + "`\\import`.",
        "The file is in UTF-8, unless it has a byte order mark or you name its encoding.",
        "The file's extension selects its family (.sql, .cql, .cypher, .js, .redis, .http), "
          + "unless the file selects a family itself or you are connected to a real server.",
        "When you run a long file from the prompt, only errors, notices and a final summary "
          + "are printed. Use `--echo` to print every result.",
      ]
    ) { arguments throws(EngineError) in
      let (path, showsResults) = (try arguments.required("FILE"), arguments.has("--echo"))
      let encoding = try arguments.option("encoding").map(TextEncoding.init(option:))
      return Action(effect: .script, needs: .allEngines, inputs: [.file(path)]) {
        context throws(EngineError) in
        try ScriptFile(path, at: try context.requireConsole()).run(
          showsResults: showsResults, encoding: encoding)
      }
    },
    MetaCommand(
      name: "record", group: .scripts, syntax: "FILE | all FILE | off",
      summary: "write the session as a script, a draft lesson or a web page",
      useCase: "turn a session into a script to share or replay, or to write your own lesson",
      explainsUseCase: true,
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
    ) { arguments in
      let (path, isWhole) = (arguments["FILE"], arguments.has("all"))
      return Action(effect: .script, needs: .allEngines, recording: .omitted) {
        context throws(EngineError) in
        let console = try context.requireConsole()
        guard let path else { return try console.sittingLog.stopRecorder(at: console) }
        let file = RecordingFile(path: path, console: console)
        return try isWhole ? file.writeSitting() : file.startRecorder()
      }
    },
    MetaCommand(
      name: "learn", group: .scripts, syntax: "[FOLDER] [LESSON | WORDS]",
      summary: "start a lesson; with no argument, list the lessons",
      useCase: "take or continue a course for beginners, with exercises, and see your progress",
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
    ) { arguments in
      let words = arguments.words
      return Action(effect: .session, needs: .allEngines, recording: .omitted) {
        context throws(EngineError) in
        guard let learn = context.console?.hooks.learn else {
          throw .usage("\\learn needs a prompt", hint: "loupe run plays a lesson without one")
        }
        learn(words)
        return nil
      }
    },
    MetaCommand(
      name: "set", group: .scripts, syntax: "[NAME [TEXT]]",
      psql: .assignment, summary: "set a variable; with no argument, list the variables",
      details: [
        "In a statement, `:name` is replaced by the value and `:'name'` by the quoted "
          + "value. Use `:{name}` when the name is directly followed by letters. Loupe does "
          + "not substitute variables that are undefined or that appear inside quotes.",
        "In sql, strings and variables are joined without spaces, as in psql.",
      ],
      examples: [.init("\\set key user:1", "GET :key now reads user:1")], argument: .variable
    ) { arguments throws(EngineError) in
      guard let name = arguments["NAME"] else {
        return Action(effect: .script, needs: .noEngine) { context throws(EngineError) in
          variableList(try context.requireConsole().script.variables)
        }
      }
      guard Variables.isName(name) else {
        throw .usage("a variable name can contain only letters, digits and '_'")
      }
      return assignment(of: arguments.all("TEXT").joined(), to: name)
    },
    MetaCommand(
      name: "unset", group: .scripts, syntax: "NAME", psql: .words, summary: "delete a variable",
      argument: .variable
    ) { arguments throws(EngineError) in
      assignment(of: nil, to: try arguments.required("NAME"))
    },
    MetaCommand(
      name: "echo", group: .scripts, inLesson: .observation, syntax: "[-n] [TEXT]", text: .words,
      psql: .text, summary: "print a line of text",
      details: ["`-n` omits the line break."]
    ) { arguments in
      echo(arguments)
    },
    MetaCommand(
      name: "restrict", group: .scripts, syntax: "KEY",
      isListed: false,
      summary: "block backslash commands until \\unrestrict is run with the same key",
      details: [
        "pg_dump wraps its output in \\restrict and \\unrestrict, so that dumped data cannot be "
          + "run as backslash commands."
      ]
    ) { arguments throws(EngineError) in
      let key = try arguments.required("KEY")
      return Action(effect: .script, needs: .noEngine) { context throws(EngineError) in
        try context.requireConsole().script.restriction = key
        return nil
      }
    },
    MetaCommand(
      name: "unrestrict", group: .scripts, syntax: "KEY",
      role: .endsRestriction, isListed: false,
      summary: "allow backslash commands again after \\restrict"
    ) { arguments throws(EngineError) in
      let key = try arguments.required("KEY")
      return Action(effect: .script, needs: .noEngine) { context throws(EngineError) in
        let console = try context.requireConsole()
        guard console.script.restriction == key else {
          throw .usage(
            console.script.restriction == nil
              ? "commands are not restricted" : "the key does not match the one given to \\restrict"
          )
        }
        console.script.restriction = nil
        return nil
      }
    },
    MetaCommand(
      name: "history", group: .scripts, syntax: "[COUNT]",
      summary: "show the most recent statements",
      useCase: "find commands that you typed earlier",
      examples: [.init("\\history 20", "shows the last 20 statements")]
    ) { arguments throws(EngineError) in
      let count = try arguments.count("COUNT") ?? 50
      return Action(effect: .display, needs: .noEngine, recording: .omitted) {
        context throws(EngineError) in
        let console = try context.requireConsole()
        for entry in console.hooks.history(count) { console.printer.target.write(entry + "\n") }
        return nil
      }
    },
  ]

  private static func assignment(of text: String?, to name: String) -> Action {
    // The sides of a comparison have no client that could keep such a setting.
    let isRefused = text != nil && TransactionSettings.names.contains(name)
    return Action(
      effect: .script, needs: name == TransactionSettings.autocommit ? .oneEngine : .noEngine,
      compared: .init(destination: isRefused ? .refused : nil)
    ) { context throws(EngineError) in
      let script = try context.requireConsole().script
      try context.asOneStep { () throws(EngineError) in
        try script.set(variable: name, to: text, in: context.workbench)
      }
      return nil
    }
  }

  private static func variableList(_ variables: Variables) -> Outcome {
    .table(["variable", "value"], rows: variables.sorted.map { [$0.name, $0.value] })
  }
}
