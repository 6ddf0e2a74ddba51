import EngineAPI
import EngineHost
import Workbench

extension MetaCommand {
  /// Commands for connecting to real servers, and psql's `\connect`.
  static let serverCommands: [MetaCommand] = [
    MetaCommand(
      name: "connect", aliases: ["c"], group: .session,
      syntax: "ADDRESS | here | there | [DATABASE | - [ROLE]]", text: .words,
      psql: .own, laterLines: .redirected,
      summary: "connect to a real server, or switch to another database",
      useCase: "query your own remote or production database",
      details: [
        "ADDRESS is SCHEME://[USER[:PASSWORD]@]HOST[:PORT][,HOST…][/DATABASE][?OPTION=VALUE&…]. "
          + "The scheme selects the family: postgresql, mongodb, redis, cassandra, bolt, http, "
          + "kafka or amqp. PostgreSQL also takes `host=HOST dbname=DATABASE`. `here` switches to "
          + "the family's built-in engine, and `there` switches back to the server.",
        "At a terminal, Loupe asks for a missing password. You can also set PGPASSWORD, "
          + "REDISCLI_AUTH or NEO4J_PASSWORD, or use ~/.pgpass. LOUPE_PASSWORD applies only to the "
          + "address on the command line. A password in an address is never written to the "
          + "history file or to a recording.",
        "To use TLS, specify rediss, amqps, https, bolt+s, `tls=true`, or PostgreSQL's `sslmode`. "
          + "`ca=FILE` sets the certificate authority, and `insecure=true` disables certificate "
          + "verification. `cert=FILE`, `key=FILE` and `key_password` set a client certificate.",
        "`connect_timeout` defaults to 10 seconds. After a temporary error, such as a leader "
          + "election, Loupe pauses and retries for up to `retry_timeout` seconds (15, or 30 for "
          + "neo4j://), but only if a retry cannot apply a write twice. neo4j:// sends queries to "
          + "the cluster's leader; bolt:// stays with the server in the address.",
        "Options for PostgreSQL: host, port, dbname, options, search_path, application_name, "
          + "target_session_attrs, passfile, service, channel_binding, require_auth, and libpq's "
          + "environment variables (PGHOST, PGSSLMODE and so on). MongoDB: authSource, "
          + "authMechanism, replicaSet, directConnection, w, journal, wtimeoutMS, "
          + "readConcernLevel, retryReads, retryWrites, appName. Redis: db, protocol, client_name. "
          + "Cassandra: keyspace. Neo4j: database, policy. Elasticsearch: apikey. Kafka: "
          + "security.protocol, sasl.mechanism, client.id. RabbitMQ: auth_mechanism, frame_max, "
          + "channel_max, blocked_connection_timeout.",
        "Loupe ignores tuning options, such as pool sizes, and prints a notice. Unknown options, "
          + "invalid values and conflicting options are rejected before Loupe connects.",
        "Each session has its own connection. If it drops in sql, kv or queue, a script stops. "
          + "The prompt refuses the next statement and says what was lost; the one after it "
          + "reconnects. The other families reconnect by themselves. If a transaction or WATCH was "
          + "active, statements fail until you roll back. If the session had temporary tables, "
          + "advisory locks or exclusive queues, they fail until you run \\connect again.",
        "On a server, \\view lists the views that it offers, and `\\load there` and `\\race there` "
          + "run experiments. \\undo, \\sample, faults and lessons work only with the built-in "
          + "engines.",
      ],
      examples: [
        .init(
          "\\connect postgresql://ann@localhost/shop", "the prompt becomes sql=localhost:5432>"),
        .init("\\connect redis://localhost:7000", "connects to a cluster through any node"),
        .init("\\connect shop", "switches to the database shop"),
      ]
    ) { arguments throws(EngineError) in
      if let address = serverAddress(in: arguments) {
        return Action(effect: .session, needs: .allEngines) { context throws(EngineError) in
          let connection = try context.workbench.servers.connect(to: address)
          return .message(
            "\(context.workbench.current.family?.name ?? "") is connected to \(connection.summary)")
        }
      }
      let choosesServer = ["here": false, "there": true][arguments.text]
      let (words, refusal) = (arguments.words.compactMap(databaseWord), arguments.usageError())
      return Action(effect: .session, needs: .allEngines) { context throws(EngineError) in
        let workbench = context.workbench
        // Without a server connection, `here` and `there` are ordinary database names.
        if let choosesServer, workbench.servers.server(of: try context.family()) != nil {
          if !choosesServer, workbench.loads.serverLoad?.isRunning == true {
            workbench.notices.append(Notice("the load on the server goes on until \\load off"))
          }
          try workbench.servers.choose(server: choosesServer)
          return try connectionInfo(workbench)
        }
        guard workbench.current.family?.shellSupport.connectsToDatabases == true else {
          throw refusal
        }
        let text = Array("\\connect \(words.joined(separator: " "))".utf8)
        return try workbench.execute(text.span, in: try workbench.currentSession())
      }
    },
    MetaCommand(
      name: "disconnect", group: .session, syntax: "[FAMILY]", laterLines: .redirected,
      summary: "disconnect from a real server and return to the built-in engine"
    ) { arguments throws(EngineError) in
      let named = try arguments.family()
      return Action(effect: .session, needs: .allEngines) { context throws(EngineError) in
        let family = try context.family(named)
        guard let server = context.workbench.servers.server(of: family) else {
          throw .notConnected(context.workbench.families[family].name)
        }
        context.workbench.servers.disconnect(family)
        return .message("disconnected from \(server.engine.connection.endpoint)")
      }
    },
    MetaCommand(
      name: "conninfo", group: .session, summary: "show the current session and its connection"
    ) { _ in
      Action(effect: .session, needs: .allEngines) { context throws(EngineError) in
        try connectionInfo(context.workbench)
      }
    },
  ]

