import EngineAPI

/// A parsed `rabbitmqadmin` command line, with validated options and `name=value` arguments.
///
/// Version 2 of the tool writes `name=value` as `--name value`; it also puts the noun before the
/// verb, as in `queues declare`. Both forms are accepted.
struct AdminCommandLine {
  let verb: String
  /// The object type that the verb acts on, such as `queue`; empty for `publish` and `get`.
  let kind: String
  /// The columns of a listing.
  private(set) var columns: [String] = []
  let arguments: ToolArguments
  private var values: [String: String] = [:]

  /// The arguments that each command honors, besides `vhost`.
  private static let argumentNames: [String: [String]] = [
    "declare exchange": ["name", "type", "durable", "auto_delete", "internal", "arguments"],
    "declare queue": ["name", "durable", "auto_delete", "arguments", "queue_type"],
    "declare binding": ["source", "destination", "destination_type", "routing_key", "arguments"],
    "declare vhost": ["name"], "declare user": ["name", "password", "tags"],
    "declare permission": ["user", "configure", "write", "read"],
    "declare policy": ["name", "pattern", "definition", "priority", "apply-to"],
    "delete exchange": ["name"], "delete queue": ["name"], "delete vhost": ["name"],
    "delete user": ["name"], "delete policy": ["name"], "delete permission": ["user"],
    "delete binding": [
      "source", "destination", "destination_type", "properties_key", "routing_key",
    ],
    "purge queue": ["name"], "close connection": ["name"],
    "publish": ["exchange", "routing_key", "payload", "payload_encoding", "properties"],
    "get": ["queue", "count", "ackmode", "encoding"],
  ]

  /// Arguments that have a fixed set of values.
  private static let choices: KeyValuePairs<String, [String]> = [
    "destination_type": ["queue", "exchange"], "payload_encoding": ["string"], "encoding": ["auto"],
    "ackmode": [
      "ack_requeue_true", "ack_requeue_false", "reject_requeue_true", "reject_requeue_false",
    ],
  ]

  private static let knownOptions =
    ToolOption.admin
    + (Set(argumentNames.values.joined()).sorted() + ["ack_mode"]).map(option(for:))

  private static func option(for argument: String) -> ToolOption {
    ToolOption("--" + String(argument.map { $0 == "_" ? "-" : $0 }))
  }

  init(_ parts: ArraySlice<[UInt8]>) throws(EngineError) {
    arguments = try ToolArguments(parts, of: AdminTool.name, known: Self.knownOptions)
    // A pasted line may end with a comment.
    var words = Self.verbFirst(Array(arguments.words.prefix { !$0.hasPrefix("#") }))[...]
    guard let verb = words.popFirst() else {
      throw .usage("rabbitmqadmin needs a command", hint: "rabbitmqadmin list queues")
    }
    self.verb = verb
    kind = Self.argumentNames[verb] == nil ? words.popFirst() ?? "" : ""
    let command = kind.isEmpty ? verb : "\(verb) \(kind)"
    if verb == "list" || verb == "show" {
      columns = Array(words)
      try take([], names: [], command)
    } else if let names = Self.argumentNames[command] {
      try take(words, names: names, command)
    } else {
      throw Self.unknown(verb, kind)
    }
  }

  private static let nouns = [
    "queues": "queue", "exchanges": "exchange", "bindings": "binding", "vhosts": "vhost",
    "users": "user", "permissions": "permission", "policies": "policy",
    "connections": "connection", "channels": "channel", "consumers": "consumer",
  ]
  /// The options that version 2 has renamed.
  private static let newNames = ["queue_type": "type", "ackmode": "ack_mode"]

  static var usage: String {
    let commands = argumentNames.sorted { $0.key < $1.key }.map { command, names in
      ([AdminTool.name, command] + names.map { $0 + "=…" }).joined(separator: " ")
    }
    return (commands + ["\(AdminTool.name) list \(nouns.keys.sorted().joined(separator: "|"))"])
      .joined(separator: "\n")
  }

  private static func verbFirst(_ words: [String]) -> [String] {
    guard words.count >= 2 else { return words }
    let (first, second, rest) = (words[0], words[1], words.dropFirst(2))
    if [["publish", "message"], ["get", "messages"]].contains([first, second]) {
      return [first] + rest
    }
    guard let kind = nouns[first] else { return words }
    switch second {
    case "list": return [second, first] + rest
    case "bind": return ["declare", "binding"] + rest
    case "unbind": return ["delete", "binding"] + rest
    default: return [second, kind] + rest
    }
  }

  private mutating func take(_ words: ArraySlice<String>, names: [String], _ command: String)
    throws(EngineError)
  {
    let (title, names) = ("\(AdminTool.name) \(command)", names + ["vhost"])
    let spellings = names + names.compactMap { Self.newNames[$0] }
    try arguments.requireOptions(
      among: ToolOption.admin + spellings.map(Self.option(for:)), for: title)
    for word in words {
      let name = String(word.prefix { $0 != "=" })
      guard name != word, names.contains(name) else {
        throw .usage(
          "\(title) does not support the argument '\(name.prefix(80))'",
          hint: "Its arguments are \(names.map { $0 + "=…" }.joined(separator: " "))")
      }
      try set(name, String(word.dropFirst(name.count + 1)))
    }
    // If `password=…` is given, `--password` is the login password instead.
    for name in names where name != "password" || values[name] == nil {
      for spelling in [name, Self.newNames[name]].compactMap(\.self) {
        if let value = arguments.option(Self.option(for: spelling).name) { try set(name, value) }
      }
    }
    for (name, allowed) in Self.choices {
      guard let value = values[name], !allowed.contains(value) else { continue }
      throw .usage("\(name) must be one of \(allowed.joined(separator: ", "))")
    }
  }

  private mutating func set(_ name: String, _ value: String) throws(EngineError) {
    if let earlier = values.updateValue(value, forKey: name), earlier != value {
      throw .usage("\(name) is given twice, with different values")
    }
  }

  private static func unknown(_ verb: String, _ kind: String) -> EngineError {
    if verb == "export" || verb == "import" {
      let word = verb == "export" ? "to" : "from"
      return .usage(
        "this command cannot open files at the prompt",
        hint: "\\copy definitions \(word) \(kind.isEmpty ? "definitions.json" : kind)")
    }
    let kinds = argumentNames.keys.sorted().filter { $0.hasPrefix(verb + " ") }
      .map { String($0.dropFirst(verb.count + 1)) }
    guard !kinds.isEmpty else {
      return .usage(
        "rabbitmqadmin has no command '\(verb)'",
        hint: NearestName.hint(
          verb, among: ["declare", "list", "publish", "get"], prefix: "rabbitmqadmin "))
    }
    return .usage(
      "rabbitmqadmin cannot \(verb) '\(kind)'",
      hint: NearestName.hint(kind, among: kinds)
        ?? "It can \(verb): \(kinds.joined(separator: ", "))")
  }

  func named(_ name: String) -> String? { values[name] }

  var userName: String { arguments.option("--username") ?? User.guestName }

  /// The password to log in with; nil if none is given, or `--password` is that of a new user.
  var loginPassword: String? {
    let isForNewUser = kind == "user" && !arguments.words.contains { $0.hasPrefix("password=") }
    return verb == "declare" && isForNewUser ? nil : arguments.option("--password")
  }
}
