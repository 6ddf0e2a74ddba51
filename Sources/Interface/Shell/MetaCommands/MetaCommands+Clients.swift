import EngineAPI
import Topologies
import Workbench

extension MetaCommand {
  /// Commands for inspecting external clients and injecting faults into their requests.
  static let clientCommands: [MetaCommand] = [
    MetaCommand(
      name: "clients", group: .session, syntax: "[NUMBER]",
      summary: "list the clients connected to `loupe serve`",
      useCase: "see which applications are connected, and their queries",
      details: [
        "If you specify NUMBER, \\clients explains how that client's last statement was executed.",
        "A client that connects to a database name such as `shop@NAME` works on a copy of the "
          + "family's data. The copy is created when its first client connects and is discarded "
          + "when its last client disconnects.",
        "A client on the port of a cluster node is listed with that node, as in `sql@n2`.",
      ],
      examples: [.init("\\clients 2", "explains client 2's last statement")]
    ) { arguments in
      let number = arguments["NUMBER"]
      return Action(effect: .display, needs: .oneEngine) { context throws(EngineError) in
        guard let number else { return ClientList.outcome(context.workbench) }
        return try ClientList.why(number, context.workbench)
      }
    },
    MetaCommand(
      name: "fault", group: .faults,
      syntax: "[FAMILY EVENT [N] ACTION … | off]",
      summary: "inject a fault into a connected client's request",
      useCase: "test how your application handles errors, timeouts and dropped connections",
      explainsUseCase: true,
      details: [
        "With no argument, \\fault lists the configured faults.",
        "EVENT is one of a request's first four words (`commit`, `_search`, `basic.publish`), "
          + "`connection`, or `any`. The fault affects the Nth matching event, or the next one if "
          + "N is omitted. `^insert` matches only a first word, and skips a driver's own requests.",
        "ACTION is `drop`, `drop after`, `delay TIME`, `hold TIME`, `failover`, `failover after`, "
          + "`outage TIME`, `lag [NODE] TIME`, or `CODE [TEXT]`. A TIME needs a unit, as in 2s.",
        "`drop` closes the connection before the request runs. `drop after` runs it first, so the "
          + "client cannot know that it took effect. With @NODE, only that node's clients count.",
        "`delay` sends the reply late. `hold` runs the request late, even if its client has gone.",
        "`failover` crashes the client's node before it has replicated the request, and "
          + "`failover after` does so just before the reply. The cluster then fails over at once, "
          + "and the node rejoins it.",
        "`outage` closes all of the family's connections, and refuses new ones for that time. "
          + "`lag` delays the messages of one node, or of all but the client's.",
        "CODE is one of the real system's error codes, such as 40001 for sql or LOADING for "
          + "kv. In sql, the error aborts the transaction, as a real error would.",
        "Errors such as cql's WriteTimeout leave the write applied. `reject-item` fails the last "
          + "item of a bulk request in search, and `nack` refuses a published message in queue.",
      ],
      examples: [
        .init("\\fault sql commit 3 40001", "the third COMMIT gets a serialization failure"),
        .init("\\fault sql commit drop after", "the next COMMIT succeeds, but its reply is lost"),
        .init("\\fault kv any drop", "the next command drops the connection"),
        .init("\\fault search _search delay 2s", "delays the next search by two seconds"),
      ]
    ) { arguments throws(EngineError) in
      let (clears, words) = (arguments.has("off"), arguments.words)
      let fault =
        clears || words.isEmpty ? nil : try ClientFault(parsing: words, in: arguments.workbench)
      return Action(
        effect: .fault, needs: .oneEngine, subject: .builtIn, compared: .init(destination: .sides)
      ) {
        context in
        if clears { context.workbench.hub.injection.faults = [] }
        if let fault { context.workbench.hub.injection.faults.append(fault) }
        return FaultList.outcome(context.workbench)
      }
    },
    MetaCommand(
      name: "trial", group: .faults, syntax: "start RUNS [SETTING …] | end | passed | failed",
      programSyntax: "poll | busy | disconnect | exit PROCESS STATUS",
      isListed: false, summary: "drive `serve --shake` from a test framework",
      details: [
        "`start` saves the current state and begins the first run. Its settings are faults=LIST, "
          + "max-faults=N, seed=N and replay=SCHEDULE. Run your code, send `end` to stop the "
          + "faults, check the data, and send `passed` or `failed`.",
        "The first line of that reply is `again` if the next run has begun. Otherwise it is "
          + "`passed` or `failed`, and the report follows. A search that is incomplete has failed; "
          + "with the setting incomplete=on, its reply is `incomplete`.",
        "For races and crashes, send `poll` every few milliseconds while your code runs, or `busy` "
          + "while it uses the processor. With the setting actors=N, the reply `launch I` asks you "
          + "to start actor I, counted from 0. After the reply `crash`, send `disconnect` and stop "
          + "the code.",
        "`exit I STATUS` reports the end of an actor, or with I = 0 of the program. Run it again "
          + "if the reply is `restart`. `end` replies `failed` if these statuses fail the run. "
          + "With the setting check=off, any status other than 0 does.",
      ],
      examples: [.init("\\trial start 50 faults=drop-after", "tries to lose each write's reply")]
    ) { arguments throws(EngineError) in
      let command = try TrialCommand(arguments)
      return Action(effect: .fault, needs: .oneEngine, subject: .builtIn) {
        context throws(EngineError) in
        .message(try command.run(on: context.workbench))
      }
    },
  ]
}

/// Implements `\clients`.
private enum ClientList {
  static func outcome(_ workbench: Workbench) -> Outcome {
    guard !workbench.hub.clients.isEmpty else {
      return .message("no clients are connected; `loupe serve` accepts connections")
    }
    let rows = workbench.hub.clients.map { client -> [String?] in
      let suffix = client.copyName ?? client.node.map { "n\($0 + 1)" }
      return [
        "\(client.number)",
        workbench.families[client.familyIndex].name + (suffix.map { "@\($0)" } ?? ""),
        client.address,
        client.program.isEmpty ? nil : workbench.passwords.hiding(client.program),
        client.isRunning ? "runs" : client.isWaiting || client.isQueued ? "waits" : nil,
        "\(client.statementCount)", client.redactedLastStatement,
      ]
    }
    let names = ["client", "family", "address", "program", "state", "statements", "last"]
    return .table(names, numeric: "statements", rows: rows)
  }

  static func why(_ word: String, _ workbench: Workbench) throws(EngineError) -> Outcome {
    guard let client = workbench.hub.clients.first(where: { "\($0.number)" == word }) else {
      throw EngineError(
        "reference", .reference, "there is no client '\(word)'", hint: "\\clients lists them")
    }
    return try client.why() ?? .message("client \(word) has not run anything yet")
  }
}

/// Implements `\fault`.
private enum FaultList {
  static func outcome(_ workbench: Workbench) -> Outcome {
    guard !workbench.hub.injection.faults.isEmpty else {
      return .message("no faults are configured")
    }
    let rows = workbench.hub.injection.faults.map { fault -> [String?] in
      [
        workbench.families[fault.familyIndex].name + (fault.node.map { "@n\($0 + 1)" } ?? ""),
        fault.event, "\(fault.number)", fault.action.summary,
        fault.hasFired ? "triggered" : "\(fault.seenCount) seen",
      ]
    }
    return .table(["family", "event", "number", "what", "state"], numeric: "number", rows: rows)
  }

}
