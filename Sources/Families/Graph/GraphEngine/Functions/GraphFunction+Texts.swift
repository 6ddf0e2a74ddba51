import EngineAPI
import UnicodeText

extension GraphFunction {
  private static func text(
    _ name: String, _ change: @escaping @Sendable ([UInt8]) -> GraphValue
  ) -> GraphFunction {
    .one(name, [.text], .text) { (value, _) throws(EngineError) in
      guard case .text(let text) = value else {
        throw .type(
          "Invalid input for function '\(name)()': expected a String, got "
            + value.typeNameWithArticle
        )
      }
      return change(text)
    }
  }

  private static let count = CypherType(.integer, isNullable: false)

  private static func count(_ value: GraphValue, _ what: String, in name: String)
    throws(EngineError) -> Int
  {
    guard case .integer(let count) = value, count >= 0 else {
      throw .argument("\(name)() requires a non-negative \(what)")
    }
    return Int(clamping: count)
  }

  /// Builds a function that takes a string and a non-negative length, such as `left` or `right`.
  private static func part(
    _ name: String,
    _ take: @escaping @Sendable ([Unicode.Scalar], Int) -> ArraySlice<Unicode.Scalar>
  ) -> GraphFunction {
    .typed(name, [.string, count], .text) { (arguments, _) throws(EngineError) in
      Texts.text(
        take(Texts.characters(arguments[0].utf8), try count(arguments[1], "length", in: name)))
    }
  }

  /// Removes white space, or the characters of a second argument, from the ends of a string.
  private static func trimming(_ name: String, left: Bool, right: Bool) -> GraphFunction {
    .typed(name, [.string, .string], optionalCount: 1, .text) { arguments, _ in
      guard arguments.count > 1 else {
        return .text(Texts.trim(arguments[0].utf8, left: left, right: right))
      }
      let removed = Set(Texts.characters(arguments[1].utf8))
      return .text(Texts.trim(arguments[0].utf8, left: left, right: right, removed.contains))
    }
  }

  private static func length(_ name: String) -> GraphFunction {
    .typed(name, [.string], .integer) { arguments, _ in
      .integer(Int64(Texts.count(arguments[0].utf8)))
    }
  }

  static let textFunctions: [GraphFunction] = [
    text("toUpper") { .text(String(decoding: $0, as: UTF8.self).uppercased()) },
    text("upper") { .text(String(decoding: $0, as: UTF8.self).uppercased()) },
    text("toLower") { .text(String(decoding: $0, as: UTF8.self).lowercased()) },
    text("lower") { .text(String(decoding: $0, as: UTF8.self).lowercased()) },
    text("trim") { .text(Texts.trim($0, left: true, right: true)) },
    trimming("btrim", left: true, right: true), trimming("ltrim", left: true, right: false),
    trimming("rtrim", left: false, right: true), length("char_length"), length("character_length"),
    part("left") { $0.prefix($1) }, part("right") { $0.suffix($1) },
    .typed("substring", [.string, count, count], optionalCount: 1, .text) {
      (arguments, _) throws(EngineError) in
      let start = try count(arguments[1], "start", in: "substring")
      let rest = Texts.characters(arguments[0].utf8).dropFirst(start)
      guard arguments.count > 2 else { return Texts.text(rest) }
      return Texts.text(rest.prefix(try count(arguments[2], "length", in: "substring")))
    },
    .typed("replace", [.string, .string, .string], .text) {
      (arguments, frame) throws(EngineError) in
      let (text, old, new) = (arguments[0].utf8, arguments[1].utf8, arguments[2].utf8)
      // Check the worst-case result size, in which the whole string is replaced.
      let sizeBytes = (text.count / max(1, old.count)).multipliedReportingOverflow(by: new.count)
      if sizeBytes.overflow || sizeBytes.partialValue > 1 << 20 {
        try frame.context.claim(sizeBytes.overflow ? .max : sizeBytes.partialValue)
      }
      return .text(try Texts.replace(old, in: text, with: new, frame.context))
    },
    .typed("split", [.string, CypherType(unionOf: [.string, CypherType(listOf: .string)])], .list) {
      (arguments, frame) throws(EngineError) in
      let text = arguments[0].utf8
      switch arguments[1] {
      case .text(let separator): return .list(try Texts.split(text, at: separator, frame.context))
      case .list(let separators):
        // Split at each of the separators in turn.
        var parts: [GraphValue] = [.text(text)]
        for case .text(let separator) in separators {
          var shorter: [GraphValue] = []
          for case .text(let part) in parts {
            try frame.context.compute()
            for piece in try Texts.split(part, at: separator, frame.context) {
              try frame.context.append(piece, to: &shorter)
            }
          }
          parts = shorter
        }
        return .list(parts)
      default: return .null
      }
    },
    .many("normalize", 1...2, .text) { (arguments, frame) throws(EngineError) in
      if arguments[0].isNull { return .null }
      guard let text = try normalized(arguments, frame) else {
        throw .argument("normalize() expects a string")
      }
      return .text(text)
    },
    // `IS NORMALIZED`. The space keeps queries from calling it by name.
    .many("is normalized", 2...2, .boolean) { (arguments, frame) throws(EngineError) in
      guard case .text(let text) = arguments[0] else { return .null }
      return .boolean(try normalized(arguments, frame) == text)
    },
  ]

  /// The parser passes the keyword of the form as a string.
  /// - Returns: nil if the first argument is not a string.
  private static func normalized(_ arguments: [GraphValue], _ frame: Frame) throws(EngineError)
    -> [UInt8]?
  {
    guard case .text(let text) = arguments[0] else { return nil }
    let name = arguments.count > 1 ? ValueText.plain(arguments[1]) : "NFC"
    guard let form = NormalizationForm(rawValue: name) else {
      throw .argument("Unknown normal form. Valid values are: NFC, NFD, NFKC, NFKD.")
    }
    try frame.context.charge(form.workSizeBytes(for: text.count))
    return form.normalize(text)
  }
}
