import EngineAPI
import Experiments
import Workbench

extension MetaCommand {
  static let designCommands = [
    MetaCommand(
      name: "operation", group: .scripts, syntax: "[NAME [WHEN] STATEMENT]",
      summary: "define an operation of your design, for \\judge",
      details: [
        "STATEMENT may start with a family. The judge replaces `$name` with a parameter's value, "
          + "and adds no quotes. With no argument, \\operation lists the definitions.",
        "Without WHEN, the statement replaces the operation. With WHEN, it is appended: `then` "
          + "always runs, `if` runs after a yes, `else` after a no, and `each` once for each value "
          + "of the previous result. `$it` is that value, or otherwise the result's first value.",
        "An operation returns its last result. A result means no if it is empty or starts with 0 "
          + "or false. A tag such as UPDATE 1 returns its count, and COMMIT has no result.",
      ],
      examples: [
        .init("\\operation price kv GET price:$id", "reads a cache"),
        .init("\\operation price else sql SELECT price FROM t WHERE id = $id", "handles a miss"),
      ]
    ) { arguments throws(EngineError) in
      try operation(arguments)
    },
    MetaCommand(
      name: "judge", group: .scripts, inLesson: .observation, syntax: "FILE [SEED]",
      summary: "rehearse a schema migration, or test your operations under a workload",
      details: [
        "A script in a database's language, such as `0042.sql`, is a migration. It runs on a copy, "
          + "and the report lists each statement's locks and work. If an existing table is "
          + "scanned or rewritten under a lock that blocks reads or writes, the report gives a "
          + "safer way, and a script exits with status 4. The tables may be empty.",
        "Any other FILE is a workload. It calls each \\operation on a copy of your databases and "
          + "injects faults. The report compares the cost per call with a par, and gives a verdict "
          + "on each requirement. If one is violated, a script exits with status 4. A pass lists "
          + "what was not tested.",
        "Concurrent calls run in many orders. They can overlap inside sql and doc statements, and "
          + "on a ring. A call is repeated after a serialization failure, a deadlock or a write "
          + "conflict. A race that Loupe cannot overlap gets a `?` and status 1.",
        "`\\view capacity` shows each node's load in the last run. Capacity is Loupe's own model: "
          + "a number of rows read and written. An overloaded node does not slow down. A "
          + "topology with `capacity=` is refused, as are `spanner` and `multileader`.",
        "FILE starts with `reference FAMILY`, `setup STATEMENT`, `write|decision|list|set NAME "
          + "STATEMENT`, `par NAME READ WRITTEN NODES MESSAGES` and `share PERCENT`. Each `require "
          + "TEXT` is followed by its tests: `run|measure|remeasure|race|retry|with NAME QUERY`, "
          + "`fault crash|evict|lag|stop|start`, `[with] wait N [hours|days]`, `limit NAME "
          + "read|written|nodes|messages N`, `nodes N`, `capacity ROWS`, `rowsize BYTES`, "
          + "`tolerate PERCENT` and `advice TEXT`.",
      ]
    ) { arguments throws(EngineError) in
      let (path, seed) = (try arguments.required("FILE"), arguments.seed ?? 0)
      return Action(effect: .experiment, needs: .allEngines, inputs: [.file(path)]) {
        context throws(EngineError) in
        let script = try context.requireConsole().script
        let bytes = try context.files.contents(of: path, context.workbench.budget)
        let text = try String(fileContents: bytes, path: path)
        if let migration = try MigrationJudge(path, on: context.workbench) {
          return try migration.run(text, in: script)
        }
        let workload = try DesignWorkload(parsing: text, path: path) {
          line, family in
          guard !script.variables.isEmpty,
            let index = context.workbench.families.index(named: family),
            let session = try? context.workbench.hostedSession(
              family: index, session: Workbench.mainSession)
          else { return line }
          let text = Array(line.utf8)
          return context.console?.substituting(text.span, in: session).map {
            String(decoding: $0, as: UTF8.self)
          } ?? line
        }
        let report = try DesignJudge(
          workload, operations: script.operations, on: context.workbench, seed: seed
        ).run()
        context.workbench.views.publish(report.load, as: .capacity)
        if !report.hasPassed {
          script.noteVerdict(report.judgment.isViolated ? .violation : .untested)
        }
        return .view(name: "judge", report)
      }
    },
  ]

  private static func operation(_ arguments: CommandArguments) throws(EngineError) -> Action {
    guard !arguments.text.isEmpty else {
      return Action(effect: .script, needs: .noEngine) { context throws(EngineError) in
        let (script, families) = (
          try context.requireConsole().script, context.workbench.familyNames
        )
        let lines = script.operations.sorted { $0.key < $1.key }.flatMap { name, steps in
          steps.enumerated().map {
            "\(name) \($0 == 0 ? "" : "\($1.condition.rawValue) ")\(families[$1.family]) "
              + context.workbench.passwords.hiding($1.text)
          }
        }
        return .message(
          lines.isEmpty ? "No operations are defined." : lines.joined(separator: "\n"))
      }
    }
    var (name, text) = arguments.text.splitAtFirstWord
    let condition = OperationStep.Condition(rawValue: text.splitAtFirstWord.word)
    if condition != nil { text = text.splitAtFirstWord.rest }
    let named = arguments.workbench.families.index(named: text.splitAtFirstWord.word)
    if named != nil { text = text.splitAtFirstWord.rest }
    guard Variables.isName(name), !text.isEmpty else { throw arguments.usageError() }
    return Action(effect: .script, needs: .oneEngine) { context throws(EngineError) in
      let script = try context.requireConsole().script
      guard let earlier = condition == nil ? [] : script.operations[name] else {
        throw .usage(
          "\(name) has no first statement", hint: "Start with \\operation \(name) STATEMENT.")
      }
      let step = OperationStep(
        condition: condition ?? .then, family: try context.family(named), text: text)
      script.operations[name] = earlier + [step]
      return nil
    }
  }
}
