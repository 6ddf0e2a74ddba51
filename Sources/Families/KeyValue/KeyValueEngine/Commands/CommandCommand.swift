import EngineAPI
import RegularExpressions

/// COMMAND: introspection of the command table.
enum CommandCommand {
  static func run(_ call: Call) throws(EngineError) -> Reply {
    let commands = CommandTable.shared.commands
    guard call.count > 1 else { return .array(commands.map(information)) }
    switch call[1].text.lowercased() {
    case "count": return .integer(Int64(commands.count))
    case "list": return .array(try list(commands, call).map { .text($0.name) })
    case "info":
      guard call.count > 2 else { return .array(commands.map(information)) }
      return .array(
        call.words(from: 2).map { word in
          CommandTable.shared.command(word).map(information) ?? .nullArray
        })
    case "docs": return documentation(call)
    case "getkeys", "getkeysandflags": return try keys(call)
    case "help":
      return .array(
        [
          "COMMAND <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
          "(no subcommand)",
          "    Return details about all Redis commands.",
          "COUNT",
          "    Return the total number of commands in this Redis server.",
          "DOCS [<command-name> ...]",
          "    Return documentation details about commands.",
          "GETKEYS <full-command>",
          "    Return the keys from a full Redis command.",
          "GETKEYSANDFLAGS <full-command>",
          "    Return the keys and the access flags from a full Redis command.",
          "INFO [<command-name> ...]",
          "    Return details about multiple Redis commands.",
          "LIST",
          "    Return a list of all commands in this Redis server.",
        ].map(Reply.status))
    default: throw .unknownSubcommand(call[1], of: "command")
    }
  }

  /// COMMAND LIST [FILTERBY MODULE name | ACLCAT category | PATTERN pattern]
  private static func list(_ commands: [Command], _ call: Call) throws(EngineError) -> [Command] {
    if call.count == 2 { return commands }
    guard call.count == 5, call.isWord(2, "filterby") else { throw .syntax }
    if call.isWord(3, "module") { return [] }
    if call.isWord(3, "pattern") {
      return commands.filter { command in
        withWord(Array(command.name.utf8)) { Glob.matches(call[4], $0, ignoringCase: true) }
      }
    }
    guard call.isWord(3, "aclcat") else { throw .syntax }
    let category = call[4].text.lowercased()
    return commands.filter { $0.categories.contains(category) }
  }

  private static func information(_ command: Command) -> Reply {
    let names: [(Command.Flags, String)] = [
      (.write, "write"), (.readOnly, "readonly"), (.denyOutOfMemory, "denyoom"), (.admin, "admin"),
      (.publishSubscribe, "pubsub"), (.blocking, "blocking"), (.fast, "fast"),
    ]
    let subcommands = CommandTraits.subcommands[command.name]
    let flags =
      (subcommands == nil ? names.filter { command.flags.contains($0.0) }.map(\.1) : [])
      + CommandTraits.names(in: CommandTraits.flags, of: command.name)
    let keys = command.keys
    return .array([
      .text(command.name), .integer(Int64(command.arity)), .array(flags.map(Reply.status)),
      .integer(Int64(keys.first)), .integer(Int64(keys.last)), .integer(Int64(keys.step)),
      .array(command.categories.map { .status("@" + $0) }),
      .array(CommandTraits.names(in: CommandTraits.tips, of: command.name).map(Reply.text)),
      .array([]), .array((subcommands ?? []).map { subcommand(command.name + "|" + $0) }),
    ])
  }

  /// The COMMAND INFO entry for a subcommand of a container command.
  private static func subcommand(_ name: String) -> Reply {
    .array([
      .text(name), .integer(-2), .array([]), .integer(0), .integer(0), .integer(0),
      .array([.status("@slow")]), .array([]), .array([]), .array([]),
    ])
  }

  private static func documentation(_ call: Call) -> Reply {
    let wanted = Set(call.words(from: 2).map { $0.text.uppercased() })
    let pages = KeyValueManual.manual.pages.filter { wanted.isEmpty || wanted.contains($0.name) }
    var fields: [Reply] = []
    for page in pages {
      let detail: [Reply] = [
        .text("summary"), .text(page.summary), .text("group"), .text(page.group),
        .text("complexity"), .text(page.complexity),
      ]
      fields.append(.text(page.name.lowercased()))
      fields.append(call.client.protocolVersion == 3 ? .map(detail) : .array(detail))
    }
    return call.client.protocolVersion == 3 ? .map(fields) : .array(fields)
  }

  private static func keys(_ call: Call) throws(EngineError) -> Reply {
    guard call.count > 2 else { throw .wrongArgumentCount("command|\(call[1].text.lowercased())") }
    let words = call.words(from: 2)
    guard let command = CommandTable.shared.command(words[0]) else {
      throw .reply("ERR Invalid command specified")
    }
    guard command.keys != .none else {
      throw .reply("ERR The command has no key arguments")
    }
    guard command.accepts(wordCount: words.count) else {
      throw .reply("ERR Invalid number of arguments specified for command")
    }
    let indexes = command.keyIndexes(in: words)
    if indexes.isEmpty, case .afterSubcommand? = command.keys.movable {
      throw .reply("ERR The command has no key arguments")
    }
    if call.isWord(1, "getkeys") { return .array(indexes.map { .bulk(words[$0].copied) }) }
    return .array(
      indexes.map { index in
        let flags = KeyFlags.flags(of: command, words, isFirst: index == indexes[0])
          .map(Reply.status)
        return .array([
          .bulk(words[index].copied),
          call.client.protocolVersion == 3 ? .set(flags) : .array(flags),
        ])
      })
  }
}

extension Command {
  /// The command's Redis ACL categories.
  var categories: [String] {
    let implied: [(Flags, String)] = [
      (.write, "write"), (.readOnly, "read"), (.admin, "admin"), (.admin, "dangerous"),
      (.publishSubscribe, "pubsub"), (.blocking, "blocking"),
    ]
    let speed = flags.contains(.fast) ? "fast" : "slow"
    let listed = CommandTraits.names(in: CommandTraits.categories, of: name)
    // Flags imply no categories for container commands, EXEC or scripts.
    let fromFlags =
      CommandTraits.subcommands[name] == nil && !flags.contains(.executionUnit)
      ? implied.filter { flags.contains($0.0) }.map(\.1) : []
    return listed + fromFlags + [speed]
  }

  /// Whether scripts are forbidden to call this command.
  var isRefusedInScripts: Bool {
    CommandTraits.refusedInScripts.contains(name)
  }

  /// Whether the command is propagated to replicas even though it is not a write command.
  var isReplicated: Bool { ["publish", "spublish", "pfcount"].contains(name) }
}
