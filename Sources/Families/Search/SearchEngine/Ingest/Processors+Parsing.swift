import DataFormats
import DateTime
import EngineAPI

/// Processors that parse strings.
extension Processor {
  static let parsingFactories: [String: Factory] = [
    "date": date, "date_index_name": dateIndexName, "grok": grok, "dissect": dissect,
    "json": json, "kv": keyValues, "csv": columns,
  ]

  // Dates.

  /// Parses a date with the first format that matches.
  private static func parseDate(_ text: String, _ formats: [String], _ zone: TimeZone, now: Int64)
    throws(SearchError) -> Instant
  {
    for name in formats {
      let instant: Instant?
      switch name {
      case "ISO8601": instant = Instant(iso: text, in: zone)
      case "UNIX": instant = try DateFormat("epoch_second").parse(text)
      case "UNIX_MS": instant = try DateFormat("epoch_millis").parse(text)
      default:
        let format = try DateFormat(name)
        // A date without a year, as in syslog, is in the current year.
        let year = LocalDateTime(Instant(milliseconds: now).seconds).year
        instant =
          try format.lacksYear
          ? DateFormat("uuuu " + name).parse("\(year) " + text, in: zone)
          : format.parse(text, in: zone)
      }
      if let instant { return instant }
    }
    throw .illegalArgument("unable to parse date [\(text)]")
  }

  /// Checks the `locale` option. Only English month and weekday names are supported.
  private static func checkLocale(_ options: Options) throws(SearchError) {
    guard let name = try options.text("locale"), !DateFormat.isEnglish(locale: name) else { return }
    try options.unsupported("locale")
  }

  private static func zone(_ name: String?) throws(SearchError) -> TimeZone {
    guard let name else { return .utc }
    guard let zone = TimeZone(name) else {
      throw .illegalArgument("Unknown time-zone ID: \(name)")
    }
    return zone
  }

  private static func date(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let field = try options.requiredText("field")
    let formats = try options.requiredTexts("formats")
    let target = try options.text("target_field") ?? DataStream.timestamp
    let zoneName = try options.text("timezone")
    if zoneName?.contains("{{") != true { _ = try zone(zoneName) }
    try checkLocale(options)
    let output = try DateFormat(try options.text("output_format") ?? "yyyy-MM-dd'T'HH:mm:ss.SSSXXX")
    return { (document, pipelines) throws(SearchError) in
      let value = try document.value(at: field)
      guard let text = value.text else {
        throw .illegalArgument("field [\(field)] is null, cannot process it.")
      }
      let zone = try zone(zoneName == nil ? nil : try document.rendered(zoneName ?? ""))
      let instant = try Self.parseDate(text, formats, zone, now: pipelines.call.now)
      try document.set(target, .string(output.text(instant, in: zone)))
    }
  }

  private static func dateIndexName(_ options: Options, _ budget: StatementBudget)
    throws(SearchError) -> Action
  {
    let field = try options.requiredText("field")
    let rounding = try options.requiredText("date_rounding")
    let prefix = try options.text("index_name_prefix") ?? ""
    let formats =
      try options.texts("date_formats") ?? [
        "yyyy-MM-dd'T'HH:mm:ss.SSSXX", "ISO8601",
      ]
    let zone = try zone(try options.text("timezone"))
    try checkLocale(options)
    let output = try DateFormat(try options.text("index_name_format") ?? "yyyy-MM-dd")
    guard let unit = rounding.first.flatMap({ CalendarUnit($0) }) else {
      throw options.invalidValue("date_rounding", "unknown rounding [\(rounding)]")
    }
    return { (document, pipelines) throws(SearchError) in
      let instant = try Self.parseDate(
        try document.value(at: field).text ?? "", formats, zone, now: pipelines.call.now)
      let start = zone.universal(unit.start(of: zone.local(instant.seconds)))
      let name = try document.rendered(prefix) + output.text(Instant(seconds: start), in: zone)
      try document.set("_index", .string(name))
    }
  }

