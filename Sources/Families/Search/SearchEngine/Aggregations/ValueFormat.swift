import DataFormats
import DateTime
import EngineAPI

/// How an aggregation writes its values in `…_as_string`, and reads bounds and `missing`.
enum ValueFormat {
  case raw
  case decimal(DecimalPattern)
  case date(DateFormat, TimeZone)
  case boolean
  case ip

  /// The `format` of a pipeline, or of another aggregation that only has numbers.
  init(numbers options: Options) throws(SearchError) {
    guard let pattern = try options.text("format") else {
      self = .raw
      return
    }
    self = .decimal(try DecimalPattern(pattern))
  }

  var isRaw: Bool { if case .raw = self { true } else { false } }

  func text(_ key: BucketKey) -> String {
    switch (self, key) {
    case (.ip, .term(let bytes)): IPAddress.text(of: bytes)
    case (_, .term(let bytes)): String(decoding: bytes, as: UTF8.self)
    case (.boolean, _): key.number == 0 ? "false" : "true"
    case (.date(let format, let zone), _):
      format.text(Instant(milliseconds: Instant.clamped(key.integer ?? 0)), in: zone)
    case (.decimal(let pattern), .int(let value)): pattern.text(value)
    case (.decimal(let pattern), .double(let value)): pattern.text(value)
    case (_, .int(let value)): String(value)
    case (_, .double(let value)): JavaNumber.text(value)
    }
  }

  /// A number, and its text unless the format is raw. A number that is not finite is `null`.
  func members(_ name: String, _ value: Double) -> [JSON.Member] {
    [.init(name, .double(value))] + (value.isFinite ? textMembers(name, value) : [])
  }

  /// `min_as_string` for `min`; nothing if the format is raw.
  func textMembers(_ name: String, _ value: Double) -> [JSON.Member] {
    isRaw ? [] : [.init(name + "_as_string", .string(text(.double(value))))]
  }

  /// Reads a number, a date with date math, or a boolean.
  func number(_ json: JSON, now: Int64) throws(SearchError) -> BucketKey {
    let text = json.text ?? json.serialized()
    switch self {
    case .date(let format, let zone):
      return .int(
        try DateMath.evaluate(text, format, in: zone, now: now, roundsUp: false).milliseconds)
    case .boolean:
      guard text == "true" || text == "false" else {
        throw .illegalArgument("Cannot parse boolean [\(text)], expected either [true] or [false]")
      }
      return .int(text == "true" ? 1 : 0)
    default:
      if let value = Int64(text) { return .int(value) }
      guard let value = Double(text), !value.isNaN else {
        throw SearchError("number_format_exception", "For input string: \"\(text)\"")
      }
      return .double(value)
    }
  }
}
