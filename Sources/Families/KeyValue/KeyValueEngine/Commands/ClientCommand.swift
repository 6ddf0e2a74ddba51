import EngineAPI

/// CLIENT: inspects and manages client connections.
enum ClientCommand {
  private static let helpLines = [
    "CLIENT <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
    "CACHING (YES|NO)",
    "    Enable/disable tracking of the keys for next command in OPTIN/OPTOUT modes.",
    "GETREDIR",
    "    Return the client ID we are redirecting to when tracking is enabled.",
    "GETNAME",
    "    Return the name of the current connection.",
    "ID",
    "    Return the ID of the current connection.",
    "INFO",
    "    Return information about the current client connection.",
    "KILL <option> ...",
    "    Kill connections. Options are: ADDR, LADDR, TYPE, USER, SKIPME, ID.",
    "LIST",
    "    Return information about client connections.",
    "NO-TOUCH (ON|OFF)",
    "    Will not touch LRU/LFU stats when this mode is on.",
    "PAUSE <timeout> [WRITE|ALL]",
    "    Suspend all, or just write, clients for <timeout> milliseconds.",
    "UNPAUSE",
    "    Stop the current client pause, resuming traffic.",
    "REPLY (ON|OFF|SKIP)",
    "    Control the replies sent to the current connection.",
    "SETINFO (LIB-NAME|LIB-VER) <value>",
    "    Set the name or the version of the client library.",
    "SETNAME <name>",
    "    Assign the name <name> to the current connection.",
    "TRACKING (ON|OFF) [REDIRECT <id>] [BCAST] [PREFIX <prefix> [...]]",
    "         [OPTIN] [OPTOUT] [NOLOOP]",
    "    Control server assisted client side caching.",
    "TRACKINGINFO",
    "    Report tracking status for the current connection.",
    "UNBLOCK <clientid> [TIMEOUT|ERROR]",
    "    Unblock the specified blocked client.",
    "HELP",
    "    Print this help.",
  ]

  static func run(_ call: Call) throws(EngineError) -> Reply {
    let session = call.client
    switch call[1].text.lowercased() {
    case "id": return .integer(session.id)
    case "getname": return session.clientName.isEmpty ? .null : .bulk(session.clientName)
    case "setname":
      guard call.count == 3 else { throw .wrongArgumentCount("client|setname") }
      try checkName(call[2])
      session.clientName = call[2].copied
      return .ok
    case "setinfo": return try setInformation(call)
    case "no-touch":
      guard call.count == 3 else { throw .wrongArgumentCount("client|no-touch") }
      guard call.isWord(2, "on") || call.isWord(2, "off") else { throw .syntax }
      session.touchesKeys = call.isWord(2, "off")
      return .ok
    case "info": return .text(line(session, call) + "\n")
    case "list": return .text(try listed(call).map { line($0, call) + "\n" }.joined())
    case "unblock": return try unblock(call)
    case "kill": return try kill(call)
    case "pause": return try pause(call)
    case "restore-pause": return try restorePause(call)
    case "unpause":
      session.engine.pause = nil
      session.engine.deferredWork.append { engine in
        for wait in engine.keyspace.waits.postponed where wait.session.wait != nil {
          engine.resume(wait)
        }
      }
      return .ok
    case "reply": return try reply(call)
    case "tracking": return try track(call)
    case "trackinginfo": return trackingInformation(session)
    case "caching": return try markNext(call)
    case "getredir": return .integer(redirection(session))
    case "no-evict":
      // Accepted without effect, because Loupe never evicts clients.
      guard call.count == 3, call.isWord(2, "on") || call.isWord(2, "off") else { throw .syntax }
      if call.isWord(2, "on") { session.notices.names = ["NO-EVICT"] }
      return .ok
    case "help": return .array(helpLines.map(Reply.status))
    default: throw .unknownSubcommand(call[1], of: "client")
    }
  }

  private static func setInformation(_ call: Call) throws(EngineError) -> Reply {
    guard call.count == 4 else { throw .wrongArgumentCount("client|setinfo") }
    let isName = call.isWord(2, "lib-name")
    guard isName || call.isWord(2, "lib-ver") else {
      throw .reply("ERR Unrecognized option '\(call[2].text.prefix(128))'")
    }
    try checkName(call[3], of: call[2].text)
    if isName {
      call.client.library.name = call[3].text
    } else {
      call.client.library.version = call[3].text
    }
    return .ok
  }

  static func checkName(_ name: Word, of subject: String = "Client names") throws(EngineError) {
    guard name.allSatisfy({ $0 >= 0x21 && $0 <= 0x7E }) else {
      throw .reply("ERR \(subject) cannot contain spaces, newlines or special characters.")
    }
  }

  private static func line(_ session: KeyValueSession, _ call: Call) -> String {
    var flags = session.isMonitoring ? "O" : ""
    if session.subscriptionCount + session.shardChannels.count > 0 { flags += "P" }
    if session.wait != nil { flags += "b" }
    if session.queuedCommands != nil { flags += "x" }
    if session.tracking != nil { flags += "t" }
    if !session.touchesKeys { flags += "T" }
    let last = session.lastTrace.commandIndex
    var command = last < 0 ? "NULL" : CommandTable.shared.commands[last].name
    // The trace of the caller's own command is not complete yet.
    if session === call.client { command = "client|\(call[1].text.lowercased())" }
    let times = session.commandMilliseconds ?? (first: call.now, last: call.now)
    return "id=\(session.id) addr=\(address(of: session)) laddr=loupe name="
      + String(decoding: session.clientName, as: UTF8.self)
      + " age=\((call.now - times.first) / 1000) idle=\((call.now - times.last) / 1000)"
      + " flags=\(flags.isEmpty ? "N" : flags) db=\(session.databaseIndex)"
      + " sub=\(session.channels.count) psub=\(session.patterns.count)"
      + " ssub=\(session.shardChannels.count) multi=\(session.queuedCommands?.count ?? -1)"
      + " qbuf=0 qbuf-free=0 argv-mem=0 multi-mem=0 obl=0 oll=0 omem=0 tot-mem=0 cmd=\(command)"
      + " user=default redir=\(redirection(session)) resp=\(session.protocolVersion)"
      + " lib-name=\(session.library.name) lib-ver=\(session.library.version)"
  }

  private static func unblock(_ call: Call) throws(EngineError) -> Reply {
    guard call.count == 3 || call.count == 4 else { throw .wrongArgumentCount("client|unblock") }
    let id = try call.integer(at: 2)
    let withError = call.count == 4 && call.isWord(3, "error")
    guard call.count == 3 || withError || call.isWord(3, "timeout") else {
      throw .reply("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR")
    }
    let engine = call.client.engine
    guard let session = engine.sessions.first(where: { $0.id == id }), let wait = session.wait,
      !wait.isPostponed
    else {
      return .integer(0)
    }
    call.keyspace.waits.remove(session)
    engine.finish(
      session,
      withError
        ? .failure(.reply("UNBLOCKED client unblocked via CLIENT UNBLOCK"))
        : .success(.reply(session.adaptedToProtocol(wait.timeoutReply))))
    return .integer(1)
  }
}
