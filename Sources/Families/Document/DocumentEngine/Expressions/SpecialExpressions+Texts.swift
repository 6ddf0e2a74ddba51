import EngineAPI
import RegularExpressions

/// String operators for trimming, replacing and regular expressions.
extension SpecialExpressions {
  static let texts: [String: Parse] = [
    "$trim": trimming("$trim", atStart: true, atEnd: true),
    "$ltrim": trimming("$ltrim", atStart: true, atEnd: false),
    "$rtrim": trimming("$rtrim", atStart: false, atEnd: true),
    "$replaceOne": replacing("$replaceOne", isEvery: false),
    "$replaceAll": replacing("$replaceAll", isEvery: true),
    "$regexMatch": searching("$regexMatch") { (text, pattern) throws(EngineError) in
      .bool(try !pattern.matches(in: text, limit: 1).isEmpty)
    },
    "$regexFind": searching("$regexFind") { (text, pattern) throws(EngineError) in
      matchDocuments(try pattern.matches(in: text, limit: 1), in: text).first ?? .null
    },
    "$regexFindAll": searching("$regexFindAll") { (text, pattern) throws(EngineError) in
      var matches = try pattern.matches(in: text, limit: .max)
      // MongoDB does not search again from the end of the input.
      if let previous = matches.dropLast().last?[0], matches.last?[0]?.lowerBound == text.count {
        let rest = text[previous.upperBound...].count { !UTF8.isContinuation($0) }
        if rest <= (previous.isEmpty ? 1 : 0) { matches.removeLast() }
      }
      return .array(matchDocuments(matches, in: text))
    },
  ]

  /// The whitespace characters that `$trim` removes by default.
  private static let defaultWhitespace: Set<Unicode.Scalar> = [
    "\0", " ", "\t", "\n", "\u{B}", "\u{C}", "\r", "\u{A0}", "\u{1680}", "\u{2000}", "\u{2001}",
    "\u{2002}", "\u{2003}", "\u{2004}", "\u{2005}", "\u{2006}", "\u{2007}", "\u{2008}", "\u{2009}",
    "\u{200A}",
  ]

  private static func trimming(_ name: String, atStart: Bool, atEnd: Bool) -> Parse {
    named(name, unknown: 50694, notObject: 50696, required: ["input": 50695], optional: ["chars"]) {
      (operands, _) throws(EngineError) in
      let input = operands["input"]
      if ExpressionLibrary.isNull(input) { return .null }
      guard let text = input?.text else {
        throw .server(
          50699,
          "\(name) requires its input to be a string, got \(ExpressionLibrary.text(input))"
            + " (of type \(ExpressionLibrary.typeName(input))) instead.")
      }
      var taken = defaultWhitespace
      if operands.has("chars") {
        let letters = operands["chars"]
        if ExpressionLibrary.isNull(letters) { return .null }
        guard let letters = letters?.text else {
          throw .server(
            50700,
            "\(name) requires 'chars' to be a string, got "
              + ExpressionLibrary.text(letters))
        }
        taken = Set(letters.unicodeScalars)
      }
      var scalars = text.unicodeScalars[...]
      while atStart, let first = scalars.first, taken.contains(first) { scalars.removeFirst() }
      while atEnd, let last = scalars.last, taken.contains(last) { scalars.removeLast() }
      return .string(String(scalars))
    }
  }

  private static func replacing(_ name: String, isEvery: Bool) -> Parse {
    named(
      name, unknown: 51750, notObject: 51751,
      required: ["input": 51749, "find": 51748, "replacement": 51747]
    ) {
      (operands, scope) throws(EngineError) in
      var texts: [String] = []
      var hasNull = false
      for (index, field) in operands.names.enumerated() {
        let value = operands.values[index]
        if ExpressionLibrary.isNull(value) {
          hasNull = true
        } else if let text = value?.text {
          texts.append(text)
        } else {
          throw .server(
            51744 + (index == 0 ? 2 : index == 1 ? 1 : 0),
            "\(name) requires that '\(field)' be a string, found: \(ExpressionLibrary.text(value))")
        }
      }
      if hasNull { return .null }
      let (whole, part, other) = (texts[0].utf8.count, texts[1].utf8.count, texts[2].utf8.count)
      if isEvery, (whole / max(part, 1) + 1) * other > StatementBudget.batchSizeBytes {
        let count =
          part == 0
          ? texts[0].unicodeScalars.count + 1 : ByteStringSearch.split(texts[0], texts[1]).count - 1
        try scope.context.reserve(bytes: whole + count * (other - part))
      }
      return .string(
        ByteStringSearch.replace(texts[1], by: texts[2], in: texts[0], isEvery: isEvery))
    }
  }