  // Patterns.

  private static func grok(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let field = try options.requiredText("field")
    let own = try options.object("pattern_definitions")?.members ?? []
    let definitions = Dictionary(own.map { ($0.name, $0.value.text ?? "") }) { first, _ in first }
    let patterns = try options.requiredTexts("patterns")
    guard !patterns.isEmpty else {
      throw options.invalidValue("patterns", "List of patterns must not be empty")
    }
    let ignoresMissing = try options.flag("ignore_missing") ?? false
    let traces = try options.flag("trace_match") ?? false
    if try options.choice("ecs_compatibility", ["disabled", "v1"]) == "v1" {
      try options.unsupported("ecs_compatibility")
    }
    let expressions = try patterns.map { (pattern) throws(SearchError) in
      try GrokPattern(pattern, definitions)
    }
    return { (document, pipelines) throws(SearchError) in
      guard let text = try Self.text(field, document, ignoresMissing) else { return }
      for (number, expression) in expressions.enumerated() {
        guard let found = try expression.match(text, pipelines.call.context.budget) else {
          continue
        }
        var seen: Set<String> = []
        for (name, value) in found where seen.insert(name).inserted {
          try document.set(name, value)
        }
        if traces { try document.set("_ingest._grok_match_index", .string("\(number)")) }
        return
      }
      throw .illegalArgument("Provided Grok expressions do not match field value: [\(text)]")
    }
  }

  private static func dissect(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let field = try options.requiredText("field")
    let pattern = try DissectPattern(
      try options.requiredText("pattern"), separator: try options.text("append_separator") ?? "")
    let ignoresMissing = try options.flag("ignore_missing") ?? false
    return { (document, _) throws(SearchError) in
      guard let text = try Self.text(field, document, ignoresMissing) else { return }
      guard let found = pattern.match(text) else {
        throw SearchError(
          "dissect_exception",
          "Unable to find match for dissect pattern: \(pattern.source) against source: \(text)")
      }
      for (name, value) in found { try document.set(name, .string(value)) }
    }
  }

  // Structured formats: JSON, key-value pairs and CSV.

  private static func json(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let field = try options.requiredText("field")
    let target = try options.text("target_field")
    let isRoot = try options.flag("add_to_root") ?? false
    let merges =
      try options.choice("add_to_root_conflict_strategy", ["replace", "merge"]) == "merge"
    for (name, standard) in [("allow_duplicate_keys", false), ("strict_json_parsing", true)]
    where try options.flag(name) ?? standard != standard {
      try options.unsupported(name)
    }
    if isRoot, target != nil {
      throw options.invalidValue(
        "target_field", "Cannot set a target field while also setting `add_to_root` to true")
    }
    return { (document, _) throws(SearchError) in
      let text = try document.value(at: field).javaText
      let value: JSON
      do throws(JSON.SyntaxError) { value = try JSON(parsing: text) } catch {
        throw .illegalArgument("\(error.message) at byte \(error.offset)")
      }
      guard isRoot else { return try document.set(target ?? field, value) }
      guard value.isObject else {
        throw .illegalArgument("cannot add non-map fields to root of document")
      }
      for member in value.members {
        let old = merges ? document.source[member.name] : nil
        document.setLiteralKey(
          member.name, old.map { DocumentWriter.merged($0, member.value) } ?? member.value)
      }
    }
  }

