import EngineAPI

/// The options that a command-line tool accepts, and which action each of them applies to.
///
/// A line is checked against this before anything runs. An option is listed only if the tool's code
/// honors it, or if it cannot change the result here, like the address of a broker. Any other
/// option is an error, so a mistyped or unsupported safeguard never lets a command go ahead.
///
/// The lists are written as on a command line:
///
/// | entry | meaning |
/// | --- | --- |
/// | `--execute` | takes no value |
/// | `--topic=` | takes one value, and may be given once |
/// | `--config=*` | takes one value, and may be repeated |
/// | `--state=?` | may take a value |
/// | `list` | a word that names an action |
/// | `...` | any further words |
struct ToolSyntax: Sendable {
  struct Option: Sendable {
    enum Value { case absent, single, repeated, optional }

    var name: String
    var value: Value

    fileprivate static func list(_ text: String) -> [Option] {
      text.split(whereSeparator: \.isWhitespace).map { entry in
        let name = entry.prefix { $0 != "=" }
        let values: [Substring: Value] = ["=": .single, "=*": .repeated, "=?": .optional]
        return Option(name: String(name), value: values[entry.dropFirst(name.count)] ?? .absent)
      }
    }
  }

  /// The options that print information about any tool and run nothing else.
  static let informationalOptions = ["--help", "--version"]

  /// Hints for the options that name a file of client settings.
  private static let alternatives = [
    "--producer.config": "Give each setting with --producer-property or --producer-props.",
    "--consumer.config": "Give the console consumer each setting with --consumer-property.",
    "-F": "Give each setting with -X NAME=VALUE.",
  ]

  private let actions: [(action: Option, options: [Option])]
  private let common: [Option]
  /// Options of the real tool that are not implemented.
  private let unsupported: [Option]
  /// Groups of mutually exclusive options.
  private let exclusive: [[String]]

  /// - Parameters:
  ///   - actions: each action, with the options that apply only to it.
  ///   - common: options that apply to every action.
  init(
    actions: KeyValuePairs<String, String> = [:], common: String, unsupported: String = "",
    exclusive: [String] = []
  ) {
    self.actions = actions.flatMap { name, options in
      Option.list(name).map { ($0, Option.list(options)) }
    }
    self.common = Option.list(common)
    self.unsupported = Option.list(unsupported)
    self.exclusive = exclusive.map { Option.list($0).map(\.name) }
  }

  /// Every option that some action accepts, and the actions themselves.
  var supported: [Option] { actions.map(\.action) + actions.flatMap(\.options) + common }

  /// The lines of `--help`.
  var usage: [String] {
    func text(_ options: [Option]) -> String {
      let suffixes: [Option.Value: String] = [
        .single: " VALUE", .repeated: " VALUE", .optional: " [VALUE]",
      ]
      return options.map { $0.name + (suffixes[$0.value] ?? "") }.joined(separator: " ")
    }
    return actions.map { text([$0.action] + $0.options) }
      + ["\(actions.isEmpty ? "Options" : "With any action"): \(text(common))"]
      + (unsupported.isEmpty ? [] : ["Not supported in Loupe: \(text(unsupported))"])
  }

  /// - Throws: for an option that the tool does not have, or that is not implemented.
  func option(named name: String) throws(EngineError) -> Option {
    if let option = supported.first(where: { $0.name == name }) { return option }
    if unsupported.contains(where: { $0.name == name }) {
      throw KafkaCLI.unsupported("Option \(name) is not supported", hint: Self.alternatives[name])
    }
    var error = EngineError.usage("\(name.prefix(60)) is not a recognized option")
    error.hint = NearestName.hint(name, among: supported.map(\.name))
    throw error
  }

  /// Checks that a line has one action, and that all of its options apply to that action.
  /// - Returns: the action; an empty string for a tool that has none.
  func action(of line: KafkaCLIOptions, default usual: String?) throws(EngineError) -> String {
    var chosen = actions.filter { line.has($0.action.name) }
    if chosen.isEmpty { chosen = actions.filter { $0.action.name == usual } }
    guard chosen.count == 1 || actions.isEmpty else {
      let names = actions.map(\.action.name).joined(separator: ", ")
      throw .usage("Command must include exactly one action: \(names)")
    }
    let action = chosen.first?.action.name ?? ""
    let allowed = chosen.flatMap { [$0.action] + $0.options } + common
    for name in line.names {
      guard let option = allowed.first(where: { $0.name == name }) else {
        throw .usage("Option \(name) can't be used with \(action)")
      }
      let values = line.all(name)
      if option.value == .absent, values.contains(where: { !$0.isEmpty }) {
        throw .usage("Option \(name) does not take an argument")
      }
      if option.value != .repeated, values.contains(where: { $0 != values.first }) {
        throw .usage("Found multiple arguments for option \(name), which takes only one")
      }
    }
    for group in exclusive {
      let given = group.filter(line.has)
      if given.count > 1 { throw .usage("Option \(given[0]) can't be used with \(given[1])") }
    }
    if let word = line.words.first, !allowed.contains(where: { $0.name == "..." }) {
      throw .usage("Unexpected argument '\(word.prefix(60))'")
    }
    return action
  }
}
