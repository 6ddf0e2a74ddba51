import EngineAPI

/// Typed values. Each function returns nil for an absent key, and throws for the wrong type.
extension Options {
  enum Kind { case text, flag, int, double, duration, texts, object, array }

  /// A string, or the text of a number or a boolean.
  func text(_ name: String) throws(SearchError) -> String? { try value(name, .text) { $0.text } }

  /// In a URL, a name without a value is true.
  func flag(_ name: String) throws(SearchError) -> Bool? {
    try value(name, .flag) { json in
      if case .url = owner, json == .string("") { true } else { json.bool }
    }
  }

  /// A 64-bit integer. In JSON, a fraction is truncated.
  func long(_ name: String) throws(SearchError) -> Int? {
    try value(name, .int) { json in
      if case .url = owner { json.text.flatMap { Int($0) } } else { json.int }
    }
  }

  /// A 32-bit integer.
  func int(_ name: String, from least: Int = .min) throws(SearchError) -> Int? {
    guard let number = try long(name) else { return nil }
    guard Int32(exactly: number) != nil else {
      throw .illegalArgument("Value [\(number)] of [\(name)] is out of range for an integer")
    }
    guard number >= least else {
      let bound = least > 0 ? "greater than \(least - 1)" : "greater than or equal to \(least)"
      try Self.reject(
        .illegalArgument("[\(name)] must be \(bound). Found [\(number)] in \(owner.description)"))
      return nil
    }
    return number
  }

  func double(_ name: String) throws(SearchError) -> Double? {
    try value(name, .double) { $0.double.flatMap { $0.isNaN ? nil : $0 } }
  }

  /// A time value such as `30s`.
  func milliseconds(_ name: String) throws(SearchError) -> Double? {
    try value(name, .duration) { $0.text.flatMap { Duration.milliseconds($0.lowercased()) } }
  }

  /// One of a fixed set of words, in any case.
  /// - Returns: the word as it is spelled in `words`.
  func choice(_ name: String, _ words: [String]) throws(SearchError) -> String? {
    guard let text = try text(name) else { return nil }
    if let word = words.first(where: { $0.lowercased() == text.lowercased() }) { return word }
    try Self.reject(
      invalidValue(name, "must be one of [\(words.joined(separator: ", "))] but was [\(text)]"))
    return nil
  }

  func choice<Word: RawRepresentable<String> & CaseIterable>(_ name: String, _ type: Word.Type)
    throws(SearchError) -> Word?
  {
    try choice(name, Word.allCases.map(\.rawValue)).flatMap { Word(rawValue: $0) }
  }

  /// An array of strings, or one string.
  func texts(_ name: String) throws(SearchError) -> [String]? {
    try value(name, .texts) { json in
      let texts = json.list.compactMap(\.text)
      return texts.count == json.list.count || Self.isLenient ? texts : nil
    }
  }

  /// An array of strings, or one string with commas between the names.
  func names(_ name: String) throws(SearchError) -> [String]? {
    try texts(name).flatMap { _ in json(name)?.names }
  }

  func object(_ name: String) throws(SearchError) -> JSON? {
    try value(name, .object) { $0.isObject ? $0 : nil }
  }

  /// An array. For "one value or an array of them", use `json(name)?.list`.
  func array(_ name: String) throws(SearchError) -> [JSON]? {
    try value(name, .array) { if case .array(let values) = $0 { values } else { nil } }
  }

  /// Reads an object of further options.
  /// - Parameter owner: by default, `.object(name)`.
  func nested<Value>(
    _ name: String, of owner: Owner? = nil, _ body: (Options) throws(SearchError) -> Value
  ) throws(SearchError) -> Value? {
    guard let json = try object(name) else { return nil }
    return try Self.read(json, of: owner ?? .object(name), body)
  }

  func required(_ name: String) throws(SearchError) -> JSON {
    guard let value = json(name) else { throw owner.missing(name) }
    return value
  }

  func requiredTexts(_ name: String) throws(SearchError) -> [String] {
    guard let texts = try texts(name) else { throw owner.missing(name) }
    return texts
  }

  func requiredText(_ name: String) throws(SearchError) -> String {
    guard let text = try text(name) else { throw owner.missing(name) }
    return text
  }
}
