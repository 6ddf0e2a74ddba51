import EngineAPI
import EngineHost
import Workbench

extension MetaCommand {
  static let sessionCommands: [MetaCommand] = [
    MetaCommand(
      name: "help", aliases: ["?", "h"], group: .session, inLesson: .inspection,
      syntax: "[TOPIC | WORDS]",
      summary: "show a help page, or search all help",
      details: [
        "TOPIC can be a backslash command, a family, a statement, a group of statements, or a term "
          + "of `\\help glossary`. With no argument, \\help shows the main commands by task. "
          + "`\\help commands` lists the others.",
        "Other words search the commands, views, demos, lessons, terms and statements of all "
          + "families. At the prompt, `? WORDS` shows the matches as you type. Down selects one, "
          + "and Enter puts it on the prompt.",
      ],
      examples: [
        .init("\\help undo", "explains \\undo"),
        .init("\\help keys", "lists the keyboard shortcuts"),
      ], argument: .help
    ) { arguments in
      let words = arguments.words
      return Action(effect: .display, needs: .noEngine, onScreen: .display, recording: .omitted) {
        context throws(EngineError) in
        context.page(try HelpSystem(context.workbench, context.console).page(words))
      }
    },
    MetaCommand(
      name: "families", group: .session,
      summary: "list the database families and the systems they emulate",
      useCase: "see which kinds of database are available, and their versions"
    ) { _ in
      Action(effect: .display, needs: .noEngine) { context throws(EngineError) in
        context.showsListsAsPages
          ? context.page(FamilyList.page(context.workbench)) : FamilyList.outcome(context.workbench)
      }
    },
    MetaCommand(
      name: "sessions", group: .session, inLesson: .observation, summary: "list the open sessions"
    ) { _ in
      Action(effect: .reads, needs: .allEngines) { SessionList.outcome($0.workbench) }
    },
    MetaCommand(
      name: "session", group: .session, syntax: "NAME",
      summary: "switch to another session of the current family",
      useCase: "open a second connection, and run two concurrent transactions as two users",
      explainsUseCase: true,
      details: [
        "Typing `kv/B` on a line by itself does the same. Each session is a separate connection "
          + "with its own transaction, selected database and subscriptions. A session is opened "
          + "on first use."
      ],
      examples: [.init("\\session B", "the prompt becomes kv/B>")], argument: .session
    ) { arguments throws(EngineError) in
      let name = try arguments.required("NAME")
      guard RoutingTable.isName(name) else {
        throw .usage("a session name can contain only letters, digits, '_', '-' and '.'")
      }
      return Action(
        effect: .session, needs: .oneEngine, onScreen: .display,
        compared: .init(destination: .session(name))
      ) { context throws(EngineError) in
        context.warn(ifOff: name, "`\\session main` returns to the first session")
        context.workbench.current.switchTo(family: try context.family(), session: name)
        return nil
      }
    },
    MetaCommand(
      name: "close", group: .session, disrupts: true, syntax: "[NAME]",
      summary: "close a session, ending any transaction, subscription or blocked statement",
      examples: [.init("\\close B", "closes kv/B")], argument: .session
    ) { arguments in
      let name = arguments["NAME"]
      return Action(
        effect: .data(onServer: true), needs: .allEngines, compared: .init(closes: .session(name))
      ) { context throws(EngineError) in
        try SessionList.close(name, context)
      }
    },
    MetaCommand(
      name: "quit", aliases: ["q"], group: .session,
      psql: .own, summary: "exit Loupe", useCase: "leave the program"
    ) { _ in
      Action(effect: .settings, needs: .noEngine, recording: .omitted) {
        context throws(EngineError) in
        try context.requireConsole().isQuitting = true
        return nil
      }
    },
  ]
}

/// Implements `\families`.
private enum FamilyList {
  static func page(_ workbench: Workbench) -> [HelpBlock] {
    let rows = workbench.families.enumerated().map { index, family in
      let state = workbench.engines.isOpen(index) ? " (open)" : ""
      return (family.name, "\(family.system)\(state): \(family.summary)")
    }
    return [.rows(rows)]
  }

  static func outcome(_ workbench: Workbench) -> Outcome {
    let rows = workbench.families.enumerated().map { index, family in
      [family.name, family.system, workbench.engines.isOpen(index) ? "open" : "", family.summary]
    }
    return .table(["family", "speaks", "state", "what"], rows: rows)
  }
}

/// Implements `\sessions` and `\close`.
private enum SessionList {
  static func outcome(_ workbench: Workbench) -> Outcome {
    let rows = workbench.engines.activeHosts.flatMap(\.hostedSessions).map { hosted -> [String?] in
      [
        hosted.label + (workbench.servers.isAtServer(hosted) ? " (there)" : ""),
        hosted.isWaiting ? "waits" : hosted === workbench.currentSessionIfOpen ? "current" : "",
        hosted.session.promptSupport?.promptMark ?? "",
      ]
    }
    return .table(["session", "state", "mark"], rows: rows)
  }

  static func close(_ named: String?, _ context: CommandContext) throws(EngineError) -> Outcome? {
    let workbench = context.workbench
    let host = try workbench.engines.activeHost(try context.family())
    let name = named ?? workbench.current.sessionName
    guard let hostedSession = host.existingSession(named: name) else {
      throw .unknownSession(name, known: host.hostedSessions.map(\.name))
    }
    workbench.engines.closeHostedSession(hostedSession)
    if name == workbench.current.sessionName {
      workbench.current.switchTo(family: workbench.current.familyIndex)
    }
    return nil
  }
}
