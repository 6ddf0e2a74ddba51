import EngineAPI
import EngineHost
import Workbench

extension MetaCommand {
  static let sessionCommands: [MetaCommand] = [
    MetaCommand(
      name: "help", aliases: ["?", "h"], group: .session, syntax: "[TOPIC | WORDS]",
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
    ) { (call) throws(EngineError) in
      call.page(try HelpSystem(call.workbench, call.console).page(call.arguments))
    },
    MetaCommand(
      name: "families", group: .session,
      summary: "list the database families and the systems they emulate"
    ) { (call) throws(EngineError) in
      return call.showsListsAsPages
        ? call.page(FamilyList.page(call.workbench)) : FamilyList.outcome(call.workbench)
    },
    MetaCommand(
      name: "sessions", group: .session, summary: "list the open sessions"
    ) { (call) throws(EngineError) in
      return SessionList.outcome(call.workbench)
    },
    MetaCommand(
      name: "session", group: .session, syntax: "NAME",
      summary: "switch to another session of the current family",
      details: [
        "Typing `kv/B` on a line by itself does the same. Each session is a separate connection "
          + "with its own transaction, selected database and subscriptions. A session is opened "
          + "on first use."
      ],
      examples: [.init("\\session B", "the prompt becomes kv/B>")], argument: .session
    ) { (call) throws(EngineError) in
      guard !call.workbench.families.isEmpty else { throw .noFamilies() }
      guard RoutingTable.isName(call.arguments[0]) else {
        throw .usage("a session name can contain only letters, digits, '_', '-' and '.'")
      }
      call.workbench.current.switchTo(
        family: call.workbench.current.familyIndex, session: call.arguments[0])
      return nil
    },
    MetaCommand(
      name: "close", group: .session, syntax: "[NAME]",
      summary: "close a session, ending any transaction, subscription or blocked statement",
      examples: [.init("\\close B", "closes kv/B")], argument: .session
    ) { (call) throws(EngineError) in
      return try SessionList.close(call)
    },
    MetaCommand(
      name: "quit", aliases: ["q"], group: .session,
      summary: "exit Loupe"
    ) {
      (call) throws(EngineError) in
      try call.requireConsole().isQuitting = true
      return nil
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
    var batch = RowBatch(columnCount: 4)
    for (index, family) in workbench.families.enumerated() {
      batch.append(family.name)
      batch.append(family.system)
      batch.append(workbench.engines.isOpen(index) ? "open" : "")
      batch.append(family.summary)
    }
    let columns = ["family", "speaks", "state", "what"].map {
      Column($0, type: "text", kind: .text)
    }
    return .rows(RowList(columns: columns, batch: batch))
  }
}

/// Implements `\sessions` and `\close`.
private enum SessionList {
  static func outcome(_ workbench: Workbench) -> Outcome {
    var batch = RowBatch(columnCount: 3)
    for hostedSession in workbench.engines.activeHosts.flatMap(\.hostedSessions) {
      let isCurrent = hostedSession === workbench.currentSessionIfOpen
      batch.append(
        hostedSession.label + (workbench.servers.isAtServer(hostedSession) ? " (there)" : ""))
      batch.append(hostedSession.isWaiting ? "waits" : isCurrent ? "current" : "")
      batch.append(hostedSession.session.promptSupport?.promptMark ?? "")
    }
    let columns = ["session", "state", "mark"].map { Column($0, type: "text", kind: .text) }
    return .rows(RowList(columns: columns, batch: batch))
  }

  static func close(_ call: MetaCall) throws(EngineError) -> Outcome? {
    let workbench = call.workbench
    guard !workbench.families.isEmpty else { throw .noFamilies() }
    let host = try workbench.engines.activeHost(workbench.current.familyIndex)
    let name = call.arguments.first ?? workbench.current.sessionName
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
