import EngineAPI

/// Processors that transform strings.
extension Processor {
  static let textFactories: [String: Factory] = [
    "lowercase": { (options, budget) throws(SearchError) in
      try text(options) { .string($0.lowercased()) }
    },
    "uppercase": { (options, budget) throws(SearchError) in
      try text(options) { .string($0.uppercased()) }
    },
    "trim": { (options, budget) throws(SearchError) in try text(options) { .string($0.trimmed) } },
    "urldecode": { (options, budget) throws(SearchError) in
      try text(options) { (text) throws(SearchError) in
        let parts = text.utf8.split(separator: UInt8(ascii: "%"), omittingEmptySubsequences: false)
        for part in parts.dropFirst()
        where part.count < 2
          || UInt8(String(decoding: part.prefix(2), as: UTF8.self), radix: 16) == nil
        {
          throw .illegalArgument(
            text.utf8[part.startIndex...].count < 2
              ? "URLDecoder: Incomplete trailing escape (%) pattern"
              : "URLDecoder: Illegal hex characters in escape (%) pattern")
        }
        return .string(PercentEncoding.text(of: ArraySlice(text.utf8), isForm: true))
      }
    },
    "html_strip": { (options, budget) throws(SearchError) in
      try text(options) { (text) throws(SearchError) in
        let meter = AnalysisMeter(budget)
        let result = HTMLStripper().strip(FilteredText(Array(text.utf8)), meter)
        try meter.check()
        return .string(String(decoding: result.bytes, as: UTF8.self))
      }
    }, "bytes": { (options, budget) throws(SearchError) in try text(options, size) },
    "gsub": replace, "split": split,
  ]

  /// Builds a processor that transforms a string field, or each string in a list.
  private static func text(
    _ options: Options, _ change: @escaping (String) throws(SearchError) -> JSON
  ) throws(SearchError) -> Action {
    let field = try options.requiredText("field")
    let target = try options.text("target_field") ?? field
    let ignoresMissing = try options.flag("ignore_missing") ?? false
    return { (document, _) throws(SearchError) in
      guard let texts = try Self.texts(field, document, ignoresMissing) else { return }
      let changed = try texts.values.map { (text) throws(SearchError) in try change(text) }
      try document.set(target, texts.isList ? .array(changed) : changed[0])
    }
  }

  /// The string or list of strings in a field.
  /// - Returns: nil if the field is missing or null, and `ignoresMissing` is set.
  static func texts(_ field: String, _ document: IngestDocument, _ ignoresMissing: Bool)
    throws(SearchError) -> (values: [String], isList: Bool)?
  {
    if ignoresMissing, (try? document.value(at: field)) ?? .null == .null { return nil }
    let value = try document.value(at: field)
    if value == .null { throw .illegalArgument("field [\(field)] is null, cannot process it.") }
    if let text = value.stringValue { return ([text], false) }
    if case .array(let values) = value {
      let texts = values.compactMap(\.stringValue)
      if texts.count == values.count { return (texts, true) }
    }
    throw .illegalArgument(
      "field [\(field)] of type [\(value.javaType)] cannot be cast to [java.lang.String]")
  }

  /// The string in a field. A list is an error.
  static func text(_ field: String, _ document: IngestDocument, _ ignoresMissing: Bool)
    throws(SearchError) -> String?
  {
    guard let texts = try texts(field, document, ignoresMissing) else { return nil }
    guard !texts.isList else {
      throw .illegalArgument(
        "field [\(field)] of type [java.util.ArrayList] cannot be cast to [java.lang.String]")
    }
    return texts.values[0]
  }

  /// Converts a size such as `1kb` to a number of bytes.
  private static func size(_ text: String) throws(SearchError) -> JSON {
    let units = ["b": 0, "kb": 10, "mb": 20, "gb": 30, "tb": 40, "pb": 50]
    let digits = text.prefix { $0.isNumber || $0 == "." || $0 == "-" }
    let unit = text.dropFirst(digits.count).trimmed.lowercased()
    guard let number = Double(digits), let shift = units[unit] ?? units[unit + "b"], !unit.isEmpty
    else {
      throw SearchError(
        "parse_exception",
        "failed to parse setting [Ingest Field] with value [\(text)] as a size in bytes: unit is "
          + "missing or unrecognized")
    }
    return .int(Int64(clampedTo: number * Double(1 << shift)))
  }

  private static func replace(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let pattern = try Pattern(try options.requiredText("pattern"))
    let replacement = try options.requiredText("replacement")
    return try text(options) { (text) throws(SearchError) in
      let meter = AnalysisMeter(budget)
      let result = CharacterFilters.replace(
        pattern, replacement, in: FilteredText(Array(text.utf8)),
        sizeBytesMax: IngestDocument.sizeBytesMax, meter)
      try meter.check()
      guard let result else { throw .illegalArgument("the text becomes larger than 100 MiB") }
      return .string(String(decoding: result.bytes, as: UTF8.self))
    }
  }

  private static func split(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let separator = try Pattern(try options.requiredText("separator"))
    let keepsTrailing = try options.flag("preserve_trailing") ?? false
    return try text(options) { (text) throws(SearchError) in
      var parts = try separator.split(text, budget)
      if !keepsTrailing { while !text.isEmpty, parts.last == "" { parts.removeLast() } }
      return .array(parts.map { .string($0) })
    }
  }
}