  private static func searching(
    _ name: String,
    _ body: @escaping @Sendable ([UInt8], Pattern) throws(EngineError) -> BSONValue
  ) -> Parse {
    { (parser, value) throws(EngineError) in
      // Compile a constant pattern only once.
      let given = value.document
      var compiled: Pattern?
      if let regex = given?["regex"] {
        let expression = try parser.parse(regex)
        let options = try given?["options"].map { (value) throws(EngineError) in
          try parser.parse(value)
        }
        if expression.isConstant, options?.isConstant ?? true {
          compiled = try pattern(
            name, expression.constantValue, options?.constantValue, hasOptions: options != nil,
            parser.context)
        }
      }
      let ready = compiled
      let signature = Signature(
        name: name, unknown: 31024, notObject: 51103, required: ["input": 31022, "regex": 31023],
        optional: ["options"])
      return try signature.parse(parser, value) {
        (operands, scope) throws(EngineError) in
        let input = operands["input"]
        var pattern = ready
        if pattern == nil {
          pattern = try Self.pattern(
            name, operands["regex"], operands["options"], hasOptions: operands.has("options"),
            scope.context)
        }
        guard ExpressionLibrary.isNull(input) || input?.text != nil else {
          throw .server(
            51104, "\(name) needs 'input' to be of type string")
        }
        guard let pattern, let text = input?.text else {
          switch name {
          case "$regexMatch": return .bool(false)
          case "$regexFind": return .null
          default: return .array([])
          }
        }
        return try body(Array(text.utf8), pattern)
      }
    }
  }

  /// - Returns: the compiled pattern, or nil if `regex` is null or missing.
  private static func pattern(
    _ name: String, _ regex: BSONValue?, _ options: BSONValue?, hasOptions: Bool,
    _ context: CommandContext
  ) throws(EngineError) -> Pattern? {
    var letters = ""
    if hasOptions, !ExpressionLibrary.isNull(options) {
      guard let text = options?.text else {
        throw .server(51106, "\(name) needs 'options' to be of type string")
      }
      letters = text
    }
    func compiled(_ source: String, _ options: String) throws(EngineError) -> Pattern {
      try Pattern(source, options, context, operator: name)
    }
    switch regex {
    case .regex(let source, let own)?:
      guard own.isEmpty || letters.isEmpty else {
        throw .server(
          51107, "\(name): found regex option(s) specified in both 'regex' and 'option' fields")
      }
      return try compiled(source, own + letters)
    case .string(let source)?: return try compiled(source, letters)
    default:
      if ExpressionLibrary.isNull(regex) {
        // Validate the options even though there is no pattern.
        _ = try Pattern("", letters)
        return nil
      }
      throw .server(51105, "\(name) needs 'regex' to be of type string or regex")
    }
  }

  /// Converts matches to result documents, in which `idx` counts code points.
  private static func matchDocuments(_ matches: [PCREPattern.Match], in text: [UInt8])
    -> [BSONValue]
  {
    var (offset, index) = (0, 0)
    return matches.map { match in
      let start = match[0]?.lowerBound ?? offset
      index += text[offset..<start].count { !UTF8.isContinuation($0) }
      offset = start
      let parts: [BSONValue] = match.map {
        $0.map { .string(String(decoding: text[$0], as: UTF8.self)) } ?? .null
      }
      return ["match": parts[0], "idx": .integer(index), "captures": .array(Array(parts[1...]))]
    }
  }
}
