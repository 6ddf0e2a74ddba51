import EngineAPI

/// The options of a server address, with the environment variables that can supply them.
///
/// Reading an option consumes it, and ``finish(ignoring:)`` rejects whatever is left, so an option
/// that no driver implements is an error before a connection is opened. Errors name options but
/// never repeat their values, which may be secrets.
package struct AddressOptions {
  private static let booleans: KeyValuePairs<String, Bool> = [
    "true": true, "false": false, "1": true, "0": false, "yes": true, "no": false, "on": true,
    "off": false, "": true,
  ]

  private var values: [String: String]
  /// How errors refer to an option that the address does not set under that name.
  private var labels: [String: String] = [:]
  /// The options that variables have supplied.
  private var inherited: Set<String> = []
  package let network: any Network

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
    fill(name, with: value, label: "the variable \(variable)")
    inherited.insert(name)
  }

  /// Supplies an option from a file, unless it is already set.
  package mutating func fill(_ name: String, with value: String, label: String) {
    if values[name] == nil { (values[name], labels[name]) = (value, label) }
  }

  /// Treats a driver's name for an option as the common one.
  package mutating func rename(_ name: String, to common: String) throws(EngineError) {
    guard has([name]), let value = try text(name, common) else { return }
    fill(common, with: value, label: label(name))
  }

  /// How an error refers to an option.
  package func label(_ name: String) -> String {
    labels[name] ?? Self.label(ofOption: name)
  }

  static func label(ofOption name: String) -> String {
    // Anything else may be the tail of a password with an unescaped `?`.
    let isName = name.utf8.allSatisfy { ASCII.isWord($0) || ".-".utf8.contains($0) }
    return isName ? "the option '\(name)'" : "an option of the address"
  }

  /// Reads a string option.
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

  /// Reads a duration option and returns it in milliseconds.
  /// - Parameters:
  ///   - seconds: the synonyms that count in seconds, which may have a fraction.
  ///   - milliseconds: those that count in milliseconds. They take precedence.
  package mutating func duration(seconds: [String] = [], milliseconds: [String] = [])
    throws(EngineError) -> Int?
  {
    var result: Int?
    for (names, unit) in [(seconds, 1000.0), (milliseconds, 1)] {
      let time = try read(names, expecting: "a number, 0 or more") { text in
        Double(text).flatMap { $0 >= 0 && $0 <= 0x1p31 ? Int(($0 * unit).rounded(.up)) : nil }
      }
      result = time ?? result
    }
    return result
  }

  /// Like ``duration(seconds:milliseconds:)``, but 0 counts as not set.
  package mutating func timeout(seconds: [String] = [], milliseconds: [String] = [])
    throws(EngineError) -> Int?
  {
    try duration(seconds: seconds, milliseconds: milliseconds).flatMap { $0 > 0 ? $0 : nil }
  }

  /// Reads a keyword option, ignoring case, and returns the value that it maps to.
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

  /// Checks that no unsupported option remains.
  /// - Parameter harmless: options that affect neither TLS, the target nor write safety.
  /// - Returns: the harmless options that are set.
  /// - Throws: for any other option that has not been read.
  func finish(ignoring harmless: [String]) throws(EngineError) -> [String] {
    let names = values.keys.sorted()
    guard let name = names.first(where: { !harmless.contains($0) }) else { return names }
    throw .address(
      "\(label(name)) is not supported",
      hint: (inherited.contains(name) ? "Unset it" : "Remove it")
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
  /// The error for an invalid server address.
  package static func address(_ message: String, hint: String? = nil) -> EngineError {
    EngineError("usage", .usage, message, hint: hint)
  }
}