  private static func keyValues(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let field = try options.requiredText("field")
    let between = try Pattern(try options.requiredText("field_split"))
    let inside = try Pattern(try options.requiredText("value_split"))
    let target = try options.text("target_field").map { $0 + "." } ?? ""
    let prefix = try options.text("prefix") ?? ""
    let included = try options.texts("include_keys")
    let excluded = try options.texts("exclude_keys") ?? []
    let (keyMarks, valueMarks) = (
      try options.text("trim_key") ?? "", try options.text("trim_value") ?? ""
    )
    let strips = try options.flag("strip_brackets") ?? false
    let ignoresMissing = try options.flag("ignore_missing") ?? false
    return { (document, _) throws(SearchError) in
      guard let text = try Self.text(field, document, ignoresMissing) else { return }
      for part in try between.split(text, budget).trimmingSuffix(while: {
        $0.isEmpty && !text.isEmpty
      }) {
        let sides = try inside.split(part, budget, countMax: 2)
        guard sides.count == 2 else {
          throw .illegalArgument(
            "field [\(field)] does not contain value_split [\(inside.source)]")
        }
        let key = String(sides[0].trimming { keyMarks.contains($0) })
        guard included?.contains(key) ?? true, !excluded.contains(key) else { continue }
        var inner = sides[1][...]
        if strips, let first = inner.first, "([<\"'".contains(first) { inner.removeFirst() }
        if strips, let last = inner.last, ")]>\"'".contains(last) { inner.removeLast() }
        let value = String(inner.trimming { valueMarks.contains($0) })
        try document.change(target + prefix + key) { old in
          old.map { .array($0.list + [.string(value)]) } ?? .string(value)
        }
      }
    }
  }

  /// Splits a CSV line into fields, which may be quoted.
  static func cells(
    of line: String, separator: Character, quote: Character, trims: Bool, countMax: Int
  ) throws(SearchError) -> [String] {
    // The quote and the separator may be multibyte, so substitute bytes that UTF-8 never uses.
    let marks: [UInt8: [UInt8]] = [0xFE: Array(quote.utf8), 0xFF: Array(separator.utf8)]
    let bytes = line.flatMap { $0 == quote ? [0xFE] : $0 == separator ? [0xFF] : Array($0.utf8) }
    let csv = CSVDialect(delimiter: 0xFF, quote: 0xFE, opensQuotesAnywhere: true, lineEnds: .none)
    var (cells, start) = ([String](), 0)
    while start <= bytes.count, cells.count < countMax {
      var copy: [UInt8] = []
      let field = bytes.withUnsafeBufferPointer { csv.field(in: $0, from: start, scratch: &copy) }
      let raw = bytes[start..<min(field.end, bytes.count)]
      let unpadded = raw.trimming { $0 == 0x20 || $0 == 0x09 }
      guard unpadded.first == 0xFE || !raw.contains(0xFE) else {
        throw .illegalArgument("Illegal character inside unquoted field")
      }
      guard raw.count(where: { $0 == 0xFE }).isMultiple(of: 2) else {
        throw .illegalArgument("Unmatched quote")
      }
      var value = (field.isCopied ? copy : bytes)[field.range]
      if trims {
        // Whitespace inside quotes is kept.
        value = value.dropFirst(unpadded.startIndex - start).dropLast(
          raw.endIndex - unpadded.endIndex)
      }
      let cell = String(decoding: value.flatMap { marks[$0] ?? [$0] }, as: UTF8.self)
      cells.append(trims && unpadded.first != 0xFE ? cell.trimmed : cell)
      start = field.end + 1
    }
    return cells
  }

  private static func columns(_ options: Options, _ budget: StatementBudget) throws(SearchError)
    -> Action
  {
    let field = try options.requiredText("field")
    let targets = try options.requiredTexts("target_fields")
    let (separator, quote) = (
      try options.text("separator") ?? ",", try options.text("quote") ?? "\""
    )
    guard let separator = separator.first, let quote = quote.first else {
      throw options.invalidValue("separator", "separator has to be a single character")
    }
    let trims = try options.flag("trim") ?? false
    let ignoresMissing = try options.flag("ignore_missing") ?? false
    let empty = options.json("empty_value")
    return { (document, _) throws(SearchError) in
      guard let text = try Self.text(field, document, ignoresMissing) else { return }
      let cells = try Self.cells(
        of: text, separator: separator, quote: quote, trims: trims, countMax: targets.count)
      for (target, cell) in zip(targets, cells) {
        if !cell.isEmpty {
          try document.set(target, .string(cell))
        } else if let empty {
          try document.set(target, empty)
        }
      }
    }
  }
}
