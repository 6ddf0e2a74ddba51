import EngineAPI

/// The options of an address, and the environment variables that stand in for them.
///
/// Reading an option consumes it, and ``finish(ignoring:)`` refuses whatever is left. So an option
/// that no driver implements is an error before a connection is opened. Errors name options but
/// never repeat their values, which may be secrets.
package struct AddressOptions {
  private static let booleans: KeyValuePairs<String, Bool> = [
    "true": true, "false": false, "1": true, "0": false, "yes": true, "no": false, "on": true,
    "off": false, "": true,
  ]

  private var values: [String: String]
  /// The variable that supplied an option, by the option's name.
  private var variables: [String: String] = [:]
  private let network: any Network

  init(_ values: [String: String], _ network: any Network) {
    (self.values, self.network) = (values, network)
  }

  /// Whether one of the options is set and has not been read yet.
  package func has(_ names: [String]) -> Bool { names.contains { values[$0] != nil } }

  /// Takes an option from a variable, unless the address sets it.
  package mutating func fill(_ name: String, from variable: String) {
    guard values[name] == nil, let value = network.variable(variable), !value.isEmpty else {
      return
    }
    (values[name], variables[name]) = (value, variable)
  }

  /// How an error refers to an option.
  package func label(_ name: String) -> String {
    variables[name].map { "the variable \($0)" } ?? Self.label(ofOption: name)
  }

  static func label(ofOption name: String) -> String {
    // Anything else may be the tail of a password with an unescaped `?`.
    let isName = name.utf8.allSatisfy { ASCII.isWord($0) || ".-".utf8.contains($0) }
    return isName ? "the option '\(name)'" : "an option of the address"
  }

  /// - Parameter names: synonyms, which must agree if several are set.
  package mutating func text(_ names: String...) throws(EngineError) -> String? {
    try read(names, expecting: "a text") { $0 }
  }

  package mutating func flag(_ names: String...) throws(EngineError) -> Bool? {
    try choice(names, Self.booleans, expecting: "true or false")
  }

  package mutating func number(_ names: String...) throws(EngineError) -> Int? {
    try read(names, expecting: "a whole number, 0 or more") { text in
      Int32(text).flatMap { $0 >= 0 ? Int($0) : nil }
    }
  }

  /// The meaning of a keyword in any letter case.
  mutating func choice<Meaning: Equatable>(
    _ names: [String], _ meanings: KeyValuePairs<String, Meaning>, expecting: String? = nil
  ) throws(EngineError) -> Meaning? {
    try read(names, expecting: expecting ?? Self.list(meanings.map(\.key))) { text in
      meanings.first { $0.key.lowercased() == text.lowercased() }?.value
    }
  }

  /// One of the supported keywords, in the spelling of `keywords`.
  @discardableResult
  package mutating func keyword(_ names: String..., among keywords: [String]) throws(EngineError)
    -> String?
  {
    try read(names, expecting: Self.list(keywords)) { text in
      keywords.first { $0.lowercased() == text.lowercased() }
    }
  }

  /// - Parameter harmless: options that affect neither TLS, the target nor write safety.
  /// - Returns: those of them that are set.
  /// - Throws: for any other option that has not been read.
  func finish(ignoring harmless: [String]) throws(EngineError) -> [String] {
    let names = values.keys.sorted()
    guard let name = names.first(where: { !harmless.contains($0) }) else { return names }
    throw .address(
      "\(label(name)) is not supported",
      hint: (variables[name] == nil ? "Remove it" : "Unset it")
        + " to connect without it. \\help connect lists the supported options.")
  }

  private mutating func read<Meaning: Equatable>(
    _ names: [String], expecting: String, _ parse: (String) -> Meaning?
  ) throws(EngineError) -> Meaning? {
    var found: (name: String, meaning: Meaning)?
    for name in names {
      guard let text = values.removeValue(forKey: name) else { continue }
      guard let meaning = parse(text) else {
        throw .address("\(label(name)) has an unsupported value", hint: "Use \(expecting).")
      }
      if let found, found.meaning != meaning {
        throw .address("\(label(found.name)) conflicts with \(label(name))")
      }
      found = (name, meaning)
    }
    return found?.meaning
  }

  private static func list(_ words: [String]) -> String {
    (words.count > 1 ? "one of " : "") + words.joined(separator: ", ")
  }
}

extension EngineError {
  /// An address cannot be used as it is written.
  package static func address(_ message: String, hint: String? = nil) -> EngineError {
    EngineError("usage", .usage, message, hint: hint)
  }
}