  private static func connectionInfo(_ workbench: Workbench) throws(EngineError) -> Outcome {
    let label = try workbench.currentSession().label
    let server = workbench.servers.chosen(of: workbench.current.familyIndex)
    let location = server.map { "with \($0.engine.connection.summary)" } ?? "in this process"
    let login = workbench.loginSummary.map { "\nIt uses \($0)." } ?? ""
    return .message("This is session \(label), \(location).\(login)")
  }

  /// A URL or a connection string. `dbname=shop` by itself names a database of the same server.
  private static func serverAddress(in typed: CommandArguments) -> String? {
    let arguments = typed.words
    guard let first = arguments.first else { return nil }
    guard case let text = String(first.trimmingPrefix("\"")), KeywordAddress.isOne(text) else {
      return AddressSecret.start(in: first[...]) == nil ? nil : first
    }
    // The shell does not know libpq's way to escape a quote.
    if KeywordAddress.isOne(typed.text), typed.text.contains("\\'") { return typed.text }
    // The shell has removed the quotes around each value, or around the whole string.
    let address =
      arguments.count == 1
      ? String(text.dropLast(first.hasPrefix("\"") && text.hasSuffix("\"") ? 1 : 0))
      : arguments.map { word in
        guard let sign = word.firstIndex(of: "=") else { return word }
        let value = word[sign...].dropFirst().replacing(/['\\]/) { "\\" + $0.0 }
        return "\(word[...sign])'\(value)'"
      }.joined(separator: " ")
    return (try? KeywordAddress.options(in: address))?.keys.sorted() == ["dbname"] ? nil : address
  }

  /// Extracts the database name for \connect. psql allows a trailing semicolon, and dumps write
  /// `-reuse-previous=on "dbname='shop'"`.
  private static func databaseWord(_ argument: String) -> String? {
    if argument.hasPrefix("-reuse-previous") { return nil }
    var name = argument[...]
    while name.last == ";" { name.removeLast() }
    if name.hasPrefix("dbname=") { name = name.dropFirst("dbname=".count) }
    return "\"" + name.filter { $0 != "\"" && $0 != "'" } + "\""
  }
}

extension EngineError {
  /// The refusal of an experiment that would write to a real server without being asked to.
  func suggestingThere(_ command: String) -> EngineError {
    var error = self
    error.hint = "`\(command)` runs it on the server, and `\\connect here` leaves the server."
    return error
  }
}
