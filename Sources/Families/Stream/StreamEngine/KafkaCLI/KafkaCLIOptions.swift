import EngineAPI

/// The options of a line, checked against the ``ToolSyntax`` of its tool: `--topic orders`,
/// `--topic=orders`, `-t orders`, `-torders`. Names keep their dashes.
struct KafkaCLIOptions {
  /// The action that the line selects; empty for a tool that has none.
  private(set) var action = ""
  /// Each option's values. An option without a value has an empty string.
  private var values: [String: [String]] = [:]
  /// The options that were given, in order.
  private(set) var names: [String] = []
  /// Arguments that belong to no option.
  private(set) var words: [String] = []

  /// - Parameter usual: the default action for a line that specifies none.
  /// - Throws: for any option that would not be honored.
  init(_ all: [String], for tool: KafkaCLILine.Tool, default usual: String? = nil)
    throws(EngineError)
  {
    if let request = all.first(where: ToolSyntax.informationalOptions.contains) {
      action = request
      return
    }
    let syntax = tool.syntax
    var rest = all[...]
    while let word = rest.popFirst() {
      if word.hasPrefix("--") {
        let name = word.prefix { $0 != "=" }
        let attached = name.count < word.count ? String(word.dropFirst(name.count + 1)) : nil
        try add(try syntax.option(named: String(name)), attached, &rest)
      } else if word.hasPrefix("-"), word.count > 1 {
        guard tool.isKcat else {
          // Kafka's tools also read long options with one dash.
          rest = (["-" + word] + rest)[...]
          continue
        }
        try addLetters(word.dropFirst(), syntax, &rest)
      } else if tool == .transactions || tool == .metadataQuorum {
        try add(try syntax.option(named: word), nil, &rest)
      } else {
        words.append(word)
      }
    }
    // For kcat, -G is a form of -C.
    if has("-G") {
      values["-C"] = nil
      names.removeAll { $0 == "-C" }
    }
    action = try syntax.action(of: self, default: usual)
  }

  /// Parses combined short options such as `-Ceq` or `-torders`.
  private mutating func addLetters(
    _ word: Substring, _ syntax: ToolSyntax, _ rest: inout ArraySlice<String>
  ) throws(EngineError) {
    var letters = word
    while let letter = letters.popFirst() {
      let option = try syntax.option(named: "-\(letter)")
      guard option.value == .absent else {
        return try add(option, letters.isEmpty ? nil : String(letters), &rest)
      }
      try add(option, nil, &rest)
    }
  }

  /// - Parameter attached: a value in the same word as the name.
  private mutating func add(
    _ option: ToolSyntax.Option, _ attached: String?, _ rest: inout ArraySlice<String>
  ) throws(EngineError) {
    var value = attached
    if value == nil, option.value != .absent {
      if rest.first?.hasPrefix("--") == false {
        value = rest.popFirst()
      } else if option.value != .optional {
        throw .usage("Option \(option.name) requires an argument")
      }
    }
    if !has(option.name) { names.append(option.name) }
    values[option.name, default: []].append(value ?? "")
  }

  subscript(name: String) -> String? { values[name]?.last }

  func has(_ name: String) -> Bool { values[name] != nil }

  /// Returns all values of a repeatable option.
  func all(_ name: String) -> [String] { values[name] ?? [] }

  /// The value of an option that must be given.
  func required(_ name: String) throws(EngineError) -> String {
    if let value = self[name], !value.isEmpty { return value }
    throw .usage("Missing required argument \"[\(name.drop { $0 == "-" })]\"")
  }

  func number(_ name: String, atLeast least: Int = 0) throws(EngineError) -> Int? {
    guard let text = self[name] else { return nil }
    guard let number = Int(text), number >= least else {
      throw .usage("Option \(name) requires a number of at least \(least), not '\(text)'")
    }
    return number
  }

  /// The values of `--property a=b` and similar options.
  func pairs(_ names: String...) throws(EngineError) -> [String: String] {
    try Self.pairs(in: names.flatMap(all))
  }

  static func pairs(in texts: [String]) throws(EngineError) -> [String: String] {
    var pairs: [String: String] = [:]
    for text in texts {
      let sides = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      guard sides.count == 2 else { throw .usage("Expected NAME=VALUE, not '\(text.prefix(60))'") }
      pairs[String(sides[0])] = String(sides[1])
    }
    return pairs
  }
}
